// Where everything stands, from the cast and the stage's size.
//
// A wide stage has producers, brokers and consumers from left to right; a narrow one, from top to
// bottom. Cards and their buttons are anchored at the top left, so that a press which adds a
// client or a mark does not move them. A roster stands to the right of the cards in any width,
// unless several brokers leave it no room. A story with transactions has its clients on a bus.

import { Bus, CARD, ROW, busBands } from "./bus.js";
import { clamp } from "./geometry.js";
import { COMPACT_BELOW, Roster, rosterHeight, rosterWidth } from "./roster.js";
import { measure } from "./text.js";

/** @import { Cast } from "./cast.js" */
/** @import { Box } from "./geometry.js" */

/**
 * A log's place. The lines over and under its cells are at y; null where there is no room.
 * @typedef {object} Row
 * @property {string} broker
 * @property {number} index among the partitions of the page
 * @property {Box} card
 * @property {number} y the top of the cells
 * @property {number} h their height
 * @property {number | null} over the broker's flags, and the names of segments
 * @property {number | null} captions one for each cell
 * @property {number | null} flags the consumers'
 * @property {number} [lines] how many lines those have, if more than one
 * @property {number | null} note
 */

/**
 * A client's place: a circle and a box for lines of text, or a tile of the roster.
 * @typedef {{ x: number, y: number, r: number, text: Box, tray: Box | null, tile?: Box }} Seat
 */

export const STANDARD_HEIGHT = 288;
export const BUTTON = { w: 62, h: 44, folded: 44 };
const WIDE_FROM = 730;
const WIDE_WITH_ROSTER_FROM = 860;
/** Below this width, several brokers have the roster under them. */
const CLUSTER_BESIDE_FROM = 660;
/** The row with the menu of partitions, if they need more than one page. */
const MENU = 48;
const MAX_ROWS = 6;
const HEAD = 50;
const FLAGS = 19;

/** @param {Cast} cast */
export const rowsPerPage = ({ brokers, partitions }) =>
  brokers.length > 1 ? 1 : clamp(partitions.length, 1, MAX_ROWS);

/**
 * Returns the room above and below the cards, between them, and the least that they need.
 * @param {Cast} cast
 * @param {number} width
 */
function bands(cast, width, height = 0) {
  const isNarrow = width < (cast.hasRoster ? WIDE_WITH_ROSTER_FROM : WIDE_FROM);
  const [brokers, rows] = [cast.brokers.length, rowsPerPage(cast)];
  const flags = cast.uses.has("assignments") ? FLAGS : 0;
  const menu = cast.partitions.length > rows ? MENU : 0;
  if (cast.hasBus) return busBands(cast, width, rows, menu);
  const gap = isNarrow ? 4 : 8;
  const roster = cast.hasRoster ? rosterHeight(cast, width) : 0;
  const isBeside = cast.hasRoster && (brokers === 1 || width >= CLUSTER_BESIDE_FROM);
  const isCompact = (isBeside || rows > 1) && width < COMPACT_BELOW;
  const margin = isCompact ? 3 : isNarrow ? 6 : 12;
  const top = menu + (isNarrow ? (isBeside && brokers === 1 ? 50 : 66)
    : brokers > 1 ? 28 : rows === 1 ? 44 : 12);
  const bottom = isBeside ? margin : roster ? roster + 2 * margin
    : isNarrow ? (cast.consumers.length > 0 ? 50 : 6) : cast.coordinator || height >= 340 ? 40 : 12;
  const row = rows > 4 ? 34 : isBeside ? (isCompact || rows > 3 ? 46 : 58) : 48;
  const cards = brokers > 1 ? brokers * ((brokers > 3 ? 52 : 60) + flags + gap) - gap
    : rows > 1 ? HEAD + 18 + rows * (row + flags) : 172;
  const least = Math.max(top + cards + bottom, menu + roster + 2 * margin);
  return { isNarrow, isBeside, isCompact, margin, menu, gap, top, bottom, least, bus: null };
}

/**
 * Returns the least height for a cast.
 * @param {Cast} cast
 * @param {number} width
 */
export const heightOf = (cast, width) => Math.max(STANDARD_HEIGHT, bands(cast, width).least);

