// Draws the logs: their cells, batches and segments, and the axis of offsets.

import { h } from "../base/dom.js";
import { cellsView, copyAt } from "./cells.js";
import { flagsView, placeFlags } from "./flags.js";
import { noteView, windowView } from "./lessons.js";
import { part } from "./parts.js";
import { label, line } from "./shapes.js";
import { measure } from "./text.js";

/** @import { Translate } from "../types.js" */
/** @import { Columns } from "./columns.js" */
/** @import { Placed } from "./flags.js" */
/** @import { Layout } from "./layout.js" */
/** @import { Log, Moment } from "./moment.js" */
/** @import { Motion } from "./motion.js" */

/**
 * Draws a bracket over each batch of two or more records in view. Beside a producer's buffer,
 * where batches are the subject, every batch has a named bracket under it.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 */
function batchesView(t, { state, columns, layout, cast }, log) {
  const y = log.row.y - (layout.rows.length > 1 ? 4 : 7);
  const captionY = cast.uses.has("ages") ? null : log.row.captions;
  const ids = new Set(columns.shown.map((column) => copyAt(log, column)?.batch ?? ""));
  return [...ids].map((id) => {
    const batch = state.batches.get(id);
    if (!batch) return null;
    const from = columns.boundary(Number(batch.baseOffset)).x + 6;
    const to = columns.boundary(Number(batch.lastOffset) + 1).x - 6;
    const n = Number(batch.lastOffset) - Number(batch.baseOffset) + 1;
    if (captionY === null) {
      return n > 1 && line([[from, y + 3], [from, y], [to, y], [to, y + 3]], "line");
    }
    const foot = captionY - 4;
    const names = [...n > 1 ? [t("stage.batch.of", { n })] : [], t("stage.batch.one")];
    return h("g", { "data-bracket": n },
      line([[from, foot - 4], [from, foot], [to, foot], [to, foot - 4]], "indigo", 2),
      label(names, (from + to) / 2, foot + 10, { colour: "indigo", weight: 600, max: to - from }));
  });
}

/**
 * Draws the border at the start of each segment, with its name where there is room.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 * @param {Placed[]} flags
 */
function segmentsView(t, { state, columns, cast, layout }, { id, row }, flags) {
  if (!cast.uses.has("segments")) return null;
  const borders = [...state.segments.values()].filter(({ replica }) => replica === id)
    .map(({ baseOffset, size }) => ({ offset: Number(baseOffset), size }))
    .sort((a, b) => a.offset - b.offset)
    .map((each) => ({ ...each, ...columns.boundary(each.offset) }))
    .filter(({ x, side }, i, all) => side <= 0 && all[i + 1]?.x !== x);
  const end = layout.start + layout.slots * layout.pitch;
  return borders.map(({ offset, size, x, side }, i) => {
    const room = (borders[i + 1]?.x ?? end + 10) - x - 8;
    const names = [t("stage.segment", { offset }), t("stage.segment.short", { offset })];
    const bytes = t(size > 0 ? "stage.segment.bytes" : "stage.segment.empty", { size });
    const text = [`${names[0]} · ${bytes}`,
      ...size > 0 ? names.map((name) => `${name} · ${size} B`) : [], ...names]
      .find((each) => measure(each) <= room) ?? "";
    const isFree = row.over !== null && flags.every(({ isAbove, left, w }) =>
      !isAbove || left + w <= x + 5 || left >= x + 5 + measure(text));
    return [
      side === 0 && line([[x, (row.over ?? row.y) - 6], [x, row.y + row.h + 6]], "soft", 2,
        { "data-segment": offset }),
      isFree && label(text, x + 5, row.over ?? 0,
        { colour: "soft", weight: 600, anchor: "start" }),
    ];
  });
}

/**
 * Names a partition beside its log, with the lag of the active consumer's group, or else another's.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 */
