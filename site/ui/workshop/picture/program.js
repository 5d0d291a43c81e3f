// A copy of the program: whether it runs, the call that it makes, and its consumer's position.

import { h } from "../../base/dom.js";
import { flag, flagWidth } from "../../stage/marks.js";
import { DASHED, glyph, label, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Copy } from "../types.js" */

/** @type {Partial<Record<Copy["condition"], { icon: string, colour: string }>>} */
const HALTS = {
  "crashed": { icon: "cross", colour: "differs" },
  "power-off": { icon: "fault", colour: "differs" },
  "error": { icon: "error", colour: "differs" },
  "frozen": { icon: "freeze", colour: "ink" },
  "exited": { icon: "restart", colour: "ink" },
};

/** @type {(copy: Copy, box: Box | undefined, call: string | null) => Child} */
export function copyView({ title, condition, status, position }, box, call) {
  if (!box) return null;
  const halt = HALTS[condition];
  const x = box.x + box.w / 2;
  const max = box.w - 10;
  const statusY = box.y + 36;
  const positionFlag = flag({ text: position, colour: "indigo", isSolid: true },
    { x, foot: 0, y: box.y + 58, left: x - flagWidth(position) / 2 });
  return h("g", { "data-copy": condition },
    rect(box, 12, "sheet", halt?.colour ?? "indigo", { "stroke-width": 2, ...halt && DASHED }),
    label(title, x, box.y + 17, { size: 14, weight: 700, max }),
    halt ? [glyph(halt.icon, x - measure(status, 13, 700) / 2 - 2, statusY, 14, halt.colour),
      label(status, x + 9, statusY, { size: 13, weight: 700, colour: halt.colour })]
      : label(condition === "running" && call || status, x, statusY, { colour: "soft", max }),
    positionFlag.banner);
}
