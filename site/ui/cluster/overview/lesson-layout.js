// The overview's layout in a lesson. Its clients are round portraits without controls, which leaves
// most of the picture to the brokers.

import { around, clamp, middleOf } from "../../stage/geometry.js";
import { HARM_HEIGHT, MAX_FULL_ROWS, TAG_HEIGHT, TARGET } from "./layout.js";

/** @import { Cast } from "../../stage/cast.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Layout, Needs } from "./layout.js" */

/**
 * @typedef {object} Portrait
 * @property {Box} disc
 * @property {Box} words its name, and the lines under that
 * @property {"start" | "middle" | "end"} anchor of the words
 * @property {Box} [pile] the room for a producer's waiting orders
 * @property {number} [wireX] on a phone, where its wires run down beside the brokers
 */

const MAX_PRODUCERS = 2;
const MAX_CONSUMERS = 3;
const MIN_CARD_WIDTH = 72;
const MAX_CARD_WIDTH = 280;
/** From this width the clients stand beside the brokers, and below it above them. */
const WIDE_FROM = 640;
const MIN_WIDE_HEIGHT = 360;
const MIN_HEIGHT_OVER_LAG = 272;

/** tag: the width of a partition's name. band: the height that the controller takes. */
const WIDE = { tag: 44, gap: 8, head: 52, minRow: 54, maxRow: 112, band: 78, margin: 20 };
const NARROW = { tag: 28, gap: 4, head: TARGET, minRow: 50, maxRow: 72, band: 56, margin: 6 };
/** Beside the brokers: the width of a client's words, and that with its wires. */
const PRODUCER_COLUMN = { words: 120, whole: 140 };
const CONSUMER_COLUMN = { words: 100, whole: 124 };
const WORDS_HEIGHT = 54;
/** Above the brokers: the height of each client, and the distance between two clients' wires. */
const PRODUCER_ROW = 68;
const CONSUMER_ROW = 66;
const WIRE_PITCH = 5;

/**
 * Returns the left edge and the width of the partitions' rows, and the width for each broker.
 * @param {Cast} cast
 * @param {number} width
 */
function columnsOf({ brokers, consumers }, width) {
  const isWide = width >= WIDE_FROM;
  const sizes = isWide ? WIDE : NARROW;
  const left = isWide ? PRODUCER_COLUMN.whole : 12;
  const wideRight = consumers.length > 0 ? CONSUMER_COLUMN.whole : sizes.margin;
  const right = isWide ? wideRight : 8 + consumers.length * WIRE_PITCH;
  const room = width - left - right - sizes.tag;
  const pitch = Math.min(room / brokers.length, MAX_CARD_WIDTH);
  const spare = room - pitch * brokers.length;
  return { isWide, sizes, pitch, x: left + spare / 2, w: sizes.tag + pitch * brokers.length };
}

/**
 * Reports whether a story is small enough for this layout.
 * @param {Cast} cast
 * @param {Needs} needs
 * @param {number} width
 */
export function fitsLesson(cast, needs, width) {
  const hasClientControls = needs.hasLoad || needs.hasRate || needs.hasAdd || needs.hasLeave
    || needs.hasProducerMenu || needs.hasGroupMenu;
  const { pitch, sizes } = columnsOf(cast, width);
  return !hasClientControls && pitch - sizes.gap >= MIN_CARD_WIDTH
    && cast.topics.size === 1 && cast.partitions.length <= MAX_FULL_ROWS
    && cast.sources.length <= MAX_PRODUCERS
    && cast.groups.size <= 1 && cast.consumers.length <= MAX_CONSUMERS;
}

/**
 * Places the producers to the left of the brokers, each under its pile, and the consumers to the
 * right.
 * @param {Cast} cast
 * @param {Box} grid
 * @param {number} width
 * @param {number} height
 */
