// The marks that the cluster's overview and the picture key share.

import { h } from "../dom.js";
import { around, middleOf, rightOf } from "./geometry.js";
import { DASHED, glyph, label, rect } from "./shapes.js";
import { measure } from "./text.js";

/** @import { Child } from "../dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */

/** @typedef {keyof typeof ROLES} Role */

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

/**
 * Returns a number's forms for a label, since one that is cut would read as another.
 * @param {number} n
 */
export const formsOf = (n) => [`${n}`, ...n >= 1000 ? [`${Math.floor(n / 1000)}k`] : []];

/** @type {(role: Role, x: number, y: number) => Child} */
export const roleGlyph = (role, x, y) => glyph(ROLES[role].mark, x, y, 13,
  role === "offline" ? "cut" : ROLES[role].colour, role === "leader" ? "indigo" : "none");

/**
 * Draws a replica as a glyph, a word if there is room, and its log end.
 * @param {Translate} t
 * @param {Role} role
 * @param {number} end
 * @param {Box} box
 * @param {string} [list] "ISR" or "ELR", if an offline replica is still in it
 */
export function replicaTile(t, role, end, box, list) {
  const { colour, fill, border } = ROLES[role];
  const word = t(`cluster.overview.role.${role}`);
  const words = [...list ? [`${word} · ${list}`, t("cluster.overview.listed", { list })] : [word],
    list || t(`cluster.overview.role.${role}.short`), ""];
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
  return h("g", { "data-chip": "fenced" }, rect(around([x, y], w, 16), 4, "wash", "soft"),
    hasGlyph && glyph("fenced", x - w / 2 + 11, y, 12, "ink"),
    label(word, x + (hasGlyph ? 8 : 0), y, { weight: 600, max: w - 3 }));
}
