// The lines of a page, from which a reader of Markdown or reStructuredText removes the margins.

/** @typedef {{ start: number, end: number }} Span of a page's text, without `end` */
/**
 * What is left of a line. Its span is where `text` is written, without the line's end.
 * @typedef {Span & { text: string, column: number }} Line
 */

/**
 * @param {string} text
 * @param {number} [start] the offset of the text in its page
 * @returns {Line[]}
 */
export function linesOf(text, start = 0) {
  return text.split("\n").map((each) => {
    const line = { text: each, start, end: start + each.length, column: 0 };
    start = line.end + 1;
    return line;
  });
}

/** @type {(line: { text: string }) => boolean} */
export const isBlank = ({ text }) => /^[ \t]*$/.test(text);

/** @type {(span: Span, offset: number) => boolean} */
export const contains = ({ start, end }, offset) => start <= offset && offset < end;

/**
 * Returns the width of a line's indentation, in columns.
 * @param {Line} line
 */
export const indentOf = (line, tabSize = 4) =>
  dedent(line, Infinity, tabSize).column - line.column;

/**
 * Removes up to some columns of indentation. The rest of a tab that is cut becomes spaces.
 * @param {Line} line
 * @param {number} columns
 * @returns {Line}
 */
export function dedent(line, columns, tabSize = 4) {
  const goal = line.column + columns;
  let { column } = line;
  let length = 0;
  for (; column < goal && /[ \t]/.test(line.text[length] ?? ""); length++) {
    column += line.text[length] === "\t" ? tabSize - column % tabSize : 1;
  }
  const rest = line.text.slice(length);
  return { text: " ".repeat(Math.max(0, column - goal)) + rest, column: Math.min(column, goal),
    start: Math.max(line.start, line.end - rest.length), end: line.end };
}

/**
 * Removes a line's indentation, and the marker after it.
 * @param {Line} line
 * @param {string} marker
 * @returns {Line}
 */
export function afterMarker(line, marker) {
  const { text, start, end, column } = dedent(line, Infinity);
  const { length } = marker;
  return { text: text.slice(length), start: start + length, end, column: column + length };
}

/**
 * Returns the indentation that some lines have in common. Blank lines do not count.
 * @type {(lines: Line[], tabSize?: number) => number}
 */
export const commonIndent = (lines, tabSize) => lines.filter((line) => !isBlank(line))
  .reduce((least, line) => Math.min(least, indentOf(line, tabSize)), Infinity);

/**
 * Returns what a new line needs before its text, to be in the lists and quotations of an offset.
 * @type {(text: string, offset: number) => string}
 */
export function marginBefore(text, offset) {
  const written = text.slice(0, offset).slice(text.lastIndexOf("\n", offset - 1) + 1);
  // Only the first line has a list's marker, and a quotation takes one space for itself.
  return written.replace(/[^\t>]/g, " ").replace(/>$/, "> ");
}
