// The outline and the title that each service's card has, and the ring around a failure's damage.

import { grow, rightOf } from "../../stage/geometry.js";
import { label, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Box } from "../../stage/geometry.js" */

export const PADDING = 10;
export const TITLE_HEIGHT = 28;

/** @type {(card: { title: string, note?: string }, box: Box) => Child} */
export function frameView({ title, note = "" }, box) {
  const y = box.y + 16;
  const room = box.w - 2 * PADDING - measure(title, 14, 700) - 6;
  return [
    rect(box, 12, "sheet", "hair"),
    label(title, box.x + PADDING, y, { size: 14, weight: 700, anchor: "start" }),
    label([note, ""], rightOf(box) - PADDING, y, { colour: "indigo", anchor: "end", max: room }),
  ];
}

/** @param {Box} box */
export const ringView = (box) =>
  rect(grow(box, 2), 7, "none", "differs", { "stroke-width": 3, "data-marked": true });
