// The kinds of file that lessons are written in.

import { hasAbove, isVuePage } from "./files.js";

/** @typedef {ReturnType<typeof formatOf>} Format */

/** @param {string} file */
export function formatOf(file) {
  const is = (/** @type {string} */ endings) => new RegExp(`\\.(${endings})$`, "i").test(file);
  const isPlain = is("md|markdown");
  return {
    isMarkdown: isPlain || is("mdx|qmd|rmd"),
    /** Markdown that passes a block of HTML on as it is */
    isCommonMark: isPlain && !hasAbove(file, "_quarto.yml"),
    /** other Markdown may be built by Pandoc too, but nothing says so */
    isPandoc: is("qmd|rmd") || isPlain && hasAbove(file, "_quarto.yml"),
    isMkDocs: isPlain && hasAbove(file, "mkdocs.yml", "mkdocs.yaml"),
    isVue: isVuePage(file),
    isMDX: is("mdx"),
    isRST: is("rst"),
    /** markup among JavaScript */
    isComponent: is("jsx|tsx|astro|svelte"),
    hasExpressions: is("jsx|tsx|astro|svelte|mdx"),
    isJSX: is("jsx|tsx"),
    isSvelte: is("svelte"),
  };
}
