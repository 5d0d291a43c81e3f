// The layout of a story with transactions, in which everyone talks to the coordinator. The clients
// are tiles in a row, the logs and the coordinator stand under them, and one line between the two
// is the network. That leaves a phone most of its width for the logs, where markers take offsets.
// In a lesson on a phone, the logs get the whole width, and the coordinator is a band above them.

import { along, clamp, elbow, middleOf, rightOf } from "../geometry.js";
import {
  CLUSTER_BESIDE_FROM, COMPACT_BELOW, FLAGS, confine, hasCommits, pagingOf, placeCards,
  stackBrokers,
} from "./cards.js";
import { stripIn } from "./strips.js";

/** @import { Event } from "../../player/recording.js" */
/** @import { Cast } from "../cast.js" */
/** @import { Box, Point } from "../geometry.js" */
/** @import { Arranger, Flight, Space, Strip } from "../layout.js" */
/** @import { Moment } from "../moment.js" */
/** @import { Stack, Widths } from "./cards.js" */

/** The heights of a stage with a group, compact and not, and of one with large tiles. */
const HEIGHTS = { compact: 316, roomy: 319, lesson: 390 };
/** A log's row: the broker's flags, the least cell, and its foot with flags and without. */
const ROW = { over: 19, cell: 34, flags: 24, bare: 7 };
/** The head of a lone broker's card, with buttons and without, and the axis under it. */
const CARD = { head: 48, bareHead: 26, axis: 14 };
/** The room under the network for a request that hangs there. */
const HANGER = 21;
/** Several brokers have their wires in a gutter. */
const GUTTER = { w: 84, lane: 72 };
const LEAST_COORDINATOR = 146;
const OUTSIDE = 70;
/** The heights of the bands, the gap beside them, and the room for messages to pass them. */
const BAND = { coordinator: 48, outside: 30, gap: 5, passage: 80 };
/** The consumers' strips under a single log, each with the gap over it. */
const STRIP = { most: 2, h: 52, gap: 6 };
const MIN_SEATS = 4;
const MAX_TILE = 190;
const TILE_GAP = 4;
/** A narrower tile has its glyph in a corner. */
const GLYPH_FROM = 150;
/** A producer without transactions has little to say. */
const PLAIN_SHARE = 0.7;

/** @type {Arranger} */
export function arrangeBus(cast, space) {
  const { isCluster } = pagingOf(cast);
  const hasBands = cast.uses.has("lesson") && !isCluster && space.width < COMPACT_BELOW;
  const { plan, row, network, coordinator, outside, strips } =
    hasBands ? divideIntoBands(cast, space) : divide(cast, space);
  const { width, height, area, isCompact } = plan;
  const head = space.faults > 0 ? CARD.head : CARD.bareHead;
  const stack = isCluster ? stackBrokers(cast, plan) : stackFlagged(cast, area, head + CARD.axis);
  const cards = placeCards(cast, plan, stack, widthsOf(cast, isCompact, hasBands));
  const y = row.y + row.h + network / 2;
  /** @type {Point} */
  const hanger = [width * 0.22, y + network / 2 + HANGER / 2 - 3];

  /** @type {(box: Box) => Point[]} the points from an actor to the network's line */
  const port = (box) => {
    if (box.y < y) return [[box.x + box.w / 2, box.y + box.h], [box.x + box.w / 2, y]];
    if (isCluster && box.x === area.x) {
      const lane = rightOf(area) + GUTTER.lane;
      return [[rightOf(area), middleOf(box)], [lane, middleOf(box)], [lane, y]];
    }
    // A band has its wire at its end, clear of a request that hangs over it.
    const share = box !== coordinator ? 0.65 : hasBands ? 0.95 : 0.75;
    const passesBand = hasBands && box !== coordinator;
    const x = passesBand ? rightOf(coordinator) + BAND.passage / 2 : box.x + box.w * share;
    return [[x, box.y], [x, y]];
  };
  /** @type {(from: Box) => (to: Box) => Point[]} */
  const routeFrom = (from) => (to) => {
    const [out, back] = [port(from), port(to).reverse()];
    const isSameLane = out.at(-1)?.[0] === back[0]?.[0];
    return elbow(...isSameLane ? [...out.slice(0, -1), ...back.slice(1)] : [...out, ...back]);
  };
  /** @type {(event: Event) => boolean} its chip must find a way past other cards */
  const leavesNetwork = ({ from, to }) =>
    isCluster || hasBands && cast.brokers.some((id) => id === from || id === to);
  return {
    ...cards,
    head,
    outside,
    coordinator,
    keepsCoordinator: true,
    seats: (moment) => tilesOf(moment, row).map(({ id, box, others }) => [id, {
      box, others, isSteady: true, glyph: box.w >= GLYPH_FROM ? "left" : "corner",
      strips: strips.get(id),
      button: space.hasMemberButtons ? box : null,
      toBroker: routeFrom(box), toCoordinator: routeFrom(box) }]),
    wires: (moment) => [{ path: [[row.x, y], [rightOf(row), y]] },
      ...[...moment.seats.keys(), moment.leader, cast.coordinator].map((id) => {
        const box = moment.boxOf(id);
        return { name: `network ${id}`, path: box ? elbow(...port(box)) : null,
          isDown: !moment.state.actors.get(id)?.up };
      })],
    route: (from, to, leader) => cards.route(from, to, leader) ?? routeFrom(from)(to),
    confine: (at, w) => confine(at, w, 0, width, height),
    fall: 0,
    parking: [[0, y], [width, y]],
    hanger: [[hanger[0], y], hanger],
    flight: (event, path, w) => leavesNetwork(event) && event.fate !== "held" ? null
      : flightOf(event, path, w, hanger, (x) => confine([x, y], w, 0, width, height)),
  };
}

