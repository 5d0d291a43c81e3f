// Decides which lines of a paste are shown, and which are folded.

/** @import { Report } from "./answer.js" */

/** @typedef {{ first: number, last: number }} Range of lines, counted from 1 */

/** A paste of this many lines is shown whole. So is the start of one without marks. */
const SHORT_LINES = 14;
/** The lines above a setting usually say what it belongs to. */
const LINES_BEFORE = 3;
const LINES_AFTER = 1;
/** Folding fewer lines would save no room. */
const MIN_FOLDED = 3;
/** A paste can have 100,000 settings, which would take seconds to draw. */
const MAX_MARKS = 100;

/**
 * Returns a row for each line that is shown, and one for each range that is folded.
 * @param {number} count of lines
 * @param {Report["marks"]} marks
 * @param {Range[]} opened by the reader
 * @returns {(number | Range)[]}
 */
export function foldLines(count, marks, opened) {
  const flagged = marks.filter(({ kind }) => kind !== "read").slice(0, MAX_MARKS);
  const shown = [
    ...opened,
    ...marks.slice(0, MAX_MARKS).map(({ line }) => ({ first: line, last: line })),
    ...flagged.map(({ line }) => ({ first: line - LINES_BEFORE, last: line + LINES_AFTER })),
  ];
  if (count <= SHORT_LINES || marks.length === 0) shown.push({ first: 1, last: SHORT_LINES });
  shown.push({ first: count + 1, last: count }); // ends the last fold
  shown.sort((a, b) => a.first - b.first);

  const rows = [];
  let next = 1;
  for (const { first, last } of shown) {
    if (next > count) break;
    if (first - next >= MIN_FOLDED) {
      rows.push({ first: next, last: first - 1 });
      next = first;
    }
    for (; next <= Math.min(last, count); next++) rows.push(next);
  }
  return rows;
}
