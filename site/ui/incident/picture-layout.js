// Where everything stands in an incident's picture. It has no controls, and is low enough to share
// a laptop's window with the evidence.

import { MAX_FULL_ROWS, THIN, memberColumns } from "../cluster/overview/layout.js";
import { around, clamp, middleOf, rightOf } from "../stage/geometry.js";
import { measure } from "../stage/text.js";

/** @import { GroupSeat, Layout, Needs, ProducerSeat } from "../cluster/overview/layout.js" */
/** @import { Cast } from "../stage/cast.js" */
/** @import { Box } from "../stage/geometry.js" */

const MARGIN = 12;
const GAP = 6;
/** The heights of the controller with its wires, of a broker's header, and of a group's. */
const CONTROLLER_HEIGHT = 44;
const BROKER_HEAD = 44;
const GROUP_HEAD = 30;
/** With more lines of members than this, they may have to do without their glyphs. */
const MAX_FULL_MEMBERS = 3;
const MEMBER_HEIGHT = 50;
const LEGEND_HEIGHT = 20;
/** The partitions share this height. With more than MAX_FULL_ROWS, their tiles have no words. */
const ROWS_HEIGHT = 147;
const MAX_ROW_HEIGHT = 46;
/** Beside the brokers: the widths of the clients, and the least width of their wires. */
const PRODUCER_WIDTH = 80;
const GROUP_WIDTH = 176;
const MIN_WIRE = 20;
const PRODUCER_HEIGHT = 92;
/** The width for each broker. With less, the clients stand above and below the brokers. */
const MIN_PITCH = 84;
const MAX_PITCH = 119;

/**
 * Returns the left edge of the rows, the width of a partition's name, and that for each broker.
 * @param {Cast} cast
 * @param {number} width
 */
function columnsOf(cast, width) {
  const count = cast.brokers.length;
  const longest = Math.max(...cast.partitions.map((id) => measure(cast.labelOf(id), 12, 700)));
  const tag = clamp(longest + 20, 42, Math.min(width * 0.22, 110));
  const groupWidth = cast.groups.size > 0 ? GROUP_WIDTH : 0;
  const room = width - 2 * MARGIN - PRODUCER_WIDTH - groupWidth - tag;
  const pitch = Math.min((room - 2 * MIN_WIRE) / count, MAX_PITCH);
  if (pitch < MIN_PITCH) {
    return { isWide: false, tag, x: MARGIN, pitch: (width - MARGIN - GAP - tag) / count };
  }
  const wire = (room - count * pitch) / 2;
  return { isWide: true, tag, x: MARGIN + PRODUCER_WIDTH + wire, pitch };
}

/**
 * Places the groups one under another.
 * @param {Cast} cast
 * @param {Box} room which they share, and exceed if they must
 */
function placeGroups({ groups }, room) {
  /** @type {Map<string, GroupSeat>} */
  const seats = new Map();
  const share = (room.h + GAP) / groups.size - GAP;
  let { y } = room;
  for (const [name, { length }] of groups) {
    const lines = Math.ceil(length / memberColumns(room.w - 20, length));
    const lineHeight = lines * groups.size > MAX_FULL_MEMBERS ? THIN : MEMBER_HEIGHT;
    const height = Math.max(share, GROUP_HEAD + lines * lineHeight + GAP);
    const box = { ...room, y, h: height };
    const list = { x: box.x + 10, y: y + GROUP_HEAD, w: box.w - 20, h: height - GROUP_HEAD - GAP };
    const controls = { menu: null, slider: null, buttons: null };
    seats.set(name, { name, box, list, height, hasTitle: true, ...controls });
    y += height + GAP;
  }
  return { seats, bottom: y - GAP };
}

/**
 * Returns the seat of a producer that is only a disc and some words.
 * @type {(disc: Box, words: Box) => ProducerSeat}
 */
function producerSeat(disc, words) {
  const unused = { counts: words, error: words, slider: null, menu: null };
  return { box: disc, height: disc.h, head: words, ...unused };
}

/** @type {(cast: Cast, grid: Box, height: number) => [string, ProducerSeat][]} */
function producersBeside({ sources }, grid, height) {
  const size = sources.length === 1 ? 56 : 44;
  const centred = middleOf(grid) - size / 2 - (sources.length - 1) * PRODUCER_HEIGHT / 2;
  const top = Math.min(centred, height - sources.length * PRODUCER_HEIGHT - GAP);
  return sources.map((id, i) => {
    const y = top + i * PRODUCER_HEIGHT;
    const disc = around([MARGIN + PRODUCER_WIDTH / 2, y + size / 2], size, size);
    return [id, producerSeat(disc, { x: MARGIN, y: y + size + 4, w: PRODUCER_WIDTH, h: 34 })];
  });
}

/** @type {(cast: Cast, right: number) => [string, ProducerSeat][]} */
function producersAbove({ sources }, right) {
  return sources.map((id, i) => {
    const disc = { x: MARGIN + 2, y: GAP + i * CONTROLLER_HEIGHT, w: 38, h: 38 };
    const x = rightOf(disc) + GAP;
    return [id, producerSeat(disc, { x, y: disc.y, w: right - x, h: 34 })];
  });
}

/**
 * @param {Cast} cast
 * @param {Needs} needs
 * @param {number} width
 * @returns {Layout}
 */
export function arrangeForOperator(cast, needs, width) {
  const { brokers, partitions, sources } = cast;
  const { isWide, tag, x, pitch } = columnsOf(cast, width);
  const isThin = partitions.length > MAX_FULL_ROWS;
  const rowHeight = clamp(ROWS_HEIGHT / partitions.length, THIN + 4, MAX_ROW_HEIGHT);
  const gap = isWide ? GAP : 3;
  const top = isWide ? MARGIN : Math.max(MARGIN, sources.length * CONTROLLER_HEIGHT - MARGIN);
  const card = {
    y: top + CONTROLLER_HEIGHT,
    w: pitch - gap,
    h: BROKER_HEAD + partitions.length * rowHeight + 4,
  };
  const grid = {
    x,
    y: card.y + BROKER_HEAD,
    w: tag + brokers.length * pitch,
    h: partitions.length * rowHeight,
  };
  const controller = around([x + (tag + gap + grid.w) / 2, top + 14], 128, 28);
  const legend = { ...grid, y: card.y + card.h + 2, h: LEGEND_HEIGHT };
  const belowCards = card.y + card.h + (isThin ? LEGEND_HEIGHT + 2 : MARGIN + GAP);
  const groupRoom = isWide ? { ...card, x: width - MARGIN - GROUP_WIDTH, w: GROUP_WIDTH }
    : { x: MARGIN, y: belowCards, w: grid.w, h: 0 };
  const groups = placeGroups(cast, groupRoom);
  const producersHeight = isWide ? sources.length * PRODUCER_HEIGHT + MARGIN : 0;
  const height = Math.max(belowCards, groups.bottom + MARGIN, producersHeight);
  const producers = isWide ? producersBeside(cast, grid, height)
    : producersAbove(cast, controller.x - GAP);
  return {
    ...needs, width, height, isWide, isThin, grid, tag, controller,
    head: BROKER_HEAD,
    isFolded: false,
    rowGap: 3,
    harm: null,
    caption: isThin ? legend : null,
    cards: new Map(brokers.map((id, i) => [id, { ...card, x: x + tag + gap + i * pitch }])),
    portraits: new Map(),
    producers: new Map(producers),
    groups: groups.seats,
  };
}
