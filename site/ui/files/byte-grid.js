// A page of a segment's bytes. It is one tab stop, and pressing a byte flips a bit.

import { fieldNameView, groupOf } from "../bytes/batch-view.js";
import { CODE, button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { shorten } from "../base/i18n.js";
import { revealMarker } from "./reveal.js";

/** @import { Recovery } from "../../runtime/internal.js" */
/** @import { Translate } from "../types.js" */
/** @import { DamagedFile } from "./damage.js" */

/**
 * @typedef {object} Grid
 * @property {DamagedFile} file
 * @property {{ from: number, to: number }} page
 * @property {Recovery["fields"]} fields
 * @property {number} cursor the position of the current byte
 * @property {{ pos: number, count: number }} move the last call of moveTo, whose byte scrolls into
 *   view. A pressed byte does not, because it would move under the reader's finger
 * @property {(pos: number) => void} moveTo
 * @property {(pos: number) => void} press
 */

/** @param {number} byte */
export const digitsOf = (byte) => byte.toString(16).padStart(2, "0");

/**
 * @param {Grid} grid
 * @param {number} pos
 */
const fieldAt = ({ fields }, pos) =>
  fields.find((field) => field.pos <= pos && pos < field.pos + field.size);

/**
 * @param {Translate} t
 * @param {Grid} grid
 */
export function byteGridView(t, grid) {
  const { page: { from, to }, cursor } = grid;
  const bytes = Array.from({ length: to - from }, (_, i) => byteView(t, grid, from + i));
  return [
    h("div", { class: "files-bytes files-box", role: "listbox", tabindex: 0, translate: "no",
      "aria-label": t("files.bytes"), "aria-multiselectable": true,
      "aria-orientation": "horizontal", "aria-activedescendant": `files-byte-${cursor}`,
      onkeydown: (/** @type {KeyboardEvent} */ event) => onKey(grid, event) }, bytes),
    h("div", { class: "files-current" },
      currentByteView(t, grid),
      button("‹", () => grid.moveTo(from - 1),
        { class: "tool", "aria-label": t("files.earlier"), disabled: from === 0 }),
      button("›", () => grid.moveTo(to), { class: "tool", "aria-label": t("files.next"),
        disabled: to === grid.file.original.length })),
  ];
}

/**
 * @param {Translate} t
 * @param {Grid} grid
 * @param {number} pos
 */
function byteView(t, grid, pos) {
  const { file, cursor, move } = grid;
  const byte = file.bytes[pos];
  const field = fieldAt(grid, pos);
  const digits = byte === undefined ? "×" : digitsOf(byte);
  const label = t("files.byte",
    { pos, name: field?.name ?? "?", digits: byte === undefined ? t("files.state.cut") : digits });
  return h("span", { role: "option", id: `files-byte-${pos}`, "aria-label": label, title: label,
    "aria-selected": file.isFlipped(pos), "aria-disabled": byte === undefined,
    class: pos === cursor && "is-current", "data-group": field && groupOf(field.name),
    "data-starts": field?.pos === pos, onclick: () => grid.press(pos) },
  h("span", { class: "hex" }, digits),
  pos === move.pos && revealMarker(move.count));
}

/**
 * Names the current byte's field, with the value that the run wrote.
 * @param {Translate} t
 * @param {Grid} grid
 */
function currentByteView(t, grid) {
  const { file, cursor } = grid;
  const field = fieldAt(grid, cursor);
  const isChanged = field && file.original.subarray(field.pos, field.pos + field.size)
    .some((byte, i) => byte !== file.bytes[field.pos + i]);
  const value = field && h("code", CODE, shorten(field.value));
  return h("p", null,
    h("span", null, t("files.position", { pos: cursor }), " ",
      field && fieldNameView(t, field.name)),
    h("span", null, field && t(isChanged ? "files.was" : "files.value"), " ", value));
}

/**
 * @param {Grid} grid
 * @param {KeyboardEvent} event
 */
function onKey(grid, event) {
  const { page: { from, to }, cursor } = grid;
  if (event.altKey || event.metaKey || event.ctrlKey) return;
  if (event.key === " " || event.key === "Enter") {
    event.preventDefault();
    if (!event.repeat) grid.press(cursor);
    return;
  }
  const box = /** @type {Element} */ (event.currentTarget);
  const columns = getComputedStyle(box).gridTemplateColumns.split(" ").length;
  const target = Reflect.get({
    ArrowLeft: cursor - 1,
    ArrowRight: cursor + 1,
    ArrowUp: cursor - columns,
    ArrowDown: cursor + columns,
    Home: from,
    End: to - 1,
    PageUp: from - 1,
    PageDown: to,
  }, event.key);
  if (target === undefined) return;
  event.preventDefault();
  grid.moveTo(target);
}
