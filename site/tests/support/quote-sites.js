// Builds the chapter of quote-chapter.js with each site generator. Each site has the generator's
// usual highlighter, with line numbers and copy buttons, and loads nothing from another origin.

import { mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { makeFolder } from "./pack.js";
import { chapters } from "./quote-chapter.js";
import { blocksOf, rowOf, write } from "./ways-guide.js";
import { copyElements, copyOf, projectOf, run } from "./ways.js";

/** @import { Dialect } from "./quote-chapter.js" */

/**
 * A built site. In its paths, NAME stands for `good` or `stale`.
 * @typedef {object} QuoteSite
 * @property {string} dir the project's folder
 * @property {string} source a page's Markdown, relative to `dir`
 * @property {boolean} hasTagsInSource false if a shortcode writes the tags
 * @property {string} output the generator's output folder, relative to `dir`
 * @property {string} page a built page, relative to `output`
 * @property {string} base the URL path at which `output` is served
 */

/** Where the test runner installs MkDocs Material. */
const MKDOCS = fileURLToPath(new URL("../../../.build/tools/mkdocs/bin/mkdocs", import.meta.url));

/**
 * Writes both pages, and returns the fields of a QuoteSite that describe its source.
 * @param {string} dir
 * @param {string} source
 * @param {Dialect} dialect
 */
function writeChapters(dir, source, dialect) {
  for (const [name, text] of Object.entries(chapters(dialect))) {
    write(dir, source.replace("NAME", name), text);
  }
  return { dir, source, hasTagsInSource: !dialect.tag };
}

/**
 * Runs a generator that npm does not install.
 *
 * Errors: it fails, or it is missing; the message then says how to install it.
 * @param {string} dir
 * @param {string} program
 * @param {...string} args
 */
async function generate(dir, program, ...args) {
  try {
    await run(dir, program, ...args);
  } catch (error) {
    if (error instanceof Error && error.message.startsWith(`spawn ${program} ENOENT`)) {
      throw new Error(`${program} is missing: install it with `
        + "`go run ./scripts/ci -all -only tools,generators`", { cause: error });
    }
    throw error;
  }
}

/** @param {string} [title] */
const titleAttribute = (title) => title ? ` title="${title}"` : "";

/**
 * Returns a script that adds a copy button to each block. Hugo and Pandoc have no such buttons, so
 * their themes and templates add them in this way.
 * @param {string} selector
 */
const copyButtonScript = (selector) => `<script type="module">
for (const block of document.querySelectorAll("${selector}")) {
  const button = document.createElement("button");
  button.textContent = "Copy";
  block.append(button);
}
</script>
`;

/** @returns {Promise<QuoteSite>} */
export async function buildVitePress() {
  const dir = projectOf("vitepress", "ways/large/");
  // VitePress has titles only in code groups.
  const written = writeChapters(dir, "docs/NAME.md", { info: (language) => language });
  renameSync(join(dir, "docs/.vitepress/config.js"), join(dir, "docs/.vitepress/example.js"));
  write(dir, "docs/.vitepress/config.js", `import example from "./example.js";

export default {
  ...example,
  markdown: { lineNumbers: true },
  themeConfig: {
    sidebar: [{ text: "Good chapter", link: "/good" }, { text: "Stale chapter", link: "/stale" }],
  },
};
`);
  // The example's prebuild script checks the pages, and would reject the stale one.
  await run(dir, "npm", "run", "build", "--ignore-scripts");
  return { ...written, output: "docs/.vitepress/dist", page: "NAME.html", base: "/course/" };
}

/** @returns {Promise<QuoteSite>} */
export async function buildDocusaurus() {
  const dir = projectOf("docusaurus", "ways/large/");
  const written = writeChapters(dir, "docs/NAME.mdx",
    { info: (language, title) => `${language}${titleAttribute(title)} showLineNumbers` });
  write(dir, "sidebars.js", 'export default { lessons: ["index", "good", "stale"] };\n');
  await run(dir, "npm", "run", "build");
  return { ...written, output: "build", page: "NAME/index.html", base: "/course/" };
}

/** @returns {Promise<QuoteSite>} */
export async function buildStarlight() {
  const dir = projectOf("starlight", "ways/large/");
  const written = writeChapters(dir, "src/content/docs/NAME.md",
    { info: (language, title) => language + titleAttribute(title) });
  write(dir, "ec.config.mjs", `\
import { pluginLineNumbers } from "@expressive-code/plugin-line-numbers";

export default { plugins: [pluginLineNumbers()] };
`);
  await run(dir, "npm", "run", "build");
  return { ...written, output: "dist", page: "NAME/index.html", base: "/course/" };
}

/**
 * @param {string} origin where it will be served: instant navigation follows only the links that
 *   are in the sitemap
 * @returns {Promise<QuoteSite>}
 */
export async function buildMkDocs(origin) {
  const dir = makeFolder();
  const written = writeChapters(dir, "docs/NAME.md",
    { info: (language, title) => language + titleAttribute(title) });
  write(dir, "docs/index.md", "# Logs for beginners\n");
  write(dir, "docs/klog.css", "");
  write(dir, "guide.yml", blocksOf("en", "mkdocs")[0].text.replace("https://example.org", origin));
  write(dir, "mkdocs.yml", `INHERIT: guide.yml
theme:
  font: false
  features:
    - content.code.copy
    - navigation.instant
markdown_extensions:
  - pymdownx.highlight:
      linenums: true
      anchor_linenums: true
      line_spans: __span
      pygments_lang_class: true
  - pymdownx.superfences
`);
  copyElements(join(dir, rowOf("en", "MkDocs").dir));
  await generate(dir, process.env.MKDOCS || MKDOCS, "build", "--strict");
  return { ...written, output: "site", page: "NAME/index.html", base: "/course/" };
}

/**
 * Hugo keeps its default of inline styles, so no class marks the line numbers.
 * @param {"table" | "inline"} lineNumbers
 * @returns {Promise<QuoteSite>}
 */
export async function buildHugo(lineNumbers) {
  const dir = copyOf("hugo");
  const written = writeChapters(dir, "content/NAME.md",
    { info: (language) => language, tag: (attributes) => `{{< klog-quote${attributes} >}}` });
  write(dir, "config/_default/markup.toml", `[highlight]
lineNos = true
lineNumbersInTable = ${lineNumbers === "table"}
`);
  write(dir, "layouts/_default/single.html",
    `{{ define "main" }}\n{{ .Content }}\n${copyButtonScript("div.highlight")}{{ end }}\n`);
  copyElements(join(dir, rowOf("en", "Hugo").dir));
  await generate(dir, process.env.HUGO || "hugo");
  return { ...written, output: "public", page: "NAME/index.html", base: "/course/" };
}

/** @returns {Promise<QuoteSite>} */
export async function buildPandoc() {
  const dir = makeFolder();
  const written = writeChapters(dir, "NAME.md",
    { info: (language) => `{.${language} .numberLines}` });
  const recipe = rowOf("en", "Pandoc");
  write(dir, "head.html", `${recipe.script}\n${copyButtonScript("div.sourceCode")}`);
  copyElements(join(dir, "public", recipe.dir));
  mkdirSync(join(dir, "public", "part"));
  for (const name of ["good", "stale"]) {
    await generate(dir, process.env.PANDOC || "pandoc", "--standalone", "--metadata=lang:en",
      "--include-in-header=head.html", `--output=public/part/${name}.html`, `${name}.md`);
  }
  return { ...written, output: "public", page: "part/NAME.html", base: "/course/" };
}
