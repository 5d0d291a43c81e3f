// Tells a site generator's output from its sources.

import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

import { foldersAbove, isFile, readBytes } from "./files.js";

/** Names that generators give their output. `public`, `site` and `book` may be sources too. */
const OUTPUT = ["dist", "build", "out", "_site", "_book", "_build"];
const MDBOOK = /<!-- Book generated using mdBook -->/;
const GENERATOR = new RegExp(String.raw`<meta\s+name="?generator"?\s+content="?` +
  String.raw`(Astro|Docusaurus|Docutils|Eleventy|Hugo|Jekyll|mkdocs|quarto|VitePress)\b`, "i");
/** Scripts, data, feeds and copies of the source, which may repeat the tags of the pages. */
const BY_PRODUCT = /\.([cm]?js|map|json|xml|txt)$/i;
/** A generator names itself in a page's head, which is within this many bytes. */
const HEAD_BYTES = 2 ** 16;

/**
 * Returns the folder above a file that has the name of a generator's output, and stands in a
 * project or in the current folder.
 * @param {string} file
 */
export const outputFolderOf = (file) => foldersAbove(file).findLast((folder) =>
  OUTPUT.includes(basename(folder)) && !isProject(folder) &&
  (isProject(dirname(folder)) || dirname(folder) === resolve()));

/** @param {string} folder */
export const isProject = (folder) => existsSync(join(folder, "package.json"));

/**
 * Returns the outermost folder above a file that a generator is known to have written. The site
 * may begin further up, as one with a book for each language does.
 * @param {string} file
 */
export const builtFolderOf = (file) => outputFolderOf(file) ??
  foldersAbove(file).findLast((folder) => {
    const head = headOf(join(folder, "index.html"));
    return MDBOOK.test(head) || GENERATOR.test(head);
  });

/** @param {string} file */
function headOf(file) {
  try {
    return isFile(file) ? Buffer.from(readBytes(file, HEAD_BYTES)).toString() : "";
  } catch {
    return ""; // if it is among the checked files, its own check reports this
  }
}

/** @param {string} file */
export const isByProduct = (file) => BY_PRODUCT.test(file) && builtFolderOf(file) !== undefined;

/**
 * Reports whether a file only repeats a built site's pages: a search index, or the page on which
 * mdBook joins all chapters. A chapter's ids, commands and relative URLs mean something else there.
 * @param {string} file
 */
export function repeatsPages(file) {
  if (basename(file) === "print.html") return MDBOOK.test(headOf(file));
  return basename(file).startsWith("search") && isByProduct(file);
}
