// The charts of the evidence, by their names in the story's metrics.

/**
 * @typedef {object} Chart
 * @property {"level" | "duration" | "rate" | "total"} kind
 * @property {number} least the lowest top of its scale, so that a healthy cluster looks flat
 * @property {number} [windowMs] the time over which a rate is averaged
 * @property {boolean} [isSplit] its lines are named even if there is only one
 * @property {string} [onTimeline] the name of the same chart on the player's timeline
 */

/** Over this time, a record every second, every two or every three averages to a flat line. */
const SMOOTHING_MS = 6000;

/** @type {Record<string, Chart>} in their default order */
export const CHARTS = {
  "lag": { kind: "level", least: 30, onTimeline: "lag" },
  "partition-lag": { kind: "level", least: 20, isSplit: true },
  "acknowledged": { kind: "rate", least: 5, windowMs: SMOOTHING_MS, onTimeline: "acknowledged" },
  "processed": { kind: "rate", least: 5, windowMs: SMOOTHING_MS },
  "slowest-ack": { kind: "duration", least: 250, onTimeline: "slowest" },
  "under-replicated": { kind: "level", least: 3 },
  "failed": { kind: "total", least: 5 },
  "rebalances": { kind: "total", least: 5 },
  "repeated": { kind: "total", least: 5 },
  "partition-in": { kind: "rate", least: 2, windowMs: 2 * SMOOTHING_MS, isSplit: true },
  "follower-lag": { kind: "level", least: 10, isSplit: true },
  "missing": { kind: "total", least: 5 },
  "out-of-order": { kind: "total", least: 5 },
};

/**
 * Returns the charts to show, in order.
 * @param {string[]} first the names of those that come first
 * @param {string[]} onTimeline the charts that the player's timeline already shows
 */
export function chooseCharts(first, onTimeline) {
  const rank = (/** @type {string} */ name) =>
    first.includes(name) ? first.indexOf(name) : first.length;
  return Object.entries(CHARTS)
    .map(([name, chart]) => ({ name, ...chart }))
    .filter((chart) => !onTimeline.includes(chart.onTimeline ?? ""))
    .sort((a, b) => rank(a.name) - rank(b.name));
}
