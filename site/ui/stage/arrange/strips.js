// The clients that are cards: each consumer's strip under the brokers, and a producer with its
// buffer.

import { around, clamp, curve, elbow, middleOf, mix, rightOf } from "../geometry.js";
import { confine } from "./cards.js";

/** @import { Box, Point } from "../geometry.js" */
/** @import { Layout, Seat, Strip } from "../layout.js" */

/** @typedef {Pick<Layout, "width" | "height" | "area" | "isNarrow" | "isCluster">} Cards */
/** @typedef {{ count: number, h: number, gap: number, between: number }} Strips their heights */

/** On a narrow stage a chip passes through the gap over each strip. */
const CHIP_GAP = 30;
/** A narrow stage keeps this much at its right for the consumers' wires. */
export const GUTTER = 20;
/** A producer's card: its width on a wide stage, and its height on a narrow one. */
export const PILE = { w: 196, h: 124 };
/** A card of this height has the name under the glyph. */
const STACKED_FROM = 126;

/**
 * Returns the sizes of the strips. Further consumers share the last one.
 * @param {number} consumers
 * @param {boolean} isNarrow
 * @param {number} spare the height that the strips may take beyond their least
 * @returns {Strips}
 */
export function stripSizes(consumers, isNarrow, spare) {
  const count = Math.min(consumers, isNarrow ? 2 : 3);
  const each = spare / Math.max(count, 1);
  if (isNarrow) return { count, h: Math.min(76 + each, 104), gap: CHIP_GAP, between: CHIP_GAP };
  const h = count > 1 ? Math.min(60 + each * 0.8, 96) : Math.min(72 + each * 0.75, 144);
  return { count, h, gap: Math.min(12 + spare * 0.2, 44), between: 8 };
}

/** @param {Strips} strips */
export const stripsHeight = ({ count, h, gap, between }) =>
  count === 0 ? 0 : gap + count * h + (count - 1) * between;

/**
 * Places a client's glyph and its words within a part of its card.
 * @param {Box} box
 * @returns {Pick<Seat, "face" | "caption" | "align">}
 */
function nameplate(box) {
  if (box.h >= STACKED_FROM) {
    const face = around([box.x + box.w / 2, box.y + 40], 58, 58);
    return { face, align: "middle", caption: { ...box, y: box.y + 73, h: box.h - 76 } };
  }
  const size = Math.min(box.h - 4, box.w < 170 ? 38 : 44);
  const face = around([box.x + size / 2, middleOf(box)], size, size);
  const caption = { ...box, x: box.x + size + 7, w: box.w - size - 9 };
  return { face, caption, align: "start" };
}

/**
 * Divides a height between the marks, the position and, if there is room, a note.
 * @param {{ y: number, h: number }} room
 * @param {Strip["guides"]} guides
 * @returns {Strip}
 */
export function stripIn({ y, h }, guides, index = 0) {
  const hasNote = h >= STACKED_FROM;
  const roominess = clamp((h - 52) / 60, 0, 1);
  const top = y + mix(6, 16, roominess);
  const markHeight = mix(24, 44, roominess);
  return { index, y: top, h: markHeight, flag: top + markHeight + mix(12, 22, roominess),
    flagSize: h >= 80 ? 14 : 12, note: hasNote ? y + h - 18 : null, guides };
}

/**
 * A lone consumer has its name at the right, and its wires come from above. Several have their
 * names at the left, so that their wires can pass at the right.
 * @type {(cards: Cards, strips: Strips, row: Box, isFirst: boolean) => Seat}
 */
