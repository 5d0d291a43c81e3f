// The marks that the stage and the lanes share: chips for events, cells for records, and flags.

import { h } from "../base/dom.js";
import { around } from "./geometry.js";
import { DASHED, DOTTED, glyph, hatch, label, line, path, rect } from "./shapes.js";
import { SQUEEZE, fit, measure } from "./text.js";

export { CLIENT_ICONS, arrow, glyph, hatch, icon, label, line, rect } from "./shapes.js";
export { fit, measure } from "./text.js";

/** @import { VNode } from "../base/dom.js" */
/** @import { Event, Recording } from "../player/recording.js" */
/** @import { Box } from "./geometry.js" */

/** The part of a message's time that it travels. Its changes apply after that. */
export const ARRIVES = 0.75;
const TINTS = 6;

/** @satisfies {Record<string, [fill: string, outline: string, text: string, icon?: string]>} */
const CHIPS = {
  data: ["tint", "ink", "ink"],
  request: ["sheet", "indigo", "indigo"],
  ok: ["same-bg", "same", "same", "ok"],
  dropped: ["cut-bg", "cut", "cut", "cross"],
  waiting: ["sheet", "ink", "ink", "wait"],
  future: ["sheet", "hair", "soft"],
  error: ["differs", "differs", "sheet", "error"],
  append: ["tint", "soft", "ink"],
  moved: ["tint", "ink", "ink"],
  lost: ["cut-bg", "cut", "cut", "cross"],
  fault: ["ink", "ink", "sheet", "fault"],
  restart: ["wash", "soft", "ink", "restart"],
  elect: ["indigo-bg", "indigo", "indigo", "elect"],
  group: ["indigo-bg", "indigo", "indigo", "group"],
  frozen: ["ink", "ink", "sheet", "freeze"],
  open: ["indigo-bg", "indigo", "indigo"],
  held: ["sheet", "differs", "differs", "clock"],
  effect: ["tint", "ink", "ink", "mail"],
  repeat: ["differs", "differs", "sheet", "mail"],
  note: ["wash", "none", "ink"],
};
/** Messages are pills, apart from errors. What happens at one actor is square. */
const PILLS = ["data", "request", "ok", "dropped", "waiting", "held", "future"];

/** A chip that must be narrower than this gives up its icon and margins before its letters. */
const TIGHT_BELOW = 105;

/**
 * @typedef {object} Chip
 * @property {keyof typeof CHIPS} kind
 * @property {string} label
 * @property {string} [below] the label's second line
 * @property {string} [icon] stands in for a label that has no room
 * @property {string} [tint]
 * @property {boolean} [isMarker] it carries a record, but its label is no name
 * @property {boolean} [isTight]
 * @property {number} [room] for the label
 */

/** @type {Record<string, Chip["kind"]>} by the kind of a local event */
const LOCAL = { append: "append", park: "waiting", refuse: "error", timeout: "error",
  crash: "fault", damage: "fault", isolate: "fault", truncate: "lost", skip: "lost",
  heal: "restart", elect: "elect", group: "group", freeze: "frozen", thaw: "restart",
  evict: "lost", "poll-timeout": "error", begin: "open", transaction: "open",
  "txn-timeout": "error", fence: "error", effect: "effect",
  "txn-failed": "error", unstable: "waiting", kill: "fault", wipe: "fault", fault: "fault",
  "controller-down": "fault", "fence-broker": "error", offline: "error", zombie: "error",
  fail: "error", block: "waiting", lost: "lost", reordered: "error" };

/**
 * A recording may grow, so `next` is the first event that is still unread; -1 is the setup.
 * @type {WeakMap<Recording, { byRecord: Map<string, string>, order: Map<unknown, number>,
 *   batches: number, next: number }>}
 */
const tints = new WeakMap();

/**
 * Returns a record's colour. Keys, or values without one, take the tints in order of appearance.
 * A demo shows neither, so each of its batches takes the next tint.
 * @param {Recording} recording
 * @param {string} [record]
 */
export function tintOf(recording, record = "") {
  let known = tints.get(recording);
  if (!known) {
    known = { byRecord: new Map(), order: new Map(), batches: 0, next: -1 };
    tints.set(recording, known);
  }
  const { byRecord, order } = known;
  for (; known.next < recording.events.length; known.next++) {
    const changes = recording.events[known.next]?.changes ?? recording.story.setup;
    for (const { table, id, set } of changes) {
      if (table === "batches" && set) known.batches++;
      if (table !== "records" || set?.name === undefined || set.marker) continue;
      const name = recording.isDemo ? known.batches : set.demoBatch ?? set.key ?? set.value;
      if (!order.has(name)) order.set(name, order.size);
      byRecord.set(id, `tint-${Number(order.get(name)) % TINTS}`);
    }
  }
  return byRecord.get(record) ?? "wash";
}