/** @type {(cast: Cast, isCompact: boolean, hasBands: boolean) => Widths} */
function widthsOf({ uses, topics }, isCompact, hasBands) {
  if (hasBands) return { least: 68, most: 90 };
  if (isCompact) return { least: 43, most: 60, names: topics.size > 1 ? 46 : 26 };
  return { least: 62, most: uses.has("lesson") ? 128 : 78 };
}

/**
 * Returns the least height of the brokers' cards.
 * @param {Cast} cast
 */
function leastCards(cast) {
  const { isCluster, pageSize, menu } = pagingOf(cast);
  const read = hasCommits(cast) ? Math.min(cast.read.size, pageSize) : 0;
  if (isCluster) return cast.brokers.length * (read > 0 ? 87 : 68);
  return CARD.head + CARD.axis + pageSize * (ROW.over + ROW.cell + ROW.bare)
    + (menu > 0 && read > 0 ? pageSize : read) * (ROW.flags - ROW.bare);
}

/**
 * Returns the consumers that get a strip: all or none. Their names stand under the coordinator.
 * @param {Cast} cast
 */
function stripOwners({ uses, brokers, partitions, consumers, clients, coordinator }) {
  const hasOneLog = brokers.length === 1 && partitions.length === 1;
  const hasRoom = consumers.length <= STRIP.most && clients.length <= MIN_SEATS
    && coordinator !== "" && !uses.has("effects");
  return hasOneLog && hasRoom && uses.has("assignments") ? consumers : [];
}

/**
 * Divides the stage between the row of tiles, the network, the cards and the coordinator's column.
 * @param {Cast} cast
 * @param {Space} space
 */
function divide(cast, space) {
  const { width } = space;
  const { isCluster, pageSize, menu } = pagingOf(cast);
  const isCompact = width < COMPACT_BELOW;
  const isBelow = isCluster && width < CLUSTER_BESIDE_FROM;
  const [margin, network] = isCompact ? [3, 28] : [14, 36];
  const readers = stripOwners(cast);
  const positionLine = cast.uses.has("assignments") && readers.length === 0 ? 18 : 0;
  const isRoomy = !isCompact && space.height >= HEIGHTS.lesson && pageSize < 3 && !isCluster
    && readers.length < 2;
  const tiles = (isRoomy ? 80 : 64) + positionLine;
  const row = { x: margin, y: menu + margin, w: width - 2 * margin, h: tiles };
  const top = row.y + tiles + network + (cast.uses.has("held") ? HANGER : 0) + (isCluster ? 17 : 0);
  const effects = cast.uses.has("effects") ? OUTSIDE + 4 : 0;
  const h = (cast.coordinator ? LEAST_COORDINATOR : 0) + effects;
  const bottom = margin + (isBelow ? h + 6 : 0) + readers.length * (STRIP.h + STRIP.gap);
  const height = Math.max(space.height, top + Math.max(leastCards(cast), isBelow ? 0 : h) + bottom,
    isCompact ? HEIGHTS.compact : HEIGHTS.roomy);

  const side = h === 0 || isBelow ? 0
    : isCompact ? 116 : clamp(width * 0.24, 160, 210);
  const right = margin + (isCluster ? GUTTER.w + (side && 30) : side && margin + 1) + side;
  const area = { x: margin, y: top, w: width - margin - right, h: height - top - bottom };
  const column = isBelow ? { ...area, y: height - bottom + 6, h }
    : { ...area, x: width - margin - side, w: side };
  /** @type {Map<string, Strip[]>} */
  const strips = new Map(readers.map((id, i) => {
    const card = { ...row, y: height - bottom + STRIP.gap + i * (STRIP.h + STRIP.gap), h: STRIP.h };
    return [id, [{ ...stripIn(card, null), card }]];
  }));
  return { plan: { ...space, height, isNarrow: true, isCompact, area }, row, network, strips,
    coordinator: { ...column, h: column.h - effects },
    outside: effects ? { ...column, y: column.y + column.h - OUTSIDE, h: OUTSIDE } : null };
}

/**
 * Stacks the tiles, the network, the coordinator, the broker and what is outside Kafka.
 * @type {typeof divide}
 */
