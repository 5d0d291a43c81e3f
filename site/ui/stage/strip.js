// What a consumer knows, on its own strip in the columns of the log: a mark for each record that
// it has been sent, and its position.

import { h } from "../base/dom.js";
import { flagsView, hang, positionFlag } from "./flags.js";
import { middleOf, rightOf } from "./geometry.js";
import { tintOf } from "./marks.js";
import { missedBy } from "./missed.js";
import { part } from "./parts.js";
import { eventsSinceRestart } from "./restart.js";
import { DOTTED, glyph, label, line, rect } from "./shapes.js";
import { SQUEEZE, measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Strip } from "./layout.js" */
/** @import { Moment } from "./moment.js" */
/** @import { Motion } from "./motion.js" */

/** @typedef {StoryTables["reads"]} Read */
/**
 * @typedef {object} Mark
 * @property {keyof typeof LOOKS} kind
 * @property {string} [record]
 * @property {string} [tint] of a record that the consumer holds
 * @property {number} [times] how often it was processed
 * @property {string} [former] the name of a lost record that it processed at the same offset
 */

const LOOKS = {
  unread: { fill: "floor", outline: "none", colour: "soft", icon: "" },
  next: { fill: "floor", outline: "none", colour: "soft", icon: "" },
  polled: { fill: "indigo-bg", outline: "soft", colour: "ink", icon: "" },
  processed: { fill: "same-bg", outline: "none", colour: "same", icon: "ok" },
  earlier: { fill: "sheet", outline: "hair", colour: "soft", icon: "ok" },
  repeated: { fill: "differs", outline: "none", colour: "sheet", icon: "error" },
  replayed: { fill: "same-bg", outline: "same", colour: "same", icon: "ok" },
  again: { fill: "differs", outline: "none", colour: "sheet", icon: "error" },
  skipped: { fill: "cut-bg", outline: "cut", colour: "cut", icon: "cross" },
  dropped: { fill: "wash", outline: "none", colour: "ink", icon: "cross" },
};
const ICON = 18;
/** The least height of one of two marks in a column. */
const HALF = 14;

/**
 * @param {Translate} t
 * @param {Mark} mark
 * @param {Box} box
 */
export function markView(t, mark, box) {
  const { kind, times, former } = mark;
  const name = kind === "replayed" ? "repeated" : kind;
  const text = kind === "unread" ? "" : t(`stage.read.${name}`, { n: times });
  if (!former) return plateView(mark, text, box);
  // The upper half is about the record in the log, which is above it.
  const half = { ...box, h: Math.max(box.h / 2 - 1, HALF) };
  return [plateView(mark, text, { ...half, y: middleOf(box) - half.h - 1 }),
    plateView({ kind: "processed" }, t("stage.reader.processed", { records: former }),
      { ...half, y: middleOf(box) + 1 }, false)];
}

/**
 * @param {Mark} mark
 * @param {string} text
 * @param {Box} box
 * @param {boolean} mayOmitText if it is too long, in favour of the icon
 */
function plateView({ kind, tint }, text, box, mayOmitText = true) {
  const { fill, outline, colour, icon } = LOOKS[kind];
  const size = box.h >= 30 && box.w >= 76 ? 14 : 12;
  const weight = kind === "next" ? 400 : 700;
  const width = measure(text, size, weight);
  const hasIcon = icon !== "" && width + ICON + 6 <= box.w;
  const x = box.x + (box.w + (hasIcon ? ICON : 0)) / 2;
  const y = middleOf(box);
  const isIconOnly = mayOmitText && icon !== "" && width > (box.w - 2) * SQUEEZE;
  return h("g", { "data-read": kind },
    rect(box, 7, tint ?? fill, outline),
    hasIcon && glyph(icon, x - width / 2 - 10, y, 14, colour),
    isIconOnly ? glyph(icon, x, y, 14, colour)
      : label(text, x, y, { size, colour, weight, max: box.w - 2 }));
}

/**
 * Returns the leader's log that a strip follows, and the consumer's assignment in it.
 * @param {Moment} moment
 * @param {string} id
 * @param {Strip} strip
 */
function sourceOf({ state, logs, leader }, id, { index }) {
  const log = logs.find(({ row }) => row.index === index && row.broker === leader);
  const assignment = [...state.assignments.values()]
    .find(({ actor, partition }) => actor === id && partition === log?.replica.partition);
  return { log, assignment };
}

/**
 * Returns a consumer's mark in each column. A mark stays when the log loses its record.
 * @param {Moment} moment
 * @param {string} id
 * @param {Strip} strip
 * @returns {(Mark | null)[]}
 */
