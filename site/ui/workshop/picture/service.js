// A service's card: rows of the stage's cells, or the tables of a database.

import { h } from "../../base/dom.js";
import { clamp, grow, rightOf } from "../../stage/geometry.js";
import { cell, flag, flagHeight, flagWidth } from "../../stage/marks.js";
import { DASHED, DOTTED, label, line, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { PADDING, TITLE_HEIGHT, frameView, ringView } from "./frame.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Translate } from "../../types.js" */
/** @import { Cell, CellRow, Entry, ServiceCard, Table } from "../types.js" */
/** @import { Seat } from "./layout.js" */

/**
 * The same for all cells of a card, at any time.
 * @typedef {object} CellSize
 * @property {number} w
 * @property {number} h
 * @property {number} top the room for a caption
 * @property {number} perLine
 */

const CELL_GAP = 5;
/** Under a cell, for the bar that it may rest on. */
const FOOT = 7;
const LABEL_HEIGHT = 17;
const FLAG_HEIGHT = 20;
/** The width of the empty place after the last record, at which a flag may point. */
const STUB = 12;
const ENTRY_HEIGHT = 18;
const MIN_CARD_WIDTH = 176;
/** A cell's least and its usual width, by what it has to say. */
const WIDTHS = {
  order: { least: 36, usual: 52 },
  orderWithWords: { least: 48, usual: 52 },
  batch: { least: 62, usual: 78 },
};

/** @param {ServiceCard[]} versions */
function cellsIn(versions) {
  const rows = versions.flatMap((card) => card.rows).filter((row) => "cells" in row);
  const cells = rows.flatMap((row) => row.cells);
  const isBatch = versions.some(({ id }) => id === "producers" || id === "log");
  const most = Math.max(1, ...rows.map((row) => row.cells.length));
  const hasLongWords = cells.some(({ above, look }) => above || look === "lost");
  const ofOrders = hasLongWords ? WIDTHS.orderWithWords : WIDTHS.order;
  const stub = rows.some((row) => row.flag) ? STUB : 0; // its gap comes out of the padding
  return { cells, most, stub, widths: isBatch ? WIDTHS.batch : ofOrders };
}

/** @param {ServiceCard[]} versions */
export function naturalWidthOf(versions) {
  const { most, stub, widths } = cellsIn(versions);
  const cellsWidth = most * (widths.usual + CELL_GAP) - CELL_GAP + stub;
  return Math.max(MIN_CARD_WIDTH, cellsWidth + 2 * PADDING);
}

/** @type {(versions: ServiceCard[], cardWidth: number) => CellSize} */
export function cellSizeOf(versions, cardWidth) {
  const { cells, most, stub, widths: { least, usual } } = cellsIn(versions);
  const room = cardWidth - 2 * PADDING + CELL_GAP - stub;
  const perLine = clamp(Math.floor(room / (least + CELL_GAP)), 1, most);
  const has = (/** @type {keyof Cell} */ field) => Number(cells.some((each) => each[field]));
  return {
    w: Math.min(room / perLine - CELL_GAP, usual),
    h: [36, 42, 52][has("above") + has("word")] ?? 0,
    top: has("caption") ? 18 : 2,
    perLine,
  };
}

/** @param {CellSize} size */
const pitchOf = (size) => size.top + size.h + FOOT;

/** @type {(row: CellRow | Table, size: CellSize) => number} */
function rowHeight(row, size) {
  if ("entries" in row) return LABEL_HEIGHT + 3 + Math.max(row.entries.length, 1) * ENTRY_HEIGHT;
  const lines = Math.max(1, Math.ceil(row.cells.length / size.perLine));
  const flags = row.flag ? lines * FLAG_HEIGHT : 0;
  return (row.label ? LABEL_HEIGHT : 0) + lines * pitchOf(size) + flags;
}

/** @type {(card: ServiceCard, size: CellSize) => number} */
export const serviceHeight = ({ rows }, size) => TITLE_HEIGHT + 5
  + Math.max(ENTRY_HEIGHT, rows.reduce((sum, row) => sum + rowHeight(row, size), 0));

/** @type {(spec: Cell, box: Box) => Child} */
function cellView({ caption, tint, look, isDone, isMarker, isMarked, ...words }, box) {
  return h("g", null,
    caption && label(caption, box.x + box.w / 2, box.y - 11, { colour: "soft", max: box.w }),
    cell({ ...words, tint: tint < 0 ? "wash" : `tint-${tint}`, look: look ?? "plain",
      ...isMarker && { marker: "commit" },
      ...isDone && { outcome: "committed", verdicts: [words.word ?? ""] } }, box),
    isMarked && ringView(box));
}

/** @type {(row: CellRow, size: CellSize, area: Box) => Child} */
function cellsView(row, size, area) {
  const pitch = pitchOf(size) + (row.flag ? FLAG_HEIGHT : 0);
  const boxAt = (/** @type {number} */ index) => ({
    x: area.x + index % size.perLine * (size.w + CELL_GAP),
    y: area.y + Math.floor(index / size.perLine) * pitch + size.top,
    w: size.w,
    h: size.h,
  });
  if (row.cells.length === 0) return rect(boxAt(0), 6, "none", "line", DOTTED);
  const cells = row.cells.map((spec, index) => cellView(spec, boxAt(index)));
  if (!row.flag) return cells;

  const { text, at, isMarked } = row.flag;
  const isAtEnd = at >= row.cells.length;
  const near = boxAt(Math.min(at, row.cells.length - 1));
  const box = isAtEnd ? { ...near, x: rightOf(near) + CELL_GAP, w: STUB } : near;
  const x = box.x + box.w / 2;
  const width = flagWidth(text);
  const left = clamp(x - width / 2, area.x - PADDING / 2, rightOf(area) + PADDING / 2 - width);
  const y = box.y + box.h + 14;
  const { pole, banner } = flag({ text, colour: "indigo", isSolid: false },
    { x, left, foot: box.y + box.h - 2, y, hasTip: true });
  const bannerBox = { x: left, y: y - flagHeight() / 2, w: width, h: flagHeight() };
  return [cells, h("g", null, isAtEnd && rect(box, 4, "none", "line", DOTTED), pole, banner,
    isMarked && ringView(bannerBox))];
}

/** @type {(entry: Entry, box: Box) => Child} */
function entryView({ key, value = "", isPending, isDeleted, isMarked }, box) {
  const y = box.y + box.h / 2;
  const keyWidth = Math.min(measure(key, 13, 400), box.w * 0.6);
  return h("g", null,
    isPending && rect(box, 4, "indigo-bg", "indigo", DASHED),
    label(key, box.x + 4, y, { size: 13, anchor: "start", max: box.w * 0.6 }),
    label(value, rightOf(box) - 4, y,
      { size: 13, weight: 600, anchor: "end", max: box.w - keyWidth - 16 }),
    isDeleted && line([[box.x + 2, y], [rightOf(box) - 2, y]], "ink", 1.2),
    isMarked && ringView(grow(box, -1)));
}

/** @type {(table: Table, area: Box) => Child} */
const tableView = ({ entries }, area) => [
  line([[area.x, area.y], [rightOf(area), area.y]], "hair", 1),
  entries.map((entry, i) =>
    entryView(entry, { ...area, y: area.y + 2 + i * ENTRY_HEIGHT, h: ENTRY_HEIGHT - 1 })),
];

/** @type {(t: Translate, card: ServiceCard, seat: Seat) => Child} */
export function serviceView(t, card, { box, cell: size }) {
  const [x, w] = [box.x + PADDING, box.w - 2 * PADDING];
  const style = /** @type {const} */ ({ colour: "soft", anchor: "start", max: w });
  let y = box.y + TITLE_HEIGHT;
  const rows = card.rows.map((row) => {
    const top = y;
    const area = { x, y: top + (row.label || "entries" in row ? LABEL_HEIGHT : 0), w, h: 0 };
    y += rowHeight(row, size);
    return h("g", null, label(row.label, x, top + 7, style),
      "cells" in row ? cellsView(row, size, area) : tableView(row, area));
  });
  const content = rows.length > 0 ? rows : label(t("workshop.empty"), x, y + 7, style);
  return [frameView(card, box), content];
}

/** @param {(string | false | undefined)[]} words */
const phraseOf = (words) => words.filter(Boolean).join(" ");

/** @type {(t: Translate, card: ServiceCard) => string} */
export function describeService(t, { title, rows }) {
  const describeRow = (/** @type {CellRow | Table} */ row) => {
    const items = "cells" in row
      ? row.cells.map(({ caption, above, value, word }) => phraseOf([caption, above, value, word]))
      : row.entries.map(({ key, value, isPending }) =>
        phraseOf([key, value, isPending && t("workshop.pending")]));
    return phraseOf([row.label, items.join(", ") || t("workshop.empty"),
      "flag" in row && row.flag?.text]);
  };
  return `${title}: ${rows.map(describeRow).join("; ") || t("workshop.empty")}`;
}
