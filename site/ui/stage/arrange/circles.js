// The plain layout, in which clients are circles. A wide stage has producers, brokers and
// consumers from left to right; a narrow one, from top to bottom.

import { around, clamp, curve, detour, elbow, middleOf, rightOf } from "../geometry.js";
import { STANDARD_HEIGHT } from "../layout.js";
import {
  COMPACT_BELOW, cardsHeight, confine, pagingOf, placeCards, placeLog, stackBrokers,
  stackPartitions,
} from "./cards.js";
import { WIDE_FROM, isTight, panelHeight } from "./panel.js";

/** @import { Cast } from "../cast.js" */
/** @import { Box, Point } from "../geometry.js" */
/** @import { Arranger, Seat, Wire } from "../layout.js" */
/** @import { Moment } from "../moment.js" */

/** @typedef {ReturnType<typeof placeCards>} Cards */

/** Over a panel: the least height, and that of a narrow card without flags or a note. */
const LOW = { height: 206, card: 142 };
/** A narrow stage has a line for each of this many consumers. */
const LINES = { most: 2, h: 45 };

/** @type {Arranger} */
export function arrangeCircles(cast, space) {
  const { width } = space;
  const { isCluster, pageSize, menu } = pagingOf(cast);
  const isNarrow = width < WIDE_FROM;
  const isCompact = pageSize > 1 && width < COMPACT_BELOW;
  const hasConsumers = cast.consumers.length > 0;
  const tight = isTight(cast, width);
  const isLow = tight || panelHeight(cast) > 0 && !isCluster && pageSize === 1;
  const lines = Math.min(cast.consumers.length, LINES.most);
  const top = menu + (isNarrow ? (isLow || lines > 1 && !isCluster ? 54 : 66)
    : tight ? 18 : isCluster ? 28 : pageSize === 1 && !isLow ? 44 : 12);
  const foot = isNarrow ? Math.max(5 + lines * LINES.h, 6) : cast.coordinator ? 40 : tight ? 4 : 12;
  const isBare = isLow && isNarrow
    && !["assignments", "ages", "windows", "swap"].some((name) => cast.uses.has(name));
  const least = top + (isBare ? LOW.card : cardsHeight(cast, isNarrow || tight, 48)) + foot;
  const height = Math.max(space.height, isLow ? LOW.height : STANDARD_HEIGHT, least);
  const bottom = !isNarrow && height >= 340 ? 40 : foot;
  const side = clamp(Math.round(width * 0.28), 206, 250);
  const left = isCompact ? 3 : isNarrow ? 6 : side;
  const right = isNarrow ? (isCluster ? 84 : 6) : hasConsumers ? side : isCluster ? 112 : 24;
  const plan = { ...space, height, isNarrow, isCompact,
    area: { x: left, y: top, w: width - left - right, h: height - top - bottom } };
  const stack = isCluster ? stackBrokers(cast, plan)
    : pageSize > 1 ? stackPartitions(cast, plan, { overFrom: 54, gap: 4 })
      : placeLog(cast, plan, isNarrow && hasConsumers);
  const cards = placeCards(cast, plan, stack,
    { least: cast.uses.has("assignments") ? 59 : isCompact ? 39 : 48, most: 78 });

  const { producers, chipsFrom, legend } = producerSide(cast, cards);
  const consumers = circles(cards, menu, cast.consumers.length, false);
  const { x, y, w, h } = cards.area;
  return {
    ...cards,
    legend,
    coordinator: isNarrow ? { x: width - 96, y: y + h + 11, w: 90, h: 30 }
      : { x: x + w - 124, y: y + h + 6, w: 124, h: 28 },
    keepsCoordinator: !isNarrow && cast.uses.has("commits"),
    seats: (moment) =>
      [...moment.share(cast.producers, producers), ...moment.share(cast.consumers, consumers)],
    wires: (moment) => [...moment.seats.keys()].flatMap((id) => wiresOf(moment, id)),
    confine: (at, chip) => confine(at, chip, chipsFrom, width, height),
    fall: isNarrow ? 26 : 30,
  };
}

/**
 * On a narrow stage the coordinator borrows the end of the consumer's wire.
 * @type {(moment: Moment, id: string) => Wire[]}
 */
