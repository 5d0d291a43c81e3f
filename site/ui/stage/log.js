// Draws the logs: their cells, batches and segments, and the axis of offsets.

import { h } from "../dom.js";
import { partsOf } from "./cast.js";
import { isRemoved } from "./columns.js";
import { flagsView, placeFlags } from "./flags.js";
import { captionsOf, noteView, readsOf, windowView } from "./lessons.js";
import { cell, tintOf } from "./marks.js";
import { label, line, rect } from "./shapes.js";
import { standingWord } from "./status.js";
import { measure } from "./text.js";

/** @import { Translate } from "../types.js" */
/** @import { Column, Copy } from "./columns.js" */
/** @import { Placed } from "./flags.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Cell } from "./marks.js" */
/** @import { Log, Moment } from "./moment.js" */

/**
 * What the current event changes from, and how far that has got.
 * @typedef {object} Motion
 * @property {Map<string, { copies: Log["copies"], offsets: Map<string, number> }>} before by log
 * @property {number} settled from 0 to 1
 */

/** @type {Record<Copy["standing"], Cell["look"]>} */
const LOOKS = { cached: "cached", synced: "synced", torn: "damaged", corrupt: "damaged",
  stranded: "damaged", lost: "lost", compacted: "ghost", deleted: "ghost" };

/** @type {(t: Translate, outcome: string) => string[]} */
export const verdictsOf = (t, outcome) =>
  [t(`stage.outcome.${outcome}`), t(`stage.outcome.${outcome}.short`)].filter(Boolean);

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Copy} copy
 * @returns {Cell}
 */
export function cellOf(t, { state, recording, cast }, copy) {
  const { standing, committed, duplicate, outcome } = copy;
  const record = state.records.get(copy.record);
  const [key, value] = partsOf(record ?? {});
  const sequence = record?.sequence ?? null;
  const epoch = cast.uses.has("truncate") && cast.uses.has("elect")
    ? state.batches.get(copy.batch ?? "")?.epoch ?? null : null;
  const isIntact = standing === "synced" || standing === "cached";
  const marker = record?.marker;
  // Whose transaction it is matters more than its key, once there is more than one answer.
  const owner = (outcome || marker) && (!key || cast.transactional.size > 1)
    && cast.nameOf(record?.producer ?? "");
  return {
    value,
    above: owner || key || (sequence !== null && !cast.uses.has("transactions") ? `seq ${sequence}`
      : epoch !== null ? `epoch ${epoch}` : ""),
    ...marker && { marker },
    ...outcome && { outcome, verdicts: verdictsOf(t, outcome) },
    inline: key && `${key}=${value}`,
    tint: tintOf(recording, copy.record),
    look: LOOKS[standing] ?? "synced",
    isHollow: isIntact && !committed,
    isDuplicate: duplicate,
    word: isIntact && duplicate ? t("stage.cell.duplicate")
      : standing === "synced" ? "" : standingWord(t, state, copy),
  };
}

/**
 * Marks on a cell what was done with it, where a log has no line for captions.
 * @param {Translate} t
 * @param {{ processed: number, skipped: boolean }} read
 * @param {Box} box
 * @returns {Partial<Cell>}
 */
function workOf(t, { processed: n, skipped }, box) {
  if (n < 2 && !skipped) return { isDone: n > 0 };
  const word = t(n < 2 ? "stage.read.skipped" : "stage.read.repeated", { n });
  return { isDuplicate: true, word: n < 2 || measure(word) < box.w ? word : `×${n}` };
}

/**
 * Returns the copy that a column shows of a log. A gap has none.
 * @param {Log} log
 * @param {Column} column
 */
export const copyAt = ({ copies }, { from, to }) => from === to ? copies.get(from) : undefined;

/**
 * Draws a column without a copy: a gap, the torn bytes at the end of the log, or an empty slot.
 * @param {Translate} t
 * @param {Log} log
 * @param {Column} column
 * @param {Box} box
 */
