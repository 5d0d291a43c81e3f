// The timeline: a lane for each actor, and a column for each event up to the playhead.

import { h } from "../base/dom.js";
import { around, between } from "../stage/geometry.js";
import { arrow, chip, chipWidth, glyph, hatch, label, line, rect } from "../stage/marks.js";
import { DASHED } from "../stage/shapes.js";
import { beatsWithin } from "./beats.js";
import {
  CHIP_SIZE, MARGIN, columnOf, lanesOf, leftOf, nearest, spread, take,
} from "./lanes-layout.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Point } from "../stage/geometry.js" */
/** @import { Column, Lane } from "./lanes-layout.js" */
/** @import { Player } from "./player.js" */
/** @import { Scene } from "./svg-export.js" */
/** @import { Status } from "./tracks.js" */

/**
 * @typedef {object} Strip
 * @property {Column[]} columns
 * @property {number} width
 * @property {number} height
 * @property {number} count how many beats have begun
 * @property {Column["beat"] | undefined} [told] the beat whose sentence shows
 * @property {Set<number>} [journey] the beats of the selected record; the others are faint
 * @property {(column: Column) => void} [onPress]
 */

/** @type {Record<string, string>} by the kind of a chip */
const ARROW_COLOURS = { ok: "same", error: "differs", dropped: "cut", held: "differs" };

/** @typedef {(span: { x: number, w: number }, y: number) => Child} Bar */
/** @type {(colour: string, half: number) => Bar} */
const bar = (colour, half) => ({ x, w }, y) =>
  rect({ x, y: y - half, w: w + 0.5, h: 2 * half }, 0, colour);
/** @type {(colour: string, shift: number, more?: object) => Bar} */
const rail = (colour, shift, more) => ({ x, w }, y) =>
  line([[x, y + shift], [x + w, y + shift]], colour, 1.5, more);

/** @type {Record<keyof Status, [icon: string, draw: Bar]>} */
const STATUSES = {
  off: ["", (span, y) => hatch({ ...span, y: y - 4, h: 8 })],
  open: ["", (span, y) => [bar("indigo-bg", 5), rail("indigo", -5), rail("indigo", 5)]
    .map((draw) => draw(span, y))],
  waiting: ["wait", bar("line", 2)],
  frozen: ["freeze", bar("tint-1", 5)],
  held: ["clock", rail("differs", 0, DASHED)],
};

/**
 * @param {Scene} player
 * @param {Lane} lane
 * @param {number} left
 * @param {number} right
 */
function laneView({ picture }, { actors, y }, left, right) {
  const actor = actors.length === 1 ? actors[0] : undefined;
  return [
    actor && picture.iconOf && glyph(picture.iconOf(actor.id), 22, y, 18, "soft"),
    actor ? label(picture.fitName?.(actor.name, left - 43) ?? actor.name, 36, y,
      { anchor: "start", weight: 600, max: left - 43 })
      : label(`+${actors.length}`, 13, y, { anchor: "start", colour: "soft", weight: 600 }),
    line([[left, y], [right, y]], "hair"),
  ];
}

/**
 * Draws what lasts on an actor's lane. It begins and ends in the middle of the column of the event
 * that changes it.
 * @param {Scene} player
 * @param {Lane} lane
 * @param {Column} column
 * @param {boolean} isFirst a bar that began out of view says here what it means
 */
function statusView({ tracks: { statuses } }, { actors, y }, { beat, x, w }, isFirst) {
  if (actors.length > 1) return null;
  return /** @type {const} */ (["open", "off", "waiting", "frozen", "held"]).map((status) => {
    const [before, after] = [beat.event.index, beat.end]
      .map((count) => statuses[count]?.[status].includes(actors[0]?.id ?? ""));
    const span = { x: before ? x : x + w / 2, w: before && after ? w : w / 2 };
    if (!before && !after) return null;
    const [mark, draw] = STATUSES[status];
    return h("g", { "data-status": status }, draw(span, y), mark && isFirst && before
      && [rect(around([x + 5, y], 16, 16), 0, "sheet"), glyph(mark, x + 5, y, 13, "ink")]);
  });
}

/**
 * @param {Column} column
 * @param {number} from
 * @param {number} to
 * @param {boolean} isFaint
 */
