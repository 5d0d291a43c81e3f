// The brokers' part of a layout: their cards, buttons, logs and slots.
//
// Cards and their buttons are anchored at the top left, so that a press which adds a client or a
// mark does not move them.

import { clamp, detour, middleOf, rightOf } from "../geometry.js";
import { measure } from "../text.js";
import { hasPile, isTight } from "./panel.js";
import { placeTitle } from "./title.js";

/** @import { Cast } from "../cast.js" */
/** @import { Box, Point } from "../geometry.js" */
/** @import { Layout, Space } from "../layout.js" */

/** @typedef {Space & Pick<Layout, "isNarrow" | "isCompact" | "area">} Plan the cards' room */
/** @typedef {Pick<Layout, "area" | "axis" | "rows"> & { head?: number }} Stack */
/** @typedef {{ least: number, most: number, names?: number }} Widths of a slot, and of names */

export const COMPACT_BELOW = 600;
/** Below this width, several brokers leave no room for a column beside them. */
export const CLUSTER_BESIDE_FROM = 660;
export const FLAGS = 19;
const MENU = 48;
const MAX_ROWS = 6;
const HEAD = 50;
/** A head without buttons can be one line. */
const LOW_HEAD = 30;
/** The tallest card among several brokers. */
const MAX_BROKER = 160;

/**
 * Reports whether the logs need a line for committed offsets.
 * @param {Cast} cast
 */
export const hasCommits = ({ uses }) => uses.has("commits") || uses.has("pendingCommits");

/**
 * Returns the heights of the lines around a lone log, and their sum with its axis and its foot.
 * @param {Cast} cast
 */
function linesOf(cast) {
  const has = (/** @type {string[]} */ ...names) => names.some((name) => cast.uses.has(name));
  const over = has("segments", "watermark") ? 16 : 0;
  const captions = has("ages") ? 17 : hasPile(cast) ? 23 : 0;
  const flags = hasCommits(cast) ? FLAGS + 3 : 0;
  const note = has("batch-bytes") ? 74 : has("windows", "swap") ? 22 : 0;
  return { over, captions, flags, note, sum: over + captions + flags + note + 30 };
}

/**
 * Returns the most height that the cards can use.
 * @param {Cast} cast
 * @param {boolean} isNarrow
 */
export function tallestCards(cast, isNarrow) {
  const { isCluster, pageSize } = pagingOf(cast);
  if (isCluster) return cast.brokers.length * (MAX_BROKER + 8) - 8;
  const hasWideCells = !isNarrow && cast.consumers.length === 0 && cast.extent <= 6;
  return pageSize > 1 ? Infinity : HEAD + linesOf(cast).sum + (hasWideCells ? 168 : 112);
}

/**
 * Returns how many partitions a page has, and the height of their menu if they need one.
 * @param {Cast} cast
 */
export function pagingOf({ brokers, partitions, uses }) {
  const pageSize = brokers.length > 1 ? 1 : clamp(partitions.length, 1, MAX_ROWS);
  const hasMenu = partitions.length > pageSize && !uses.has("overview");
  return { isCluster: brokers.length > 1, pageSize, menu: hasMenu ? MENU : 0 };
}

/**
 * Returns the least height of the cards, given that of a row among a few.
 * @type {(cast: Cast, isNarrow: boolean, row: number) => number}
 */
export function cardsHeight(cast, isNarrow, row) {
  const { pageSize } = pagingOf(cast);
  const brokers = cast.brokers.length;
  const flags = hasCommits(cast) ? FLAGS : 0;
  const gap = isNarrow ? 4 : 8;
  if (brokers > 1) return brokers * ((brokers > 3 ? 52 : 60) + flags + gap) - gap;
  if (pageSize === 1) return HEAD + linesOf(cast).sum + 38;
  return HEAD + 18 + pageSize * ((pageSize > 4 ? 34 : row) + flags);
}

/**
 * Centres the cards on a wide stage that has more room than they need.
 * @type {(plan: Plan, h: number) => Box}
 */
const shrink = ({ area, isNarrow }, h) =>
  ({ ...area, y: area.y + (isNarrow ? 0 : (area.h - h) / 2), h });

