// Reads a code block from a page's source: a fence, an indented block or a <pre>.

import { blockText } from "../ui/quote/block.js";
import { splitLines } from "../ui/quote/source.js";
import { descendants } from "./html.js";
import { marginPattern } from "./page.js";

/** @import { Page } from "./check.js" */
/** @import { Node } from "./html.js" */
/** @import { CodeFence } from "./page.js" */

/** @typedef {{ start: number, end: number }} Span of a page's text */
/**
 * @typedef {object} CodeBlock
 * @property {string} text as a browser will show it
 * @property {Span} span where that text is written
 * @property {((line: string) => string) | null} encode returns what to write for one line of the
 *   text. It is null if the span does not have one plain line for each, as in highlighted HTML
 * @property {boolean} isComputed only the built page has its text
 */

/** MyST's fences that are code. The other names in braces include a file or run a program. */
const MYST_CODE = /^\s*\{(code|code-block|sourcecode)\}/;
const COMPUTED_FENCE = /^\s*\{[a-z][^=]*?[\s,}]/i;
/** What Jinja, Liquid, Hugo, mdBook and MkDocs replace, even in a fence. */
const TEMPLATE = /\{[{%]|^\s*--8<--/m;
/** The options of a directive, such as ":linenos:", and the blank lines after them. */
const OPTIONS = /^(?:[ \t>]*:[\w-]+:.*\n)*(?:[ \t>]*\n)*/;
const RST_RAW = /^ *\.\. +raw:: +html\s*$(?![^])/m;
const RST_CODE = /^\s*\.\. +(code|code-block|sourcecode)::|^(?!\s*\.\. ).*::\s*$/;

/**
 * @param {Page} page
 * @param {CodeFence} fence
 * @returns {CodeBlock}
 */
export function fencedBlock({ text }, { bodyStart, bodyEnd, margin, info }) {
  const isDirective = MYST_CODE.test(info);
  const options = isDirective ? OPTIONS.exec(text.slice(bodyStart, bodyEnd))?.[0] ?? "" : "";
  const block = blockWithMargin(text, { start: bodyStart + options.length, end: bodyEnd }, margin);
  return { ...block, isComputed: block.isComputed || !isDirective && COMPUTED_FENCE.test(info) };
}

/**
 * @param {string} text
 * @param {Span} span of whole lines
 * @param {string} margin
 * @returns {CodeBlock}
 */
function blockWithMargin(text, span, margin) {
  const body = text.slice(span.start, span.end);
  const indent = margin.replace(/[^\t>]/g, " "); // only the first line has a list's marker
  return { text: body.replace(marginPattern(margin), ""), span, isComputed: TEMPLATE.test(body),
    encode: (line) => line === "" ? indent.trimEnd() : indent + line };
}

/**
 * Returns the indented block of Markdown or reStructuredText that ends before a tag, or null.
 * @param {Page} page
 * @param {number} offset of the tag
 * @returns {CodeBlock | null}
 */
export function indentedBlockBefore({ text, format }, offset) {
  const { isRST, isMarkdown, isMDX } = format;
  const end = isRST ? text.slice(0, offset).search(RST_RAW) : text.lastIndexOf("\n", offset) + 1;
  if (isRST ? end < 0 : !isMarkdown || isMDX || text.slice(end, offset).trim() !== "") return null;

  const depthOf = (/** @type {string} */ line) => line.replace(/^\t/, "    ").search(/\S|$/);
  const minDepth = depthOf(text.slice(end, offset)) + (isRST ? 1 : 4);
  const lines = text.slice(0, end).trimEnd().split("\n");
  const headingIndex = lines.findLastIndex((line) => line.trim() && depthOf(line) < minDepth);
  const indented = lines.slice(headingIndex + 1).map((line) => `${line}\n`).join("");
  const body = indented.replace(isRST ? OPTIONS : /^(?:[ \t]*\n)*/, "");
  const isCode = isRST ? RST_CODE.test(lines[headingIndex] ?? "") : body !== indented;
  if (body === "" || !isCode) return null;

  const depth = isRST ? Math.min(...body.split("\n").filter((line) => line.trim()).map(depthOf))
    : minDepth;
  const bodyEnd = text.indexOf("\n", lines.join("\n").length) + 1;
  const bodyStart = lines.join("\n").length + 1 - body.length;
  return blockWithMargin(text, { start: bodyStart, end: bodyEnd },
    body.startsWith("\t") ? "\t" : " ".repeat(depth));
}

/**
 * @param {Page} page
 * @param {Node} pre
 * @returns {CodeBlock}
 */
export function preBlock(page, pre) {
  const text = blockText(pre);
  const inner = descendants(pre);
  const holder = inner.length === 1 && inner[0]?.tag === "code" ? inner[0] : pre;
  // HTML ignores a line end directly after <pre>.
  const start = holder.inside + Number(holder === pre && page.text[pre.inside] === "\n");
  const span = { start, end: Math.max(start, page.text.lastIndexOf("<", holder.end - 1)) };
  const source = page.text.slice(span.start, span.end);
  const isPlain = !page.format.hasExpressions && !/<[a-z!/]/i.test(source)
    && splitLines(source).length === splitLines(text).length;
  const isComputed = [pre, ...inner].some(({ isComputed, templated, props }) =>
    isComputed || templated.includes("#text") || "v-html" in props || "v-text" in props);
  return { text, span, isComputed, encode: isPlain ? htmlEncoder(page.text) : null };
}

/**
 * A page that is all ASCII stays so, because it may be served in any encoding.
 * @param {string} pageText
 * @returns {(line: string) => string}
 */
function htmlEncoder(pageText) {
  /** @type {Record<string, string>} */
  const named = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };
  const special = /^\p{ASCII}*$/u.test(pageText) ? /[&<>\P{ASCII}]/gu : /[&<>]/g;
  return (line) => line.replace(special, (char) => named[char] ?? `&#${char.codePointAt(0)};`);
}