function wiresOf(moment, id) {
  const { cast, layout, leader, reader, hasCoordinator } = moment;
  if (cast.producers.includes(id) || !hasCoordinator) return [moment.wire(id, leader)];
  return [...id === reader && !layout.isCluster ? [moment.wire(id, cast.coordinator)] : [],
    ...layout.isNarrow ? [] : [moment.wire(id, leader)]];
}

/**
 * Returns the producers' seats, the legend over them, and how far to the left a chip may go.
 * @param {Cast} cast
 * @param {Cards} cards
 */
export function producerSide(cast, cards) {
  const { isCluster, menu } = pagingOf(cast);
  const producers = circles(cards, menu, cast.producers.length, true);
  const legend = !cards.isNarrow && producers.length < 2 && (isCluster || cast.uses.has("crash"))
    ? { x: 14, y: menu + 10, w: 120, h: 56 } : null;
  const chipsFrom = cards.isCompact && producers[0] ? rightOf(producers[0].box) : 0;
  return { producers, legend, chipsFrom };
}

/**
 * Returns the seats of one side, which may be fewer than its clients.
 * @type {(cards: Cards, menu: number, clients: number, isProducer: boolean) => Seat[]}
 */
function circles(cards, menu, clients, isProducer) {
  const { width, height, area, rows, isNarrow, isCluster } = cards;
  if (clients === 0) return [];
  if (isNarrow) {
    return Array.from({ length: isProducer ? 1 : Math.min(clients, LINES.most) },
      (_, i) => narrowCircle(cards, (isProducer ? menu : area.y + area.h) + 26 + i * LINES.h));
  }
  const count = Math.min(clients, 3);
  const x = isProducer ? 58 : width - 58;
  const pitch = (height - menu - 12) / count;
  const r = [28, 22, 17][count - 1] ?? 17;
  const lines = count === 1 ? 70 : Math.min(pitch - 2 * r - 8, 70);
  const middle = middleOf(rows.length === 1 && rows[0] || area);
  const lane = rightOf(area) + (isCluster ? 88 : 48); // clear of the followers' wires
  return Array.from({ length: count }, (_, i) => {
    const y = count === 1 ? middle : menu + 6 + (i + 0.5) * pitch - lines / 2;
    /** @type {Point} */
    const port = [isProducer ? x + r + 4 : x - r - 4, y];
    return {
      box: around([x, y], 2 * r, 2 * r),
      caption: { x: x - 54, y: y + r + 4, w: 108, h: Math.min(lines, height - y - r - 8) },
      tray: count === 1 && !isProducer ? { x: x - 50, y: y - r - 74, w: 100, h: 70 } : null,
      toBroker: (card, level) => curve(port, [isProducer ? card.x : rightOf(card), level]),
      toCoordinator: (box) => detour(port, lane, [rightOf(box), middleOf(box)]),
    };
  });
}

/** @type {(cards: Cards, y: number) => Seat} */
export function narrowCircle({ width, area, isCompact, isCluster }, y) {
  const x = isCompact ? Math.min(width * 0.32, 190)
    : clamp(Math.min(width * 0.37, rightOf(area) - 110), 118, 190);
  const lane = rightOf(area) - (isCompact ? 12 : 36);
  const box = around([x, y], 38, 38);
  /** @type {Point} */
  const port = [rightOf(box) + 3, y];
  return {
    box,
    caption: { x: 4, y: y - 23, w: x - 30, h: 46 },
    rest: [(x + width - 20) / 2, y],
    toBroker: (card) => isCluster ? pastFollowers(port, card)
      : elbow(port, [lane, y], [lane, clamp(y, card.y, card.y + card.h)]),
    toCoordinator: (end) => y < end.y + end.h ? [port, [end.x, y]]
      : elbow(port, [end.x + end.w / 2, y], [end.x + end.w / 2, end.y + end.h]),
  };
}

/**
 * Returns the path to one of several brokers from above or below them.
 * @type {(port: Point, card: Box) => Point[]}
 */
export const pastFollowers = (port, card) =>
  detour(port, rightOf(card) + 72, [rightOf(card), middleOf(card) + (port[1] < card.y ? -3 : 3)]);