function nameView(t, moment, { row, replica }) {
  const { layout, cast, state, reader } = moment;
  if (layout.isCluster || layout.rows.length === 1) return null;
  const { card, y, h: height } = row;
  const [x, max] = [(card.x + layout.start) / 2, layout.start - card.x - 4];
  const group = moment.groupOf(reader)
    || [...state.assignments.values()].find(({ actor }) => actor === reader)?.group;
  const lags = [...state.lags.values(), ...[...state.commits.values()].map((commit) =>
    ({ ...commit, lag: Math.max(Number(replica.highWatermark) - Number(commit.offset), 0) }))]
    .filter(({ partition }) => partition === replica.partition);
  const n = (lags.find((each) => each.group === group) ?? lags[0])?.lag;
  // Several groups have their lags in their own boxes.
  const isShared = cast.uses.has("members") && new Set(lags.map((each) => each.group)).size > 1;
  const lag = n !== undefined && cast.uses.has("lag") && !isShared
    && (!cast.uses.has("transactions") || cast.uses.has("members"))
    && (height >= 30 || row.flags.length > 0) && t("stage.lag", { n });
  const middle = y + Math.max(height / 2, lag ? 14 : 0);
  const border = (row.over ?? y + 4) - 9;
  return [
    row.index > 0 && !layout.isPlain
      && line([[card.x, border], [card.x + card.w, border]], "hair", 1),
    label(cast.fit(cast.labelOf(replica.partition), max), x, middle - (lag ? 8 : 0),
      { size: cast.topics.size > 1 ? 12 : 15, weight: 700, max }),
    lag && label(lag, x, middle + 8, { colour: "soft", max: max + 2 }),
  ];
}

/**
 * Counts the records of a partition that ends before the offsets in view, and would look empty.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 */
function shortLogView(t, { layout, columns, isExcerpt }, { row, copies, replica }) {
  const n = isExcerpt ? Number(replica.logEnd) : copies.size;
  const isHidden = n > 0 && (isExcerpt || !layout.isCluster && layout.rows.length > 1)
    && [...copies.keys()].every((offset) => offset < (columns.shown[0]?.from ?? 0));
  return isHidden && label(`‹ ${t("stage.earlier.short", { n })}`, layout.start + 8,
    row.y + row.h / 2, { colour: "soft", weight: 600, anchor: "start" });
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 * @param {string | undefined} selected a record
 * @param {Motion} motion
 */
export function logView(t, moment, log, selected, motion) {
  const placed = placeFlags(t, moment, log);
  const layers = [nameView(t, moment, log), windowView(moment, log),
    segmentsView(t, moment, log, placed), batchesView(t, moment, log),
    cellsView(t, moment, log, selected, motion), shortLogView(t, moment, log),
    flagsView(moment, log.id, placed, motion), noteView(t, moment, log)];
  return h("g", { "data-log": log.id }, layers.map((layer) => layer && h("g", null, layer)));
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 */
export const axisView = (t, { layout, columns: { first, shown, hasLater } }) =>
  part(layout, "axis", offsetsView, t, layout, { first, shown, hasLater });

/**
 * @param {Translate} t
 * @param {Layout} layout
 * @param {Pick<Columns, "first" | "shown" | "hasLater">} columns
 */
function offsetsView(t, layout, columns) {
  const { start, pitch, axis, area } = layout;
  const word = t("stage.offset");
  const hasMargin = start - area.x >= 48;
  const earlier = columns.first > 0 ? t("stage.earlier.short", { n: columns.shown[0]?.from }) : "";
  const margin = earlier || word;
  return [
    hasMargin && measure(margin, 12, 400) <= start - area.x - 10 && label(margin,
      start - (earlier ? 10 : 2), axis, { colour: "soft", anchor: "end" }),
    columns.shown.map(({ from, to }, slot) => {
      const text = from === to ? `${from}` : `${from}–${to}`;
      const named = `${word} ${text}`;
      const isNamed = !hasMargin && slot === 0 && columns.first === 0 && !columns.hasLater
        && measure(named) <= pitch - 8;
      return label(isNamed ? named : text, start + (slot + 0.5) * pitch, axis,
        { colour: "soft", size: pitch >= 84 ? 13 : 12, weight: 600, max: pitch - 4 });
    }),
  ];
}
