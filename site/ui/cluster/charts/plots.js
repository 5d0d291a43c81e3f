// The three charts. Each draws columns into a box, with the labels that have room there.

import { commas } from "../../base/i18n.js";
import { grow, overlap, rightOf } from "../../stage/geometry.js";
import { DASHED, glyph, label, path } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { SECOND, durationText, rounded } from "./axis.js";
import { lineChart, peakOf, pointOf } from "./line-chart.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Translate } from "../../types.js" */
/** @import { Axis } from "./axis.js" */
/** @import { Column } from "./series.js" */

/** @typedef {Column & { left: number, right: number }} Placed */
/** @typedef {(t: Translate, columns: Placed[], box: Box, axis: Axis) => Child} Plot */

const TEXT_HEIGHT = 13;
const VALUE = { colour: "ink", weight: 700 };
const MAX_PEAKS = 4;
/** The least heights of the scales, so that a healthy cluster looks flat. */
const LEAST_ACK_MS = 250;
export const LEAST_LAG = 30;

/** @type {(t: Translate, rate: number) => string} */
export const rateText = (t, rate) => t("cluster.charts.rate",
  { amount: rate < 1 ? rate.toFixed(2).replace(/\.?0+$/, "") : rounded(rate) });

/** @type {(x: number, y: number) => string} */
const point = (x, y) => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** @param {number[]} values */
function medianAboveZero(values) {
  const sorted = values.filter((value) => value > 0).sort((a, b) => a - b);
  return sorted[(sorted.length - 1) >> 1] ?? 0;
}

/**
 * Returns the runs of adjacent columns that pass a test.
 * @param {Placed[]} columns
 * @param {(column: Placed) => boolean} test
 */
function runsOf(columns, test) {
  /** @type {{ left: number, right: number, members: Placed[] }[]} */
  const runs = [];
  for (const column of columns.filter(test)) {
    const run = runs.at(-1);
    if (run?.right === column.left) {
      run.right = column.right;
      run.members.push(column);
    } else runs.push({ left: column.left, right: column.right, members: [column] });
  }
  return runs;
}

/** Any second may end with a record on its way, which is not worth drawing. */
export const isWaiting = (/** @type {Column} */ column) => column.oldestWaitingMs >= SECOND;

/** Returns the stretches in which records waited, and none was acknowledged. */
export const stallsOf = (/** @type {Placed[]} */ columns) =>
  runsOf(columns, (column) => column.acknowledged === 0 && column.oldestWaitingMs > 0)
    .filter(({ members }) => members.some(isWaiting));

/** @type {(column: Placed, part: number, box: Box) => Box} part: of the box's height */
function barOf({ left, right }, part, box) {
  const gap = Math.min(2, (right - left) / 5);
  const height = part > 0 ? Math.max(1.5, Math.min(part, 1) * box.h) : 0;
  return { x: left + gap / 2, y: box.y + box.h - height, w: right - left - gap, h: height };
}

/** @type {(bars: Box[], colour: string) => Child} one element, however many they are */
const barsView = (bars, colour) => path(bars.filter((bar) => bar.h > 0).map(({ x, y, w, h }) =>
  `M${point(x, y)}l${point(w, 0)} ${point(0, h)} ${point(-w, 0)}z`).join(""), colour);

/** Writes labels inside a box, where they cover neither a shape nor each other. */
class Labels {
  /**
   * @param {Box} box
   * @param {Box[]} shapes
   */
  constructor(box, shapes) {
    this.box = box;
    this.taken = shapes.filter((shape) => shape.h > 0);
  }

  /**
   * @param {string} text
   * @param {(width: number) => number[]} lefts where it may start, the best first
   * @param {number} y its top
   */
  write(text, lefts, y, { colour = "soft", weight = 400 } = {}) {
    const { box, taken } = this;
    const w = measure(text, 12, weight);
    const place = lefts(w).map((x) => ({ x, y, w, h: TEXT_HEIGHT })).find((each) =>
      each.x >= box.x && rightOf(each) < rightOf(box) && !taken.some((it) => overlap(it, each)));
    if (!place) return null;
    taken.push(grow(place, 2));
    return label(text, place.x, y + TEXT_HEIGHT / 2, { anchor: "start", colour, weight });
  }

  /**
   * Writes the values of the highest bars beside their tops, or else near them.
   * @param {(Box & { value: number })[]} bars
   * @param {(value: number) => string} textOf
   */
  peaks(bars, textOf) {
    const lowest = this.box.y + this.box.h - TEXT_HEIGHT - 3;
    return [...bars].sort((a, b) => b.value - a.value).slice(0, MAX_PEAKS).map((bar) => {
      const [text, above] = [textOf(bar.value), bar.y - TEXT_HEIGHT - 4];
      const beside = (/** @type {number} */ w) => [rightOf(bar) + 4, bar.x - 4 - w];
      return this.write(text, beside, Math.min(bar.y - 2, lowest), VALUE)
        ?? (above < this.box.y ? this.write(text, beside, lowest + 1, VALUE)
          : this.write(text, (w) => [rightOf(bar) - w], above, VALUE));
    });
  }
}