export class Layout {
  /**
   * @param {Cast} cast
   * @param {number} width
   * @param {number} height at least heightOf(cast, width)
   * @param {number} faults how many buttons each broker has
   * @param {boolean} hasMemberButtons
   */
  constructor(cast, width, height, faults, hasMemberButtons) {
    const spaces = bands(cast, width, height);
    const { isNarrow, isBeside, isCompact, margin, menu, gap, top, bottom } = spaces;
    const bus = this.bus = spaces.bus && new Bus(cast, width, height, spaces, hasMemberButtons);
    const isCluster = cast.brokers.length > 1;
    const side = clamp(Math.round(width * 0.28), 206, 250);
    const column = rosterWidth(isBeside ? width : COMPACT_BELOW, hasMemberButtons);
    /** between the cards and a roster beside them; else 0 */
    this.aisle = !isBeside ? 0 : isCluster ? 150 : clamp(Math.round(width * 0.18), 56, 116);
    const left = isNarrow ? margin : isBeside ? 190 : side;
    const right = bus ? bus.right : isBeside ? this.aisle + column + margin
      : isNarrow ? (isCluster ? 84 : 6) : cast.consumers.length > 0 ? side : isCluster ? 112 : 24;
    this.width = width;
    this.height = height;
    this.isNarrow = isNarrow;
    this.isCluster = isCluster;
    this.isCompact = isCompact;
    this.menu = menu;
    /** @type {Map<string, Box>} */
    this.cards = new Map();
    /** @type {Row[]} */
    this.rows = [];
    /** the line of offsets */
    this.axis = 0;
    /** whether a lone broker's head is only one line */
    this.isHeadLow = bus !== null && faults === 0;
    /** all the cards together */
    this.area = { x: left, y: top, w: width - left - right, h: height - top - bottom };
    if (isCluster) this.stackBrokers(cast, gap);
    else if (bus) this.stackFlagged(cast);
    else if (rowsPerPage(cast) > 1) this.stackPartitions(cast);
    else this.placeLog(cast);

    const title = isCluster ? (isNarrow ? 76 : 114)
      : Math.min(isNarrow ? 116 : 136, this.area.w - faults * BUTTON.w - 2);
    this.isFolded = faults > 0 && (!isCluster ? title < 60
      : isNarrow || this.area.w - title - faults * BUTTON.w < 170);
    this.buttons = left + (this.isFolded && !isCluster ? this.area.w - BUTTON.folded - 4 : title);
    const buttons = this.isFolded ? BUTTON.folded + 2 : faults * BUTTON.w;
    this.buttonsEnd = this.buttons + buttons;
    /** the left edge of the first cell */
    this.start = isCluster ? this.buttonsEnd + (isNarrow ? 2 : 8)
      : left + nameWidth(cast, isCompact);
    const room = left + this.area.w - this.start - (isCompact || isCluster && isNarrow ? 4 : 14);
    this.slots = slotsFor(cast, room, isCompact);
    this.pitch = room / this.slots;

    this.seats = { producer: this.seat(bus ? 0 : cast.producers.length, true),
      consumer: this.seat(bus || cast.hasRoster ? 0 : cast.consumers.length, false) };
    const { x, y, w, h } = this.area;
    const rosterTop = (isBeside ? menu : height - bottom) + margin;
    this.roster = cast.hasRoster ? new Roster(cast, { x: isBeside ? width - margin - column : x,
      y: rosterTop, w: Math.min(column, isBeside ? column : w), h: height - margin - rosterTop },
    hasMemberButtons) : null;
    /** @type {Box} on a narrow stage it borrows the end of the consumer's wire */
    this.coordinator = (bus ?? this.roster)?.coordinator
      ?? (isNarrow ? { x: width - 96, y: y + h + 11, w: 90, h: 30 }
        : { x: x + w - 124, y: y + h + 6, w: 124, h: 28 });
    /** @type {Box | null} */
    this.legend = !isNarrow && cast.producers.length < 2 && (isCluster || cast.uses.has("crash"))
      ? { x: 14, y: menu + 10, w: 120, h: 56 } : null;
  }

