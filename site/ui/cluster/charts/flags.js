// The marks of a story, as one row of flags over the time axis.

import { h } from "../../base/dom.js";
import { around, clamp } from "../../stage/geometry.js";
import { glyph, label, line, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";

/** @import { Axis } from "./axis.js" */
/** @import { Mark } from "./series.js" */

/** @typedef {{ mark: Mark, x: number, text: string, left: number }} Flag x: of its moment */

const HEIGHT = 20;
const GAP = 3;
/** How far a flag may stand beside its moment, to make room for another. */
const REACH = 6;

const FAULT = { fill: "ink", outline: "ink", ink: "sheet" };
const NOTE = { fill: "wash", outline: "soft", ink: "ink" };
const CHANGE = { fill: "indigo-bg", outline: "indigo", ink: "indigo" };
const HARM = { fill: "cut-bg", outline: "cut", ink: "cut" };
/** @type {Record<string, [colours: typeof NOTE, icon: string]>} by the kind of a mark */
const LOOKS = {
  "crash": [FAULT, "fault"], "kill": [FAULT, "kill"], "shutdown": [FAULT, "stop"],
  "stop": [NOTE, "leave"], "isolate": [FAULT, "isolate"], "controller-down": [FAULT, "fault"],
  "fault-rule": [FAULT, "fault"], "freeze": [FAULT, "freeze"], "thaw": [NOTE, "thaw"],
  "fence-broker": [NOTE, "fenced"], "start": [NOTE, "restart"], "heal": [NOTE, "heal"],
  "controller-up": [NOTE, "restart"], "load": [NOTE, "producer"], "rate": [NOTE, "consumer"],
  "elect": [CHANGE, "elect"], "offline": [HARM, "error"], "group": [NOTE, "consumer"],
  "lost": [HARM, "cross"], "skip": [HARM, "cross"], "expire-offsets": [HARM, "clock"],
  "slow": [FAULT, "clock"], "poison": [FAULT, "error"], "coordinator": [CHANGE, "coordinator"],
  "topic-setting": [CHANGE, "tools"], "reset-offsets": [CHANGE, "undo"],
};

export const widthOf = (/** @type {Flag} */ { text }) => text ? measure(text) + 27 : HEIGHT;

/**
 * Returns the few marks that a lesson shows: the faults and their harm. A story without those has
 * the changes that came after its start.
 * @param {Mark[]} marks
 * @param {number} startMs
 */
export function mainMarks(marks, startMs) {
  const faults = marks.filter(({ kind }) => [FAULT, HARM].includes(LOOKS[kind]?.[0] ?? NOTE));
  return faults.length > 0 ? faults : marks.filter(({ timeMs }) => timeMs > startMs);
}

/**
 * Returns the flags side by side, each near its moment; null if there is no room for that.
 * @type {(flags: Flag[], from: number, to: number) => Flag[] | null}
 */
function arrange(flags, from, to) {
  const row = flags.map((flag) => ({ ...flag })).sort((a, b) => a.mark.index - b.mark.index);
  // First as far left as each can go, and then back towards its moment.
  for (const flag of row) {
    flag.left = Math.max(from, flag.x - REACH - widthOf(flag));
    if (flag.left > Math.min(flag.x + REACH, to - widthOf(flag))) return null;
    from = flag.left + widthOf(flag) + GAP;
  }
  for (const flag of [...row].reverse()) {
    flag.left = clamp(flag.x - widthOf(flag) / 2, flag.left, to - widthOf(flag));
    to = flag.left - GAP;
  }
  return row;
}

/**
 * Gives room to the weightiest and then the latest marks: first for a short label or an icon, and
 * then for the whole label.
 * @param {Mark[]} marks
 * @param {Axis} axis
 * @param {number} from the left end of the row
 * @param {number} to its right end
 */
export function placeFlags(marks, axis, from, to) {
  const ranked = [...marks].sort((a, b) => b.weight - a.weight || b.index - a.index)
    .slice(0, Math.ceil((to - from) / HEIGHT));
  /** @type {Flag[]} */
  let row = [];
  /** @type {(mark: Mark, text: string) => Flag[] | null} */
  const rowWith = (mark, text) => arrange([...row.filter((flag) => flag.mark !== mark),
    { mark, text, x: axis.xOf(mark.timeMs), left: 0 }], from, to);
  for (const mark of ranked) row = rowWith(mark, mark.short) ?? rowWith(mark, "") ?? row;
  for (const mark of ranked) row = rowWith(mark, mark.label) ?? row;
  return row;
}

/**
 * Draws a flag without a box, under the track.
 * @param {Flag} flag
 * @param {number} y its middle
 * @param {number} trackY
 */
export function plainFlagView({ mark, x, text, left }, y, trackY) {
  const [look, icon] = LOOKS[mark.kind] ?? [NOTE, "clock"];
  const colour = look === HARM ? "cut" : "ink";
  return h("g", { "data-mark": mark.kind }, h("title", null, mark.label),
    line([[x, trackY + 2], [x, trackY + 8]], colour),
    glyph(icon, left + 10, y, 14, colour),
    label(text, left + 20, y, { anchor: "start", colour }));
}

/**
 * @param {Flag} flag
 * @param {number} y its middle
 * @param {number} bottom of its line
 */
export function flagView(flag, y, bottom) {
  const { mark, x, text, left } = flag;
  const [{ fill, outline, ink }, icon] = LOOKS[mark.kind] ?? [NOTE, "clock"];
  const width = widthOf(flag);
  return h("g", { "data-chip": mark.kind }, h("title", null, mark.label),
    line([[x, bottom], [x, y + HEIGHT / 2]], "line", 1, { "stroke-dasharray": "2 3" }),
    rect(around([left + width / 2, y], width, HEIGHT), 4, fill, outline),
    glyph(icon, left + (text ? 11 : 10), y, 13, ink),
    label(text, left + 21, y, { anchor: "start", colour: ink, weight: 600 }));
}