/**
 * Returns the chip of an event. If isSent, one that is dropped or held looks as it was sent.
 * @param {Event} event
 * @param {Recording} recording
 * @returns {Chip}
 */
export function chipOf(event, recording, isSent = false) {
  const { kind, from, to, fate, request, records } = event;
  const chip = { label: event.label, tint: tintOf(recording, records[0]) };
  if (to === null) {
    const isRestart = kind === "start" && /^(broker|coordinator)/.test(from ?? "");
    return { ...chip, kind: isRestart ? "restart" : LOCAL[kind] ?? "note" };
  }
  if ((fate === "dropped" || fate === "held") && !isSent) return { ...chip, kind: fate };
  if (event.error !== null) return { ...chip, kind: "error" };
  const isFetch = kind.endsWith("fetch");
  const carries = records.length > 0 && isFetch === (request !== null);
  if (carries) return { ...chip, kind: "data", isMarker: kind === "write-marker" };
  return { ...chip, kind: request === null || isFetch ? "request" : "ok" };
}

/** @type {(chip: Chip, size: number) => number} */
const padding = ({ kind, isTight }, size) =>
  isTight ? 5 : (CHIPS[kind].length > 3 ? 16 : 0) + (size > 12 ? 20 : 14);

export const chipHeight = (size = 13, below = "") => (size > 12 ? 26 : 20) + (below ? size + 2 : 0);

/** @type {(chip: Chip, size: number) => number} */
const labelWidth = ({ label, below = "", icon, room = Infinity }, size) =>
  icon ? 24 : Math.min(Math.max(measure(label, size), measure(below, size)), room);

/** @param {Chip} chip */
export const chipWidth = (chip, size = 13) => labelWidth(chip, size) + padding(chip, size);

/**
 * Drops the number from an error's label, such as "out of range (error 1)".
 * @param {string} text
 */
export const withoutNumber = (text) => text.replace(/ \(error -?\d+\)$/, "");

/**
 * Shortens a chip's label until the chip is at most max wide. A list keeps its first name.
 * @param {Chip} chip
 * @param {number} max
 */
export function fitChip(chip, max, size = 13) {
  const spec = { ...chip, isTight: max < TIGHT_BELOW && chipWidth(chip, size) > max };
  const room = Math.max(max - padding(spec, size), 0);
  const [, first, others] = chip.kind === "data"
    && /^([^,]+), ([^+\u2026]+)$/.exec(chip.label) || [];
  const text = [chip.label, others && `${first} +${others.split(", ").length}`]
    .find((each) => each && measure(each, size) <= room * SQUEEZE);
  return { ...spec, room, label: text ?? fit(withoutNumber(chip.label), room, size) };
}

/**
 * Returns the forms of a message's chip that are at most max wide, the fullest first. A label that
 * would be cut takes two lines, or keeps its first word, or becomes an icon. Only names are cut,
 * and an error loses its number before its words.
 * @param {Chip} whole
 * @param {number} max
 * @param {number} size
 * @returns {Chip[]} not empty
 */
export function chipForms(whole, max, size) {
  const spec = fitChip(whole, max, size);
  if (!spec.label.endsWith("…")) return [spec];
  const fits = (/** @type {string} */ text) => measure(text, size) <= spec.room * SQUEEZE;
  const words = withoutNumber(whole.label).split(" ");
  const wrapped = words.map((_, i) =>
    ({ ...spec, label: words.slice(0, i).join(" "), below: words.slice(i).join(" ") }))
    .filter(({ label, below }) => fits(label) && fits(below))
    .sort((a, b) => labelWidth(a, size) - labelWidth(b, size)).slice(0, 1);
  if (whole.kind === "data" && !whole.isMarker) return [...wrapped, spec];
  const [first = ""] = words;
  const icon = CHIPS[whole.kind][3] ?? "mail";
  const keepsWord = whole.kind !== "error" && fits(first); // "out" would not name an error
  return [...wrapped,
    keepsWord ? { ...spec, label: first } : { ...spec, label: "", icon, isTight: true }];
}