export function wideStrip({ width, area, isCluster }, { count, gap }, row, isFirst) {
  const edge = rightOf(area);
  const lane = edge + (isCluster ? 88 : 62); // clear of the followers' wires
  const outerLane = width - 42;
  const strip = stripIn(row, isFirst ? [row.y - gap + 5, row.y - 3] : null);
  const isAlone = count === 1;
  const box = isAlone ? { ...row, w: width - 14 - row.x } : { ...row, x: 14, w: edge - 14 };
  const side = isAlone ? { x: edge - 2, w: rightOf(box) - edge } : { x: 24, w: area.x - 20 };
  /** @type {(x: number, shift: number) => Point[]} from the strip to a vertical lane */
  const exit = (x, shift) => isAlone ? [[x, row.y]]
    : [[edge, middleOf(row) + shift], [x, middleOf(row) + shift]];
  return {
    box, strips: [strip], ...nameplate({ ...row, ...side }),
    toBroker: (_, level) => elbow(...exit(lane, -8), [lane, level], [edge, level]),
    toCoordinator: (end) => elbow(...exit(outerLane, 10), [outerLane, end.y + end.h]),
  };
}

/**
 * The name is at the foot. Wires leave through the gap above, and go up the gutter.
 * @type {(cards: Cards, box: Box, isFirst: boolean) => Seat}
 */
function narrowStrip({ width, height, area }, box, isFirst) {
  const nameHeight = box.h >= 96 ? 38 : 24;
  const foot = box.y + box.h - nameHeight;
  const gutter = width - 7;
  const ownGap = box.y - CHIP_GAP / 2;
  const firstGap = area.y + area.h + CHIP_GAP / 2;
  const port = width - 134;
  /** @type {Point[]} */
  const exit = [[port, box.y], [port, ownGap], [gutter, ownGap]];
  const corner = rightOf(box) - 20;
  return {
    box,
    strips: [stripIn({ y: box.y, h: foot - box.y }, null)],
    ...nameplate({ x: box.x + 8, y: foot - 2, w: box.w - 12, h: nameHeight }),
    rest: [port + 70, ownGap],
    toBroker: (card, level) => elbow(...exit, [gutter, level], [rightOf(card), level]),
    toCoordinator: (end) => isFirst
      ? elbow([corner, box.y], [corner, firstGap], [rightOf(end), firstGap])
      : elbow(...exit, [gutter, firstGap], [rightOf(end), firstGap]),
    track(w, coordinator) {
      /** @type {Point[]} */
      const points = [[port + 12 + w / 2, ownGap], [width, ownGap], [width, firstGap]];
      if (coordinator) points.push([rightOf(coordinator) + 12 + w / 2, firstGap]);
      return points.map((point) => confine(point, w, 0, width, height));
    },
  };
}

/** @type {(cards: Cards, strips: Strips) => Seat[]} */
export const stripSeats = (cards, strips) => Array.from({ length: strips.count }, (_, i) => {
  const { area, isNarrow } = cards;
  const y = area.y + area.h + strips.gap + i * (strips.h + strips.between);
  const row = { ...area, y, h: strips.h };
  return isNarrow ? narrowStrip(cards, row, i === 0) : wideStrip(cards, strips, row, i === 0);
});

/**
 * Returns the seat of a producer whose card holds its buffer, and the buffer's place.
 * @param {Cards} cards
 * @returns {{ seat: Seat, buffer: Box }}
 */
export function pileSeat({ width, height, area, isNarrow }) {
  const box = isNarrow ? { x: area.x, y: 5, w: width - 2 * area.x, h: PILE.h }
    : { x: 14, y: 14, w: PILE.w, h: height - 28 };
  const head = isNarrow ? 50 : 72;
  /** @type {Seat["toBroker"]} */
  const toBroker = (card, level) => isNarrow
    ? elbow([box.x + 30, box.y + box.h], [box.x + 30, card.y - 17],
      [rightOf(card) - 30, card.y - 17], [rightOf(card) - 30, card.y])
    : curve([rightOf(box), level], [card.x, level]);
  const seat = { box, toBroker, toCoordinator: () => [],
    ...nameplate({ x: box.x + 8, y: box.y + 2, w: box.w - 10, h: head }) };
  return { seat, buffer: { ...box, y: box.y + head, h: box.h - head } };
}
