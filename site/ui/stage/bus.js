// The layout of a story with transactions, in which everyone talks to the coordinator. The clients
// are tiles in a row, the logs and the coordinator stand under them, and one line between the two
// is the network. That leaves a phone most of its width for the logs, where markers take offsets.

import { clamp, elbow } from "./geometry.js";
import { COMPACT_BELOW } from "./roster.js";
import { measure } from "./text.js";

/** @import { Cast } from "./cast.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Seat } from "./layout.js" */

/** The heights of a stage with a group, compact and not. */
const HEIGHTS = { compact: 316, roomy: 355 };
/**
 * The parts of a log's row: the broker's flags, the least cell, what is under the cells with the
 * consumers' flags and without, and each further line of those.
 */
export const ROW = { over: 19, cell: 34, flags: 24, bare: 7, line: 19 };
/** The head of a lone broker's card, with buttons and without, and the axis under it. */
export const CARD = { head: 48, bareHead: 26, axis: 14 };
/** The room under the network for a request that hangs there. */
const HANGER = 21;
/** Several brokers have their wires in a gutter, and the coordinator below if they must. */
const GUTTER = { w: 84, lane: 72, besideFrom: 660 };
const LEAST_COORDINATOR = 146;
const OUTSIDE = 70;
const MIN_SEATS = 4;
const MAX_TILE = 190;
/** A producer without transactions has little to say. */
const PLAIN_SHARE = 0.7;

/**
 * Returns the room above and below the cards, and the least that the stage needs.
 * @param {Cast} cast
 * @param {number} width
 * @param {number} rows of a lone broker's card
 * @param {number} menu the height of the menu of partitions
 */
export function busBands(cast, width, rows, menu) {
  const isCompact = width < COMPACT_BELOW;
  const isCluster = cast.brokers.length > 1;
  const [margin, tiles, network] = isCompact ? [3, 62, 28] : [8, 66, 40];
  const top = menu + margin + tiles + network + (cast.uses.has("held") ? HANGER : 0)
    + (isCluster ? 17 : 0);
  const column = (cast.coordinator ? LEAST_COORDINATOR : 0)
    + (cast.uses.has("effects") ? OUTSIDE + 4 : 0);
  const isBelow = isCluster && width < GUTTER.besideFrom;
  const bottom = margin + (isBelow ? column + 6 : 0);
  const read = Math.min(cast.read.size, rows);
  const cards = isCluster ? cast.brokers.length * (read > 0 ? 87 : 68)
    : CARD.head + CARD.axis + rows * (ROW.over + ROW.cell + ROW.bare)
      + (menu > 0 && read > 0 ? rows : read) * (ROW.flags - ROW.bare);
  const least = Math.max(top + Math.max(cards, isBelow ? 0 : column) + bottom,
    isCompact ? HEIGHTS.compact : HEIGHTS.roomy);
  return { isNarrow: true, isBeside: false, isCompact, margin, menu, gap: 4, top, bottom, least,
    bus: { tiles, network, isBelow, column } };
}

export class Bus {
  /**
   * @param {Cast} cast
   * @param {number} width
   * @param {number} height
   * @param {ReturnType<typeof busBands>} bands
   * @param {boolean} hasButtons on the members' tiles
   */
  constructor(cast, width, height, { isCompact, margin, menu, top, bottom, bus }, hasButtons) {
    this.cast = cast;
    this.hasButtons = hasButtons;
    this.isCluster = cast.brokers.length > 1;
    this.isBelow = bus.isBelow;
    /** the row of tiles */
    this.row = { x: margin, y: menu + margin, w: width - 2 * margin, h: bus.tiles };
    /** the line of the network */
    this.y = this.row.y + bus.tiles + bus.network / 2;
    /** @type {Point} the middle of a request that hangs under it */
    this.hanger = [width * 0.22, this.y + bus.network / 2 + HANGER / 2 - 3];
    this.capacity = Math.max(MIN_SEATS, Math.floor(width / 125));

    const side = bus.column === 0 || bus.isBelow ? 0
      : isCompact ? clamp(measure("CompleteCommit") + 15, 108, 132) : clamp(width * 0.24, 160, 210);
    /** the room to the right of the cards */
    this.right = margin + (this.isCluster ? GUTTER.w + (side && 30) : side && margin + 1) + side;
    this.edge = width - this.right;
    const column = bus.isBelow
      ? { x: margin, y: height - bottom + 6, w: this.edge - margin, h: bus.column }
      : { x: width - margin - side, y: top, w: side, h: height - top - margin };
    /** @type {Box | null} what has happened outside Kafka */
    this.outside = cast.uses.has("effects")
      ? { ...column, y: column.y + column.h - OUTSIDE, h: OUTSIDE } : null;
    this.coordinator = { ...column, h: column.h - (this.outside ? OUTSIDE + 4 : 0) };
  }

  /**
   * Returns a seat for each client. The two halves of an application touch.
   * @param {string[]} clients in the cast's order
   * @returns {Seat[]}
   */
  seats(clients) {
    const { cast, row } = this;
    const isJoined = clients.map((id, i) => cast.applications.get(clients[i - 1] ?? "") === id);
    const shares = clients.map((id, i) => cast.producers.includes(id) && !isJoined[i]
      && !cast.transactional.has(id) ? PLAIN_SHARE : 1);
    const units = isJoined.filter((each) => !each).length;
    const sum = shares.reduce((a, b) => a + b, 0);
    const unit = Math.min((row.w - 4 * (units - 1)) / sum, MAX_TILE);
    const spare = (row.w - 4 * (units - 1) - unit * sum) / units;
    let right = row.x - 4 - spare / 2;
    return shares.map((share, i) => {
      const tile = { ...row, x: right + (isJoined[i] ? 0 : 4 + spare), w: unit * share };
      right = tile.x + tile.w;
      return { x: tile.x + tile.w / 2, y: tile.y + tile.h / 2, r: 0, text: tile, tile, tray: null };
    });
  }

  /**
   * Returns the points from an actor to the network's line.
   * @param {Box} box
   * @returns {Point[]}
   */
  port(box) {
    const isCoordinator = box === this.coordinator;
    const middle = box.x + box.w / 2;
    if (box.y < this.y) return [[middle, box.y + box.h], [middle, this.y]];
    if (this.isCluster && (!isCoordinator || this.isBelow)) {
      const [lane, y] = [this.edge + GUTTER.lane, box.y + box.h / 2];
      return [[this.edge, y], [lane, y], [lane, this.y]];
    }
    const x = box.x + box.w * (isCoordinator ? 0.75 : 0.65);
    return [[x, box.y], [x, this.y]];
  }

  /**
   * Returns the path between two actors.
   * @param {Box} from
   * @param {Box} to
   */
  route(from, to) {
    const [out, back] = [this.port(from), this.port(to).reverse()];
    const isSameLane = out.at(-1)?.[0] === back[0]?.[0];
    return elbow(...isSameLane ? [...out.slice(0, -1), ...back.slice(1)] : [...out, ...back]);
  }
}
