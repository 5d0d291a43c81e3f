// Builds the tree of elements that a generator will make of a page, as far as quotes need it.

import { descendants, parsePage } from "./html.js";

/** @import { Page } from "../check/check.js" */
/** @import { Node } from "./html.js" */
/** @import { Lessons } from "./page.js" */

/** These only keep Liquid and Jinja away from a block, and leave nothing in the page. */
const RAW_TAG = /\{%-?\s*(end)?raw\s*-?%\}/g;

/**
 * Each code block becomes an empty <pre>, and each container a <blockquote>. The nodes' `start`,
 * `inside` and `end` are offsets in the page's own text.
 * @param {Page} page
 * @param {Lessons} lessons
 * @returns {Node}
 */
export function pageTree({ text, format }, lessons) {
  const parts = htmlParts(text, lessons);
  const html = parts.join("");
  const origins = new Uint32Array(html.length);
  let length = 0;
  for (const [offset, part] of parts.entries()) {
    origins.fill(offset, length, length + part.length);
    length += part.length;
  }
  const root = parsePage(html, format);
  const after = (/** @type {number} */ end) => (origins[end - 1] ?? 0) + 1;
  for (const node of descendants(root)) {
    Object.assign(node,
      { start: origins[node.start], inside: after(node.inside), end: after(node.end) });
  }
  return root;
}

/**
 * Returns the HTML that stands for each character of a page, and for its end.
 * @param {string} text
 * @param {Lessons} lessons
 */
function htmlParts(text, { structure, escaped }) {
  const { frontMatter, codeBlocks, containers, syntax, prose } = structure;
  const parts = [...text.replace(RAW_TAG, (tag) => " ".repeat(tag.length)).split(""), ""];
  for (const { start, end } of [...escaped, ...prose]) {
    for (const { index } of text.slice(start, end).matchAll(/</g)) parts[start + index] = "&lt;";
  }
  for (const { start, end } of [frontMatter, ...syntax, ...codeBlocks]) parts.fill("", start, end);
  for (const { start } of codeBlocks) parts[start] = "<pre></pre>";
  for (const { start } of containers) parts[start] = `<blockquote>${parts[start]}`;
  for (const { end } of containers) parts[end] = `</blockquote>${parts[end]}`;
  return parts;
}
