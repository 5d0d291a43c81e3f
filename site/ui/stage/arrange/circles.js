// The plain layout. Producers are at the left of the brokers, or on a narrow stage above them.
// Consumers with a position have strips under the brokers, and any other client is a circle.

import { around, clamp, curve, detour, elbow, middleOf, rightOf } from "../geometry.js";
import { STANDARD_HEIGHT } from "../layout.js";
import {
  COMPACT_BELOW, cardsHeight, confine, pagingOf, placeCards, placeLog, stackBrokers,
  stackPartitions, tallestCards,
} from "./cards.js";
import { WIDE_FROM, hasPile, isTight, panelOf } from "./panel.js";
import { GUTTER, PILE, pileSeat, stripSeats, stripSizes, stripsHeight } from "./strips.js";

/** @import { Cast } from "../cast.js" */
/** @import { Box, Point } from "../geometry.js" */
/** @import { Arranger, Seat, Space, Wire } from "../layout.js" */
/** @import { Moment } from "../moment.js" */

/** @typedef {ReturnType<typeof placeCards>} Cards */

/** The least height over a panel. */
const LOW_HEIGHT = 206;
/** A narrow stage has a line for each of this many producers, and of as many consumers. */
const LINES = { most: 2, h: 45 };
/** How far to the right of several brokers their clients' wires pass. */
const LANES = { inner: 58, outer: 72 };

/** @type {Arranger} */
export function arrangeCircles(cast, space) {
  const { isCluster, pageSize, menu } = pagingOf(cast);
  const { plan, strips, topGap } = divide(cast, space);
  const { width, height, isNarrow, isCompact } = plan;
  const stack = isCluster ? stackBrokers(cast, plan)
    : pageSize > 1 ? stackPartitions(cast, plan, { overFrom: 54, gap: 4 }) : placeLog(cast, plan);
  const cards = placeCards(cast, plan, stack,
    { least: cast.uses.has("assignments") ? 59 : isCompact ? 39 : 48, most: 78 });

  const hasStrips = strips.count > 0;
  // Several strips reach under the producers.
  const floor = strips.count > 1 ? cards.area.y + cards.area.h + strips.gap : height;
  const side = producerSide(cast, { ...cards, height: floor }, topGap);
  const pile = hasPile(cast) ? pileSeat(cards) : null;
  const producers = pile ? [pile.seat] : side.producers;
  const consumers = hasStrips ? stripSeats(cards, strips)
    : circles(cards, menu, cast.consumers.length, false);
  return {
    ...cards,
    ...pile ? { buffer: pile.buffer } : { legend: side.legend },
    coordinator: placeCoordinator(cards, menu, hasStrips),
    keepsCoordinator: !isNarrow && cast.uses.has("commits"),
    seats: (moment) =>
      [...moment.share(cast.producers, producers), ...moment.share(cast.consumers, consumers)],
    wires: (moment) => [...moment.seats.keys()].flatMap((id) => wiresOf(moment, id)),
    confine: (at, chip) => confine(at, chip, side.chipsFrom, width, height),
    fall: isNarrow ? 26 : 30,
  };
}

/** @type {(cards: Cards, menu: number, hasStrips: boolean) => Box} */
function placeCoordinator({ width, area, isNarrow, isCluster }, menu, hasStrips) {
  const foot = area.y + area.h;
  if (isNarrow && hasStrips) return { x: area.x, y: foot + 3, w: 90, h: 24 };
  if (isNarrow) return { x: width - 96, y: foot + 11, w: 90, h: 30 };
  if (hasStrips) return { x: width - 138, y: isCluster ? menu + 4 : area.y, w: 124, h: 28 };
  return { x: rightOf(area) - 124, y: foot + 6, w: 124, h: 28 };
}

/**
 * Returns the least room around the cards and the strips.
 * @param {Cast} cast
 * @param {number} width
 * @param {boolean} hasStrips
 */