function portraitsBeside({ sources: producers, consumers }, grid, width, height) {
  /** @type {Map<string, Portrait>} */
  const portraits = new Map();
  const inset = (grid.x - PRODUCER_COLUMN.whole) / 2 + 4;
  /** @type {(x: number, y: number, size: number, w: number) => Portrait} */
  const portraitAt = (x, y, size, w) => ({ anchor: "middle", disc: around([x, y], size, size),
    words: { x: x - w / 2, y: y + size / 2 + 5, w, h: WORDS_HEIGHT } });

  producers.forEach((id, i) => {
    const size = producers.length === 1 ? 64 : TARGET;
    const share = height / producers.length;
    const lowest = (i + 1) * share - WORDS_HEIGHT - size / 2 - 5;
    const x = inset + PRODUCER_COLUMN.words / 2;
    const y = producers.length === 1 ? Math.min(middleOf(grid), lowest) : lowest;
    const pileTop = i * share + 42; // the count stands above the pile
    const pile = { x: x - 36, y: pileTop, w: 72, h: y - size / 2 - 6 - pileTop };
    portraits.set(id, { ...portraitAt(x, y, size, PRODUCER_COLUMN.words), pile });
  });

  const size = consumers.length < MAX_CONSUMERS ? 64 : TARGET;
  const pitch = Math.min(size + WORDS_HEIGHT + 24, height / consumers.length);
  const centredTop = middleOf(grid) - (consumers.length - 1) * pitch / 2 - size / 2;
  const top = clamp(centredTop, 2, height - consumers.length * pitch);
  consumers.forEach((id, i) => {
    const x = width - inset - CONSUMER_COLUMN.words / 2;
    portraits.set(id, portraitAt(x, top + i * pitch + size / 2, size, CONSUMER_COLUMN.words));
  });
  return portraits;
}

/**
 * Places the producers in the top left corner, and the consumers in the top right.
 * @param {Cast} cast
 * @param {number} width
 */
function portraitsAbove({ sources: producers, consumers }, width) {
  /** @type {Map<string, Portrait>} */
  const portraits = new Map();
  const consumerX = width - TARGET - 8 - consumers.length * WIRE_PITCH;
  const wordsWidth = width * 0.2;
  const wordsX = consumerX - 6 - wordsWidth;
  const producersRight = (consumers.length > 0 ? wordsX : width) - 6;
  producers.forEach((id, i) => {
    const y = NARROW.margin + i * PRODUCER_ROW;
    const words = { x: 64, y, w: producersRight - 64, h: PRODUCER_ROW };
    portraits.set(id, { anchor: "start", words, wireX: 5,
      disc: { x: 13, y: y + 3, w: TARGET, h: TARGET }, pile: { ...words, y: y + 22, h: 27 } });
  });
  consumers.forEach((id, i) => {
    const y = NARROW.margin + i * CONSUMER_ROW;
    portraits.set(id, { anchor: "end", wireX: width - (i + 1) * WIRE_PITCH,
      disc: { x: consumerX, y: y + 3, w: TARGET, h: TARGET },
      words: { x: wordsX, y, w: wordsWidth, h: CONSUMER_ROW } });
  });
  return portraits;
}

/**
 * @param {Cast} cast
 * @param {Needs} needs
 * @param {number} width
 * @param {number} room the height to fill; 0 asks for the least
 * @returns {Layout}
 */
export function arrangeLesson(cast, needs, width, room) {
  const { brokers, partitions, sources: producers, consumers } = cast;
  const { isWide, sizes, pitch, x, w } = columnsOf(cast, width);
  const { tag, gap, head, margin } = sizes;
  const tagRoom = needs.hasCoordinator ? TAG_HEIGHT : 0;
  const band = needs.hasController ? sizes.band : tagRoom;
  const clients = isWide ? 0
    : Math.max(producers.length * PRODUCER_ROW, consumers.length * CONSUMER_ROW) + 4;
  const foot = isWide || needs.hasHarm ? HARM_HEIGHT : margin;
  const fixed = margin + clients + band + head + foot;
  const leastWide = needs.hasLag && consumers.length < MAX_CONSUMERS && producers.length === 1
    ? MIN_HEIGHT_OVER_LAG : MIN_WIDE_HEIGHT;
  const least = Math.max(fixed + partitions.length * sizes.minRow, isWide ? leastWide : 0);
  const height = Math.max(room, least);
  const rowsHeight = Math.min(height - fixed, partitions.length * sizes.maxRow);
  const top = margin + clients + (height - fixed - rowsHeight) / 2;
  const card = { y: top + band, w: pitch - gap, h: head + rowsHeight };
  const grid = { x, y: card.y + head, w, h: rowsHeight };
  const controller = around([x + (tag + gap + w) / 2, top + 14], 128, 28);
  const rowsBox = { ...grid, h: grid.h - gap };
  return {
    ...needs, width, height, isWide, grid, tag, head,
    isThin: false,
    isFolded: needs.faults > 0,
    rowGap: gap,
    cards: new Map(brokers.map((id, i) => [id, { ...card, x: x + tag + gap + i * pitch }])),
    controller: needs.hasController ? controller : null,
    caption: null,
    harm: needs.hasHarm ? { x: 8, y: height - HARM_HEIGHT, w: width - 16, h: HARM_HEIGHT } : null,
    producers: new Map(),
    groups: new Map(),
    portraits: isWide ? portraitsBeside(cast, rowsBox, width, height - foot)
      : portraitsAbove(cast, width),
  };
}
