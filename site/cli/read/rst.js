// Reads the blocks of reStructuredText: its code, its raw HTML, and what its indentation groups.

import { commonIndent, dedent, indentOf, isBlank, linesOf, marginBefore } from "./lines.js";
import { FROM_TEMPLATE, emptyStructure } from "./structure.js";

/** @import { Line } from "./lines.js" */
/** @import { CodeBlock, Structure } from "./structure.js" */

const TAB_SIZE = 8;
const ITEM = /^(?:[-*+]|(?:\d+|#)[.)]) +/;
const RAW = /^\.\. +raw:: +html$/i;
const CODE = /^\.\. +(code|code-block|sourcecode)::/;
const COMPUTED = /^\.\. +(literalinclude|include|parsed-literal|(program|command)-output)::/;
/**
 * A comment, a link's target, or a directive that only sets something. A misspelt "raw" is a
 * comment too, but is read as prose, so that its tags get a warning.
 */
const INVISIBLE = /^\.\.($| +(?![ []|raw\b|[\w:.+-]+::)| +(highlight|index)::)/;
const BEFORE_LITERAL = /^(?!\.\. ).*::$/;

/**
 * @param {string} text with \n at the end of each line
 * @returns {Structure}
 */
export function readRST(text) {
  const structure = emptyStructure();
  readRSTLines(text, linesOf(text), structure);
  return structure;
}

/**
 * @param {string} text of the whole page
 * @param {Line[]} lines
 * @param {Structure} structure receives what is read
 */
export function readRSTLines(text, lines, structure) {
  for (let i = 0; i < lines.length; i++) {
    const line = /** @type {Line} */ (lines[i]);
    if (isBlank(line)) continue;
    const header = dedent(line, Infinity, TAB_SIZE);
    const body = indentedAfter(lines, i);
    const span = { start: header.start, end: (body.at(-1) ?? header).end };
    const words = header.text.trimEnd();
    const marker = ITEM.exec(words)?.[0];
    i += body.length;

    if (marker) {
      const first = { ...header, text: header.text.slice(marker.length),
        start: header.start + marker.length, column: header.column + marker.length };
      structure.containers.push(span);
      readRSTLines(text, [first, ...body], structure);
    } else if (RAW.test(words)) {
      addRaw(header, body, structure);
    } else if (CODE.test(words) || COMPUTED.test(words)) {
      structure.codeBlocks.push(directiveBlock(text, header, body));
    } else if (INVISIBLE.test(words)) {
      structure.syntax.push(span);
    } else if (BEFORE_LITERAL.test(words) && body.length > 0) {
      structure.prose.push(header);
      const content = body.slice(body.findIndex((each) => !isBlank(each)));
      structure.codeBlocks.push(codeBlock(content[0]?.start ?? 0, span.end, aligned(content)));
    } else {
      structure.prose.push(header);
      if (body.length > 0) structure.containers.push(span);
      readRSTLines(text, body, structure);
    }
  }
}

/**
 * Returns the lines after one that are indented further, without blank lines at their end.
 * @type {(lines: Line[], index: number) => Line[]}
 */
function indentedAfter(lines, index) {
  const columnOf = (/** @type {Line} */ line) => line.column + indentOf(line, TAB_SIZE);
  const column = columnOf(/** @type {Line} */ (lines[index]));
  let last = index;
  for (let i = index + 1; i < lines.length; i++) {
    const line = /** @type {Line} */ (lines[i]);
    if (isBlank(line)) continue;
    if (columnOf(line) <= column) break;
    last = i;
  }
  return lines.slice(index + 1, last + 1);
}

/**
 * Removes the indentation that some lines have in common, and their trailing spaces.
 * @type {(lines: Line[]) => Line[]}
 */
function aligned(lines) {
  const indent = commonIndent(lines, TAB_SIZE);
  return lines.map((line) => dedent(line, indent, TAB_SIZE)).map((line) => {
    const text = line.text.trimEnd();
    return { ...line, text, end: line.end - (line.text.length - text.length) };
  });
}

/**
 * Splits a directive's body at its first blank line. The options count for the common indentation,
 * which is how a block keeps some of its own.
 * @param {Line[]} body
 */
function splitBody(body) {
  const lines = aligned(body);
  const blank = lines.findIndex(isBlank);
  const options = blank < 0 ? lines : lines.slice(0, blank);
  return { options, content: lines.slice(options.length + 1) };
}

/** @type {(header: Line, body: Line[], structure: Structure) => void} */
function addRaw(header, body, structure) {
  const { options, content } = splitBody(body);
  const written = body.slice(options.length + 1);
  structure.prose.push(...options);
  structure.syntax.push(header,
    ...content.map(({ start }, i) => ({ start: written[i]?.start ?? start, end: start })));
  const [first, last] = [content[0], content.at(-1)];
  if (first && last) structure.rawBlocks.push({ start: first.start, end: last.end });
}

/** @type {(text: string, header: Line, body: Line[]) => CodeBlock} */
function directiveBlock(text, header, body) {
  const { options, content } = splitBody(body);
  const first = [...options, ...content].find((line) => !isBlank(line));
  const margin = first ? marginBefore(text, first.start) : `${marginBefore(text, header.start)}   `;
  return { ...codeBlock(header.start, (body.at(-1) ?? header).end, applyDedent(options, content)),
    unread: COMPUTED.test(header.text) ? FROM_TEMPLATE : "",
    opening: { end: (body[options.length - 1] ?? header).end, separator: "\n\n", margin } };
}

/** @type {(start: number, end: number, lines: Line[]) => CodeBlock} */
const codeBlock = (start, end, lines) =>
  ({ start, end, lines, kind: "rst", info: "", unread: "", isPlain: true, opening: null });

/**
 * Applies Sphinx's option "dedent", which cuts some characters from each line, whatever they are.
 * Without a number, it removes the common indentation.
 * @param {Line[]} options in the syntax of reStructuredText or of YAML
 * @param {Line[]} lines
 * @returns {Line[]}
 */
export function applyDedent(options, lines) {
  const count = options.map(({ text }) => /^\s*:?dedent:\s*["']?(\d*)/.exec(text)?.[1])
    .find((value) => value !== undefined);
  if (count === undefined) return lines;
  const length = count === "" ? commonIndent(lines) : Number(count);
  return lines.map((line) =>
    ({ ...line, text: line.text.slice(length), start: Math.min(line.start + length, line.end) }));
}
