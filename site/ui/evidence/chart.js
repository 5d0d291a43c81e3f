// Draws one chart. Each of its lines has a named strip of its own, and all have the same scale, so
// no line hides another or needs a colour.

import { lineChart, pointOf } from "../cluster/charts/line-chart.js";
import { h } from "../base/dom.js";
import { clamp } from "../stage/geometry.js";
import { DOTTED, label, line } from "../stage/shapes.js";
import { measure } from "../stage/text.js";
import { timeText } from "./clock.js";
import { valueText } from "./readings.js";

/** @import { Axis } from "../cluster/charts/axis.js" */
/** @import { Child } from "../base/dom.js" */
/** @import { Point } from "../stage/geometry.js" */
/** @import { Translate } from "../types.js" */
/** @import { Frame } from "./evidence.js" */
/** @import { Curve, Line, Reading } from "./readings.js" */

/** @typedef {Frame & { t: Translate, axis: Axis }} Context */

/** The height of a strip, and the room above its scale. */
const STRIPS = {
  wide: { height: 78, headroom: 22 },
  narrow: { height: 58, headroom: 17 },
  split: { height: 24, headroom: 3 },
};

/**
 * @param {Context} context
 * @param {Reading} chart
 */
export function chartView(context, chart) {
  const { t } = context;
  const name = t(`evidence.chart.${chart.name}`);
  const average = chart.windowMs > 0
    && h("small", null, t("evidence.average", { seconds: chart.windowMs / 1000 }));
  const strips = chart.lines.map((each) => h("div", { class: "strip" },
    h("p", null,
      h("span", null, chart.isSplit ? each.name : name), " ",
      h("b", null, valueText(t, chart, each.own?.latest)), " ",
      !chart.isSplit && average),
    plotView(context, chart, each)));
  const props = {
    "class": chart.isSplit ? "metric split" : "metric",
    "role": "group",
    "aria-label": name,
    "data-metric": chart.name,
  };
  const title = chart.isSplit && h("p", null, name, " ", average, " ",
    h("small", { class: "before" }, beforeText(t, chart)));
  return h("div", props, title, strips);
}

/** @type {(t: Translate, chart: Reading) => string} the label of the dashed lines */
function beforeText(t, chart) {
  const peak = Math.max(...chart.lines.map(({ before }) => before?.peak.value ?? 0));
  if (peak === 0) return "";
  if (chart.kind === "rate") return t("evidence.before.dashed");
  const endsOnPeak = !chart.isSplit && chart.lines[0]?.before?.latest === peak;
  const value = valueText(t, chart, peak);
  return t(endsOnPeak ? "evidence.before.value" : "evidence.before.peak", { value });
}

/** @type {(context: Context, chart: Reading, each: Line) => Child} */
function plotView(context, chart, { own, before }) {
  const { t, axis, width, isNarrow, alertMs, nowMs, clockMs } = context;
  const form = isNarrow ? "narrow" : "wide";
  const { height, headroom } = STRIPS[chart.isSplit ? "split" : form];
  const base = height - 1.5;
  const xOf = (/** @type {number} */ ms) => axis.xOf(axis.startMs + ms);
  const scale = { xOf, base, height: base - headroom, highest: chart.top };

  const comparison = chart.isSplit ? "" : beforeText(t, chart);
  const peak = valueText(t, chart, own?.peak.value);
  const hasFallen = own && own.peak.value > own.latest;
  const showsPeak = hasFallen && !chart.isSplit && !comparison;
  const alertX = alertMs !== null && alertMs <= nowMs && !context.before && axis.xOf(alertMs);
  const summary = own?.peak.value
    ? t("evidence.peak", { value: peak, time: timeText(own.peak.ms, clockMs) })
    : t(own ? "evidence.flat" : "evidence.no-data");
  const description = [summary, comparison].filter(Boolean).join("; ");
  return h("svg", { width, height, "role": "img", "aria-label": description },
    line([[axis.left, base], [axis.right, base]], "hair", 1),
    lineChart(scale, own ? corners(own) : [], before && corners(before)),
    alertX && line([[alertX, headroom], [alertX, base]], "differs", 1, DOTTED),
    comparison && label(comparison, axis.right, headroom - 10, { anchor: "end", colour: "soft" }),
    showsPeak && peakView(peak, pointOf(scale, own.peak), axis));
}

/**
 * Returns a curve's samples without those inside a flat stretch.
 * @param {Curve} curve
 */
const corners = ({ samples }) => samples.filter(({ value }, i) =>
  value !== samples[i - 1]?.value || value !== samples[i + 1]?.value);

/** @type {(text: string, point: Point, axis: Axis) => Child} */
function peakView(text, [x, y], { left, right }) {
  const half = measure(text, 12, 400) / 2;
  return label(text, clamp(x, left + half, right - half), y - 9, { colour: "soft" });
}