function messageView({ x, w, chip: { kind } }, from, to, isFaint) {
  if (from === to) return null;
  /** @type {[Point, Point]} */
  const [start, end] = [[x + w / 2, from + Math.sign(to - from) * 10], [x + w / 2 + 12, to]];
  const colour = isFaint ? "hair" : ARROW_COLOURS[kind] ?? "indigo";
  if (kind !== "dropped" && kind !== "held") return arrow([start, end], colour);
  const fall = between(start, end, 0.6);
  return [line([start, fall], colour, 1.5, kind === "held" ? DASHED : {}),
    kind === "held" && rect(around(fall, 12, 12), 6, "sheet"),
    glyph(kind === "held" ? "clock" : "cross", ...fall, 13, colour)];
}

/**
 * @param {Strip} strip
 * @param {Column} column
 * @param {(actor: string | null) => number | undefined} yOf of an actor's lane
 */
function eventView({ height, told, journey, onPress }, column, yOf) {
  const { index, beat: { event }, x, w } = column;
  const isOnJourney = journey?.has(index);
  const isFaint = journey !== undefined && !isOnJourney;
  const spec = isFaint ? { ...column.chip, kind: /** @type {const} */ ("future") } : column.chip;
  const [middle, y] = [x + w / 2, yOf(event.from) ?? height / 2 - 2];
  return h("g", { "data-event": event.id, onclick: onPress && (() => onPress(column)) },
    h("title", null, event.text),
    rect({ x, y: 0, w, h: height }, 0, "none", "none", { "pointer-events": "all" }),
    event.from === null && line([[middle, 4], [middle, height - 8]], isFaint ? "hair" : "line", 1,
      { "stroke-dasharray": "2 3" }),
    messageView(column, y, yOf(event.to) ?? y, isFaint),
    isOnJourney && rect(around([middle, y], chipWidth(spec, CHIP_SIZE) + 4, 24),
      event.to ? 12 : 6, "sheet", "ink", { "stroke-width": 2.5, "data-journey": true }),
    chip(spec, middle, y, CHIP_SIZE),
    // A note has no outline, and would vanish on the current column.
    column.beat === told && spec.kind === "note"
      && rect(around([middle, y], chipWidth(spec, CHIP_SIZE), 20), 4, "none", "line"));
}

/**
 * Draws the lanes under columns that fit its width.
 * @param {Scene} player
 * @param {Strip} strip
 */
export function stripView(player, strip) {
  const { width, height, count } = strip;
  const { actors } = player.tracks;
  const left = leftOf(actors);
  const columns = spread(strip.columns, left, width - left - MARGIN);
  const lanes = lanesOf(actors, columns, count, height);
  const yOf = (/** @type {string | null} */ id) =>
    lanes.find((lane) => lane.actors.some((actor) => actor.id === id))?.y;
  const current = columns.find(({ beat }) => beat === strip.told);
  return [
    current && rect({ x: current.x, y: 0, w: current.w, h: height - 4 }, 6, "indigo-bg", "none",
      { class: "current" }),
    h("g", null, lanes.map((lane) => laneView(player, lane, left, width - MARGIN))),
    h("g", null, lanes.map((lane) =>
      columns.map((column, i) => statusView(player, lane, column, i === 0)))),
    h("g", null, columns.map((column) => eventView(strip, column, yOf))),
  ];
}

/**
 * @param {Player} player
 * @param {number} width
 * @param {number} height
 */
export function lanesPicture(player, width, height) {
  const { t, account, playhead: { recording, beats, count, told }, tracks, limits } = player;
  if (!player.recording || width === 0) return null;
  const room = width - leftOf(tracks.actors) - MARGIN;
  const column = (/** @type {number} */ index) => columnOf(recording, beats, index);
  const journey = account?.journey.map((event) => beatsWithin(beats, event.index))
    .filter((index) => index >= limits.first && index < count);
  let columns = take(nearest(count, limits), column, room);
  // A journey that reaches outside the window is shown by itself.
  if (journey?.some((index) => !columns.some((each) => each.index === index))) {
    columns = take(new Set([...journey].reverse()), column, room);
  }

  /** @param {Column} pressed */
  function onPress({ index, beat: { event: { records: [record] } } }) {
    if (index !== count - 1 || told !== beats[index]) player.moveTo(index + 1);
    else player.select(record && !player.selected ? { record, copy: null } : null);
  }

  return h("svg", { width, height, "viewBox": `0 0 ${width} ${height}`, "role": "img",
    "aria-label": t("player.lanes") },
  stripView(player,
    { columns, width, height, count, told, onPress, ...journey && { journey: new Set(journey) } }));
}
