// The marks that the cluster's overview and the picture key share.

import { h } from "../base/dom.js";
import { around, middleOf, rightOf } from "./geometry.js";
import { DASHED, glyph, label, path, rect } from "./shapes.js";
import { measure } from "./text.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */

/** @typedef {keyof typeof ROLES} Role */
/**
 * @typedef {object} TileLook
 * @property {string} [list] "ISR" or "ELR", if an offline replica is still in it
 * @property {boolean} [isNew] it has just become the leader
 * @property {string} [tint] of its log
 * @property {number} [start] its log start
 * @property {number} [capacity] the log end that fills the tile
 */

const ROLES = {
  "leader": { mark: "elect", colour: "indigo", fill: "sheet", border: { "stroke-width": 2 } },
  "zombie": { mark: "elect", colour: "differs", fill: "sheet",
    border: { "stroke-width": 2, ...DASHED } },
  "in-sync": { mark: "ok", colour: "soft", fill: "floor", border: null },
  "behind": { mark: "wait", colour: "soft", fill: "sheet", border: DASHED },
  "eligible": { mark: "eligible", colour: "indigo", fill: "sheet", border: DASHED },
  "offline": { mark: "cross", colour: "soft", fill: "wash", border: null },
};

/** A tile needs this width to have its word beside its number, or this height to have it above. */
export const WORDS_FROM = { w: 134, h: 31 };
/** A tile of this size has a little log. */
const LOG_FROM = { w: 70, h: 44 };
/** With less room for each record, a cell of the log stands for several. */
const MIN_CELL_PITCH = 3.8;
const TINTS = 6;

/** @param {number} value */
const round = (value) => Math.round(value * 10) / 10;

/** @param {number} index of a partition's row */
export const partitionTint = (index) => `tint-${index % TINTS}`;

/**
 * Draws small cells as one element, however many they are.
 * @param {Box[]} cells
 * @param {string} tint
 */
export function cellsView(cells, tint) {
  const outlines = cells.map(({ x, y, w, h: height }) =>
    `M${round(x)} ${round(y)}h${round(w)}v${round(height)}h${-round(w)}z`);
  return path(outlines.join(""), tint, "soft", { "stroke-width": 0.5 });
}

/**
 * Returns a number's forms for a label, since one that is cut would read as another.
 * @param {number} n
 */
export const formsOf = (n) => [`${n}`, ...n >= 1000 ? [`${Math.floor(n / 1000)}k`] : []];

/** @type {(role: Role, x: number, y: number) => Child} */
export const roleGlyph = (role, x, y) => glyph(ROLES[role].mark, x, y, 13,
  role === "offline" ? "cut" : ROLES[role].colour, role === "leader" ? "indigo" : "none");

/**
 * Returns the forms of a replica's word, the longest first.
 * @type {(t: Translate, role: Role, look: TileLook) => string[]}
 */
function roleWords(t, role, { list, isNew }) {
  const word = t(`cluster.overview.role.${role}`);
  if (list) return [`${word} · ${list}`, t("cluster.overview.listed", { list }), list, ""];
  if (isNew) return [t("cluster.overview.role.new-leader"), word, ""];
  return [word, t(`cluster.overview.role.${role}.short`), ""];
}

/**
 * Draws a replica's role above a little log and its end.
 * @type {(t: Translate, role: Role, end: number, box: Box, look: TileLook) => Child}
 */
function tileWithLog(t, role, end, box, look) {
  const { isNew, tint = partitionTint(0), start = 0, capacity = 40 } = look;
  const { colour, fill, border } = ROLES[role];
  const isOffline = role === "offline";
  const isRoomy = box.w >= 120;
  const pad = isRoomy ? 9 : 5;
  const [left, right] = [box.x + pad, rightOf(box) - pad];
  const [wordY, logY] = [box.y + box.h * 0.29, box.y + box.h * 0.7];
  const size = isRoomy ? 15 : 12;
  const logWidth = right - left - measure(`${capacity}`, size, 700) - 4;
  const slots = Math.min(capacity, Math.floor(logWidth / MIN_CELL_PITCH));
  const pitch = logWidth / slots;
  const slotOf = (/** @type {number} */ offset) => Math.ceil(offset * slots / capacity);
  const cells = Array.from({ length: slotOf(end) }, (_, i) =>
    around([left + (i + 0.4) * pitch, logY], pitch * 0.76, box.h * 0.27));
  const firstCell = start < end ? slotOf(start + 1) - 1 : cells.length;
  return [
    rect(box, 7, isNew ? "indigo-bg" : fill, border ? colour : "none", { ...border }),
    roleGlyph(role, left + 6.5, wordY),
    label(roleWords(t, role, look), left + 17, wordY, { colour, anchor: "start",
      size: isRoomy ? 13 : 12, weight: role === "leader" || role === "zombie" ? 700 : 400,
      max: right - left - 17 }),
    cellsView(cells.slice(firstCell), isOffline ? "hair" : tint),
    label(`${end}`, right, logY,
      { size, anchor: "end", colour: isOffline ? "soft" : "ink", weight: isOffline ? 400 : 700 }),
  ];
}

