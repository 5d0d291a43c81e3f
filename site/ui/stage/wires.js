// The wires between actors. None enters a card.

import { h } from "../dom.js";
import { along, around, clamp, curve, elbow, lengthOf } from "./geometry.js";
import { DASHED, DOTTED, glyph, line, rect } from "./shapes.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Bus } from "./bus.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

/**
 * Returns the outline of an actor; undefined for a client that has no seat now.
 * @param {Moment} moment
 * @param {string} id
 */
export function boxOf({ layout, seats, cast }, id) {
  const seat = seats.get(id);
  return seat ? seat.tile ?? around([seat.x, seat.y], 2 * seat.r, 2 * seat.r)
    : id === cast.coordinator ? layout.coordinator : layout.cards.get(id);
}

/**
 * The coordinator stays if there is a group, or commits and room. Else it comes for its events.
 * @param {Moment} moment
 */
export const hasCoordinator = ({ cast, layout, event }) => cast.coordinator !== ""
  && ([event?.from, event?.to].includes(cast.coordinator)
    || cast.uses.has("members") || cast.hasBus
    || (!layout.isNarrow || cast.hasRoster) && cast.uses.has("commits"));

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
  if (layout.bus && (seat || [from, to].includes(cast.coordinator))) {
    return layout.bus.route(start, end);
  }
  if (!seat) return betweenBrokers(moment, from, to);

  const edge = end.x + end.w;
  const middle = end.y + end.h / 2;
  const isProducer = cast.producers.includes(from);
  const row = (layout.rows.length === 1 ? logs[0] : !layout.isCluster
    && logs.find(({ replica }) => replica.partition === partition)) || null;
  const y = row ? row.row.y + row.row.h / 2 : middle;
  if (seat.tile && layout.aisle > 0) {
    const lane = end.x - Math.min(layout.aisle / 2, 50);
    return to === cast.coordinator
      ? elbow([start.x, seat.y + 10], [lane, seat.y + 10], [lane, middle], [end.x, middle])
      : curve([start.x, seat.y], [edge, y]);
  }
  if (!layout.isNarrow) {
    if (to === cast.coordinator) {
      const lane = edge + (layout.isCluster ? 88 : 48); // clear of the followers' wires
      return elbow([seat.x - seat.r - 4, seat.y], [lane, seat.y], [lane, middle], [edge, middle]);
    }
    return isProducer ? curve([seat.x + seat.r + 4, seat.y], [end.x, y])
      : curve([seat.x - seat.r - 4, seat.y], [edge, y]);
  }
  /** @type {Point} */
  const exit = [start.x + start.w + (seat.tile ? 0 : 3), seat.y];
  if (to === cast.coordinator) {
    return seat.tile ? elbow(exit, [edge + 42, seat.y], [edge + 42, middle], [edge, middle])
      : [exit, [end.x, seat.y]];
  }
  if (!layout.isCluster) {
    const x = edge - (layout.isCompact ? 12 : 36);
    return elbow(exit, [x, seat.y], [x, isProducer ? end.y : end.y + end.h]);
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
 * Draws the line from a partition to a consumer.
 * @param {Point[]} path
 * @param {StoryTables["assignments"]["standing"]} standing
 */
export const assignmentLine = (path, standing) => [
  line(path, standing === "stale" ? "cut" : "indigo", 2,
    standing === "stale" ? DOTTED : standing === "moving" ? DASHED : {}),
  standing === "stale" && glyph("cross", ...along(path, 0.25), 14, "cut"),
];

/**
 * @param {Moment} moment
 * @param {string} id of a consumer in the roster
 */
const assignmentsView = (moment, id) => [...moment.state.assignments.values()]
  .map(({ actor, partition, standing }) => {
    const path = actor === id && moment.logs.some(({ replica }) => replica.partition === partition)
      && route(moment, id, moment.leader, partition);
    return path && h("g", { "data-wire": `${id} ${partition}`, "data-standing": standing },
      assignmentLine(path, standing));
  });

/**
 * Draws the network's line, and a wire to it from each client, the leader and the coordinator.
 * @param {Moment} moment
 * @param {Bus} bus
 */
function busView(moment, bus) {
  const { seats, leader, cast, state } = moment;
  return [line([[bus.row.x, bus.y], [bus.row.x + bus.row.w, bus.y]], "line"),
    [...seats.keys(), leader, cast.coordinator].map((id) => {
      const box = boxOf(moment, id);
      return box && line(elbow(...bus.port(box)), "line", 1.5,
        { "data-wire": `network ${id}`, ...!state.actors.get(id)?.up && DOTTED });
    })];
}

/**
 * Draws a wire from each client and running follower to the leader.
 * @param {Moment} moment
 */
export function wiresView(moment) {
  const { state, seats, cast, leader, layout } = moment;
  const isUp = (/** @type {string} */ id) => state.actors.get(id)?.up !== false;
  const isCutOff = (/** @type {string} */ id) => state.actors.get(id)?.isolated === true;
  const isBorrowed = layout.isNarrow && hasCoordinator(moment);
  /** @type {(from: string, to: string) => Child} */
  const wire = (from, to) => {
    const path = route(moment, from, to);
    if (!path) return null;
    const stub = 20 / lengthOf(path);
    const gap = !seats.has(from) && (isCutOff(from) || isCutOff(to))
      && along(path, isCutOff(from) ? stub : 1 - stub);
    return [line(path, "line", 1.5, { "data-wire": `${from} ${to}`, ...!isUp(to) && DOTTED }),
      gap && [rect(around(gap, 20, 5), 0, "floor"), glyph("cross", ...gap, 15, "differs")]];
  };
  return [
    cast.brokers.filter((id) => id !== leader && isUp(id)).map((id) => wire(id, leader)),
    layout.bus ? busView(moment, layout.bus) : [...seats.keys()].map((id) => {
      if (cast.producers.includes(id)) return wire(id, leader);
      if (layout.roster) return assignmentsView(moment, id);
      return [
        id === moment.reader && !layout.isCluster && hasCoordinator(moment)
          && wire(id, cast.coordinator),
        !isBorrowed && wire(id, leader),
      ];
    }),
  ];
}
