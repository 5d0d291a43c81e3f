// The numbers of a chart, up to the playhead.

import { durationText } from "../cluster/charts/axis.js";
import { rateText } from "../cluster/charts/plots.js";
import { commas } from "../base/i18n.js";
import { historyOf } from "./history.js";
import { compareNames } from "./order.js";

/** @import { Recording } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Chart } from "./catalogue.js" */
/** @import { Metric } from "./history.js" */

/** @typedef {{ ms: number, value: number }} Sample ms counts from the start of its run */
/** @typedef {{ samples: Sample[], peak: Sample, latest: number }} Curve */
/** @typedef {{ name: string, own: Curve | undefined, before: Curve | undefined }} Line */
/** @typedef {ReturnType<typeof readChart>} Reading */
/** @typedef {{ recording: Recording, before: Recording | null, untilMs: number }} Runs */

/** A line that stays within this share of its scale looks flat. */
const FLAT_SHARE = 0.1;

/** @type {(t: Translate, chart: Chart, value: number | undefined) => string} */
export function valueText(t, { kind }, value) {
  if (value === undefined) return "–";
  if (kind === "rate") return rateText(t, value);
  return kind === "duration" ? durationText(t, value) : commas(value);
}

/**
 * Returns a sample for each column: the mean of a rate, or the peak of anything else.
 * @param {Metric} metric
 * @param {Chart} chart
 * @param {{ startMs: number, untilMs: number, columnMs: number }} range
 * @returns {Curve}
 */
function curveOf(metric, { windowMs }, { startMs, untilMs, columnMs }) {
  /** @type {(fromMs: number, toMs: number) => number} */
  const valueOf = (fromMs, toMs) => {
    if (!windowMs) return metric.peak(fromMs, toMs);
    const windowStartMs = Math.max(startMs, toMs - windowMs);
    return metric.mean(Math.min(fromMs, windowStartMs), toMs);
  };
  const samples = [];
  let peak = { ms: 0, value: 0 };
  for (let fromMs = startMs; fromMs < untilMs; fromMs += columnMs) {
    const toMs = Math.min(fromMs + columnMs, untilMs);
    if (metric.countAt(toMs) === 0) continue; // The line does not exist yet.
    const sample = { ms: toMs - startMs, value: valueOf(fromMs, toMs) };
    samples.push(sample);
    if (sample.value > peak.value) peak = sample;
  }
  return { samples, peak, latest: valueOf(untilMs, untilMs) };
}

/**
 * Returns a chart's lines and the top of their scale. The run before the fix is read to its end.
 * @param {Chart & { name: string }} chart
 * @param {Runs} runs
 * @param {number} columnMs
 */
export function readChart(chart, { recording, before, untilMs }, columnMs) {
  /** @type {(run: Recording, endMs: number) => [string, Curve][]} */
  const curvesOf = (run, endMs) => {
    const range = { startMs: run.startMs, untilMs: endMs, columnMs };
    const metrics = historyOf(run).metricsOf(chart.name, endMs);
    return metrics.map((metric) => [metric.line, curveOf(metric, chart, range)]);
  };
  const own = new Map(curvesOf(recording, untilMs));
  const earlier = new Map(before ? curvesOf(before, before.endMs) : []);
  const names = [...new Set([...own.keys(), ...earlier.keys()])].sort(compareNames);
  const isSplit = names.length > (chart.isSplit ? 0 : 1);
  if (names.length === 0) names.push(""); // A chart without data keeps its place.
  /** @type {Line[]} */
  const lines = names.map((name) => ({ name, own: own.get(name), before: earlier.get(name) }));
  const peaks = [...own.values(), ...earlier.values()].map(({ peak }) => peak.value);
  return { ...chart, isSplit, lines, top: Math.max(chart.least, ...peaks) };
}

/**
 * Reports whether all of a chart's lines stay at the bottom of its smallest scale, up to a time.
 * @type {(chart: Chart & { name: string }, run: Recording, endMs?: number) => boolean}
 */
export const isFlat = ({ name, least }, run, endMs = run.endMs) =>
  historyOf(run).metricsOf(name, endMs)
    .every((metric) => metric.peak(run.startMs, endMs) <= least * FLAT_SHARE);
