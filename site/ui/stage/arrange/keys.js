// The layout of a story about partitions and keys. The producer is a card that shows how it picks
// a partition: to the left of the broker, or on a narrow stage above it.

import { around, clamp, curve, elbow, middleOf, rightOf } from "../geometry.js";
import { CHAIN, STANDARD_HEIGHT } from "../layout.js";
import { COMPACT_BELOW, confine, pagingOf, placeCards } from "./cards.js";
import { narrowCircle } from "./circles.js";
import { stripIn, wideStrip } from "./strips.js";

/** @import { Cast } from "../cast.js" */
/** @import { Box } from "../geometry.js" */
/** @import { Arranger, Seat, Space } from "../layout.js" */

const WIDE_FROM = 730;
const CONSUMER = { w: 90, h: 50 };
const LISTS = 50;
const AXIS = 16;
/** On a wide stage the consumer has a strip for each partition, while the cells stay large. */
const STRIP = { most: 2, h: 48, gap: 14 };

/** @type {Arranger} */
export function arrangeKeys(cast, space) {
  const { plan, chain, aisle, head, under, lists, stripsHeight } = divide(cast, space);
  const { width, height, area, isNarrow } = plan;
  const { pageSize } = pagingOf(cast);
  const pitch = (area.h - head - AXIS - 2) / pageSize;
  const h = Math.min(pitch - under, 84);
  const top = area.y + head + AXIS + (pitch - under - h) / 2;
  const rows = Array.from({ length: pageSize }, (_, index) => {
    const y = top + index * pitch;
    return { broker: cast.brokers[0] ?? "", index, card: area, y, h, over: null, captions: null,
      note: null, flags: [] };
  });
  const cards = placeCards(cast, plan, { area, rows, axis: top - 13 },
    { least: 54, most: 72, ...cast.topics.size === 1 && { names: 42 } });
  const [edge, foot] = [rightOf(area), area.y + area.h];
  /** @type {(y: number) => number} a message for several logs goes to the head of the card */
  const door = (y) => rows.some((row) => middleOf(row) === y) ? y : area.y + 22;
  const [lane, port] = [width - 30, chain.y + chain.h];
  /** @type {Seat} */
  const producer = { box: chain, hasChain: true, toCoordinator: () => [],
    toBroker: (_, y) => isNarrow ? elbow([lane, port], [lane, door(y)], [edge, door(y)])
      : [...curve([rightOf(chain), door(y) === y ? port - CHAIN.port : door(y)],
        [area.x - 8, door(y)]), [area.x, door(y)]] };
  const column = { ...area, x: edge + aisle, w: CONSUMER.w };
  const consumer = isNarrow ? narrowCircle({ ...cards, isCompact: false }, foot + 26)
    : stripsHeight > 0 ? stripCard(cards, stripsHeight) : wideCircle(column);
  return {
    ...cards,
    head,
    lists,
    isPlain: true,
    coordinator: isNarrow ? { x: width - 96, y: foot + 11, w: 90, h: 30 }
      : { ...column, w: column.w - 4, h: 28 },
    keepsCoordinator: false,
    seats: (moment) => [...moment.share(cast.producers, [producer]),
      ...moment.share(cast.consumers, cast.consumers.map(() => consumer))],
    wires: (moment) => cast.consumers.flatMap((id) => isNarrow
      ? moment.wire(id, moment.hasCoordinator ? cast.coordinator : moment.leader)
      : moment.logs.map(({ replica }) => ({ ...moment.wire(id, moment.leader),
        path: moment.route(id, moment.leader, replica.partition), colour: "hair" }))),
    solids: [...cards.solids, ...lists ? [lists] : []],
    confine: (at, w) => isNarrow ? confine(at, w, at[1] < foot ? edge : 0, width, height)
      : at[0] < edge ? confine(at, w, rightOf(chain), area.x, height)
        : confine(at, w, edge, width, height),
    clearance: aisle - 5,
    fall: 26,
  };
}

/**
 * Divides the stage between the producer's card, the broker's, the consumer and its lists.
 * @param {Cast} cast
 * @param {Space} space
 */
function divide(cast, space) {
  const { width, faults } = space;
  const { uses, consumers, chains } = cast;
  const { pageSize, menu } = pagingOf(cast);
  const isNarrow = width < WIDE_FROM;
  const isCompact = width < COMPACT_BELOW;
  const margin = isNarrow ? 5 : 12;
  const aisle = isCompact ? 56 : clamp(Math.round(width * 0.09), 68, 110);
  const under = isNarrow ? 10 : 16;
  const lines = CHAIN.head + clamp(chains, 1, CHAIN.most) * CHAIN.line + 2;
  const top = menu + margin + (isNarrow ? lines + 6 : 0);
  const hasStrips = !isNarrow && uses.has("assignments") && pageSize <= STRIP.most;
  const stripsHeight = hasStrips ? STRIP.gap + pageSize * STRIP.h + 6 : 0;
  const listsHeight = uses.has("process") ? LISTS : 0;
  const foot = isNarrow && consumers.length > 0 ? CONSUMER.h : margin;
  // Beside the strips, the lists stand under the producer.
  const bottom = foot + (hasStrips ? stripsHeight : listsHeight);
  // Buttons take their room from the cells, since the height is chosen without them.
  const head = faults > 0 ? 54 : isNarrow ? 28 : 38;
  const least = (isNarrow ? 28 : 38) + AXIS + 2
    + pageSize * (under + (pageSize > 3 ? 32 : isNarrow ? 38 : 46));
  const height = Math.max(space.height, STANDARD_HEIGHT,
    top + least + bottom, isNarrow ? 0 : top + 250 + foot + listsHeight);
  const h = height - top - bottom;
  const chain = isNarrow ? { x: margin, y: menu + margin, w: width - 2 * margin, h: lines }
    : { x: margin, y: top, w: clamp(width * (chains > 2 ? 0.31 : 0.29), 220, 320),
      h: height - top - foot - listsHeight };
  const x = isNarrow ? margin : rightOf(chain) + aisle;
  const right = isNarrow ? aisle : consumers.length > 0 ? aisle + CONSUMER.w : margin;
  const area = { x, y: top, w: width - x - right, h };
  const span = hasStrips ? { x: margin, w: x - 2 * margin }
    : { x: x + 6, w: width - x - margin - 6 };
  const lists = listsHeight > 0
    ? { ...span, y: height - LISTS - (isNarrow ? 0 : 4), h: LISTS - 2 } : null;
  return { plan: { ...space, height, isNarrow, isCompact, area }, chain, aisle, head, under,
    lists, stripsHeight };
}

/** @type {(cards: ReturnType<typeof placeCards>, height: number) => Seat} */
function stripCard(cards, height) {
  const { area, rows } = cards;
  const card = { ...area, y: area.y + area.h + STRIP.gap, h: height - STRIP.gap };
  const strips = rows.map(({ index }) =>
    stripIn({ y: card.y + index * STRIP.h, h: STRIP.h }, null, index));
  return { ...wideStrip(cards, { ...STRIP, count: 1, between: 0 }, card, false), strips };
}

/** @type {(column: Box) => Seat} */
function wideCircle(column) {
  const [x, y] = [column.x + column.w / 2 - 12, middleOf(column) + 18];
  return {
    box: around([x, y], 56, 56),
    caption: { x: x - 52, y: y + 32, w: 104, h: 72 },
    align: "middle",
    toBroker: (card, level) => [[x - 31, y], ...curve([column.x - 14, y], [rightOf(card), level])],
    toCoordinator: (box) => [[x, y - 31], [x, box.y + box.h]],
  };
}
