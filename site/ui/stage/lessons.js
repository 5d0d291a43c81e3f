// The marks of single lessons: ages, the dedup window, an interrupted swap, a batch's size.

import { HEADER_SIZE } from "../bytes/batch-format.js";
import { label, rect } from "./shapes.js";

/** @import { Translate } from "../types.js" */
/** @import { Copy } from "./columns.js" */
/** @import { Log, Moment } from "./moment.js" */

/**
 * @typedef {object} Words
 * @property {string} text
 * @property {string | string[]} [short]
 * @property {string} colour
 * @property {boolean} [isStrong]
 * @property {boolean} [isFlag] it is a consumer's position, and looks like that flag
 * @property {Words[]} [split] several lines that say the same, for a tile that has the room
 */

/** @type {[unit: string, ms: number][]} */
export const UNITS =
  [["days", 86_400_000], ["hours", 3_600_000], ["minutes", 60_000], ["seconds", 1000]];
/** Batches up to this size share one scale, so that the header is seen to stay the same. */
const BAR_BYTES = 120;

/**
 * @param {Translate} t
 * @param {number} ms
 */
function age(t, ms) {
  const [unit, size] = UNITS.find(([, each]) => ms >= each) ?? [];
  return size ? t(`stage.age.${unit}`, { n: Math.floor(ms / size) }) : t("stage.age.new");
}

/** @type {(t: Translate, moment: Moment, copy: Copy) => string} */
export function ageOf(t, { state, event }, copy) {
  const sentMs = state.records.get(copy.record)?.timeMs;
  return event && sentMs !== undefined ? age(t, Number(event.timeMs) - Number(sentMs)) : "";
}

/**
 * Returns the batches that a log remembers of each producer.
 * @param {Moment} moment
 * @param {Log} log
 */
const windowsOf = ({ state }, { id }) => [...state.windows.values()]
  .filter(({ replica }) => replica === id).map(({ batches }) => batches);

/**
 * Draws each producer's dedup window, behind the cells of the batches in it.
 * @param {Moment} moment
 * @param {Log} log
 */
export function windowView(moment, log) {
  const { y, h } = log.row;
  if (!moment.cast.uses.has("windows") || !moment.showsSequences) return [];
  // Every transactional producer has one, and it would only distract until a retry needs it.
  if (moment.cast.uses.has("transactions") && !moment.cast.uses.has("duplicate")) return [];
  const spans = windowsOf(moment, log).flatMap((batches) => {
    /** @type {number[][]} */
    const own = [];
    for (const batch of batches) {
      const from = moment.columns.boundary(Number(batch.baseOffset)).x;
      const to = moment.columns.boundary(Number(batch.lastOffset) + 1).x;
      const last = own.at(-1);
      if (last?.[1] === from) last[1] = to;
      else if (to > from) own.push([from, to]);
    }
    return own;
  });
  return spans.map(([from = 0, to = 0]) => rect({ x: from - 1, y: y - 5, w: to - from + 2,
    h: h + 12 }, 8, "indigo-bg", "indigo", { "data-window": "", "stroke-width": 2 }));
}

/**
 * Returns the sentence under a log.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 * @returns {{ text: string, short?: string, isWindow?: boolean, size?: number } | null}
 */
export function noteOf(t, moment, log) {
  if (log.replica.swap) return { text: t(`stage.swap.${log.replica.swap}`) };
  if (!moment.cast.uses.has("windows") || !moment.showsSequences) {
    const newest = log.copies.get(Number(log.replica.logEnd) - 1)?.batch ?? "";
    const size = moment.cast.uses.has("batch-bytes") && moment.state.batches.get(newest)?.size;
    return !size ? null
      : { text: t("stage.batch-bytes", { header: HEADER_SIZE, n: size - HEADER_SIZE }), size };
  }
  const windows = windowsOf(moment, log).filter((each) => each.length > 0);
  if (windows[1]) return { text: t("stage.window.several", { n: windows.length }), isWindow: true };
  const [batches = []] = windows;
  const n = batches.length;
  const seq = [...new Set([batches[0]?.firstSeq, batches.at(-1)?.lastSeq])].join("..");
  if (n === 0) return { text: t("stage.window.empty"), isWindow: true };
  return { text: t(n === 1 ? "stage.window.one" : "stage.window.many", { n, seq }),
    short: t("stage.window.short", { seq }), isWindow: true };
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 */
export function noteView(t, moment, log) {
  const { note: y, card } = log.row;
  const note = y !== null && noteOf(t, moment, log);
  if (!note) return null;
  const { text, short = text, isWindow, size } = note;
  const { slots, pitch } = moment.layout;
  const x = moment.layout.start + 3;
  const mark = { x, y: y - 5, w: isWindow ? 16 : 0, h: 10 };
  const left = x + mark.w + (mark.w && 8);
  return [
    isWindow && rect(mark, 3, "indigo-bg", "indigo"),
    label([text, short], left, y, { colour: "indigo", weight: 600, anchor: "start",
      max: card.x + card.w - 6 - left }),
    size !== undefined && bytesBar(t, size, { x, y: y + 12, w: slots * pitch - 6, h: 46 }),
  ];
}

/**
 * Draws a batch's header and its records to scale.
 * @param {Translate} t
 * @param {number} size of the batch
 * @param {import("./geometry.js").Box} box
 */
function bytesBar(t, size, box) {
  const scale = box.w / Math.max(size, BAR_BYTES);
  const spans = [
    { name: "header", from: 0, bytes: HEADER_SIZE, fill: "wash", colour: "ink" },
    { name: "records", from: HEADER_SIZE, bytes: size - HEADER_SIZE, fill: "indigo",
      colour: "sheet" },
  ];
  return spans.map(({ name, from, bytes, fill, colour }) => {
    const span = { ...box, x: box.x + from * scale, w: bytes * scale };
    const x = span.x + span.w / 2;
    const style = { colour, max: span.w - 4 };
    return [
      rect(span, 4, fill, "soft"),
      label([t(`stage.batch-bytes.${name}`), ""], x, box.y + 13, style),
      label([`${bytes} B`, `${bytes}`, ""], x, box.y + 31, { ...style, size: 15, weight: 700 }),
    ];
  });
}
