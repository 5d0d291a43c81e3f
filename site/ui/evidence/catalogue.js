// Reads the engine's catalogue of charts and columns (engine/internal/view/evidence). The build
// puts it into the script, so it is there before the engine has loaded.

/** @import { EvidenceCatalogue } from "../types.js" */

/** @typedef {EvidenceCatalogue["charts"][string]} Chart */

/** @type {Record<string, string>} the name of the same chart on the player's timeline */
const ON_TIMELINE = { "lag": "lag", "acknowledged": "acknowledged", "slowest-ack": "slowest" };

export const chartNames = () => Object.keys(__KLOG_EVIDENCE__.charts);

/** @param {keyof EvidenceCatalogue["columns"]} table of the story */
export const columnsOf = (table) => __KLOG_EVIDENCE__.columns[table];

/**
 * Returns the charts to show, in order.
 * @param {string[]} first the names of those that come first
 * @param {string[]} onTimeline the charts that the player's timeline already shows
 * @param {(chart: Chart & { name: string }) => boolean} [goesLast] asked of all but the first
 */
export function chooseCharts(first, onTimeline, goesLast = () => false) {
  const rank = (/** @type {Chart & { name: string }} */ chart) =>
    first.includes(chart.name) ? first.indexOf(chart.name) : first.length + Number(goesLast(chart));
  return Object.entries(__KLOG_EVIDENCE__.charts)
    .map(([name, chart]) => ({ name, ...chart }))
    .filter(({ name }) => !onTimeline.includes(ON_TIMELINE[name] ?? ""))
    .sort((a, b) => rank(a) - rank(b));
}
