// A segment file: a line for each batch, with its fields, their positions and each of its bytes.

import { h } from "../../base/dom.js";
import { grow, rightOf } from "../../stage/geometry.js";
import { DOTTED, hatch, label, line, path, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { PADDING, TITLE_HEIGHT, frameView, ringView } from "./frame.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Translate } from "../../types.js" */
/** @import { Field, FileCard } from "../types.js" */

/** Each field's share of a line. To scale, a length would have no room for its number. */
const SHARES = [0.13, 0.14, 0.13, 0.26, 0.17, 0.17];
/** The fills of the batch view, which say who writes a field. */
const FILLS = ["broker", "framing", "broker", "crc", "producer", "wash"];
const FIRST_UNDER_CRC = 4;

const HEAD_HEIGHT = 16;
const PITCH = 47;
const FIELD_HEIGHT = 28;
const STRIP_HEIGHT = 9;

/** @param {FileCard} card */
export const fileHeight = ({ batches }) => TITLE_HEIGHT + HEAD_HEIGHT + batches.length * PITCH + 42;

/** The letters of Field.bytes that are not intact, with their messages. */
const HARMS = { "x": "workshop.byte.damaged", "-": "workshop.byte.missing",
  "/": "workshop.byte.truncated" };

/** @type {(letter: string, box: Box) => Child} */
function harmView(letter, box) {
  if (letter === "/") return [hatch(box), rect(box, 0, "none", "cut")];
  if (letter === "-") return rect(box, 0, "sheet", "soft", { ...DOTTED, "stroke-width": 1.5 });
  return rect(box, 0, "differs", "differs", { "stroke-width": 2 });
}

/** @type {(field: Field, box: Box, fill: string) => Child} */
function fieldView({ pos, bytes, value = "", isRead }, box, fill) {
  const byteWidth = box.w / bytes.length;
  const strip = { ...box, y: box.y + box.h - STRIP_HEIGHT, h: STRIP_HEIGHT };
  const ticks = [...bytes]
    .map((_, i) => `M${(box.x + i * byteWidth).toFixed(1)} ${strip.y}v${strip.h}`);
  const harms = [...bytes.matchAll(/x+|-+|\/+/g)].map(({ 0: run, index }) => {
    const letter = run.charAt(0);
    return harmView(letter,
      { ...letter === "x" ? strip : box, x: box.x + index * byteWidth, w: run.length * byteWidth });
  });
  const isDamaged = bytes.includes("x");
  return h("g", { "data-pos": pos },
    label(`${pos}`, box.x, box.y - 8, { colour: "soft", anchor: "start" }),
    rect(box, 0, fill, "soft"),
    path(ticks.join(""), "none", "soft", { "stroke-width": 0.5 }),
    harms,
    isDamaged && rect(box, 0, "none", "differs", { "stroke-width": 2 }),
    label(value, box.x + box.w / 2, box.y + 10, { weight: 600, max: box.w - 2 }),
    isRead && rect(grow(box, 1), 2, "none", "indigo", { "stroke-width": 3 }));
}

/**
 * Returns each harm that the file has, with its number of bytes.
 * @type {(t: Translate, card: FileCard) => { letter: string, text: string }[]}
 */
function harmsOf(t, { batches }) {
  const letters = batches.flatMap(({ fields }) => fields.flatMap(({ bytes }) => [...bytes]));
  return Object.entries(HARMS).flatMap(([letter, key]) => {
    const n = letters.filter((each) => each === letter).length;
    return n > 0 ? { letter, text: t(key, { n }) } : [];
  });
}

/** @type {(t: Translate, card: FileCard, area: Box) => Child} */
function legendView(t, card, area) {
  const harms = harmsOf(t, card);
  const max = area.w / harms.length - 26;
  let x = area.x;
  return harms.map(({ letter, text }) => {
    const left = x;
    x += Math.min(measure(text), max) + 28;
    return h("g", null, harmView(letter, { x: left, y: area.y - 5, w: 10, h: 10 }),
      label(text, left + 16, area.y, { weight: 600, anchor: "start", max }));
  });
}

/** @type {(t: Translate, card: FileCard, box: Box) => Child} */
export function fileView(t, card, box) {
  const labelWidth = box.w < 500 ? 14 : 56;
  const [left, width] = [box.x + PADDING + labelWidth, box.w - 2 * PADDING - labelWidth];
  const edgeOf = (/** @type {number} */ column) =>
    left + width * SHARES.slice(0, column).reduce((sum, share) => sum + share, 0);
  const columnBox = (/** @type {number} */ column, /** @type {number} */ y) =>
    ({ x: edgeOf(column), y, w: edgeOf(column + 1) - edgeOf(column), h: FIELD_HEIGHT });
  const top = box.y + TITLE_HEIGHT + HEAD_HEIGHT;
  const foot = top + card.batches.length * PITCH;

  const heads = card.columns.map((name, column) => {
    const { x, w } = columnBox(column, top);
    return label(name, x, top - 9, { anchor: "start", max: w - 3 });
  });
  const batches = card.batches.map((batch, index) => {
    const y = top + index * PITCH + 16;
    return h("g", null,
      label([batch.label, `${index + 1}`], box.x + PADDING, y + FIELD_HEIGHT / 2,
        { weight: 600, anchor: "start", max: labelWidth - 4 }),
      batch.fields.map((field, column) =>
        fieldView(field, columnBox(column, y), FILLS[column] ?? "wash")),
      batch.isMarked && ringView(grow({ x: left, y, w: width, h: FIELD_HEIGHT }, -1)));
  });
  const [from, to] = [edgeOf(FIRST_UNDER_CRC), rightOf(box) - PADDING];
  return [frameView(card, box), heads, batches,
    line([[from, foot], [from, foot + 4], [to, foot + 4], [to, foot]], "soft", 1),
    label(t("workshop.under-crc"), (from + to) / 2, foot + 13, { colour: "soft", max: to - from }),
    legendView(t, card, { x: left, y: foot + 29, w: width, h: 0 })];
}

/** @type {(t: Translate, card: FileCard) => string} */
export const describeFile = (t, card) =>
  [`${card.title}: ${card.note}`, ...harmsOf(t, card).map(({ text }) => text)].join(", ");