function marginsOf(cast, width, hasStrips) {
  const { isCluster, pageSize } = pagingOf(cast);
  const circleCount = hasStrips ? 0 : cast.consumers.length;
  if (width < WIDE_FROM) {
    const extraLines = clamp(cast.producers.length, 1, LINES.most) - 1;
    return {
      top: hasPile(cast) ? PILE.h + 39 : (isCluster ? 66 : 52) + extraLines * LINES.h,
      bottom: 5 + Math.min(circleCount, LINES.most) * LINES.h,
      left: pageSize > 1 && width < COMPACT_BELOW ? 3 : 6,
      right: isCluster ? 84 : hasStrips ? GUTTER : 6,
    };
  }
  const side = clamp(Math.round(width * 0.25), 196, 250);
  const margins = { top: isCluster ? 26 : 12, bottom: 12, left: side, right: isCluster ? 112 : 24 };
  if (hasPile(cast)) margins.left = PILE.w + 104;
  if (hasStrips) margins.right = 156;
  if (circleCount > 0) margins.right = isCluster ? side + 14 : side;
  if (isTight(cast, width)) Object.assign(margins, { top: 18, bottom: 4 });
  if (cast.coordinator && !hasStrips) margins.bottom = 40;
  return margins;
}

/**
 * Shares the height between the cards and the strips, and centres them in what is left.
 * @param {Cast} cast
 * @param {Space} space
 */
function divide(cast, space) {
  const { width } = space;
  const { isCluster, pageSize, menu } = pagingOf(cast);
  const isNarrow = width < WIDE_FROM;
  const isCompact = (pageSize > 1 || cast.uses.has("lookups") && !isCluster)
    && width < COMPACT_BELOW;
  const fitsStrips = cast.uses.has("assignments") && pageSize === 1 && !(isCluster && isNarrow);
  const readers = fitsStrips ? cast.consumers.length : 0;
  const { top, bottom, left, right } = marginsOf(cast, width, readers > 0);

  const least = menu + top + cardsHeight(cast, isNarrow || isTight(cast, width), 48)
    + stripsHeight(stripSizes(readers, isNarrow, 0)) + bottom;
  const standard = panelOf(cast) !== null ? LOW_HEIGHT : STANDARD_HEIGHT;
  const height = Math.max(space.height, standard, least);
  const strips = stripSizes(readers, isNarrow, (height - least) * (isCluster ? 0.15 : 0.56));
  const room = height - menu - top - bottom - stripsHeight(strips);
  const h = Math.min(room, tallestCards(cast, isNarrow));
  const spare = (room - h) / 2;
  // A narrow stage is centred only in a lesson. The producers then move down with the cards.
  const topGap = isNarrow && cast.uses.has("lesson") && !hasPile(cast) ? spare : 0;
  const y = menu + top + (isNarrow ? topGap : spare);
  const area = { x: left, y, w: width - left - right, h };
  return { plan: { ...space, height, isNarrow, isCompact, area }, strips, topGap };
}

/**
 * On a narrow stage the coordinator borrows the end of the consumer's wire.
 * @type {(moment: Moment, id: string) => Wire[]}
 */
function wiresOf(moment, id) {
  const { cast, layout, leader, reader, hasCoordinator, shown } = moment;
  const isProducer = cast.producers.includes(id);
  /** @type {Wire} */
  const toLeader = moment.wire(id, leader);
  // A message on the wire has its own arrowhead, which may be at the other end.
  const isBusy = [shown?.from, shown?.to].every((end) => end === id || end === leader);
  if (!isBusy) toLeader.head = isProducer ? "end" : "start";
  if (isProducer || !hasCoordinator) return [toLeader];
  return [...id === reader && !layout.isCluster ? [moment.wire(id, cast.coordinator)] : [],
    ...layout.isNarrow ? [] : [toLeader]];
}

/**
 * Returns the producers' seats, the legend over them, and how far to the left a chip may go.
 * @param {Cast} cast
 * @param {Cards} cards
 * @param {number} [topGap] the empty room over them
 */