export function marksOf(moment, id, strip) {
  const { state, recording, columns, cast } = moment;
  const { log, assignment } = sourceOf(moment, id, strip);
  const position = Number(assignment?.position ?? NaN);
  const reads = [...state.reads.values()].filter(({ actor, record }) =>
    actor === id && state.records.get(record)?.partition === log?.replica.partition);
  const doneSinceRestart = eventsSinceRestart(moment, id)
    ?.flatMap(({ kind, records }) => kind === "process" ? records : []);
  /** @type {(read: Read | undefined) => Mark | undefined} */
  const markOf = (read) => {
    const { record = "", processed: times = 0 } = read ?? {};
    if (read?.polled) return { kind: "polled", record, tint: tintOf(recording, record) };
    if (read?.skipped) return { kind: "skipped", record };
    if (read?.dropped && times === 0) return { kind: "dropped", record };
    if (times > 1) return { kind: read?.replayed ? "replayed" : "repeated", record, times };
    if (times === 0) return undefined;
    const first = reads.find((each) => each.record === record && each.processed > 0);
    if (first !== read) return { kind: "again", record };
    const isEarlier = doneSinceRestart && !doneSinceRestart.includes(record);
    return { kind: isEarlier ? "earlier" : "processed", record };
  };
  const missed = cast.uses.has("lost") ? missedBy(state, id) : [];
  return columns.shown.map(({ from, to }) => {
    if (from < to) return null;
    const { record, standing } = log?.copies.get(from) ?? {};
    const here = reads.filter(({ offset }) => Number(offset) === from);
    const isIntact = standing === "synced" || standing === "cached";
    /** @type {Mark | null} */
    const mark = markOf(here.findLast((read) => !isIntact || read.record === record))
      ?? (record && missed.includes(record) ? { kind: "skipped", record }
      : from === position ? { kind: "next" } : isIntact ? { kind: "unread" } : null);
    const former = isIntact && here.findLast((read) => read.record !== record && read.processed);
    return mark && former ? { ...mark, former: state.records.get(former.record)?.name ?? "" }
      : mark;
  });
}

/**
 * Places a consumer's position on its strip. The list is empty until it has one.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @param {Strip} strip
 */
export function placePosition(t, moment, id, strip) {
  const { columns, layout } = moment;
  const { assignment } = sourceOf(moment, id, strip);
  if (!assignment || assignment.position === null) return [];
  const spec = { ...positionFlag(t, assignment), size: strip.flagSize };
  return hang([spec], columns, { from: layout.start - 2, to: rightOf(layout.area) - 3,
    y: strip.flag, foot: strip.y + strip.h - 3 });
}

/**
 * Draws the dotted lines that lead from the log's cells down to their marks.
 * @param {number[]} centres
 * @param {[top: number, bottom: number]} span
 */
const guidesView = (centres, [top, bottom]) =>
  centres.map((x) => line([[x, top], [x, bottom]], "line", 1.5, DOTTED));

/**
 * Says whose a strip is, if it stands apart from its consumer, or else which partition's.
 * @param {Moment} moment
 * @param {string} id
 * @param {Strip} strip
 */
function titleView({ cast, layout: { area, start, pageSize } }, id, strip) {
  const { card } = strip;
  if (card) {
    const x = rightOf(area) + 12;
    const max = rightOf(card) - x - 4;
    return h("g", null, rect(card, 10, "sheet", "hair", { "stroke-width": 1.3 }),
      label(cast.fit(cast.nameOf(id), max, 15), x, middleOf(card),
        { size: 15, weight: 700, anchor: "start", max }));
  }
  if (pageSize === 1) return null;
  const max = start - area.x - 6;
  const name = cast.fit(cast.labelOf(cast.partitions[strip.index] ?? ""), max);
  return label(name, (area.x + start) / 2, middleOf(strip), { colour: "soft", weight: 700, max });
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id of a consumer
 * @param {Strip} strip
 * @param {Motion} motion
 */
export function stripView(t, moment, id, strip, motion) {
  const { layout } = moment;
  const { start, pitch, slots } = layout;
  const marks = marksOf(moment, id, strip);
  const centres = marks.flatMap((mark, slot) => mark ? start + (slot + 0.5) * pitch : []);
  const name = `${id} ${strip.index}`;
  return h("g", { "data-strip": id },
    titleView(moment, id, strip),
    strip.guides && part(layout, `guides ${id}`, guidesView, centres, strip.guides),
    marks.map((mark, slot) =>
      mark && part(layout, `${name} ${slot}`, markView, t, mark, moment.cellBox(strip, slot))),
    flagsView(moment, name, placePosition(t, moment, id, strip), motion),
    strip.note !== null && label([t("stage.strip.note"), ""], start + 3, strip.note,
      { size: 13, colour: "soft", anchor: "start", max: slots * pitch }));
}
