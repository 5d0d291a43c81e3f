// Compares the charts of two runs.

import { chooseCharts } from "./catalogue.js";
import { historyOf } from "./history.js";

/** @import { Recording } from "../player/recording.js" */

/**
 * Returns each chart whose lines differ at any moment, with its highest value in both runs.
 * @param {Recording} before
 * @param {Recording} after
 * @param {string[]} first the names of the charts that come first
 */
export function changedCharts(before, after, first) {
  return chooseCharts(first, []).flatMap((chart) => {
    const from = summaryOf(chart.name, before);
    const to = summaryOf(chart.name, after);
    return from.lines === to.lines ? [] : [{ chart, from: from.peak, to: to.peak }];
  });
}

/** @type {(name: string, run: Recording) => { lines: string, peak: number }} */
function summaryOf(name, run) {
  const metrics = historyOf(run).metricsOf(name, run.endMs);
  return {
    lines: JSON.stringify(metrics),
    peak: Math.max(0, ...metrics.map((metric) => metric.peak(run.startMs, run.endMs))),
  };
}
