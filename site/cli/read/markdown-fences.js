// Markdown's fences. Most hold code, but those of MyST and Pandoc may hold more of the page.

import { dedent, indentOf, isBlank, marginBefore } from "./lines.js";
import { applyDedent, readRSTLines } from "./rst.js";
import { FROM_TEMPLATE } from "./structure.js";

/** @import { Format } from "./formats.js" */
/** @import { Line } from "./lines.js" */
/** @import { MarkdownReader } from "./markdown.js" */
/** @import { CodeBlock } from "./structure.js" */

/**
 * @typedef {object} Fence
 * @property {Line} opener without its indentation
 * @property {number} indent
 * @property {string} marks its backticks, tildes or colons
 * @property {string} info
 * @property {Line[]} lines
 * @property {number} end
 * @property {boolean} [isInHTML] no blank line parts it from the HTML above
 */

const OPENER = /^(?<marks>`{3,}(?=[^`]*$)|~{3,}|:{3,})\s*(?<info>.*)/;
const RAW = /^(\{raw\}\s+html\b|\{\s*=(html\d?|revealjs)\s*\})/i;
const RST = /^\{eval-rst\}/;
const CODE = /^\{(code|code-block|sourcecode)\}/;
const NESTED = new RegExp(String.raw`^\{(admonition|attention|caution|danger|error|hint|` +
  String.raw`important|note|seealso|tip|warning|dropdown|toggle|card|margin|sidebar|topic|only|` +
  String.raw`container|div|exercise|solution|(tab|grid)(-[\w-]+|s)?)\}`);
/** The other names in braces include a file, run a program, or are unknown to us. */
const COMPUTED = /^\{[a-z][^=]*?[\s,}]/i;

/** What Shiki, Docusaurus and Gatsby take as an order to the highlighter, and remove. */
const MARKER = new RegExp(String.raw`[ \t]*(?:(?://|#|--|;|%|/\*|<!--)[ \t]*` +
  String.raw`(?:(?:\[!code [^\]]+\][ \t]*)+|highlight-(?:next-line|line|start|end)[ \t]*)` +
  String.raw`(?:\*/|-->)?[ \t]*)+$`);

const IN_HTML = "Markdown takes its fence for a part of the HTML above: put a blank line between";

/** @type {(format: Partial<Format>) => boolean} */
const allowsAnyIndent = ({ isMDX, isMkDocs }) => Boolean(isMDX || isMkDocs);

/**
 * Returns the fence that a line opens, or null.
 * @param {Line} line
 * @param {Partial<Format>} format
 * @returns {Fence | null}
 */
export function openFence(line, format) {
  const opener = dedent(line, allowsAnyIndent(format) ? Infinity : 3);
  const { marks, info = "" } = OPENER.exec(opener.text)?.groups ?? {};
  if (!marks) return null;
  // Other generators have colons too, around ordinary Markdown.
  const isOfMyST = !info.startsWith("{=") && [RAW, RST, CODE, NESTED].some((it) => it.test(info));
  if (marks.startsWith(":") && !isOfMyST) return null;
  return { opener, indent: indentOf(line), marks, info, lines: [], end: line.end };
}

/** @type {(fence: Fence, line: Line, format: Partial<Format>) => boolean} */
export function closesFence({ marks, indent }, line, format) {
  const text = dedent(line, allowsAnyIndent(format) ? indent + 3 : 3).text.trimEnd();
  return text.length >= marks.length && text === marks.charAt(0).repeat(text.length);
}

/**
 * Adds a fence that has ended to the page's structure.
 * @param {MarkdownReader} reader
 * @param {Fence} fence
 */
export function addFence(reader, fence) {
  const { text, structure } = reader;
  const { opener, info, lines, end } = fence;
  if (![RAW, RST, NESTED].some((pattern) => pattern.test(info))) {
    structure.codeBlocks.push(codeBlockOf(reader, fence));
    return;
  }
  const body = { start: opener.end, end: lines.at(-1)?.end ?? opener.end };
  structure.syntax.push(opener, { start: body.end, end });
  if (RAW.test(info)) {
    structure.rawBlocks.push(body);
  } else if (RST.test(info)) {
    readRSTLines(text, lines.map((line) => ({ ...line, column: 0 })), structure);
  } else {
    structure.containers.push({ start: opener.start, end });
    reader.readNested(lines.slice(countOptions(lines)));
  }
}

/** @type {(reader: MarkdownReader, fence: Fence) => CodeBlock} */
function codeBlockOf({ text, format }, { opener, info, lines, end, isInHTML }) {
  const isDirective = CODE.test(info);
  const options = lines.slice(0, isDirective ? countOptions(lines) : 0);
  const content = applyDedent(options, lines.slice(options.length)).flatMap(withoutMarker);
  let unread = "";
  if (COMPUTED.test(info) && !isDirective) unread = FROM_TEMPLATE;
  if (isInHTML && format.isCommonMark && !format.isMkDocs) unread = IN_HTML;
  const opening = { end: (options.at(-1) ?? opener).end, separator: "\n",
    margin: marginBefore(text, opener.start) };
  return { start: opener.start, end, lines: content, kind: "fence", info, unread, isPlain: true,
    opening };
}

/**
 * Counts the lines of a directive's options, and the blank line after them. Each option begins
 * with a colon, or they all stand between two lines of dashes.
 * @param {Line[]} lines
 */
function countOptions(lines) {
  const isDashes = (/** @type {Line | undefined} */ line) => /^-{3,}\s*$/.test(line?.text ?? "");
  const found = isDashes(lines[0]) ? lines.findIndex((line, i) => i > 1 && isDashes(lines[i - 1]))
    : lines.findIndex(({ text }) => !/^\s*:(?!::)/.test(text));
  const next = lines[found];
  return next ? found + Number(isBlank(next)) : lines.length;
}

/**
 * A marker that is alone on its line takes the line with it.
 * @type {(line: Line) => Line[]}
 */
function withoutMarker(line) {
  const marker = /\[!code |highlight-/.test(line.text) ? MARKER.exec(line.text) : null;
  if (!marker) return [line];
  if (marker.index === 0) return [];
  return [{ ...line, text: line.text.slice(0, marker.index), end: line.end - marker[0].length }];
}
