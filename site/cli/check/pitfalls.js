// Markup that is right as HTML, but that Markdown or Vue changes before the element reads it.

import { LESSON_TAG } from "../read/files.js";
import { descendants } from "../read/html.js";
import { FROM_TEMPLATE } from "../read/structure.js";

/** @import { Page } from "./check.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Span } from "../read/lines.js" */
/** @import { Structure } from "../read/structure.js" */
/** @typedef {{ offset: number, message: string }} Pitfall */

/**
 * CommonMark passes an element on untouched only as an HTML block: from an opening tag that is
 * alone on its line and interrupts no paragraph, to the next blank line.
 * @param {string} text
 * @param {Node} element
 * @returns {Pitfall[]}
 */
export function markdownPitfalls(text, { start, inside, end, tag }) {
  /** @type {Pitfall[]} */
  const found = [];
  const add = (/** @type {string} */ message, offset = start) => found.push({ offset, message });
  const before = text.slice(0, start).split("\n");
  const margin = before.pop() ?? "";
  const chunk = before.slice(before.findLastIndex((line) => !line.trim()) + 1);
  const isInBlock = [...chunk, margin].some((line) =>
    /^\s*<\/?(div|section|figure|details|aside|main|table|[ou]l|ClientOnly>$|klog-)/i.test(line));
  const hasLines = text.slice(inside, end).trim().includes("\n");

  if (isInBlock) {
    // The block has begun, so only a blank line can end it.
  } else if (text.slice(start, inside).includes("\n")) {
    add("Markdown takes a tag over several lines for a paragraph: write the tag on one line");
  } else if (hasLines && (/[^\s>]/.test(margin) || !/^[ \t]*\n/.test(text.slice(inside, end)))) {
    add("Markdown takes this element for a paragraph: put its opening tag alone on a line");
  } else if (hasLines && /^\s*[^\s#:`~]/.test(chunk.at(-1) ?? "")) {
    add("Markdown continues the paragraph above: put a blank line before the tag");
  } else if (chunk.length === 0 && /^( {4}|\t)\s*$/.test(margin) && !isInList(before)) {
    add("Markdown shows an indented tag as code: remove the indentation, or use a code fence");
  }
  // The content of <klog-demo> is only a fallback, which may well be Markdown.
  const blank = text.slice(start, tag === "klog-demo" ? inside : end).search(/\n[ \t]*\n/);
  if (blank >= 0) {
    add("a blank line ends the element's HTML in Markdown: delete it", start + blank + 1);
  }
  return found;
}

/**
 * Finds the tags in the text of reStructuredText, and in a directive that the check cannot read.
 * @type {(text: string, structure: Structure) => Pitfall[]}
 */
export function strayTags(text, { prose, codeBlocks }) {
  /** @type {(spans: Span[], why: string) => Pitfall[]} */
  const tagsIn = (spans, why) => spans.flatMap(({ start, end }) => {
    const written = text.slice(start, end)
      .replace(/``[^`\n]+``/g, (literal) => " ".repeat(literal.length));
    const index = written.search(LESSON_TAG);
    return index < 0 ? [] : { offset: start + index, message: `not checked, because ${why}` };
  });
  return [
    ...tagsIn(prose, "reStructuredText shows this tag as text: put it under " +
      '".. raw:: html" and a blank line'),
    ...tagsIn(codeBlocks.filter(({ unread }) => unread === FROM_TEMPLATE),
      "this kind of directive is unknown: check the built page"),
  ];
}

/**
 * Reports whether the last line that is not indented begins a list item or an admonition.
 * @param {string[]} lines
 */
const isInList = (lines) =>
  /^([-*+]|\d+[.)]|[!?=]{3}[+!]*)\s/.test(lines.findLast((line) => /^\S/.test(line)) ?? "");

/** @type {(text: string, offset: number) => string} */
const marginAt = (text, offset) => text.slice(text.lastIndexOf("\n", offset) + 1, offset);

/**
 * Pandoc reads all but a <pre> as Markdown, which has code blocks and typographic dashes.
 * @type {(text: string, element: Node) => Pitfall[]}
 */
export function pandocPitfalls(text, element) {
  const depth = marginAt(text, element.start).length; // a list item's is no indentation
  const inPre = descendants(element).filter(({ tag }) => tag === "pre")
    .flatMap((pre) => [pre, ...descendants(pre)]);
  const nodes = [element, ...descendants(element)];
  const indented = nodes.find(({ tag, start }) => /^(p|pre|div)$/.test(tag)
    && /^( {4,}|\t+)$/.test(marginAt(text, start).slice(depth)));
  const dashed = nodes.find((node) => !inPre.includes(node) && node.tag !== "script"
    && node.children.some((child) => typeof child === "string" && /--\w/.test(child)));
  const found = [];
  if (indented) {
    found.push({ offset: indented.start, message: "Pandoc may take this line for a code block: " +
      "indent it by fewer than four spaces, or put the lesson in a {=html} fence" });
  }
  if (dashed) {
    found.push({ offset: dashed.start,
      message: "Pandoc turns -- into a dash here: put the lesson in a {=html} fence" });
  }
  return found;
}

/**
 * Reports whether Python-Markdown reads an element's content as Markdown, as it does in an
 * admonition, a tab, a list item or a block quote. Only it has the first two.
 * @type {(page: Page, element: Node) => boolean}
 */
function isNestedInMkDocs({ text, format }, { start }) {
  const lines = text.slice(0, start + 1).split("\n").filter((line) => line.trim());
  let depth = Infinity;
  return !format.isVue && lines.reverse().some((line) => {
    if (line.search(/\S/) >= depth) return false;
    depth = line.search(/\S/);
    return /^\s*[!?=]{3}[+!]* +\S/.test(line) || format.isMkDocs &&
      /^\s*(>|([-*+]|\d+\.) )/.test(line) && /^( {4}|\t|\s*\S)/.test(marginAt(text, start));
  });
}

const EMPHASIS = /\*[^\s*][^*]*\*|(?<![\p{L}\p{M}\w])_+[^\s_].*?_(?![\p{L}\p{M}\w])/u;
const CODE_LINK_OR_ESCAPE = /`.+`|\[.*\]\(.*\)|\\[\\`*_{}[\]()>#+.!-]/;

/**
 * The element repairs its structure in the browser, but cannot get back what a script has lost.
 * @type {(page: Page, element: Node) => Pitfall[]}
 */
export function mkDocsPitfalls(page, element) {
  if (element.tag === "klog-demo" || !isNestedInMkDocs(page, element)) return [];
  const { text } = page;
  const margin = marginAt(text, element.start);
  const found = [];
  const heading = text.slice(element.start, element.end).indexOf(`\n${margin}#`);
  if (heading >= 0 && /^( {4}|\t|> )+$/.test(margin)) {
    found.push({ offset: element.start + heading + 1,
      message: "MkDocs takes this line for a heading here: indent it further" });
  }
  const hasScript = ["script", "src", "preset"].some((name) => name in element.props);
  for (const node of descendants(element)) {
    const isScript = /^(setup|goal|solution)$/.test(node.props.slot ?? "") ||
      node.tag === "pre" && !node.props.slot && !hasScript && element.children.includes(node);
    // A comment may lose its marks.
    const script = isScript ? text.slice(node.inside, node.end)
      .replace(/(?<!\S)#.*/g, (comment) => " ".repeat(comment.length)) : "";
    const marks = EMPHASIS.exec(script) ?? CODE_LINK_OR_ESCAPE.exec(script);
    if (!marks) continue;
    found.push({ offset: node.inside + marks.index, message: "MkDocs takes " +
      `${marks[0].replace(/\s+/g, " ")} for Markdown here: write &#${marks[0].charCodeAt(0)}; ` +
      `for each ${marks[0][0]}, or give the script as an attribute` });
  }
  return found;
}

/**
 * Says whether the site's generator renders Markdown in a part of a lesson. CommonMark does not in
 * an HTML block, and Python-Markdown does not in a block tag at the start of a line.
 * @type {(page: Page, element: Node, part: Node) => "yes" | "no" | "maybe"}
 */
export function rendersMarkdown(page, element, part) {
  const { text, format } = page;
  if (!format.isMarkdown || element.isRaw) return "no";
  if (!format.isCommonMark || isNestedInMkDocs(page, element) ||
    "markdown" in element.props || "markdown" in part.props) return "yes";
  const isBlock = /^[ \t]*\n/.test(text.slice(element.inside, element.end));
  const isBlockTag = /^(p|div|li)$/.test(part.tag) && /^ {0,3}$/.test(marginAt(text, part.start));
  return isBlock && (isBlockTag || format.isVue) ? "no" : "maybe";
}

/**
 * @param {string} text
 * @param {Node} element
 * @returns {Pitfall[]}
 */
export function vuePitfalls(text, element) {
  const found = descendants(element).filter(({ tag }) => tag === "script").map(({ start }) =>
    ({ offset: start, message: "Vue removes a <script> in a template: use <pre>" }));
  const braces = text.slice(element.inside, element.end).indexOf("{{");
  if (braces >= 0 && !("v-pre" in element.props)) {
    found.push({ offset: element.inside + braces,
      message: "Vue takes {{ for an expression: add v-pre to the element" });
  }
  const slots = /^(setup|goal|solution|expected)$/;
  for (const node of element.tag === "klog-demo" ? [] : [element, ...descendants(element)]) {
    const own = node.children.filter((child) => typeof child === "string").join("").trim();
    if (node.tag !== "pre" && own.includes("\n") && (node === element
      ? !["script", "src", "preset"].some((name) => name in node.props)
      : slots.test(node.props.slot ?? ""))) {
      found.push({ offset: node.start, message: "Vue joins these lines: put them in a <pre>" });
    }
  }
  return found;
}

/** @type {(text: string, element: Node) => Pitfall[]} */
export const jsxPitfalls = (text, element) => descendants(element)
  .filter(({ tag, inside, end }) => tag === "pre" && element.tag !== "klog-demo" &&
    /^\s*[^\s{<][^{<\n]*\n\s*[^\s{<]/.test(text.slice(inside, end)))
  .map(({ start }) => ({ offset: start, message: "JSX joins these lines: put them in {`...`}" }));
