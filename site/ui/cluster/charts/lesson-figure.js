// A lesson's scrubber: the story's one chart stands on its track, and the faults are marked below.

import { h } from "../../base/dom.js";
import { commas } from "../../base/i18n.js";
import { trackView } from "../../player/scrubber.js";
import { clamp } from "../../stage/geometry.js";
import { label } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { SECOND, durationText } from "./axis.js";
import { ticksView } from "./figure.js";
import { plainFlagView } from "./flags.js";
import { lineChart, peakOf, pointOf } from "./line-chart.js";
import { ownersView } from "./owners-chart.js";
import { LEAST_LAG } from "./plots.js";

/** @import { Point } from "../../stage/geometry.js" */
/** @import { Translate } from "../../types.js" */
/** @import { Layout } from "./figure.js" */
/** @import { Flag } from "./flags.js" */
/** @import { Reading } from "./line-chart.js" */
/** @import { Column } from "./series.js" */

/** The y of the scale's highest value. The caption stands above it. */
const CHART_TOP = 19;

/**
 * Returns the age of the oldest waiting record over time. It rises until that record has its ack.
 * @param {Column[]} columns
 * @returns {Reading[]}
 */
function waitReadings(columns) {
  return columns.flatMap(({ fromMs, toMs, slowestAckMs, oldestWaitingMs }, i) => {
    const ageBefore = columns[i - 1]?.oldestWaitingMs ?? 0;
    const end = { ms: toMs, value: oldestWaitingMs };
    if (slowestAckMs <= Math.max(ageBefore, oldestWaitingMs)) return [end];
    const ackMs = Math.min(fromMs + slowestAckMs - ageBefore, toMs);
    const ageAfter = Math.max(0, oldestWaitingMs - (toMs - ackMs));
    return [{ ms: ackMs, value: slowestAckMs }, { ms: ackMs, value: ageAfter }, end];
  });
}

/**
 * Keeps the tenths of a second up to a minute, so that it agrees with the headline above it.
 * @param {Translate} t
 * @param {number} ms
 */
function waitText(t, ms) {
  if (ms < SECOND || ms >= 60 * SECOND) return durationText(t, ms);
  return t("cluster.charts.unit.s", { amount: Math.round(ms / 100) / 10 });
}

/**
 * Writes a chart's name and its highest value above a point.
 * @param {string} name
 * @param {string} value
 * @param {Point} peak
 * @param {number} width of the figure
 */
function captionView(name, value, [peakX, peakY], width) {
  const nameWidth = measure(name, 12, 400) + 5;
  const whole = nameWidth + measure(value, 12, 700);
  const x = clamp(peakX + 16 - whole, 12, width - whole - 2);
  const y = Math.min(peakY - 10, CHART_TOP + 14); // clear of the playhead
  return [label(name, x, y, { anchor: "start", colour: "soft" }),
    label(value, x + nameWidth, y, { anchor: "start", weight: 700 })];
}

/**
 * @param {Translate} t
 * @param {Layout} layout
 * @param {Column[]} columns
 */
function chartView(t, { charts: [chart], highest, axis, trackY, width }, columns) {
  const isLag = chart === "lag";
  const readings = isLag ? columns.map(({ toMs, peakLag }) => ({ ms: toMs, value: peakLag }))
    : waitReadings(columns);
  const peak = peakOf(readings);
  if (!peak) return null;
  const base = trackY - 1;
  const scale = { xOf: axis.xOf, base, height: base - CHART_TOP,
    highest: Math.max(highest, isLag ? LEAST_LAG : SECOND) };
  const value = isLag ? commas(peak.value) : waitText(t, peak.value);
  return h("g", { "data-chart": chart },
    lineChart(scale, [{ ms: axis.startMs, value: 0 }, ...readings]),
    captionView(t(`cluster.charts.peak.${chart}`), value, pointOf(scale, peak), width));
}

/**
 * @param {Translate} t
 * @param {Layout} layout
 * @param {Column[]} columns
 * @param {Flag[]} flags
 */
export function lessonFigureView(t, layout, columns, flags) {
  const { axis: { left, right }, trackY, flagY, owners } = layout;
  return [
    owners ? ownersView(t, owners, layout.axis, columns.at(-1)?.toMs ?? 0)
      : chartView(t, layout, columns),
    trackView({ left, right, y: trackY }),
    ticksView(t, layout, flags),
    h("g", null, flags.map((flag) => plainFlagView(flag, flagY, trackY))),
  ];
}