  /**
   * A card for each broker, with one log.
   * @private
   * @param {Cast} cast
   * @param {number} gap
   */
  stackBrokers({ brokers, uses }, gap) {
    const { area } = this;
    const under = uses.has("assignments") ? 8 + FLAGS : 10;
    const pitch = Math.min((area.h + gap) / brokers.length, 108 + gap);
    this.shrinkTo(pitch * brokers.length - gap);
    this.axis = area.y - 9;
    brokers.forEach((broker, i) => {
      const card = { ...area, y: area.y + i * pitch, h: pitch - gap };
      const h = Math.min(card.h - 20 - under, 54);
      const y = card.y + 20 + (card.h - 20 - under - h) / 2;
      this.cards.set(broker, card);
      this.rows.push({ broker, index: 0, card, y, h, over: y - 10, captions: null, note: null,
        flags: under > 10 ? y + h + 16 : null });
    });
  }

  /**
   * One card, with a log for each partition.
   * @private
   * @param {Cast} cast
   */
  stackPartitions(cast) {
    const { area: card } = this;
    const [broker = ""] = cast.brokers;
    const count = rowsPerPage(cast);
    const under = cast.uses.has("assignments") ? 7 + FLAGS : 8;
    const pitch = Math.min((card.h - HEAD - 18) / count, 84 + under);
    const over = pitch - under >= (cast.hasRoster ? 72 : 54) ? 20 : cast.hasRoster ? 5 : 4;
    this.shrinkTo(HEAD + 18 + pitch * count);
    this.cards.set(broker, card);
    this.axis = card.y + HEAD + 7;
    for (let index = 0; index < count; index++) {
      const y = card.y + HEAD + 16 + index * pitch + over;
      const h = pitch - over - under;
      this.rows.push({ broker, index, card, y, h, over: over > 5 ? y - 10 : null, captions: null,
        note: null, flags: under > 8 ? y + h + 15 : null });
    }
  }

  /**
   * One card in which every log has the broker's flags, and the consumers' if it has any. Under
   * a single log each group gets a line, as far as the room goes.
   * @private
   * @param {Cast} cast
   */
  stackFlagged(cast) {
    const { area: card } = this;
    const [broker = ""] = cast.brokers;
    const count = rowsPerPage(cast);
    const head = (this.isHeadLow ? CARD.bareHead : CARD.head) + CARD.axis;
    const [groups] = cast.read.values();
    const lines = count > 1 ? 1 : clamp(groups?.size ?? 1, 1,
      Math.floor((card.h - head - ROW.over - ROW.bare - 48) / ROW.line));
    const unders = cast.partitions.slice(0, count).map((id) =>
      (this.menu > 0 ? cast.read.size > 0 : cast.read.has(id))
        ? ROW.flags + (lines - 1) * ROW.line : ROW.bare);
    const each = (card.h - head - unders.reduce((a, b) => a + b, 0)) / count - ROW.over;
    const h = Math.min(each, count > 1 ? 52 : 66);
    const air = Math.min((each - h) / 2, 24);
    let top = card.y + head;
    this.cards.set(broker, card);
    this.axis = top - 7 + air;
    unders.forEach((under, index) => {
      const y = top + air + ROW.over;
      top = y + h + under + air;
      this.rows.push({ broker, index, card, y, h, over: y - 11, captions: null, note: null,
        flags: under > ROW.bare ? y + h + 14 : null, lines });
    });
  }

  /**
   * One card with one log, and as many lines under it as its lesson needs.
   * @private
   * @param {Cast} cast
   */
  placeLog({ brokers: [broker = ""], uses, consumers }) {
    const { area: card } = this;
    const has = (/** @type {string[]} */ ...names) => names.some((name) => uses.has(name));
    const captions = has("lookups", "assignments", "ages") ? 17 : 0;
    const flags = has("assignments") ? FLAGS : 0;
    const above = HEAD + (this.isNarrow ? 38 : 42);
    const spare = card.h - above - 8 - captions - flags;
    const note = has("lookups", "windows", "min-bytes", "swap") && spare >= 40 + 22 ? 22 : 0;
    const h = Math.min(spare - note, this.height > 340 ? 72 : 60);
    if (!this.isNarrow) card.y += Math.max(this.height - STANDARD_HEIGHT - this.menu, 0) / 2.5;
    if (!this.isNarrow || consumers.length === 0 || this.aisle > 0) {
      card.h = Math.min(card.h, above + h + 16 + captions + flags + note);
    }
    const y = card.y + above;
    const under = y + h + 6;
    this.cards.set(broker, card);
    this.axis = y - (this.isNarrow ? 14 : 15);
    this.rows.push({ broker, index: 0, card, y, h, over: y - (this.isNarrow ? 29 : 31),
      captions: captions ? under + 9 : null, flags: flags ? under + captions + 10 : null,
      note: note ? under + captions + flags + 12 : null });
  }

