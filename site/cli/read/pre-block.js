// Reads the code block of a <pre> in a page's source.

import { blockText } from "../../ui/quote/block.js";
import { splitLines } from "../../ui/quote/source.js";
import { descendants } from "./html.js";
import { linesOf } from "./lines.js";
import { FROM_TEMPLATE } from "./structure.js";

/** @import { Page } from "../check/check.js" */
/** @import { Node } from "./html.js" */
/** @import { CodeBlock } from "./structure.js" */

/**
 * @param {Page} page
 * @param {Node} pre
 * @returns {CodeBlock}
 */
export function preBlock({ text, format }, pre) {
  const inner = descendants(pre);
  const holder = inner.length === 1 && inner[0]?.tag === "code" ? inner[0] : pre;
  // HTML ignores a line end directly after <pre>.
  const start = holder.inside + Number(holder === pre && text[pre.inside] === "\n");
  const end = Math.max(start, text.lastIndexOf("<", holder.end - 1));
  const source = text.slice(start, end);
  const written = linesOf(source, start);
  const shown = splitLines(blockText(pre));
  // A highlighter may have put all lines on one.
  const lines = shown.map((line, i) => ({ ...written[i] ?? { start: end, end, column: 0 },
    text: line }));

  const isPlain = !format.hasExpressions && !/<[a-z!/]/i.test(source)
    && splitLines(source).length === shown.length;
  const isComputed = [pre, ...inner].some(({ isComputed, templated, props }) =>
    isComputed || templated.includes("#text") || "v-html" in props || "v-text" in props);
  // In Markdown, only a <pre> that begins a block of HTML may have blank lines.
  const takesLines = !format.isMarkdown && !format.isRST
    || /(^|\n\n)$/.test(text.slice(Math.max(0, pre.start - 2), pre.start));
  return { start: pre.start, end: pre.end, lines, kind: "pre", info: "", isPlain,
    unread: isComputed ? FROM_TEMPLATE : "",
    opening: isPlain && takesLines ? { end: start, separator: "", margin: "" } : null };
}