/**
 * Draws a replica as a glyph and its log end, with a word and a little log if there is room.
 * @param {Translate} t
 * @param {Role} role
 * @param {number} end
 * @param {Box} box
 * @param {TileLook} [look]
 */
export function replicaTile(t, role, end, box, look = {}) {
  if (box.w >= LOG_FROM.w && box.h >= LOG_FROM.h) return tileWithLog(t, role, end, box, look);
  const { colour, fill, border } = ROLES[role];
  const words = roleWords(t, role, look);
  const [isRoomy, isTall] = [box.w >= WORDS_FROM.w, box.h >= WORDS_FROM.h];
  const isWide = isRoomy || isTall && box.w >= 108 && end < 1000;
  const pad = isRoomy ? 10 : box.w < 60 ? 3 : 6;
  const [left, right, y] = [box.x + pad, rightOf(box) - pad, middleOf(box)];
  const shift = isWide || !isTall ? 0 : box.h < 40 ? 7 : 9;
  const size = !isTall || box.w < 60 || shift === 7 ? 12 : isRoomy ? 16 : 14;
  const isOffline = role === "offline";
  const hasGlyphAtWord = isWide || isTall && box.w >= 84;
  const wordX = hasGlyphAtWord ? left + 18 : left;
  const numberX = right - measure(`${end}`, size, 700) - 5;
  return [
    rect(box, isTall ? 7 : 4, fill, border ? colour : "none",
      { ...border, ...!isTall && { "stroke-width": 1 } }),
    roleGlyph(role, left + 6.5, hasGlyphAtWord ? y - shift : y + shift),
    (isWide || isTall) && label(words, wordX, y - shift, { colour, anchor: "start",
      size: isRoomy && isTall ? 13 : 12, weight: role === "leader" || role === "zombie" ? 700 : 400,
      max: (isWide ? numberX : right) - wordX }),
    hasGlyphAtWord && !isWide && label([t("cluster.overview.end.short"), ""], numberX, y + shift,
      { colour: "soft", anchor: "end", max: numberX - left }),
    label(formsOf(end), right, y + shift, { size, anchor: "end", max: right - left - 14,
      colour: isOffline ? "soft" : "ink", weight: isOffline ? 400 : 700 }),
  ];
}

/**
 * Draws a partition's name in a square, which is all that a lesson has room for.
 * @type {(name: string, box: Box, isLeaderless: boolean | undefined) => Child}
 */
export function partitionBadge(name, box, isLeaderless) {
  const [x, y] = [box.x + box.w / 2, middleOf(box)];
  const style = { weight: 700, size: box.w < 40 ? 13 : 15 };
  if (!isLeaderless) {
    return [rect(around([x, y], box.w, box.w), 8, "sheet", "line"),
      label(name, x, y, { ...style, colour: "indigo" })];
  }
  return [rect(around([x, y], box.w, 44), 8, "differs"),
    label(name, x, y - 9, { ...style, colour: "sheet" }), glyph("error", x, y + 10, 14, "sheet")];
}

/**
 * Draws the name at the head of a partition's row.
 * @param {Translate} t
 * @param {string} name
 * @param {Box} box
 * @param {{ isLeaderless?: boolean | undefined, opens?: boolean }} look
 */
export function partitionTag(t, name, box, { isLeaderless, opens }) {
  const isTall = box.h >= WORDS_FROM.h;
  const colour = isLeaderless ? "sheet" : "indigo";
  const mark = isLeaderless ? "error" : opens && "next";
  const y = middleOf(box) - (isLeaderless && isTall ? 7 : 0);
  return [
    (isTall || isLeaderless) && rect(box, isTall ? 7 : 4, isLeaderless ? "differs" : "sheet",
      opens ? "line" : "hair"),
    label(name, box.x + (box.w - 14) / 2 + (mark || !isTall ? 0 : 7), y,
      { colour, weight: 700, size: isTall && name.length < 4 ? 15 : 12, max: box.w - 20 }),
    mark && glyph(mark, rightOf(box) - 10, y, 13, colour),
    isLeaderless && isTall && label([t("stage.status.leaderless"), ""], box.x + box.w / 2, y + 15,
      { colour, max: box.w - 3 }),
  ];
}

/** @type {(t: Translate, x: number, y: number, max: number, broker?: string) => Child} */
export function fencedTag(t, x, y, max, broker = "") {
  const bare = t("cluster.overview.fenced");
  const word = broker && measure(`${broker} ${bare}`) + 8 <= max ? `${broker} ${bare}` : bare;
  const hasGlyph = measure(word) + 26 <= max;
  const w = Math.min(measure(word) + (hasGlyph ? 26 : 8), max);
  return h("g", { "data-chip": "fenced" }, rect(around([x, y], w, 18), 4, "wash", "soft"),
    hasGlyph && glyph("fenced", x - w / 2 + 11, y, 12, "ink"),
    label(word, x + (hasGlyph ? 8 : 0), y, { weight: 600, max: w - 3 }));
}
