// The picture under the playhead: flags, the scrubber's track, the charts and the axis.

import { h } from "../../base/dom.js";
import { trackView } from "../../player/scrubber.js";
import { label, line, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { SECOND, axisOf, durationText } from "./axis.js";
import { flagView, widthOf } from "./flags.js";
import { PLOTS, stallsOf } from "./plots.js";
import { readingOf } from "./text.js";

/** @import { Translate } from "../../types.js" */
/** @import { Flag } from "./flags.js" */
/** @import { Column, Series } from "./series.js" */
/** @import { Frame } from "./timeline.js" */

/** @typedef {keyof typeof PLOTS} Chart */
/** @typedef {ReturnType<typeof layoutOf>} Layout */

const WIDE_FROM = 760;
const MARGIN = 12;
/** The sizes of each form. The charts start at left and top, and the totals take the side. */
const FORMS = {
  wide: { left: 196, side: 186, flagY: 22, trackY: 46, top: 61, pitch: 49, foot: 26, size: 15 },
  narrow: { left: 112, side: 0, flagY: 16, trackY: 39, top: 46, pitch: 40, foot: 20, size: 14 },
  compact: { left: 148, side: 0, flagY: 13, trackY: 34, top: 42, pitch: 36, foot: 18, size: 13 },
  lesson: { left: 20, side: 0, flagY: 69, trackY: 52, top: 52, pitch: 0, foot: 26, size: 12 },
};
/** The lesson's form with a row for each member, whose names stand on the left. */
const OWNERS_FORM = { ...FORMS.lesson, left: 64, flagY: 105, trackY: 88, top: 88 };

/** @type {(runs: Series[], frame: Frame) => Chart[]} */
function chartsOf(runs, { isRow, isCompact, isFile }) {
  if (!runs.some((run) => run.hasLoad)) return [];
  // A lag that rises after a stall is only a consequence of it.
  if (isRow && runs.some((run) => run.longestWaitMs >= SECOND)) return ["slowest"];
  if (isCompact && !isFile) return [runs.some((run) => run.hasRisingLag) ? "lag" : "slowest"];
  const hasConsumer = runs.some((run) => run.hasConsumer);
  return hasConsumer ? ["acknowledged", "slowest", "lag"] : ["acknowledged", "slowest"];
}

/** @type {(frame: Frame, hasCharts: boolean) => keyof typeof FORMS} */
function formOf({ isRow, isCompact, isFile, width }, hasCharts) {
  if (isRow) return "lesson";
  if (isCompact && !isFile) return "compact"; // paper has room for all charts
  return width >= WIDE_FROM && hasCharts ? "wide" : "narrow";
}

/**
 * @param {Series[]} runs the frame's own, and those of its peers
 * @param {Frame} frame
 */
export function layoutOf(runs, frame) {
  const charts = chartsOf(runs, frame);
  const hasCharts = charts.length > 0;
  const form = formOf(frame, hasCharts);
  const owners = form === "lesson" && runs[0]?.owners.isSubject ? runs[0].owners : null;
  const sizes = owners ? OWNERS_FORM : FORMS[form];
  const width = frame.width - sizes.side;
  // Two charts share the height that the totals need beside them.
  const pitch = form === "wide" ? Math.floor(sizes.pitch * 3 / charts.length) : sizes.pitch;
  const bottom = sizes.top + charts.length * pitch;
  const hasCorner = form === "wide" || form === "compact" && Boolean(frame.buttons);
  const left = hasCorner || form === "lesson" ? sizes.left : hasCharts ? FORMS.narrow.left : 20;
  const peerEnds = frame.peers?.map((peer) => frame.startMs + peer.endMs - peer.startMs) ?? [];
  const range = { ...frame, endMs: Math.max(frame.endMs, ...peerEnds) };
  const peaks = runs.map((run) => charts[0] === "lag" ? run.highestLag : run.longestWaitMs);
  return { ...sizes, form, charts, width, pitch, bottom, left, height: bottom + sizes.foot,
    owners, // if set, a lesson draws them in place of its chart
    highest: Math.max(...peaks), // the top of a lesson's chart
    flagsLeft: hasCorner ? left - 8 : 4, axis: axisOf(range, left, width - 20, hasCharts) };
}

/**
 * @param {Translate} t
 * @param {Layout} layout
 * @param {Column[]} columns
 * @param {Flag[]} flags
 */
export function figureView(t, layout, columns, flags) {
  const { axis: { left, right, xOf }, charts, top, bottom, pitch, flagY, trackY } = layout;
  const placed = columns.map((column) =>
    ({ ...column, left: xOf(column.fromMs), right: xOf(column.toMs) }));
  const drawn = (placed.at(-1)?.right ?? left) - left;
  return [
    h("g", null, stallsOf(placed).map((stall) => rect(
      { x: stall.left, y: trackY, w: stall.right - stall.left, h: bottom - trackY }, 0, "floor"))),
    h("g", null, flags.map((flag) => flagView(flag, flagY, bottom))),
    trackView({ left, right, y: trackY }),
    ticksView(t, layout),
    charts.map((chart, i) => {
      const base = top + (i + 1) * pitch;
      const box = { x: left, y: base - pitch + 9, w: drawn, h: pitch - 9 };
      return h("g", { "data-chart": chart }, legendView(t, layout, chart, columns.at(-1), base),
        line([[left, base + 0.5], [right, base + 0.5]], "hair", 1),
        PLOTS[chart](t, placed, box, layout.axis));
    })];
}

/**
 * Names a chart, and gives its latest value.
 * @param {Translate} t
 * @param {Layout} layout
 * @param {Chart} chart
 * @param {Column | undefined} column
 * @param {number} base
 */
function legendView(t, { left, size }, chart, column, base) {
  const max = left - MARGIN - 6;
  const [value, note] = readingOf(t, chart, column);
  // The headline may be about a slower ack in the past.
  const now = chart === "slowest" && column?.acknowledged ? t("cluster.charts.now") : "";
  const used = measure(value, size, 700) + 4;
  const names = [t(`cluster.charts.name.${chart}`), t(`cluster.charts.short.${chart}`)];
  return [
    label(names.filter(Boolean), MARGIN, base - 10 - size,
      { anchor: "start", colour: "soft", max }),
    label(value, MARGIN, base - 8, { anchor: "start", size, weight: 700, max }),
    label(note || now, MARGIN + used, base - 7, { anchor: "start", max: max - used })];
}

/**
 * @param {Translate} t
 * @param {Layout} layout
 * @param {Flag[]} [flags] in the same row, which take the place of the ticks under them
 */
export function ticksView(t, layout, flags = []) {
  const { axis: { startMs, spanMs, tickMs, xOf }, form, width, bottom, foot, flagY } = layout;
  const y = form === "lesson" ? flagY : bottom + foot / 2 + 1;
  return h("g", null, Array.from({ length: Math.floor(spanMs / tickMs) + 1 }, (_, i) => {
    const text = durationText(t, i * tickMs, tickMs >= 200 ? Math.max(tickMs, 1000) : tickMs);
    const half = measure(text, 12, 400) / 2;
    const x = Math.min(xOf(startMs + i * tickMs), width - 2 - half);
    const isCovered = flags.some((flag) =>
      x + half > flag.left && x - half < flag.left + widthOf(flag));
    return !isCovered && label(text, x, y, { colour: "soft" });
  }));
}
