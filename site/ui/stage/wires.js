// The wires between actors. None enters a card.

import { along, around, clamp, curve, elbow, lengthOf } from "./geometry.js";
import { DOTTED, glyph, line, rect } from "./shapes.js";

/** @import { Child } from "../dom.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

/**
 * Returns the outline of an actor; undefined for a client that has no seat now.
 * @param {Moment} moment
 * @param {string} id
 */
export function boxOf({ layout, seats, cast }, id) {
  const seat = seats.get(id);
  return seat ? around([seat.x, seat.y], 2 * seat.r, 2 * seat.r)
    : id === cast.coordinator ? layout.coordinator : layout.cards.get(id);
}

/**
 * The coordinator stays on a wide stage if there are commits. Otherwise it comes for its events.
 * @param {Moment} moment
 */
export const hasCoordinator = ({ cast, layout, event }) => cast.coordinator !== ""
  && ([event?.from, event?.to].includes(cast.coordinator)
    || !layout.isNarrow && cast.uses.has("commits"));

/**
 * Returns the path from one actor to another; null if either is not on the stage.
 * @param {Moment} moment
 * @param {string} from
 * @param {string} to
 * @param {string} [partition]
 * @returns {Point[] | null}
 */
export function route(moment, from, to, partition) {
  const { layout, seats, cast, logs } = moment;
  if (seats.has(to) && !seats.has(from)) {
    return route(moment, to, from, partition)?.reverse() ?? null;
  }
  const [start, end] = [boxOf(moment, from), boxOf(moment, to)];
  if (!start || !end || from === to) return null;
  const seat = seats.get(from);
  if (!seat) return betweenBrokers(moment, from, to);

  const edge = end.x + end.w;
  const middle = end.y + end.h / 2;
  const isProducer = cast.producers.includes(from);
  if (!layout.isNarrow) {
    if (to === cast.coordinator) {
      const lane = edge + (layout.isCluster ? 88 : 48); // clear of the followers' wires
      return elbow([seat.x - seat.r - 4, seat.y], [lane, seat.y], [lane, middle], [edge, middle]);
    }
    const row = (layout.rows.length === 1 ? logs[0] : !isProducer && !layout.isCluster
      && logs.find(({ replica }) => replica.partition === partition)) || null;
    const y = row ? row.row.y + row.row.h / 2 : middle;
    return isProducer ? curve([seat.x + seat.r + 4, seat.y], [end.x, y])
      : curve([seat.x - seat.r - 4, seat.y], [edge, y]);
  }
  /** @type {Point} */
  const exit = [seat.x + seat.r + 3, seat.y];
  if (to === cast.coordinator) return [exit, [end.x, seat.y]];
  if (!layout.isCluster) {
    return elbow(exit, [edge - 36, seat.y], [edge - 36, isProducer ? end.y : end.y + end.h]);
  }
  const port = middle + (isProducer ? -3 : 3);
  return elbow(exit, [edge + 72, seat.y], [edge + 72, port], [edge, port]);
}

/**
 * Followers' wires nest outwards from the leader, to the right of the cards.
 * @param {Moment} moment
 * @param {string} from
 * @param {string} to
 * @returns {Point[] | null}
 */
function betweenBrokers(moment, from, to) {
  const { layout, cast: { brokers }, leader } = moment;
  if (from === leader) return betweenBrokers(moment, to, from)?.reverse() ?? null;
  const [start, end] = [layout.cards.get(from), layout.cards.get(to)];
  if (!start || !end) return null;
  const far = Math.abs(brokers.indexOf(from) - brokers.indexOf(to)) - 1;
  const edge = end.x + end.w;
  const y = start.y + start.h / 2;
  const middle = end.y + end.h / 2;
  const port = middle + Math.sign(y - middle) * clamp(end.h / 3 - far * 8, 9, 24);
  const lane = edge + (layout.isNarrow ? 38 : 50) + Math.min(far, 1) * 14;
  return elbow([edge, y], [lane, y], [lane, port], [edge, port]);
}

/**
 * Draws a wire from each client and running follower to the leader.
 * @param {Moment} moment
 */
export function wiresView(moment) {
  const { state, seats, cast, leader, layout, logs } = moment;
  const isUp = (/** @type {string} */ id) => state.actors.get(id)?.up !== false;
  const isCutOff = (/** @type {string} */ id) => state.actors.get(id)?.isolated === true;
  const isBorrowed = layout.isNarrow && hasCoordinator(moment);
  /** @type {(from: string, to: string, colour?: string, partition?: string) => Child} */
  const wire = (from, to, colour = "line", partition = undefined) => {
    const path = route(moment, from, to, partition);
    if (!path) return null;
    const stub = 20 / lengthOf(path);
    const gap = !seats.has(from) && (isCutOff(from) || isCutOff(to))
      && along(path, isCutOff(from) ? stub : 1 - stub);
    return [line(path, colour, 1.5, { "data-wire": `${from} ${to}`, ...!isUp(to) && DOTTED }),
      gap && [rect(around(gap, 20, 5), 0, "floor"), glyph("cross", ...gap, 15, "differs")]];
  };
  return [
    cast.brokers.filter((id) => id !== leader && isUp(id)).map((id) => wire(id, leader)),
    [...seats.keys()].map((id) => {
      if (cast.producers.includes(id)) return wire(id, leader);
      const assigned = layout.isNarrow || layout.isCluster ? [] : [...state.assignments.values()]
        .filter(({ actor, partition }) => actor === id
          && logs.some(({ replica }) => replica.partition === partition));
      return [
        id === moment.reader && !layout.isCluster && hasCoordinator(moment)
          && wire(id, cast.coordinator),
        assigned.length > 1 ? assigned.map(({ partition }) => wire(id, leader, "indigo", partition))
          : !isBorrowed && wire(id, leader, "line", assigned[0]?.partition),
      ];
    }),
  ];
}
