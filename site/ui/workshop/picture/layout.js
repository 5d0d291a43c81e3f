// Where the cards stand. Each has the room that it needs at any time, so that nothing moves.

import { clamp, curve, elbow, middleOf, rightOf } from "../../stage/geometry.js";
import { fileHeight } from "./file.js";
import { cellSizeOf, naturalWidthOf, serviceHeight } from "./service.js";

/** @import { Box, Point } from "../../stage/geometry.js" */
/** @import { AnyCard, FileCard, ServiceCard } from "../types.js" */
/** @import { CellSize } from "./service.js" */

/** @typedef {{ box: Box, cell: CellSize }} Seat */
/**
 * @typedef {object} Layout
 * @property {number} height
 * @property {Box[]} copies of the program
 * @property {Map<string, Seat>} seats by card
 */
/** @typedef {(ServiceCard | FileCard)[]} Versions all that one card looks like in a history */

const NARROW = 500;
const MARGIN = 12;
const GAP = 8;
/** The least length of a wire, across and down. */
const WIRE = { across: 28, down: 22 };
const MAX_WIRE = 64;
const COPY_WIDTH = 128;

/** @type {(sizes: number[], gap: number) => number} */
const total = (sizes, gap) =>
  sizes.reduce((sum, size) => sum + size, 0) + gap * Math.max(sizes.length - 1, 0);

/** @param {Versions} versions */
const servicesIn = (versions) => versions.filter((card) => "rows" in card);

/** @type {(versions: Versions, width: number) => Seat} at the origin */
function seatOf(versions, width) {
  const cell = cellSizeOf(servicesIn(versions), width);
  const height = Math.max(...versions
    .map((card) => "batches" in card ? fileHeight(card) : serviceHeight(card, cell)));
  return { box: { x: 0, y: 0, w: width, h: height }, cell };
}

/**
 * Returns the width that the widest of some cards would like. A file takes all that there is.
 * @param {Versions[]} cards
 */
const widthOf = (cards) => Math.max(0, ...cards.map(servicesIn)
  .map((services) => services.length > 0 ? naturalWidthOf(services) : Infinity));

/** @type {(boxes: Box[], x: number, top: number, height: number) => void} */
function stackCentred(boxes, x, top, height) {
  let y = top + (height - total(boxes.map((box) => box.h), GAP)) / 2;
  for (const box of boxes) {
    Object.assign(box, { x, y });
    y += box.h + GAP;
  }
}

/** @type {(boxes: Box[], y: number, width: number) => number} returns the row's height */
function lineUpCentred(boxes, y, width) {
  let x = (width - total(boxes.map((box) => box.w), GAP)) / 2;
  for (const box of boxes) {
    Object.assign(box, { x, y });
    x += box.w + GAP;
  }
  return Math.max(...boxes.map((box) => box.h));
}

class Arranger {
  /** @type {Map<string, Seat>} */
  seats = new Map();

  /**
   * @param {AnyCard[][]} scenes
   * @param {number} width
   */
  constructor(scenes, width) {
    const cards = [...new Set(scenes.flat())];
    const programs = cards.filter((card) => "copies" in card);
    const others = cards.filter((card) => "place" in card);
    const copyCount = Math.max(...programs.map(({ copies }) => copies.length));
    const copyHeight = programs[0]?.hasConsumer ? 74 : 52;
    this.width = width;
    this.inner = width - 2 * MARGIN;
    /** @type {Versions[]} */
    this.cards = [...new Set(others.map(({ id }) => id))]
      .map((id) => others.filter((card) => card.id === id));
    this.copies = Array.from({ length: copyCount },
      () => ({ x: 0, y: 0, w: COPY_WIDTH, h: copyHeight }));
  }

  /** @param {ServiceCard["place"]} place */
  cardsAt(place) {
    return this.cards.filter(([card]) => card?.place === place);
  }

