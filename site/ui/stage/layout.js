// Where everything stands, from the cast and the stage's size.
//
// A wide stage has producers, brokers and consumers from left to right; a narrow one, from top to
// bottom. Cards and their buttons are anchored at the top left, so that a press which adds a
// client or a mark does not move them.

import { clamp } from "./geometry.js";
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
 * @property {number | null} note
 */

/**
 * A client's place: a circle, and a box for lines of text.
 * @typedef {{ x: number, y: number, r: number, text: Box, tray: Box | null }} Seat
 */

export const STANDARD_HEIGHT = 288;
export const BUTTON = { w: 62, h: 44, folded: 44 };
const WIDE_FROM = 730;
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
  const isNarrow = width < WIDE_FROM;
  const [brokers, rows] = [cast.brokers.length, rowsPerPage(cast)];
  const flags = cast.uses.has("assignments") ? FLAGS : 0;
  const menu = cast.partitions.length > rows ? MENU : 0;
  const gap = isNarrow ? 4 : 8;
  const top = menu + (isNarrow ? 66 : brokers > 1 ? 28 : rows === 1 ? 44 : 12);
  const bottom = isNarrow ? (cast.consumers.length > 0 ? 50 : 6)
    : cast.coordinator || height >= 340 ? 40 : 12;
  const cards = brokers > 1 ? brokers * ((brokers > 3 ? 52 : 60) + flags + gap) - gap
    : rows > 1 ? HEAD + 18 + rows * ((rows > 3 ? 34 : 48) + flags) : 172;
  return { isNarrow, menu, gap, top, bottom, cards };
}

/**
 * Returns the least height for a cast.
 * @param {Cast} cast
 * @param {number} width
 */
export function heightOf(cast, width) {
  const { top, cards, bottom } = bands(cast, width);
  return Math.max(STANDARD_HEIGHT, top + cards + bottom);
}

export class Layout {
  /**
   * @param {Cast} cast
   * @param {number} width
   * @param {number} height at least heightOf(cast, width)
   * @param {number} faults how many buttons each broker has
   */
  constructor(cast, width, height, faults) {
    const { isNarrow, menu, gap, top, bottom } = bands(cast, width, height);
    const isCluster = cast.brokers.length > 1;
    const side = clamp(Math.round(width * 0.28), 206, 250);
    const left = isNarrow ? 6 : side;
    const right = isNarrow ? (isCluster ? 84 : 6)
      : cast.consumers.length > 0 ? side : isCluster ? 112 : 24;
    this.width = width;
    this.height = height;
    this.isNarrow = isNarrow;
    this.isCluster = isCluster;
    this.menu = menu;
    /** @type {Map<string, Box>} */
    this.cards = new Map();
    /** @type {Row[]} */
    this.rows = [];
    /** the line of offsets */
    this.axis = 0;
    /** all the cards together */
    this.area = { x: left, y: top, w: width - left - right, h: height - top - bottom };
    if (isCluster) this.stackBrokers(cast, gap);
    else if (rowsPerPage(cast) > 1) this.stackPartitions(cast);
    else this.placeLog(cast);

    const title = isCluster ? (isNarrow ? 76 : 114)
      : Math.min(isNarrow ? 116 : 136, this.area.w - faults * BUTTON.w - 2);
    this.isFolded = isCluster && faults > 0
      && (isNarrow || this.area.w - title - faults * BUTTON.w < 170);
    this.buttons = left + title;
    const buttons = this.isFolded ? BUTTON.folded + 2 : faults * BUTTON.w;
    this.buttonsEnd = this.buttons + buttons;
    /** the left edge of the first cell */
    this.start = isCluster ? this.buttonsEnd + (isNarrow ? 2 : 8)
      : left + (rowsPerPage(cast) === 1 ? 14 : cast.topics.size > 1 ? 80 : 50);
    const room = left + this.area.w - this.start - (isCluster && isNarrow ? 4 : 14);
    this.slots = slotsFor(cast, room);
    this.pitch = room / this.slots;

    this.seats = { producer: this.seat(cast.producers.length, true),
      consumer: this.seat(cast.consumers.length, false) };
    const { x, y, w, h } = this.area;
    /** @type {Box} on a narrow stage it borrows the end of the consumer's wire */
    this.coordinator = isNarrow ? { x: width - 96, y: y + h + 11, w: 90, h: 30 }
      : { x: x + w - 124, y: y + h + 6, w: 124, h: 28 };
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
    const under = cast.uses.has("assignments") ? 8 + FLAGS : 8;
    const pitch = Math.min((card.h - HEAD - 18) / count, 84 + under);
    const over = pitch - under >= 54 ? 20 : 4;
    this.shrinkTo(HEAD + 18 + pitch * count);
    this.cards.set(broker, card);
    this.axis = card.y + HEAD + 7;
    for (let index = 0; index < count; index++) {
      const y = card.y + HEAD + 16 + index * pitch + over;
      const h = pitch - over - under;
      this.rows.push({ broker, index, card, y, h, over: over > 4 ? y - 10 : null, captions: null,
        note: null, flags: under > 8 ? y + h + 16 : null });
    }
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
    if (!this.isNarrow || consumers.length === 0) {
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
      const x = clamp(width * 0.37, 118, 190);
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
 * Returns how many offsets to show at once: the whole log if its names then fit their cells.
 * @param {Cast} cast
 * @param {number} room
 */
function slotsFor({ names, uses, extent, brokers }, room) {
  const hasLongWords = ["compacted", "deleted", "stranded", "assignments", "ages"]
    .some((name) => uses.has(name));
  const widest = Math.max(0, ...[...names].map((name) => measure(name)));
  const least = clamp(widest + (brokers.length > 1 ? 16 : 12),
    uses.has("duplicates") ? 66 : hasLongWords ? 59 : 48, 76);
  const wanted = extent + (uses.has("segments") ? 1 : 0);
  const most = Math.max(least, brokers.length > 1 ? 60 : 78);
  return Math.max(2, clamp(wanted, Math.floor(room / most), Math.floor(room / least)));
}
