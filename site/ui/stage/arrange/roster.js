// The layout in which lines show who reads which partition. The consumers are a column of tiles,
// with a box around each group and the coordinator at its foot. It stands to the right of the
// cards, across an aisle, unless several brokers leave it no room.

import { clamp, curve, detour, middleOf, rightOf } from "../geometry.js";
import { BUTTON, STANDARD_HEIGHT } from "../layout.js";
import {
  CLUSTER_BESIDE_FROM, COMPACT_BELOW, cardsHeight, confine, pagingOf, placeCards, placeLog,
  stackBrokers, stackPartitions,
} from "./cards.js";
import { pastFollowers, producerSide } from "./circles.js";

/** @import { Cast } from "../cast.js" */
/** @import { Box } from "../geometry.js" */
/** @import { Arranger, Seat, Space, Wire } from "../layout.js" */
/** @import { Moment } from "../moment.js" */

const WIDE_FROM = 860;
const SHORT_WIDE_FROM = 750;
const WIDER_TILES_FROM = 375;
const MEMBER_BUTTON = 56;
const HEADER = 42;
const COORDINATOR = 28;
const GAP = 5;
/** A group is laid out for at least this many members, so that adding one moves no control. */
const MIN_SEATS = 4;
/** Further members of a group, and further consumers without one, share the last seat. */
const [MAX_MEMBERS, MAX_UNGROUPED] = [12, 3];

/** @type {Arranger} */
export function arrangeRoster(cast, space) {
  const { isCluster, pageSize } = pagingOf(cast);
  const { plan, column, aisle } = divide(cast, space);
  const { width, height, isNarrow, isCompact } = plan;
  const stack = isCluster ? stackBrokers(cast, plan)
    : pageSize > 1 ? stackPartitions(cast, plan, { overFrom: 72, gap: 5 }) : placeLog(cast, plan);
  const cards = placeCards(cast, plan, stack,
    { least: isCompact ? 39 : 54, most: isCompact ? 60 : 76 });
  const { producers, chipsFrom, legend } = producerSide(cast, cards);
  const { sections, lists } = fillColumn(cast, column, aisle, space.hasMemberButtons);
  const edge = rightOf(cards.area);
  return {
    ...cards,
    legend,
    lists,
    groups: sections.filter(({ group }) => group),
    coordinator: { ...column, y: column.y + column.h - COORDINATOR, h: COORDINATOR },
    keepsCoordinator: cast.uses.has("members") || cast.uses.has("commits"),
    seats: (moment) => [...moment.share(cast.producers, producers),
      ...sections.flatMap(({ group, actors, seats }) =>
        moment.share(actors, seats).filter(([id]) => moment.groupOf(id) === group))],
    wires: (moment) => [...moment.seats.keys()].flatMap((id) =>
      cast.producers.includes(id) ? moment.wire(id, moment.leader) : assignmentsOf(moment, id)),
    solids: [...cards.solids, column],
    confine: (at, w) =>
      confine(at, w, aisle && at[0] >= edge ? edge : chipsFrom, aisle ? column.x : width, height),
    fall: isNarrow ? 26 : 30,
    ...aisle > 0
      && { clearance: aisle - 5, parking: [[edge + aisle / 2, 0], [edge + aisle / 2, height]] },
  };
}

/** @type {(moment: Moment, id: string) => Wire[]} */
const assignmentsOf = (moment, id) => [...moment.state.assignments.values()]
  .filter(({ actor, partition }) =>
    actor === id && moment.logs.some(({ replica }) => replica.partition === partition))
  .map(({ partition, standing }) =>
    ({ name: `${id} ${partition}`, standing,
      path: moment.route(id, moment.leaderFor(id), partition) }));

/**
 * Returns the column's sections, the number of their tiles, and the height of everything else.
 * @param {Cast} cast
 */
function contentsOf({ groups, coordinator }) {
  const sections = [...groups].map(([group, actors]) => ({ group, actors,
    count: Math.min(actors.length, group ? MAX_MEMBERS : MAX_UNGROUPED) }));
  return { sections, tiles: sections.reduce((sum, { count }) => sum + count, 0),
    rest: sections.reduce((sum, { group }) => sum + (group ? HEADER + GAP : 0), 0)
      + (coordinator ? COORDINATOR : 0) };
}

/**
 * Divides the stage between the cards and the column. The aisle is 0 if the column is below.
 * @param {Cast} cast
 * @param {Space} space
 */
