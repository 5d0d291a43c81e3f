// The blocks of Markdown that hold other blocks, and mark them with a margin.

import { afterMarker, dedent, indentOf, isBlank } from "./lines.js";

/** @import { Format } from "./formats.js" */
/** @import { Line, Span } from "./lines.js" */

/**
 * @typedef {object} Container
 * @property {(line: Line) => Line | null} continueWith removes its margin from a later line. It
 *   returns null if the line has none
 * @property {Span} span
 * @property {string} seriesKind is the same for the items of a list, and for a set of tabs. It is
 *   "" for a container that stands alone
 * @property {Span} series the span of that list or set
 */
/** @typedef {{ container: Container, rest: Line }} Opened */

/** A list's marker, or the colon of a definition. */
const ITEM = /^(?:[-*+:]|(?<number>\d{1,9})[.)])(?=[ \t]|$)/;
/** An admonition or a tab of MkDocs, or a footnote. Its content is indented by four columns. */
const HEADER = /^(?:(?:!!!|\?\?\?\+?) +\S.*|(?<tab>===[+!]* +["'].*)|\[\^[^\]\s]+\]:[ \t]*)/;

/**
 * Returns the container that a line opens, with the rest of that line; or null.
 * @param {Line} line
 * @param {Partial<Format>} format
 * @param {boolean} interrupts the line would otherwise continue a paragraph
 * @returns {Opened | null}
 */
export function openContainer(line, format, interrupts) {
  const { text, start, end } = dedent(line, format.isMDX ? Infinity : 3);
  /** @type {(rest: Line, seriesKind: string, margin: Container["continueWith"]) => Opened} */
  const opened = (rest, seriesKind, continueWith) => ({ rest,
    container: { continueWith, seriesKind, span: { start, end }, series: { start, end } } });

  const quoted = afterQuotationMark(line, format);
  if (quoted) return opened(quoted, "", (later) => afterQuotationMark(later, format));

  const header = HEADER.exec(text);
  if (header) {
    return opened(afterMarker(line, header[0]), header.groups?.tab ? "tab" : "", indentedBy(4));
  }

  const item = ITEM.exec(text);
  if (!item) return null;
  const [marker] = item;
  const content = afterMarker(line, marker);
  const isEmpty = isBlank(content);
  if (interrupts && (isEmpty || Number(item.groups?.number ?? 1) !== 1)) return null;
  // Five spaces after the marker are one space and an indented block.
  const padding = isEmpty || indentOf(content) > 4 ? 1 : indentOf(content);
  const width = format.isMkDocs ? 4 : content.column - line.column + padding;
  return opened(dedent(content, padding), marker.slice(-1), indentedBy(width, isEmpty));
}

/** @type {(line: Line, format: Partial<Format>) => Line | null} */
function afterQuotationMark(line, { isMDX }) {
  const isQuoted = dedent(line, isMDX ? Infinity : 3).text.startsWith(">");
  return isQuoted ? dedent(afterMarker(line, ">"), 1) : null;
}

/**
 * @param {number} width
 * @param {boolean} [isEmpty] the item has no content yet, so a blank line ends it
 * @returns {Container["continueWith"]}
 */
function indentedBy(width, isEmpty = false) {
  let hasEnded = false;
  return (line) => {
    hasEnded ||= isEmpty && isBlank(line);
    isEmpty = false;
    if (hasEnded) return null;
    if (isBlank(line)) return dedent(line, Infinity);
    return indentOf(line) >= width ? dedent(line, width) : null;
  };
}
