// The one place that knows which layouts there are.

import { lazyExtras } from "../lazy-extras.js";
import { arrangeCircles } from "./circles.js";
import { panelOf, withPanel } from "./panel.js";

/** @import { Cast } from "../cast.js" */
/** @import { Arranger } from "../layout.js" */

/** @param {Cast} cast */
export const needsExtras = (cast) => extraArrangerOf(cast) !== null || panelOf(cast) !== null;

/**
 * Until the extras have loaded, every story gets the plain layout, which is only used for a height.
 * @type {Arranger}
 */
export const arrangeStory = withPanel((cast, space) => {
  const name = extraArrangerOf(cast);
  const arrange = name && lazyExtras.module ? lazyExtras.module[name] : arrangeCircles;
  return arrange(cast, space);
});

/** @param {Cast} cast */
function extraArrangerOf({ uses, brokers, partitions, producers, consumers }) {
  if (uses.has("transactions")) return "arrangeBus";
  const hasSeveral = brokers.length === 1 && partitions.length > 1;
  const isAboutReaders = uses.has("members") || uses.has("commits") || consumers.length > 1;
  if (hasSeveral && producers.length > 0 && !isAboutReaders) return "arrangeKeys";
  const readsSeveral = hasSeveral && uses.has("assignments");
  return uses.has("members") || readsSeveral ? "arrangeRoster" : null;
}