/** @type {Plot} */
function acknowledged(t, columns, box) {
  // The scale suits the highest rate that lasts, so that the burst after a stall flattens nothing.
  const rates = columns.map(({ rate }) => rate);
  const lasting = rates.map((rate, i) => Math.min(rate, rates[i + 1] ?? 0, rates[i + 2] ?? 0));
  const top = 2.4 * Math.max(medianAboveZero(rates), ...lasting);
  const bars = columns.map((each) =>
    ({ ...barOf(each, each.rate / top, box), value: each.peakRate, isSpike: each.rate > top }));
  const spikes = bars.filter(({ isSpike }) => isSpike);
  const cuts = spikes.map(({ x, y, w, h }) => `M${point(x - 1, y + h * 0.45)}l${point(w + 2, -4)}`);
  const labels = new Labels(box, bars);
  const low = box.y + box.h - TEXT_HEIGHT - 3;
  return [barsView(bars.filter(({ isSpike }) => !isSpike), "line"), barsView(spikes, "indigo"),
    path(cuts.join(""), "none", "sheet", { "stroke-width": 3 }),
    labels.peaks(spikes, (rate) => rateText(t, rate)),
    failuresView(t, columns, labels),
    stallsOf(columns).map(({ left, right }) => {
      const centred = (/** @type {number} */ w) => w < right - left ? [(left + right - w) / 2] : [];
      return labels.write(t("cluster.charts.stall"), centred, low)
        ?? labels.write(t("cluster.charts.stall.short"), centred, low);
    })];
}

/**
 * Draws crosses over the columns in which sends failed.
 * @type {(t: Translate, columns: Placed[], labels: Labels) => Child}
 */
function failuresView(t, columns, labels) {
  const { taken, box: { y } } = labels;
  const crosses = columns.filter(({ failed }) => failed > 0).flatMap(({ left, right }) => {
    const cross = { x: (left + right) / 2 - 5, y, w: 10, h: 10 };
    if (taken.some((other) => overlap(other, cross))) return [];
    taken.push(cross);
    return cross.x;
  });
  return [crosses.map((x) => glyph("cross", x + 5, y + 5, 12, "cut")),
    labels.write(t("cluster.charts.total.failed"),
      (w) => crosses.flatMap((x) => [x - 3 - w, x + 13]), y - 2, { colour: "cut" })];
}

/** @type {Plot} */
function slowest(t, columns, box) {
  const values = columns.map(({ slowestAckMs }) => slowestAckMs);
  const top = Math.max(LEAST_ACK_MS, ...values, ...columns.map((each) => each.oldestWaitingMs));
  const bars = columns.map((each) =>
    ({ ...barOf(each, each.slowestAckMs / top, box), value: each.slowestAckMs }));
  const slowMs = Math.min(SECOND, Math.max(top / 4, 3 * medianAboveZero(values)));
  const slow = bars.filter(({ value }) => value >= slowMs);
  const bottom = box.y + box.h;
  const yOf = (/** @type {Placed | undefined} */ column) =>
    bottom - (column?.oldestWaitingMs ?? 0) / top * box.h;
  const waits = runsOf(columns, (column) => column.oldestWaitingMs > SECOND / 2)
    .filter(({ members }) => members.some(isWaiting));
  const dashes = waits.map(({ left, members }) => `M${point(left, bottom)}`
    + members.map((column) => `L${point(column.right, yOf(column))}`).join(""));
  const segments = waits.flatMap(({ members }) => members.map((column, i) => {
    const [from, to] = [yOf(members[i - 1]), yOf(column)];
    return { x: column.left, y: Math.min(from, to), w: column.right - column.left,
      h: Math.abs(from - to) + 1 };
  }));
  const labels = new Labels(box, [...bars, ...segments]);
  const peaks = labels.peaks(slow, (ms) => durationText(t, ms));
  const text = t("cluster.charts.waiting");
  return [barsView(bars.filter(({ value }) => value < slowMs), "line"), barsView(slow, "indigo"),
    path(dashes.join(""), "none", "indigo", { "stroke-width": 1.5, ...DASHED }), peaks,
    // Under the line, or else above it.
    waits.filter(({ left, right }) => right - left > measure(text, 12, 400) + 6).map((wait) =>
      labels.write(text, (w) => [wait.right - 4 - w], bottom - TEXT_HEIGHT - 2)
      ?? labels.write(text, () => [wait.left + 3], box.y - 2))];
}

/** @type {Plot} */
function lag(_, columns, box, { startMs, xOf }) {
  const readings = columns.map(({ toMs, peakLag }) => ({ ms: toMs, value: peakLag }));
  const peak = peakOf(readings);
  if (!peak) return null;
  const scale = { xOf, base: box.y + box.h, height: box.h - TEXT_HEIGHT + 4,
    highest: Math.max(peak.value, LEAST_LAG) };
  const [x, y] = pointOf(scale, peak);
  return [lineChart(scale, [{ ms: startMs, value: 0 }, ...readings]),
    peak.value > 0 && new Labels(box, []).write(commas(peak.value),
      (w) => [x - w / 2, x - w - 4, x], y - TEXT_HEIGHT - 1, VALUE)];
}

export const PLOTS = { acknowledged, slowest, lag };
