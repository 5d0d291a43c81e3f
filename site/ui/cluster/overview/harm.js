// The records that were lost, have failed or were repeated. A lesson has its totals behind
// "Timeline", so its picture shows these.

import { h } from "../../base/dom.js";
import { middleOf } from "../../stage/geometry.js";
import { glyph, label, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { HARMS } from "./history.js";

/** @import { Box } from "../../stage/geometry.js" */
/** @import { Facts } from "./overview.js" */

/**
 * Returns a text such as "3 lost, 1 failed", or "" if all is well.
 * @param {Facts} facts
 */
export function harmText({ t, state }) {
  const totals = state.totals.get("all");
  return HARMS.filter((name) => totals?.[name]).map((name) => {
    const word = t(`cluster.charts.total.${name}`);
    return t("cluster.overview.harm", { n: totals?.[name], word });
  }).join(", ");
}

/**
 * @param {Facts} facts
 * @param {Box} row
 */
export function harmView(facts, row) {
  const text = harmText(facts);
  if (!text) return null;
  const w = Math.min(measure(text, 13, 700) + 32, row.w);
  const y = middleOf(row);
  return h("g", { "data-chip": "harm" },
    rect({ x: row.x, y: y - 9, w, h: 18 }, 4, "cut"),
    glyph("error", row.x + 12, y, 13, "sheet"),
    label(text, row.x + 24, y,
      { size: 13, weight: 700, colour: "sheet", anchor: "start", max: w - 28 }));
}
