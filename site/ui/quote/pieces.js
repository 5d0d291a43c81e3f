// Cuts a quote's lines into pieces, at the gaps that stand for lines which are left out.

/**
 * Lines that must stand next to each other in the output.
 * @typedef {object} Piece
 * @property {number} start the index of its first line in the block
 * @property {string[]} lines
 */

/** @param {string} line */
export const isGap = (line) => line === "…" || line === "...";

/** @param {string} line */
export const hasText = (line) => line.trim() !== "";

/**
 * Returns some lines without the blank ones at their end.
 * @param {string[]} lines
 */
export const withoutBlankEnd = (lines) => lines.slice(0, lines.findLastIndex(hasText) + 1);

/**
 * Blank lines at a piece's edges only set it off, and so do not count.
 * @param {string[]} lines
 * @param {number} start the index in the block of the first of them
 */
export function piecesOf(lines, start) {
  /** @type {Piece[]} */
  const pieces = [];
  let isAfterGap = true;
  for (const [index, line] of lines.entries()) {
    if (isAfterGap && !hasText(line)) continue;
    if (!isGap(line) && isAfterGap) pieces.push({ start: start + index, lines: [] });
    if (!isGap(line)) pieces.at(-1)?.lines.push(line);
    isAfterGap = isGap(line);
  }
  return pieces.map((piece) => ({ ...piece, lines: withoutBlankEnd(piece.lines) }));
}