/**
 * Draws a chip around a point.
 * @param {Chip} spec
 * @param {number} x
 * @param {number} y
 */
export function chip(spec, x, y, size = 13) {
  const [fill = "", outline, ink = "", icon] = CHIPS[spec.kind];
  const mark = !spec.isTight && icon;
  const max = labelWidth(spec, size);
  const lines = spec.below ? [spec.label, spec.below] : [spec.label];
  const top = y - (spec.below ? size / 2 + 1 : 0);
  return h("g", { "data-chip": spec.kind },
    rect(around([x, y], chipWidth(spec, size), chipHeight(size, spec.below)),
      PILLS.includes(spec.kind) ? chipHeight(size) / 2 : 4,
      fill === "tint" ? spec.tint ?? "wash" : fill, outline,
      { "stroke-width": spec.kind === "moved" ? 2.5 : size > 12 ? 1.5 : 1,
        ...(spec.kind === "waiting" || spec.kind === "held") && DASHED }),
    mark && glyph(mark, x - max / 2 - 2, y, 13, ink),
    spec.icon && glyph(spec.icon, x, y, 14, ink),
    lines.map((text, i) => label(text, x + (mark ? 8 : 0), top + i * (size + 2),
      { size, colour: ink, weight: 600, max })));
}

/**
 * @typedef {object} Cell
 * @property {string} value
 * @property {string} [above] the key, or else the sequence number or the leader epoch
 * @property {string} [inline] for a cell that is too low for two lines, if it fits
 * @property {string} tint
 * @property {"plain" | "synced" | "cached" | "damaged" | "lost" | "ghost"} look "plain" says
 *   nothing about the disk
 * @property {boolean} [isHollow] above the high watermark
 * @property {boolean} [isDuplicate]
 * @property {string} [word] for the band at the foot
 * @property {"open" | "committed" | "aborted"} [outcome] of its transaction
 * @property {string[]} [verdicts] the outcome's words, from the longest, if the band is free
 * @property {"commit" | "abort"} [marker]
 */

/** A cell needs this height for a band, and 14 more for a key as well. */
const BAND_FROM = 34;

/** The band's fill and text. */
const OUTCOMES = { open: ["indigo", "sheet"], committed: ["same-bg", "same"],
  aborted: ["wash", "ink"] };

/** @type {(box: Box, fill: string, stroke: string, more?: object) => VNode} */
export function octagon({ x, y, w, h: height }, fill, stroke, more) {
  const cut = Math.min(Math.min(w, height) * 0.29, 11);
  const [across, down] = [w - 2 * cut, height - 2 * cut];
  return path(`M${x + cut} ${y}h${across}l${cut} ${cut}v${down}l${-cut} ${cut}h${-across}`
    + `l${-cut} ${-cut}v${-down}z`, fill, stroke, more);
}

/**
 * Draws a transaction's marker, with whose it is if there is room.
 * @param {Cell} spec
 * @param {Box} box
 */
function markerCell({ marker, value, above, look, isHollow }, box) {
  const [x, y] = [box.x + box.w / 2, box.y + box.h / 2];
  const owner = box.h >= 46 && above;
  const shift = owner ? 6 : 0;
  return [
    rect(box, 0, "none"),
    octagon(box, isHollow ? "sheet" : "wash", "soft",
      look === "cached" ? { "stroke-width": 1.6, ...DASHED } : {}),
    owner && label(owner, x, y - 15, { max: box.w - 10 }),
    glyph(marker === "commit" ? "ok" : "cross", x, y - 8 + shift, 14, "ink"),
    label(value, x, y + 6 + shift, { max: box.w - 2 }),
  ];
}

/**
 * Draws a record in a box. The bar that it rests on, and its lift, are outside the box.
 * @param {Cell} spec
 * @param {Box} box
 */