function vacancyView(t, { stray, replica }, { from, to }, box) {
  if (from < to) {
    return h("g", { "data-gap": `${from} ${to}` }, cell({ value: `× ${to - from + 1}`,
      tint: "sheet", look: "ghost", word: t("stage.cell.compacted") }, box));
  }
  return stray > 0 && from === Number(replica.logEnd) ? h("g", null, cell({ value: `${stray} B`,
    tint: "sheet", look: "damaged", word: t("stage.cell.torn") }, box)) : rect(box, 6, "floor");
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 * @param {string | undefined} selected a record
 * @param {Motion} motion
 */
function cellsView(t, moment, log, selected, { before, settled }) {
  const { event, layout, columns, cast } = moment;
  const { row } = log;
  const captionOf = row.captions === null ? null : captionsOf(t, moment);
  const readOf = !captionOf && !cast.uses.has("transactions")
    && log.partition.leader === row.broker && readsOf(moment);
  const isAbout = ["duplicate", "lookup"].includes(event?.kind ?? "") && event?.from === row.broker
    && event !== moment.key;
  const drawn = columns.shown.map((column, slot) => {
    const box = moment.cellBox(row, slot);
    const copy = copyAt(log, column);
    if (!copy) return vacancyView(t, log, column, box);
    const old = before.get(log.id)?.copies.get(column.from);
    const isNew = old?.id !== copy.id && settled < 1;
    const isSinking = old?.standing === "cached" && copy.standing === "synced";
    const ring = copy.record === selected ? "ink"
      : isAbout && event?.records.includes(copy.record) ? "indigo" : "";
    const spec = cellOf(t, moment, copy);
    const caption = !isRemoved(copy) && captionOf?.(copy);
    // A new cell slides in from the side on which its message arrived.
    const isFromLeft = !layout.isNarrow && log.partition.leader === row.broker;
    const door = isFromLeft ? layout.start : layout.start + layout.slots * layout.pitch - box.w;
    return h("g", { "data-copy": copy.id, "data-standing": copy.standing,
      "data-committed": `${copy.committed}`, "data-offset": column.from,
      "data-outcome": copy.outcome, "data-marker": spec.marker,
      "transform": isNew && `translate(${(door - box.x) * (1 - settled)} 0)`,
      "opacity": old?.standing !== copy.standing && !isSinking && 0.3 + 0.7 * settled },
    cell({ ...spec, ...readOf && !spec.word && workOf(t, readOf(copy), box) }, box,
      isSinking ? settled : undefined),
    ring && rect({ x: box.x - 2, y: box.y - 4, w: box.w + 4, h: box.h + 6 }, 8, "none", ring,
      { "stroke-width": 3 }),
    caption && label(caption.text, box.x + box.w / 2, row.captions ?? 0,
      { colour: caption.colour, weight: caption.isStrong ? 700 : 400, max: layout.pitch - 4 }));
  });
  // The empty slots go first, so that a new cell slides over them.
  return [drawn.map((each) => each.tag === "rect" && each),
    drawn.map((each) => each.tag !== "rect" && each)];
}

/**
 * Draws a bracket over each batch of two or more records in view.
 * @param {Moment} moment
 * @param {Log} log
 */
function batchesView({ state, columns, layout }, log) {
  const y = log.row.y - (layout.rows.length > 1 ? 4 : 7);
  const ids = new Set(columns.shown.map((column) => copyAt(log, column)?.batch ?? ""));
  return [...ids].map((id) => {
    const batch = state.batches.get(id);
    if (!batch || batch.baseOffset === batch.lastOffset) return null;
    const from = columns.boundary(Number(batch.baseOffset)).x + 6;
    const to = columns.boundary(Number(batch.lastOffset) + 1).x - 6;
    return line([[from, y + 3], [from, y], [to, y], [to, y + 3]], "line");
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
  const lag = n !== undefined && (!cast.uses.has("transactions") || cast.uses.has("members"))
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
  const flags = flagsView(moment, log, placed,
    { offsets: motion.before.get(log.id)?.offsets, settled: motion.settled });
  return h("g", { "data-log": log.id }, nameView(t, moment, log), windowView(moment, log),
    segmentsView(t, moment, log, placed), batchesView(moment, log),
    cellsView(t, moment, log, selected, motion), shortLogView(t, moment, log), flags,
    noteView(t, moment, log));
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 */
export function axisView(t, { layout, columns }) {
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
        { colour: "soft", weight: 600, max: pitch - 4 });
    }),
  ];
}
