// The matching rule: whether a quote's pieces occur in an output, and where a stale one belongs.
// The element and kaen-log check both judge with this file.

import { compare } from "../base/compare.js";

/** @import { Cause } from "../base/compare.js" */
/** @import { Piece } from "./pieces.js" */

/** @typedef {{ start: number, end: number }} Range of the output's lines, without `end` */

/**
 * A gap or a command that is misspelt, a line that is printed at another place, or a line that has
 * the right text with the wrong spaces.
 * @typedef {"gap" | "command" | "prompt" | "moved" | "indentation" | "spaces"} Slip
 */

/**
 * In a scenario's quote: a line that its command does not print, or a command that prints more than
 * stands under it.
 * @typedef {"not-printed" | "no-lines" | "too-few-lines"} ScenarioKind
 */

/**
 * A line of the quote that is not what was printed.
 * @typedef {object} Mismatch
 * @property {"changed" | "no-place" | "several-places" | "out-of-order" | ScenarioKind} kind a
 *   changed line is in a piece that has a place. The other kinds concern a whole piece
 * @property {number} line in the block, counted from 1
 * @property {string} quoted
 * @property {string | null} printed the line at its place, or else one that looks the same
 * @property {Slip | null} slip what the author has probably done, if the line is not simply stale
 * @property {Cause[]} causes why the two lines may look alike
 * @property {string[]} codePoints the first pair that differs, if there is such a cause
 */

/**
 * @typedef {object} Match
 * @property {Mismatch[]} mismatches none if the quote is identical
 * @property {Range[]} ranges where the pieces are, or belong. A piece without a place has none
 */

/** A word keeps its digits, as in "table4", and its hyphen: "orders-0" has no minus sign. */
const WORD_OR_NUMBER = /(?<word>[\p{L}\p{M}_][\p{L}\p{M}\d_]*-?)|(?:\B-)?\d+/gu;
const LIKE_A_GAP = /^\s*[[(]?(\u2026|\.{3,})[\])]?\s*$/;
const LIKE_A_COMMAND = /^\s*[$%]\s*$|^[\s$%>./]*(klog|kaen-log|npx|go run) .*-demo\b/;
const LIKE_A_PROMPT = /^\s*>/;

/**
 * Looks for a quote's pieces in an output, in order and without overlap.
 * @param {Piece[]} pieces
 * @param {string[]} output
 * @param {{ isAtEnd?: boolean }} [options] the last piece belongs at the output's end, if it fits
 * @returns {Match}
 */
export function matchQuote(pieces, output, { isAtEnd = false } = {}) {
  /** @type {Match} */
  const match = { mismatches: [], ranges: [] };
  let from = 0;
  for (const piece of pieces) {
    const exact = occurrences(piece.lines, output);
    const alike = exact.length > 0 ? exact : placesOf(piece.lines, output);
    const end = output.length - piece.lines.length;
    const places = isAtEnd && piece === pieces.at(-1) && alike.includes(end) ? [end] : alike;
    const start = places.find((each) => each >= from);
    if (places.length === 0 || exact.length === 0 && places.length > 1) {
      const kind = places.length === 0 ? "no-place" : "several-places";
      match.mismatches.push(unplacedPiece(piece, output, kind));
    } else if (start === undefined) {
      match.mismatches.push(mismatchAt(piece, 0, "out-of-order", null));
    } else {
      from = start + piece.lines.length;
      match.ranges.push({ start, end: from });
      match.mismatches.push(...changedLines(piece, output, start));
    }
  }
  return match;
}

/**
 * Returns the start of each run of output lines that equals some lines, apart from numbers and the
 * spaces that align them.
 * @type {(lines: string[], output: string[]) => number[]}
 */
export const placesOf = (lines, output) => occurrences(lines.map(wordsOf), output.map(wordsOf));

/**
 * A wider number also moves its column's heading, so any run of spaces may grow or shrink.
 * @param {string} line
 */
const wordsOf = (line) => line.replace(WORD_OR_NUMBER, (_, word) => word ?? "0")
  .replace(/ +/g, " ").replace(/^ 0/, "0");

/** @param {string} line */
const numbersOf = (line) => String(line.match(/-?\d+/g));

/** @type {(lines: string[], output: string[]) => number[]} */
const occurrences = (lines, output) =>
  [...output.keys()].filter((start) => lines.every((line, i) => line === output[start + i]));

/**
 * Names the first line that the output lacks, or else the first that is printed at another place.
 * @type {(piece: Piece, output: string[], kind: Mismatch["kind"]) => Mismatch}
 */
function unplacedPiece(piece, output, kind) {
  const { lines } = piece;
  const lacking = lines.findIndex((line) => !output.includes(line));
  if (lacking < 0) {
    const moved = lines
      .findIndex((_, i) => occurrences(lines.slice(0, i + 1), output).length === 0);
    return { ...mismatchAt(piece, moved, kind, null), slip: "moved" };
  }
  const quoted = lines[lacking] ?? "";
  const slip = misspellingOf(quoted);
  if (slip) return { ...mismatchAt(piece, lacking, kind, null), slip };
  const alike = output.find((line) => looksOf(line) === looksOf(quoted)) ?? null;
  const mismatch = mismatchAt(piece, lacking, kind, alike);
  return { ...mismatch, slip: alike === null ? null : spacingSlip(mismatch) };
}

/**
 * Returns a line without what a reader can hardly see.
 * @param {string} line
 */
const looksOf = (line) => line.normalize("NFKC").replace(/[\s\p{Cf}]/gu, "");

/** @type {(line: string) => Slip | null} */
function misspellingOf(line) {
  if (LIKE_A_GAP.test(line)) return "gap";
  if (LIKE_A_COMMAND.test(line)) return "command";
  return LIKE_A_PROMPT.test(line) ? "prompt" : null;
}

/**
 * Says which spaces differ in two lines that look alike, unless their comparison has a cause.
 * @type {(mismatch: Mismatch) => Slip | null}
 */
function spacingSlip({ quoted, printed, causes }) {
  if (causes.length > 0) return null;
  return quoted.trimStart() === printed?.trimStart() ? "indentation" : "spaces";
}

/**
 * @param {Piece} piece
 * @param {string[]} output
 * @param {number} place the index in the output of the piece's first line
 * @returns {Mismatch[]}
 */
function changedLines(piece, output, place) {
  const printed = output.slice(place, place + piece.lines.length);
  const hasNewNumber = numbersOf(piece.lines.join("\n")) !== numbersOf(printed.join("\n"));
  return piece.lines.flatMap((quoted, i) => {
    if (quoted === printed[i]) return [];
    const mismatch = mismatchAt(piece, i, "changed", printed[i] ?? "");
    if (output.includes(quoted)) return { ...mismatch, slip: "moved" };
    return { ...mismatch, slip: hasNewNumber ? null : spacingSlip(mismatch) };
  });
}

/**
 * @param {Piece} piece
 * @param {number} index of a line of the piece
 * @param {Mismatch["kind"]} kind
 * @param {string | null} printed
 * @returns {Mismatch}
 */
function mismatchAt({ start, lines }, index, kind, printed) {
  const quoted = lines[index] ?? "";
  const encode = (/** @type {string} */ line) => new TextEncoder().encode(`${line}\n`);
  const { causes = [], codePoints = [] } = compare(encode(quoted), encode(printed ?? quoted)) ?? {};
  const needsCodePoints = causes.includes("normalization") || causes.includes("invisible");
  return { kind, line: start + index + 1, quoted, printed, slip: null, causes,
    codePoints: needsCodePoints ? codePoints : [] };
}