export function cell(spec, box) {
  const { look, tint, isHollow, isDuplicate } = spec;
  const { x, w, h: height } = box;
  const y = box.y - (look === "cached" ? 3 : 0);
  const isBroken = look === "lost" || look === "damaged";
  const isGhost = look === "ghost";
  const isSettled = look === "plain" || look === "synced";
  const bar = (look === "synced" || look === "damaged")
    && rect({ x, y: box.y + height + 2, w, h: 3 }, 1.5, "soft");
  if (spec.marker && !isBroken && !isGhost) return [markerCell(spec, { ...box, y }), bar];
  const outcome = isBroken || isGhost ? undefined : spec.outcome;
  const isAborted = outcome === "aborted";
  const verdict = outcome && !isDuplicate && (spec.verdicts?.find((each) =>
    measure(each, 12, 400) <= (w - 2) * SQUEEZE) ?? spec.verdicts?.at(-1));
  const word = verdict || spec.word;
  const band = word && height >= BAND_FROM ? (height > 76 ? 24 : height > 54 ? 18 : 15) : 0;
  const body = height - band;
  const alarm = isBroken ? "cut" : isDuplicate && !isGhost ? "differs" : "";
  const above = body >= 29 && spec.above;
  const room = w - (isHollow ? 12 : w < 46 ? 3 : 6);
  const value = !above && spec.inline && measure(spec.inline) <= room ? spec.inline : spec.value;
  const largest = Math.max(Math.min(w / 4.5, height / 3.6), 15);
  const size = [22, 19, 17, 15, 14, 13].find((each) => each <= largest
    && each * (above ? 2.4 : 1.5) <= body && measure(value, each) <= room - 4) ?? 12;
  const smallSize = largest >= 19 ? 14 : 12;
  const spread = largest >= 17 ? 10 : 7;
  const middle = x + w / 2 + (isHollow ? 3 : 0);
  const colour = isGhost ? "soft" : "ink";
  const [bandFill, bandText = colour] = alarm ? [alarm, "sheet"] : verdict ? OUTCOMES[outcome] : [];
  const valueY = y + body / 2 + (above ? spread : 0);
  const strike = Math.min(measure(value, size) + 8, w - 4) / 2;
  return [
    rect({ x, y, w, h: height }, 6,
      isBroken ? "cut-bg" : isGhost || isHollow || isAborted ? "sheet" : tint),
    isBroken ? [hatch({ x: x + 2, y: y + 2, w: w - 4, h: height - 4 }),
      rect(around([middle, y + body / 2], Math.min(room, measure(value, size) + 6),
        size + (above ? 2 * spread : 2)), 3, "cut-bg")]
      : isHollow && !isGhost && path(`M${x} ${y + 6}q0-6 6-6v${height}q-6 0-6-6z`, tint),
    band > 0 && bandFill
      && path(`M${x} ${y + body}h${w}v${band - 6}q0 6-6 6h${12 - w}q-6 0-6-6z`, bandFill),
    rect({ x, y, w, h: height }, 6, "none", alarm || "soft", {
      "stroke-width": isSettled && !alarm ? 1 : alarm && !band ? 2.5 : 1.6,
      ...look === "cached" ? DASHED : isGhost && DOTTED }),
    above && label(above, middle, y + body / 2 - spread,
      { size: smallSize, colour, max: w - (w < 46 ? 2 : 7) }),
    label(value, middle, valueY,
      { size, colour, weight: isGhost || isAborted ? 400 : 600, max: room }),
    isAborted && line([[middle - strike, valueY + 1], [middle + strike, valueY + 1]], "ink", 1.2),
    band > 0 && label(word ?? "", x + w / 2, y + body + band / 2 - 1,
      { size: band > 18 ? smallSize : 12, colour: bandText, max: w - 2 }),
    bar,
  ];
}

/** @param {string} text */
export const flagWidth = (text, size = 12) => measure(text, size) + (size > 12 ? 20 : 12);
export const flagHeight = (size = 12) => size > 12 ? 26 : 16;

/**
 * Draws a flag on a pole, which stands at x from foot to y. The flag starts at left.
 * @param {{ text: string, colour: string, isSolid: boolean, isDashed?: boolean, size?: number }}
 *   spec text is "" for a bare pole
 * @param {{ x: number, foot: number, y: number, left: number, hasTip?: boolean }} at hasTip: the
 *   pole is an arrow that points up at its foot
 */
export function flag({ text, colour, isSolid, isDashed, size = 12 }, at) {
  const { x, foot, y, left, hasTip } = at;
  const w = flagWidth(text, size);
  const height = flagHeight(size);
  return {
    pole: [line([[x, foot + (hasTip ? 4 : 0)], [x, y], [text ? left + w / 2 : x, y]], colour, 2),
      hasTip && path(`M${x} ${foot}l6 7h-12z`, colour, "none", { "data-tip": text })],
    banner: text && [rect({ x: left, y: y - height / 2, w, h: height }, 3,
      isSolid ? colour : "sheet", colour, isDashed ? DASHED : {}),
      label(text, left + w / 2, y, { size, colour: isSolid ? "sheet" : colour, weight: 600 })],
  };
}