function divide(cast, space) {
  const { width } = space;
  const { isCluster, menu } = pagingOf(cast);
  // A lesson's few records leave room for the producer beside the broker.
  const isShort = cast.uses.has("lesson") && !isCluster && cast.extent <= 3
    && cast.producers.length > 0 && width >= SHORT_WIDE_FROM;
  const isNarrow = width < WIDE_FROM && !isShort;
  const isBeside = !isCluster || width >= CLUSTER_BESIDE_FROM;
  const isCompact = isBeside && width < COMPACT_BELOW;
  // A lesson's few records leave room for wider tiles.
  const hasWiderTiles = cast.uses.has("lesson") && width >= WIDER_TILES_FROM;
  const margin = isCompact && !hasWiderTiles ? 3 : width < COMPACT_BELOW ? 6 : 16;
  const { tiles, rest } = contentsOf(cast);
  const hasSpareSeats = cast.uses.has("members") && !cast.uses.has("lag-pile");
  const places = hasSpareSeats ? Math.max(tiles, MIN_SEATS) : tiles;
  const h = rest + places * (width < COMPACT_BELOW || tiles > MIN_SEATS ? 52 : 58);
  const w = isCompact ? clamp(Math.round(width * (hasWiderTiles ? 0.31 : 0.26)), 96, 140)
    : space.hasMemberButtons ? 160 + MEMBER_BUTTON : isCluster ? 168 : isShort ? 196 : 216;

  const hasProducerAbove = isNarrow && cast.producers.length > 0;
  const top = menu + (hasProducerAbove ? 50 : margin) + (isCluster ? 16 : 0);
  const bottom = isBeside ? margin : h + 2 * margin;
  const least = top + cardsHeight(cast, isNarrow, 46) + bottom;
  const height = Math.max(space.height, STANDARD_HEIGHT, least, menu + h + 2 * margin);
  const widestAisle = isShort ? 104 : 116;
  const aisle = !isBeside ? 0 : isCluster ? 150
    : clamp(Math.round(width * (hasWiderTiles && isCompact ? 0.16 : 0.18)), 56, widestAisle);
  const left = isNarrow ? margin : 180;
  const right = isBeside ? aisle + w + margin : 84;
  const area = { x: left, y: top, w: width - left - right, h: height - top - bottom };
  const column = isBeside
    ? { x: width - margin - w, y: menu + margin, w, h: height - menu - 2 * margin }
    : { x: left, y: height - margin - h, w: Math.min(w, area.w), h };
  return { plan: { ...space, height, isNarrow, isCompact, area }, column, aisle };
}

/**
 * Places the groups' boxes and their seats, and under a lone consumer its lists.
 * @param {Cast} cast
 * @param {Box} column
 * @param {number} aisle
 * @param {boolean} hasButtons
 */
function fillColumn(cast, column, aisle, hasButtons) {
  const { sections, tiles, rest } = contentsOf(cast);
  const hasLists = !cast.uses.has("members") && tiles === 1;
  const room = column.h - rest;
  const keepsSpareSeats = hasButtons && !cast.uses.has("lesson");
  const places = hasLists ? MIN_SEATS : Math.max(tiles, keepsSpareSeats ? MIN_SEATS : 1);
  const pitch = Math.max(room / places, Math.min(room / tiles, 52));
  const isCompact = column.w < 160; // no room for a glyph or a separate button
  const h = Math.min(pitch - (pitch > 56 ? 6 : 3), 104);
  /** @type {(y: number, inset: number) => Seat} */
  const seatAt = (y, inset) => {
    const box = { x: column.x + inset, y: y - h / 2, w: column.w - 2 * inset, h };
    const right = rightOf(box);
    const button = isCompact ? box
      : { x: right - MEMBER_BUTTON, y: y - BUTTON.h / 2, w: MEMBER_BUTTON - 3, h: BUTTON.h };
    return {
      box,
      button: hasButtons ? button : null,
      glyph: isCompact ? null : "left",
      toBroker: (card, level) =>
        aisle ? curve([box.x, y], [rightOf(card), level]) : pastFollowers([right, y], card),
      toCoordinator: (end) => aisle
        ? detour([box.x, y + 10], end.x - Math.min(aisle / 2, 50), [end.x, middleOf(end)])
        : detour([right, y], rightOf(end) + 42, [rightOf(end), middleOf(end)]),
    };
  };
  let top = column.y;
  const placed = sections.map(({ group, actors, count }, i) => {
    const first = top + (group ? HEADER : 0);
    const spare = i === sections.length - 1 ? room - tiles * pitch : 0;
    const box = { ...column, y: top, h: first - top + count * pitch + spare };
    top = first + count * pitch + (group ? GAP : 0);
    return { group, actors, box, seats: Array.from({ length: count }, (_, n) =>
      seatAt(first + (n + 0.5) * pitch - 1, !group ? 0 : column.w < 116 ? 3 : 5)) };
  });
  const lists = hasLists ? { ...column, y: top, h: room - pitch - GAP } : null;
  return { sections: placed, lists };
}
