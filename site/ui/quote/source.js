// Splits a quote's block into its command and the lines that it quotes.

import { klogError } from "../../runtime/error.js";

/** @import { Translate } from "../types.js" */

/**
 * Lines that must stand next to each other in the output.
 * @typedef {object} Piece
 * @property {number} start the index of its first line in the block
 * @property {string[]} lines
 */

/**
 * A quote as its author wrote it.
 * @typedef {object} Source
 * @property {string[]} commands how its command is written: twice, if the quote has both a run
 *   attribute and a "$ " line. It is empty if the command is unknown
 * @property {Piece[]} pieces
 * @property {Error | null} error why the quote cannot be judged
 * @property {boolean} isInherited its command is the previous quote's
 * @property {boolean} isEmpty its only error is that the block has nothing, apart from a command
 */

const PROMPT = "$ ";
const GAPS = ["…", "..."];

/**
 * Reads a quote. A quote with an error keeps its command, because the next quote may rely on it.
 * @param {Translate} t
 * @param {string | null} run the attribute
 * @param {() => string} readBlock returns the block's text, or throws why there is no block
 * @param {() => string[]} inherited returns the commands of the previous quote on the page
 * @returns {Source}
 */
export function readSource(t, run, readBlock, inherited) {
  /** @type {Source} */
  const source = { commands: run === null ? [] : [run], pieces: [], error: null,
    isInherited: false, isEmpty: false };
  try {
    // Blank lines at the block's edges do not count.
    const all = splitLines(readBlock());
    const lines = all.slice(0, all.findLastIndex(hasText) + 1);
    const first = Math.max(0, lines.findIndex(hasText));
    const from = first + countPromptLines(lines.slice(first));
    const prompt = lines.slice(first, from).join("\n");
    if (prompt) source.commands.push(prompt.slice(PROMPT.length));
    source.isInherited = source.commands.length === 0;
    if (source.isInherited) source.commands = inherited();
    if (source.commands.length === 0) throw klogError("usage", t("quote.error.no-command"));
    source.isEmpty = from === lines.length;
    source.pieces = piecesOf(t, lines, from);
  } catch (error) {
    source.error = /** @type {Error} */ (error);
  }
  return source;
}

/** @param {string} line */
const hasText = (line) => line.trim() !== "";

/**
 * Splits a block or an output into lines. The last line needs no line end.
 * @param {string} text
 */
export const splitLines = (text) => text.replace(/\r?\n$/, "").split(/\r?\n/);

/**
 * Returns how many lines the command at the start of a block has. As in a terminal, it continues
 * after a line that ends in a backslash.
 * @param {string[]} lines
 */
function countPromptLines(lines) {
  if (!lines[0]?.startsWith(PROMPT)) return 0;
  return lines.findIndex((line) => !line.endsWith("\\")) + 1 || lines.length;
}

/**
 * @param {Translate} t
 * @param {string[]} lines
 * @param {number} from the index of the first quoted line
 */
function piecesOf(t, lines, from) {
  /** @type {Piece[]} */
  const pieces = [];
  let isAfterGap = true;
  for (const [index, line] of lines.entries()) {
    if (index < from) continue;
    if (line.startsWith(PROMPT)) {
      throw klogError("usage", t("quote.error.second-command", { line: index + 1 }));
    }
    const isGap = GAPS.includes(line);
    if (!isGap && isAfterGap) pieces.push({ start: index, lines: [] });
    if (!isGap) pieces.at(-1)?.lines.push(line);
    isAfterGap = isGap;
  }
  if (!pieces.some((piece) => piece.lines.some(hasText))) {
    throw klogError("usage", t("quote.error.empty"));
  }
  return pieces;
}
