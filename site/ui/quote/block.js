// Finds the code block that a <klog-quote> follows, and recovers its text from a highlighter's
// markup. The element and kaen-log check both read a page through this file.

import { klogError } from "../../runtime/error.js";
import { isButton, matches } from "../source/theme-buttons.js";

/** @import { Markup } from "../source/lesson.js" */
/** @import { Translate } from "../types.js" */

/** What highlighters and themes add to a block, besides buttons. None of it is quoted. */
const DECORATIONS = [
  // Line numbers.
  ".ln", ".lnt", ".lineno", ".linenos", ".line-number", ".line-numbers-rows",
  ".line-numbers-wrapper", ".linenumber", ".hljs-ln-numbers", ".gutter", ".rouge-gutter",
  // Titles, the name of the language, and the summary of collapsed lines.
  "figcaption", ".filename", ".code-title", ".code-with-filename-file", ".lang", "summary",
  // What a browser does not show as text.
  "script", "style", "link", "template", "svg",
];

/** Readers see the text of these, so it counts unless it is line numbers, as in Hugo's markup. */
const UNSELECTABLE = ["[style*=user-select:none]", "[aria-hidden*=true]"];
const LINE_NUMBERS = /^[\d\s]*$/;
/** What a copy button says, if it has more than a picture. */
const BUTTON_WORDS = "copy|copied|code|to clipboard|คัดลอก|โค้ด|แล้ว";
// The bundler escapes Thai in a string but not in a pattern, for a page that is not UTF-8.
const BUTTON_LABEL = new RegExp(`^([\\s!\\p{So}]|${BUTTON_WORDS})*$`, "iu");

/** The elements in which highlighters wrap one line. */
const LINES = ["div", "li", "tr", ".line", ".token-line", ".code-line"];

/** @type {(node: Markup | string) => string} */
const textIn = (node) => typeof node === "string" ? node
  : node.children.filter((child) => !isDecoration(child)).map(textIn).join("");

/** @type {(node: Markup | string) => boolean} */
function isDecoration(node) {
  if (typeof node === "string") return false;
  const isAny = (/** @type {string[]} */ selectors) => selectors.some((it) => matches(node, it));
  return isAny(DECORATIONS) || isAny(UNSELECTABLE) && LINE_NUMBERS.test(textIn(node))
    || isButton(node, (element) => BUTTON_LABEL.test(textIn(element)));
}

/** @type {(node: Markup | string) => boolean} */
const hasPre = (node) =>
  typeof node !== "string" && (node.tag === "pre" || node.children.some(hasPre));

/** @type {(node: Markup | string) => boolean} */
const isBlank = (node) => typeof node === "string" ? node.trim() === ""
  : node.tag === "p" && node.children.every(isBlank) || isDecoration(node) && !hasPre(node);

/**
 * Returns the <pre> of a quote.
 *
 * Errors: a KlogError if there is no block, more than one, or text between it and the tag.
 * @template {Markup} Element
 * @param {Translate} t
 * @param {Iterable<Element | string>} before the nodes before the tag, or before the paragraph that
 *   it begins, nearest first
 * @returns {Element}
 */
export function findBlock(t, before) {
  for (const node of before) {
    if (isBlank(node)) continue;
    const contents = blocksAndText(node);
    const blocks = contents.filter((each) => typeof each !== "string");
    if (blocks.length > 1) throw klogError("usage", t("quote.error.two-blocks"));
    if (typeof contents.at(-1) === "string") throw klogError("usage", t("quote.error.text"));
    if (blocks[0]) return /** @type {Element} */ (blocks[0]);
    break;
  }
  throw klogError("usage", t("quote.error.no-block"));
}

/**
 * Returns the blocks in a node and the text around them, in order. A <pre> that holds only line
 * numbers is not a block.
 * @param {Markup | string} node
 * @returns {(Markup | string)[]}
 */
function blocksAndText(node) {
  if (typeof node === "string") return isBlank(node) ? [] : [node];
  if (isDecoration(node)) return [];
  if (node.tag !== "pre") return node.children.flatMap(blocksAndText);
  const hasOnlyDecorations = blockText(node).trim() === "" && hasDecoration(node);
  return hasOnlyDecorations ? [] : [node];
}

/** @type {(node: Markup | string) => boolean} */
const hasDecoration = (node) =>
  typeof node !== "string" && (isDecoration(node) || node.children.some(hasDecoration));

/**
 * Returns the text of a <pre>, without its decorations.
 * @param {Markup} pre
 */
export function blockText(pre) {
  let text = "";
  // A line element has ended. The highlighter may still write that line's end after the element.
  let needsLineEnd = false;
  /** @param {string} more */
  const append = (more) => {
    if (needsLineEnd && !/^\r?\n/.test(more)) text += "\n";
    needsLineEnd = false;
    text += more;
  };
  /** @param {Markup | string} node */
  const visit = (node) => {
    if (node === "" || isDecoration(node)) return;
    if (typeof node === "string") append(node);
    else if (node.tag === "br") append("\n");
    else if (LINES.some((selector) => matches(node, selector))) visitLine(node);
    else node.children.forEach(visit);
  };
  /** @param {Markup} line ends one line, however many line ends it has at its own end */
  const visitLine = (line) => {
    append("");
    const start = text.length;
    line.children.forEach(visit);
    const content = text.slice(start);
    const hasOwnEnd = content.endsWith("\n");
    if (hasOwnEnd) text = `${text.slice(0, start)}${content.replace(/\n+$/, "")}\n`;
    needsLineEnd = !hasOwnEnd;
  };
  pre.children.forEach(visit);
  return text;
}
