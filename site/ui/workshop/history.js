// The rows of a history, in a box that follows the playhead.

import { CODE } from "../base/controls.js";
import { h } from "../base/dom.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Row } from "./types.js" */

/** A narrower box is on a phone, where only its top is in the window with the picture. */
const WIDE_BOX = 480;

/**
 * Scrolls the box, and never the page, until a row is in view with the one after it.
 * @param {HTMLElement} marker inside that row
 */
const follow = (marker) => requestAnimationFrame(() => {
  const row = marker.closest("li");
  const box = row?.closest(".history");
  if (!row || !box) return;
  const next = row.nextElementSibling instanceof HTMLElement ? row.nextElementSibling : row;
  const room = box.clientHeight - (box.querySelector("[data-kind=end]")?.clientHeight ?? 0);
  const isNarrow = box.clientWidth < WIDE_BOX;
  const isBelowWindow = isNarrow && row.getBoundingClientRect().bottom > window.innerHeight;
  const isInView = !isBelowWindow && row.offsetTop >= box.scrollTop
    && next.offsetTop + next.offsetHeight <= box.scrollTop + room;
  if (row.dataset.kind === "end") box.scrollTop = box.scrollHeight; // it sticks, so it is in view
  else if (!isInView) {
    const above = isNarrow ? row.previousElementSibling?.clientHeight ?? 0
      : (room - row.offsetHeight) / 2;
    box.scrollTop = row.offsetTop - above;
  }
});

/** @type {(t: Translate, row: Row) => string} */
function placeOf(t, { kind, line }) {
  if (kind === "end") return t("workshop.end");
  return line ? t("workshop.line", { line }) : "";
}

/**
 * A press on a row moves the playhead there. The keyboard has the player's own controls for that.
 * @param {Translate} t
 * @param {Row[]} rows
 * @param {{ current: Row | undefined, inView: Row | undefined }} playhead
 * @param {(count: number) => void} moveTo
 * @returns {Child}
 */
export function historyView(t, rows, { current, inView }, moveTo) {
  const rowView = (/** @type {Row} */ row, /** @type {number} */ index) => {
    return h("li", { "data-kind": row.kind, "aria-current": row === current ? "step" : null,
      "class": row.secondCopy && "second-copy", "onclick": () => moveTo(index + 1) },
    h("span", { class: "place" }, placeOf(t, row)),
    h("span", null,
      row.secondCopy && [h("small", null, t("workshop.second-copy")), " "],
      row.call && [h("code", CODE, row.call), " "],
      row.isMarked ? h("mark", null, row.text) : row.text),
    row === inView && h("i", { mount: follow }));
  };
  return h("div", { "class": "history", "key": rows, "role": "group", "tabindex": 0,
    "aria-label": t("workshop.history") }, h("ol", null, rows.map(rowView)));
}