  /** @type {(cards: Versions[], width: number) => Box[]} */
  seat(cards, width) {
    return cards.map((versions) => {
      const seat = seatOf(versions, width);
      this.seats.set(versions[0]?.id ?? "", seat);
      return seat.box;
    });
  }

  /** Puts the cards in rows, from the top down, and returns the height. */
  stacked() {
    const rowOf = (/** @type {ServiceCard["place"]} */ place) => {
      const cards = this.cardsAt(place);
      const room = (this.inner + GAP) / cards.length - GAP;
      return this.seat(cards, Math.min(room, widthOf(cards)));
    };
    const rows = [rowOf("before"), this.copies, rowOf("after"), rowOf("below")];
    let y = MARGIN;
    for (const row of rows.filter(({ length }) => length > 0)) {
      y += lineUpCentred(row, y, this.width) + WIRE.down;
    }
    return y - WIRE.down + MARGIN;
  }

  /** Puts the program between two columns, and returns the height. */
  sideBySide() {
    const [before, after] = [this.cardsAt("before"), this.cardsAt("after")];
    const wires = Math.sign(before.length) + Math.sign(after.length);
    const room = this.inner - COPY_WIDTH - wires * WIRE.across;
    const scale = Math.min(1, room / (widthOf(before) + widthOf(after)));
    const columns = [this.seat(before, widthOf(before) * scale), this.copies,
      this.seat(after, widthOf(after) * scale)].filter(({ length }) => length > 0);
    const widths = columns.map(([box]) => box?.w ?? 0);
    const wire = Math.min((this.inner - total(widths, 0)) / Math.max(wires, 1), MAX_WIRE);
    const height = Math.max(...columns.map((boxes) => total(boxes.map((box) => box.h), GAP)));
    let x = (this.width - total(widths, wire)) / 2;
    for (const [i, boxes] of columns.entries()) {
      stackCentred(boxes, x, MARGIN, height);
      x += (widths[i] ?? 0) + wire;
    }

    const below = this.cardsAt("below");
    if (below.length === 0) return height + 2 * MARGIN;
    const top = MARGIN + height + (wires > 0 ? GAP : WIRE.down);
    const wanted = Math.max(total(widths, wire), widthOf(below));
    const boxes = this.seat(below, Math.min(wanted, this.inner));
    return top + lineUpCentred(boxes, top, this.width) + MARGIN;
  }
}

/** @type {(scenes: AnyCard[][], width: number) => Layout} */
export function arrange(scenes, width) {
  const arranger = new Arranger(scenes, width);
  const height = width < NARROW ? arranger.stacked() : arranger.sideBySide();
  return { height: Math.ceil(height), copies: arranger.copies, seats: arranger.seats };
}

/**
 * Returns the wire from a copy of the program to a card.
 * @type {(layout: Layout, copy: number, card: string) => Point[]}
 */
export function wireOf({ copies, seats }, copy, card) {
  const [from, to] = [copies[copy], seats.get(card)?.box];
  if (!from || !to) return [];
  const inset = 18;
  const isBeside = copies.every((box) => rightOf(to) < box.x || to.x > rightOf(box));
  if (!isBeside) {
    const isAbove = to.y < from.y;
    const x = clamp(from.x + from.w / 2, to.x + inset, rightOf(to) - inset);
    const startX = clamp(x, from.x + inset, rightOf(from) - inset);
    const [start, end] = isAbove ? [from.y, to.y + to.h] : [from.y + from.h, to.y];
    const middle = (start + end) / 2;
    return x === startX ? [[x, start], [x, end]]
      : elbow([startX, start], [startX, middle], [x, middle], [x, end]);
  }
  const y = clamp(middleOf(from), to.y + inset, to.y + to.h - inset);
  const startY = clamp(y, from.y + inset, from.y + from.h - inset);
  return to.x > from.x ? curve([rightOf(from), startY], [to.x, y])
    : curve([from.x, startY], [rightOf(to), y]);
}