  /**
   * Centres the cards on a wide stage that has more room than they need.
   * @private
   * @param {number} height
   */
  shrinkTo(height) {
    if (!this.isNarrow) this.area.y += (this.area.h - height) / 2;
    this.area.h = height;
  }

  /**
   * Returns the seats of one side. If there are too few, the clients share the last one.
   * @private
   * @param {number} clients
   * @param {boolean} isProducer
   * @returns {Seat[]}
   */
  seat(clients, isProducer) {
    const { width, height, menu, area, rows } = this;
    if (clients === 0) return [];
    if (this.isNarrow) {
      const x = this.isCompact ? Math.min(width * 0.32, 190) : clamp(width * 0.37, 118, 190);
      const y = isProducer ? menu + 26 : area.y + area.h + 26;
      return [{ x, y, r: 19, tray: null, text: { x: 4, y: y - 23, w: x - 30, h: 46 } }];
    }
    const count = Math.min(clients, 3);
    const x = isProducer ? 58 : width - 58;
    const pitch = (height - menu - 12) / count;
    const r = [28, 22, 17][count - 1] ?? 17;
    const lines = count === 1 ? 70 : Math.min(pitch - 2 * r - 8, 70);
    const [row] = rows;
    const middle = rows.length === 1 && row ? row.y + row.h / 2 : area.y + area.h / 2;
    return Array.from({ length: count }, (_, i) => {
      const y = count === 1 ? middle : menu + 6 + (i + 0.5) * pitch - lines / 2;
      return { x, y, r, text: { x: x - 54, y: y + r + 4, w: 108, h: lines },
        tray: count === 1 && !isProducer ? { x: x - 50, y: y - r - 74, w: 100, h: 70 } : null };
    });
  }
}

/**
 * Returns the room to the left of a lone broker's cells, for the names of its partitions.
 * @param {Cast} cast
 * @param {boolean} isCompact
 */
function nameWidth(cast, isCompact) {
  if (rowsPerPage(cast) === 1) return isCompact ? 4 : 14;
  if (cast.hasBus && isCompact) return cast.topics.size > 1 ? 44 : 26;
  return cast.topics.size > 1 ? (isCompact ? 54 : 80) : isCompact ? 37 : 50;
}

/**
 * Returns how many offsets to show at once: the whole log if its names then fit their cells.
 * @param {Cast} cast
 * @param {number} room
 * @param {boolean} isCompact
 */
function slotsFor(cast, room, isCompact) {
  const { names, uses, extent, brokers, partitions, hasRoster, hasBus } = cast;
  const hasCaptions = uses.has("assignments") && !hasBus && !(hasRoster && partitions.length > 1);
  const hasLongWords = hasCaptions
    || ["compacted", "deleted", "stranded", "ages"].some((name) => uses.has(name));
  const widest = Math.max(0, ...[...names].map((name) => measure(name)));
  const least = clamp(widest + (brokers.length > 1 ? 16 : isCompact ? 3 : 12),
    uses.has("duplicates") ? 66 : hasLongWords ? 59 : hasBus ? (isCompact ? 45 : 62)
      : isCompact ? 39 : hasRoster ? 54 : 48, 76);
  const wanted = extent + (uses.has("segments") ? 1 : 0);
  const most = Math.max(least, brokers.length > 1 || hasRoster || hasBus && isCompact ? 60 : 78);
  return Math.max(2, clamp(wanted, Math.floor(room / most), Math.floor(room / least)));
}
