// The panel at the foot of the stage, in which widths are bytes: a lookup, or else batch sizes.

import { h } from "../dom.js";
import { nextEvent, rowSetBy } from "./ahead.js";
import { lookupView } from "./lookup.js";
import { rect } from "./shapes.js";
import { sizesView } from "./sizes.js";

/**
 * A coming lookup shows its index beforehand, unless that would hide the last result unasked.
 * @param {import("../types.js").Translate} t
 * @param {import("./moment.js").Moment} moment
 */
export function panelView(t, moment) {
  const { state, isGuessing, layout: { panel } } = moment;
  if (!panel) return null;
  const box = { ...panel, x: panel.x + 10, w: panel.w - 20 };
  const done = [...state.lookups.values()].at(-1);
  const lookup = (isGuessing || !done && state.fetches.size === 0)
    && rowSetBy(nextEvent(moment), "lookups") || done;
  return h("g", { "data-panel": lookup ? "lookup" : "sizes" },
    rect(panel, 10, "sheet", "hair", { "stroke-width": 1.3 }),
    lookup ? lookupView(t, state, lookup, lookup === done, box) : sizesView(t, moment, box));
}