/**
 * A card for each broker, with one log.
 * @type {(cast: Cast, plan: Plan) => Stack}
 */
export function stackBrokers(cast, plan) {
  const { brokers } = cast;
  const gap = plan.isNarrow || isTight(cast, plan.width) ? 4 : 8;
  const under = hasCommits(cast) ? 8 + FLAGS : 10;
  const pitch = Math.min((plan.area.h + gap) / brokers.length, MAX_BROKER + gap);
  const area = shrink(plan, pitch * brokers.length - gap);
  const rows = brokers.map((broker, i) => {
    const card = { ...area, y: area.y + i * pitch, h: pitch - gap };
    const h = Math.min(card.h - 20 - under, plan.isNarrow ? 84 : 92);
    const y = card.y + 20 + (card.h - 20 - under - h) / 2;
    return { broker, index: 0, card, y, h, over: y - 10, captions: null, note: null,
      flags: under > 10 ? [y + h + 16] : [] };
  });
  return { area, rows, axis: area.y - 9 };
}

/**
 * One card, with a log for each partition. A row lower than overFrom has only a gap over it.
 * @type {(cast: Cast, plan: Plan, row: { overFrom: number, gap: number }) => Stack}
 */
export function stackPartitions(cast, plan, { overFrom, gap }) {
  const [broker = ""] = cast.brokers;
  const { pageSize } = pagingOf(cast);
  const under = hasCommits(cast) ? 7 + FLAGS : 8;
  const pitch = Math.min((plan.area.h - HEAD - 18) / pageSize, 104 + under);
  const over = pitch - under >= overFrom ? 20 : gap;
  const card = shrink(plan, HEAD + 18 + pitch * pageSize);
  const rows = Array.from({ length: pageSize }, (_, index) => {
    const y = card.y + HEAD + 16 + index * pitch + over;
    const h = pitch - over - under;
    return { broker, index, card, y, h, over: over > gap ? y - 10 : null, captions: null,
      note: null, flags: under > 8 ? [y + h + 15] : [] };
  });
  return { area: card, rows, axis: card.y + HEAD + 7 };
}

/**
 * One card with one log, and as many lines under it as its lesson needs.
 * @type {(cast: Cast, plan: Plan) => Stack}
 */
export function placeLog(cast, { area, isNarrow, faults }) {
  const [broker = ""] = cast.brokers;
  const { over, captions, flags, note, sum } = linesOf(cast);
  const card = { ...area, h: Math.min(area.h, tallestCards(cast, isNarrow)) };
  const isCramped = isNarrow && faults === 0 && card.h - sum - HEAD < 56;
  const head = isCramped ? LOW_HEAD : HEAD;
  const room = card.h - head - sum;
  const padding = Math.max(room - 56, 0) / 4.5;
  const h = room - 2 * padding;
  const y = card.y + head + padding + over + 21;
  const under = y + h + 6;
  const hasLargeFlags = padding >= 7 && note === 0 && !isNarrow;
  const flagLine = under + captions + (hasLargeFlags ? 15 : 12);
  const row = { broker, index: 0, card, y, h, over: over ? y - 29 : null,
    captions: captions ? under + 9 : null, flags: flags ? [flagLine] : [],
    flagSize: hasLargeFlags ? 14 : 12,
    note: note ? under + captions + flags + 12 : null };
  return { area: card, rows: [row], axis: y - 14, head };
}

/**
 * Shares the width of stacked cards between title, buttons and slots.
 * @param {Cast} cast
 * @param {Plan} plan
 * @param {Stack} stack
 * @param {Widths} widths
 */