export function producerSide(cast, cards, topGap = 0) {
  const { isCluster, menu } = pagingOf(cast);
  const producers = circles(cards, menu + topGap, cast.producers.length, true);
  const hasRoom = !cards.isNarrow && producers.every(({ box }) => box.y >= menu + 66);
  const legend = hasRoom && (isCluster || cast.uses.has("crash"))
    ? { x: 14, y: menu + 10, w: 120, h: 56 } : null;
  const chipsFrom = cards.isCompact && producers[0] ? rightOf(producers[0].box) : 0;
  return { producers, legend, chipsFrom };
}

/**
 * Returns the seats of one side, which may be fewer than its clients.
 * @type {(cards: Cards, top: number, clients: number, isProducer: boolean) => Seat[]}
 */
function circles(cards, top, clients, isProducer) {
  const { width, height, area, rows, isNarrow, isCluster } = cards;
  if (clients === 0) return [];
  if (isNarrow) {
    const lines = isProducer ? Math.floor((area.y - top) / LINES.h) : LINES.most;
    const length = Math.min(clients, lines);
    const first = (isProducer ? top : area.y + area.h) + 26;
    // Two clients may talk to different brokers, so the nearer one gets a lane of its own.
    return Array.from({ length }, (_, i) => narrowCircle(cards, first + i * LINES.h,
      (isProducer ? i > 0 : i < length - 1) ? LANES.inner : LANES.outer));
  }
  const count = Math.min(clients, 3, Math.floor((height - top) / 90));
  const x = isProducer ? 64 : width - 64;
  const pitch = (height - top - 12) / count;
  const r = [32, 24, 17][count - 1] ?? 17;
  const lines = count === 1 ? 70 : Math.min(pitch - 2 * r - 8, 70);
  const lowest = height - r - 40; // leaves room for the name and a line
  const middle = Math.min(middleOf(rows.length === 1 && rows[0] || area), lowest);
  const lane = rightOf(area) + (isCluster ? 88 : 48); // clear of the followers' wires
  return Array.from({ length: count }, (_, i) => {
    const y = count === 1 ? middle : top + 6 + (i + 0.5) * pitch - lines / 2;
    /** @type {Point} */
    const port = [isProducer ? x + r + 4 : x - r - 4, y];
    return {
      box: around([x, y], 2 * r, 2 * r),
      caption: { x: x - 54, y: y + r + 4, w: 108, h: Math.min(lines, height - y - r - 8) },
      align: "middle",
      toBroker: (card, level) => curve(port, [isProducer ? card.x : rightOf(card), level]),
      toCoordinator: (box) => detour(port, lane, [rightOf(box), middleOf(box)]),
    };
  });
}

/** @type {(cards: Cards, y: number, clearance?: number) => Seat} */
export function narrowCircle({ width, area, isCompact, isCluster }, y, clearance) {
  const x = isCompact ? Math.min(width * 0.32, 190)
    : clamp(Math.min(width * 0.37, rightOf(area) - 110), 118, 190);
  const lane = rightOf(area) - (isCompact ? 12 : 36);
  const box = around([x, y], 38, 38);
  /** @type {Point} */
  const port = [rightOf(box) + 3, y];
  return {
    box,
    caption: { x: 8, y: y - 23, w: x - 34, h: 46 },
    align: "end",
    rest: [(x + width - 20) / 2, y],
    toBroker: (card) => isCluster ? pastFollowers(port, card, clearance)
      : elbow(port, [lane, y], [lane, clamp(y, card.y, card.y + card.h)]),
    toCoordinator: (end) => y < end.y + end.h ? [port, [end.x, y]]
      : elbow(port, [end.x + end.w / 2, y], [end.x + end.w / 2, end.y + end.h]),
  };
}

/**
 * Returns the path to one of several brokers from above or below them.
 * @type {(port: Point, card: Box, clearance?: number) => Point[]}
 */
export const pastFollowers = (port, card, clearance = LANES.outer) => detour(port,
  rightOf(card) + clearance, [rightOf(card), middleOf(card) + (port[1] < card.y ? -3 : 3)]);
