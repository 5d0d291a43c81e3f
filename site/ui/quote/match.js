// The matching rule: whether a quote's pieces occur in an output, and where a stale one belongs.
// The element and kaen-log check both judge with this file.

import { compare } from "../compare.js";

/** @import { Cause } from "../compare.js" */
/** @import { Piece } from "./source.js" */

/** @typedef {{ start: number, end: number }} Range of the output's lines, without `end` */

/**
 * A gap or a command that is misspelt, or a line that is printed at another place.
 * @typedef {"gap" | "command" | "moved"} Slip
 */

/**
 * A line of the quote that is not what was printed.
 * @typedef {object} Mismatch
 * @property {"changed" | "no-place" | "out-of-order"} kind the last two concern a whole piece
 * @property {number} line in the block, counted from 1
 * @property {string} quoted
 * @property {string | null} printed the line at that place, if the kind is "changed"
 * @property {Slip | null} slip what the author has probably done, if the line is not simply stale
 * @property {Cause[]} causes why the two lines may look alike
 * @property {string[]} codePoints the first pair that differs, if there is such a cause
 */

/**
 * @typedef {object} Match
 * @property {Mismatch[]} mismatches none if the quote is identical
 * @property {Range[]} ranges where the pieces are, or belong. A piece without a place has none
 */

const LIKE_A_GAP = /^\s*[[(]?(\u2026|\.{3,})[\])]?\s*$/;
const LIKE_A_COMMAND = /^\s*[$%]\s*$|^[\s$%>./]*(klog|kaen-log|npx|go run) .*-demo\b/;

/**
 * Looks for a quote's pieces in an output, in order and without overlap.
 * @param {Piece[]} pieces
 * @param {string[]} output
 * @returns {Match}
 */
export function matchQuote(pieces, output) {
  /** @type {Match} */
  const match = { mismatches: [], ranges: [] };
  let from = 0;
  for (const piece of pieces) {
    const { lines } = piece;
    const start = indexOf(lines, output, from) ?? placeOf(lines, output);
    if (start === null || start < from) {
      const isMisplaced = start !== null || indexOf(lines, output, 0) !== null;
      match.mismatches.push(unplacedPiece(piece, isMisplaced ? "out-of-order" : "no-place"));
      continue;
    }
    from = start + lines.length;
    match.ranges.push({ start, end: from });
    match.mismatches.push(...changedLines(piece, output, start));
  }
  return match;
}

/**
 * Returns where some lines first occur in an output from an index on, or null.
 * @type {(lines: string[], output: string[], from: number) => number | null}
 */
function indexOf(lines, output, from) {
  for (let start = from; start + lines.length <= output.length; start++) {
    if (lines.every((line, i) => line === output[start + i])) return start;
  }
  return null;
}

/**
 * Returns the start of a stale piece's place: the run of output lines that has strictly the most of
 * the piece's non-blank lines, and at least half of them. It returns null if no run does.
 * @type {(lines: string[], output: string[]) => number | null}
 */
function placeOf(lines, output) {
  const nonBlank = [...lines.entries()].filter(([, line]) => line.trim() !== "");
  const scores = Array.from({ length: output.length - lines.length + 1 }, (_, start) =>
    nonBlank.filter(([i, line]) => line === output[start + i]).length);
  const best = Math.max(0, ...scores);
  const isUnique = scores.indexOf(best) === scores.lastIndexOf(best);
  return best > 0 && isUnique && 2 * best >= nonBlank.length ? scores.indexOf(best) : null;
}

/**
 * Names the line that is most likely to blame, or else the piece's first.
 * @param {Piece} piece
 * @param {Mismatch["kind"]} kind
 * @returns {Mismatch}
 */
function unplacedPiece({ start, lines }, kind) {
  const index = Math.max(0, lines.findIndex(misspellingOf));
  const quoted = lines[index] ?? "";
  return { kind, line: start + index + 1, quoted, printed: null, slip: misspellingOf(quoted),
    causes: [], codePoints: [] };
}

/** @type {(line: string) => Slip | null} */
function misspellingOf(line) {
  if (LIKE_A_GAP.test(line)) return "gap";
  return LIKE_A_COMMAND.test(line) ? "command" : null;
}

/**
 * Reports whether a line is still true, but stands where another is printed. One missing line has
 * that effect on all that follow it. Two lines that differ only in numbers are the same line.
 * @type {(quoted: string, printed: string, output: string[]) => boolean}
 */
function hasMoved(quoted, printed, output) {
  const words = (/** @type {string} */ line) => line.replace(/[\d\s]/g, "");
  return quoted.trim() !== "" && output.includes(quoted) && words(quoted) !== words(printed);
}

/**
 * @param {Piece} piece
 * @param {string[]} output
 * @param {number} place the index in the output of the piece's first line
 * @returns {Mismatch[]}
 */
function changedLines({ start, lines }, output, place) {
  const encode = (/** @type {string} */ line) => new TextEncoder().encode(`${line}\n`);
  return lines.flatMap((quoted, i) => {
    const printed = output[place + i] ?? "";
    const difference = compare(encode(quoted), encode(printed));
    if (!difference) return [];
    const { causes, codePoints } = difference;
    const needsCodePoints = causes.includes("normalization") || causes.includes("invisible");
    const slip = hasMoved(quoted, printed, output) ? "moved" : misspellingOf(quoted);
    return { kind: "changed", line: start + i + 1, quoted, printed, slip, causes,
      codePoints: needsCodePoints ? codePoints : [] };
  });
}