function divideIntoBands(cast, space) {
  const { uses } = cast;
  const [margin, network] = [6, 28];
  const row = { x: margin, y: pagingOf(cast).menu + margin, w: space.width - 2 * margin,
    h: uses.has("assignments") ? 82 : 64 };
  const coordinator = { x: margin, y: row.y + row.h + network + (uses.has("held") ? HANGER : 0),
    w: row.w - BAND.passage, h: BAND.coordinator };
  const top = coordinator.y + (cast.coordinator ? coordinator.h + BAND.gap : 0);
  const bottom = margin + (uses.has("effects") ? BAND.outside + BAND.gap : 0);
  const height = Math.max(space.height, top + leastCards(cast) + bottom);
  const area = { ...row, y: top, h: height - top - bottom };
  const outside = { ...row, y: height - margin - BAND.outside, h: BAND.outside };
  return { plan: { ...space, height, isNarrow: true, isCompact: true, area }, row, network,
    strips: new Map(), coordinator, outside: uses.has("effects") ? outside : null };
}

/**
 * One card in which every log has the broker's flags, and any committed offsets. Under
 * a single log each group gets a line, as far as the room goes.
 * @type {(cast: Cast, card: Box, head: number) => Stack}
 */
function stackFlagged(cast, card, head) {
  const [broker = ""] = cast.brokers;
  const { pageSize, menu } = pagingOf(cast);
  const [groups] = cast.read.values();
  const lines = pageSize > 1 ? 1 : clamp(groups?.size ?? 1, 1,
    Math.floor((card.h - head - ROW.over - ROW.bare - 48) / FLAGS));
  const unders = cast.partitions.slice(0, pageSize).map((id) =>
    hasCommits(cast) && (menu > 0 ? cast.read.size > 0 : cast.read.has(id))
      ? ROW.flags + (lines - 1) * FLAGS : ROW.bare);
  const each = (card.h - head - unders.reduce((a, b) => a + b, 0)) / pageSize - ROW.over;
  const h = Math.min(each, pageSize > 1 || card.w < 400 ? 68 : 96);
  const air = Math.min((each - h) / 2, 24);
  let top = card.y + head;
  const rows = unders.map((under, index) => {
    const y = top + air + ROW.over;
    const flags = Array.from({ length: lines }, (_, n) => y + h + 14 + n * FLAGS);
    top = y + h + under + air;
    return { broker, index, card, y, h, over: y - 11, overStart: card.x + 3, captions: null,
      note: null, flags: under > ROW.bare ? flags : [] };
  });
  const axisLift = head > CARD.head ? 7 : 10; // buttons leave it less room
  return { area: card, rows, axis: card.y + head - axisLift + air };
}

/**
 * Returns a tile for each client; of too many, for those that were active last. The two halves of
 * an application stand together.
 * @param {Moment} moment
 * @param {Box} row
 */
function tilesOf(moment, row) {
  const { cast, layout } = moment;
  const newest = [...cast.clients].sort((a, b) => moment.lastSeen(b) - moment.lastSeen(a))
    .slice(0, Math.max(MIN_SEATS, Math.floor(layout.width / 125)));
  const clients = cast.clients.filter((id) => newest.includes(id));
  const isJoined = clients.map((id, i) => cast.applications.get(clients[i - 1] ?? "") === id);
  const shares = clients.map((id, i) => cast.producers.includes(id) && !isJoined[i]
    && !cast.transactional.has(id) ? PLAIN_SHARE : 1);
  const units = isJoined.filter((each) => !each).length;
  const sum = shares.reduce((a, b) => a + b, 0);
  const joint = layout.isCompact ? 10 : 18;
  const room = row.w - TILE_GAP * (units - 1) - joint * (clients.length - units);
  const unit = Math.min(room / sum, MAX_TILE);
  const spare = (room - unit * sum) / units;
  let right = row.x - TILE_GAP - spare / 2;
  return clients.map((id, i) => {
    const x = right + (isJoined[i] ? joint : TILE_GAP + spare);
    const box = { ...row, x, w: unit * (shares[i] ?? 1) };
    right = rightOf(box);
    return { id, box, others: id === clients.at(-1) ? cast.clients.length - clients.length : 0 };
  });
}

/**
 * Returns a track along the network's line. It ends beside the addressee's wire, to leave the
 * arrow in sight. A held request goes only as far as where it hangs, and later on from there.
 * @type {(event: Event, path: Point[], w: number, hanger: Point, at: (x: number) => Point) =>
 *   Flight}
 */
function flightOf({ fate, changes }, path, w, hanger, at) {
  const isLate = changes.some(({ table, set }) => table === "held" && !set);
  const from = isLate ? hanger[0] : along(path, 0)[0];
  const to = along(path, 1)[0];
  const reach = w / 2 + 16;
  const side = Math.sign(from - to) || -1;
  if (fate === "held") return { path, track: [at(from), at(hanger[0]), hanger] };
  const stop = at(to + side * reach);
  const track = [Math.abs(from - to) < reach ? stop : at(from), stop];
  if (!isLate) return { path, track };
  return { track: [hanger, ...track],
    path: elbow(hanger, [from, stop[1]], [to, stop[1]], along(path, 1)) };
}
