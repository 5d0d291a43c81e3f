// Formats the times of logs and axes.

/** @import { Axis } from "../cluster/charts/axis.js" */

const twoDigits = (/** @type {number} */ n) => String(n).padStart(2, "0");

/**
 * Returns a time of day such as "19:01:10" or, without a clock, an elapsed time such as "1:10".
 * @param {number} elapsedMs since the start of the story
 * @param {number | null} clockMs the time of day at that start
 */
export function timeText(elapsedMs, clockMs) {
  const total = Math.floor(((clockMs ?? 0) + elapsedMs) / 1000);
  const hours = Math.floor(total / 3600);
  const minutes = Math.floor(total / 60) % 60;
  const seconds = twoDigits(total % 60);
  if (clockMs !== null) return `${twoDigits(hours % 24)}:${twoDigits(minutes)}:${seconds}`;
  return hours > 0 ? `${hours}:${twoDigits(minutes)}:${seconds}` : `${minutes}:${seconds}`;
}

/**
 * Returns the labels of a time axis, which are at least a second apart.
 * @param {Axis} axis
 * @param {number | null} clockMs
 */
export function ticksOf({ startMs, spanMs, tickMs, xOf }, clockMs) {
  const pixels = xOf(startMs + tickMs) - xOf(startMs);
  const isCrowded = clockMs !== null && pixels < 80; // A time of day is a long label.
  const stepMs = Math.max(1000, isCrowded ? 2 * tickMs : tickMs);
  return Array.from({ length: Math.floor(spanMs / stepMs) + 1 }, (_, i) => {
    const ms = startMs + i * stepMs;
    return { ms, x: xOf(ms), text: timeText(i * stepMs, clockMs) };
  });
}
