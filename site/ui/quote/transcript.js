// The block of a scenario's quote, which is its own script: each command stands after "> ", above
// what it prints.

import { klogError } from "../../runtime/error.js";
import { matchQuote } from "./match.js";
import { hasText, isGap, piecesOf, withoutBlankEnd } from "./pieces.js";

/** @import { Translate } from "../types.js" */
/** @import { Match, Mismatch } from "./match.js" */
/** @import { Piece } from "./pieces.js" */

/**
 * A command, and what the block has under it.
 * @typedef {object} Entry
 * @property {number} start the index of its line in the block
 * @property {string} command
 * @property {Piece[]} pieces the first begins with the command's line
 * @property {boolean} endsInGap
 */
/**
 * What one quote has of a scenario.
 * @typedef {object} ScenarioPart
 * @property {string[]} earlier the script of the quotes before it
 * @property {string[]} setup
 * @property {Entry[]} entries
 */

/** An editor may have removed the space after a prompt that has no command. */
export const COMMAND_PROMPT = /^>( |$)/;

/**
 * Returns the lines of the script, up to the end of a quote.
 * @param {ScenarioPart} part
 */
export const scriptOf = ({ earlier, setup, entries }) =>
  [...earlier, ...setup, ...entries.map(({ command }) => command)];

/**
 * Errors: a KlogError unless the lines begin with a command.
 * @param {Translate} t
 * @param {string[]} lines of the block
 * @param {number} from the index of the first quoted line
 * @returns {Entry[]}
 */
export function entriesOf(t, lines, from) {
  if (!COMMAND_PROMPT.test(lines.slice(from).find(hasText) ?? "")) {
    throw klogError("usage", t("quote.error.no-prompt"));
  }
  const starts = [...lines.keys()]
    .filter((index) => index >= from && COMMAND_PROMPT.test(lines[index] ?? ""));
  return starts.map((start, i) => {
    const own = withoutBlankEnd(lines.slice(start, starts[i + 1]));
    return { start, command: own[0]?.replace(COMMAND_PROMPT, "") ?? "",
      pieces: piecesOf(own, start), endsInGap: isGap(own.at(-1) ?? "") };
  });
}

/**
 * Reports whether a mismatch is about lines that the quote lacks, and so has no quoted line.
 * @param {Mismatch} mismatch
 */
export const isCutShort = ({ kind }) => kind === "no-lines" || kind === "too-few-lines";

/**
 * Compares an entry with all that its command has printed. The command's own line is input, which
 * the author may spell in any way. The ranges count it as their line 0.
 * @param {Entry} entry
 * @param {string[]} printed the lines under the command
 * @returns {Match}
 */
export function matchEntry({ start, pieces, endsInGap }, printed) {
  const opening = pieces[0]?.lines ?? [];
  const output = [opening[0] ?? "", ...printed];
  const { mismatches: found, ranges } = matchQuote(withPrintedSpaces(pieces, printed), output,
    { isAtEnd: !endsInGap });
  const mismatches = found.map((mismatch) => {
    if (mismatch.kind !== "no-place") return mismatch;
    // Until the first gap, each line has its position.
    const index = mismatch.line - 1 - start;
    const atPosition = index < opening.length && !mismatch.slip ? output[index] : undefined;
    return /** @type {Mismatch} */ (
      { ...mismatch, kind: "not-printed", printed: mismatch.printed ?? atPosition ?? null });
  });

  const last = pieces.at(-1);
  const next = output[ranges[pieces.length - 1]?.end ?? output.length];
  if (last && !endsInGap && next !== undefined) {
    const line = last.start + last.lines.length;
    mismatches.push({ kind: line === start + 1 ? "no-lines" : "too-few-lines", line, quoted: "",
      printed: next, slip: null, causes: [], codePoints: [] });
  }
  return { mismatches, ranges };
}

/**
 * Editors and highlighters trim lines, and turn tabs into spaces. So where a printed line has a tab
 * or a trailing space, a quoted line that differs only in its spaces is replaced with it.
 * @type {(pieces: Piece[], printed: string[]) => Piece[]}
 */
function withPrintedSpaces(pieces, printed) {
  const squeeze = (/** @type {string} */ line) => line.replace(/[ \t]+/g, " ").replace(/ $/, "");
  const fragile = new Map(printed.filter((line) => /\t| $/.test(line))
    .map((line) => [squeeze(line), line]));
  return pieces.map(({ start, lines }) =>
    ({ start, lines: lines.map((line) => fragile.get(squeeze(line)) ?? line) }));
}