export function placeCards(cast, plan, { area, rows, axis, head = HEAD }, widths) {
  const { width, height, isNarrow, isCompact } = plan;
  const { isCluster, pageSize, menu } = pagingOf(cast);
  const title = placeTitle(cast, plan, rows[0]?.card ?? area);
  const padding = cast.uses.has("lesson") ? 7 : 4;
  const names = pageSize === 1 ? (isCompact ? padding : 14)
    : widths.names ?? (cast.topics.size > 1 ? topicsWidth(cast, width) : isCompact ? 37 : 50);
  const start = isCluster ? title.buttonsEnd + (isNarrow ? 2 : 8) : area.x + names;
  const room = rightOf(area) - start - (isCompact || isCluster && isNarrow ? padding : 14);
  // Tall cells may be wide as well, but a short log keeps spare slots, which spoil no guess.
  const square = isNarrow && width < COMPACT_BELOW ? 0 : (rows[0]?.h ?? 0) * 1.05;
  const fewest = rows.length > 1 ? 3 : 4;
  const most = Math.max(isCluster ? 60 : widths.most, Math.min(square, room / fewest));
  const slots = slotsFor(cast, room, isCompact, { ...widths, most });
  const cards = new Map(cast.brokers.map((id, i) => [id, rows[i]?.card ?? area]));
  const solids = [area];
  if (isCluster) solids.push({ ...area, y: area.y - 17, h: 17 });
  if (menu > 0) solids.push({ x: 0, y: 0, w: width, h: menu });
  return { ...title, width, height, isNarrow, isCompact, isCluster, cards, area, head, rows,
    pageSize, axis, slots, start, pitch: room / slots, solids,
    route: betweenBrokers([...cards.values()], isNarrow) };
}

/**
 * Returns the room for the names of several topics beside their logs.
 * @type {(cast: Cast, width: number) => number}
 */
const topicsWidth = (cast, width) => clamp(14 + Math.max(
  ...cast.partitions.map((id) => measure(cast.labelOf(id), 12, 700))), 50, width / 6);

/**
 * Returns how many offsets to show at once: the whole log if its names then fit their cells.
 * @type {(cast: Cast, room: number, isCompact: boolean, widths: Widths) => number}
 */
function slotsFor({ names, uses, extent, brokers }, room, isCompact, widths) {
  const hasLongWords = ["compacted", "deleted", "stranded", "ages"].some((name) => uses.has(name));
  const widest = Math.max(0, ...[...names].map((name) => measure(name)));
  const least = clamp(widest + (brokers.length > 1 ? 16 : isCompact ? 3 : 12),
    uses.has("duplicates") ? 66 : hasLongWords ? 59 : widths.least, 76);
  // An empty segment, or a position at the log end, needs the slot after the last record.
  const wanted = extent + (uses.has("segments") || uses.has("assignments") ? 1 : 0);
  const most = Math.max(least, widths.most);
  // Slightly narrower cells are better than a flag whose offset is out of view.
  const narrowest = Math.max(least * 0.75, Math.min(widest + 2, least), 36);
  if (uses.has("assignments") && extent * least <= room && wanted * narrowest <= room) {
    return Math.max(2, wanted, Math.floor(room / most));
  }
  return Math.max(2, clamp(wanted, Math.floor(room / most), Math.floor(room / least)));
}

/**
 * Followers' wires nest outwards from the leader, to the right of the cards.
 * @type {(cards: Box[], isNarrow: boolean) => Layout["route"]}
 */
const betweenBrokers = (cards, isNarrow) => (from, to, leader) => {
  if (!cards.includes(from) || !cards.includes(to)) return null;
  const [start, end] = from === leader ? [to, from] : [from, to];
  const far = Math.abs(cards.indexOf(from) - cards.indexOf(to)) - 1;
  const [edge, y, middle] = [rightOf(end), middleOf(start), middleOf(end)];
  const port = middle + Math.sign(y - middle) * clamp(end.h / 3 - far * 8, 9, 24);
  const path = detour([edge, y], edge + (isNarrow ? 38 : 50) + Math.min(far, 1) * 14, [edge, port]);
  return from === leader ? path.reverse() : path;
};

/**
 * Moves a chip of width w to between two edges, and within the stage's height. One that is too
 * wide crosses the left edge, since the right one may be the stage's.
 * @type {(at: Point, w: number, left: number, right: number, height: number) => Point}
 */
export const confine = ([x, y], w, left, right, height) =>
  [Math.min(Math.max(x, left + w / 2 + 2.1), right - w / 2 - 2.1), clamp(y, 15, height - 15)];
