// The panel at the foot of the stage, which draws one quantity to scale.

import { h } from "../base/dom.js";
import { agesView } from "./ages.js";
import { nextEvent, rowSetBy } from "./ahead.js";
import { cutView } from "./cut.js";
import { lagView } from "./lag.js";
import { lookupView } from "./lookup.js";
import { rect } from "./shapes.js";
import { sizesView } from "./sizes.js";

/**
 * A coming lookup shows its index beforehand, unless that would hide the last result unasked.
 * @param {import("../types.js").Translate} t
 * @param {import("./moment.js").Moment} moment
 */
export function panelView(t, moment) {
  const { state, cast, isGuessing, layout: { panel, panelName: name } } = moment;
  if (!panel) return null;
  if (name === "lag") return lagView(t, moment, cast.highestLag, panel);
  const box = { ...panel, x: panel.x + 10, w: panel.w - 20 };
  const card = rect(panel, 10, "sheet", "hair", { "stroke-width": 1.3 });
  if (name === "cut") return h("g", { "data-panel": name }, card, cutView(t, moment, box));
  if (name === "ages") return h("g", { "data-panel": name }, card, agesView(t, moment, box));
  const done = [...state.lookups.values()].at(-1);
  const lookup = (isGuessing || !done && state.fetches.size === 0)
    && rowSetBy(nextEvent(moment), "lookups") || done;
  return h("g", { "data-panel": lookup ? "lookup" : "sizes" }, card,
    lookup ? lookupView(t, state, lookup, lookup === done, box) : sizesView(t, moment, box));
}
