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
  let commands = run === null ? [] : [run];
  try {
    const lines = splitLines(readBlock());
    const promptLines = countPromptLines(lines);
    if (promptLines > 0) commands.push(lines.slice(0, promptLines).join("\n").slice(PROMPT.length));
    if (commands.length === 0) commands = inherited();
    const pieces = piecesOf(t, lines, promptLines);
    if (commands.length === 0) throw klogError("usage", t("quote.error.no-command"));
    return { commands, pieces, error: null };
  } catch (error) {
    return { commands, pieces: [], error: /** @type {Error} */ (error) };
  }
}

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
  if (pieces.every((piece) => piece.lines.every((line) => line.trim() === ""))) {
    throw klogError("usage", t("quote.error.empty"));
  }
  return pieces;
}
