// The time axis that the scrubber and the charts share.

import { clamp } from "../../stage/geometry.js";

/** @import { Translate } from "../../types.js" */

/** @typedef {ReturnType<typeof axisOf>} Axis */

export const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
/** @type {[string, number][]} */
const UNITS = [["d", DAY], ["h", HOUR], ["min", MINUTE], ["s", SECOND]];

/** @type {(unit: number, amounts: number[]) => number[]} */
const times = (unit, amounts) => amounts.map((amount) => amount * unit);
/** The durations of a column, or between two ticks. */
const STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, ...times(SECOND, [1, 2, 5, 10, 15, 30]),
  ...times(MINUTE, [1, 2, 5, 10, 15, 30]), ...times(HOUR, [1, 2, 3, 6, 12]),
  ...times(DAY, [1, 2, 5, 10])];
/** The lengths of the axis. They are few, so that a running chart seldom changes its scale. */
const SPANS = [50, 100, 200, 500, ...times(SECOND, [1, 2, 5, 10, 20, 30, 45, 60, 90]),
  ...times(MINUTE, [2, 3, 5, 10, 15, 30]), ...times(HOUR, [1, 2, 3, 6, 12]),
  ...times(DAY, [1, 2, 3, 5, 10])];
const LEAST_CHARTED_MS = 30 * SECOND;
const TICK_GAP = 64;
const LESSON_TICK_GAP = 50;
const COLUMN_WIDTH = 3.5;
const KEY_PRESSES = 60;

/** @type {(choices: number[], least: number) => number} */
const roundUp = (choices, least) => choices.find((each) => each >= least) ?? least;

/**
 * @param {{ startMs: number, endMs: number, isCompact?: boolean, isRow?: boolean,
 *   isFinished?: boolean }} range
 * @param {number} left
 * @param {number} right
 * @param {boolean} hasCharts
 */
export function axisOf(range, left, right, hasCharts) {
  const { startMs, endMs, isCompact, isRow, isFinished } = range;
  const leastMs = hasCharts && !isCompact ? LEAST_CHARTED_MS : 0;
  const spanMs = isFinished ? Math.max(endMs - startMs, SECOND)
    : roundUp(SPANS, Math.max(endMs - startMs, leastMs));
  const pixelMs = spanMs / Math.max(right - left, 1);
  return {
    startMs, spanMs, left, right,
    tickMs: roundUp(STEPS, (isRow ? LESSON_TICK_GAP : TICK_GAP) * pixelMs),
    columnMs: roundUp(STEPS, Math.max(SECOND, COLUMN_WIDTH * pixelMs)),
    keyMs: roundUp(STEPS, Math.max(hasCharts ? SECOND : 0, spanMs / KEY_PRESSES)),
    xOf: (/** @type {number} */ ms) => left + clamp(ms - startMs, 0, spanMs) / pixelMs,
  };
}

/** Keeps one decimal of a small number. */
export const rounded = (/** @type {number} */ n) => Number(n.toFixed(n < 10 ? 1 : 0));

/**
 * Writes a duration in the largest unit that is no longer than stepMs.
 * @param {Translate} t
 * @param {number} ms
 */
export function durationText(t, ms, stepMs = ms < 3 * MINUTE ? Math.min(ms, SECOND) : ms / 3) {
  const [unit, size] = UNITS.find(([, each]) => stepMs >= each) ?? ["ms", 1];
  return t(`cluster.charts.unit.${unit}`, { amount: rounded(ms / size) });
}
