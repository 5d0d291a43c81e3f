// The one place that knows which layouts there are.

import { arrangeBus } from "./bus.js";
import { arrangeCircles } from "./circles.js";
import { arrangeKeys } from "./keys.js";
import { withPanel } from "./panel.js";
import { arrangeRoster } from "./roster.js";

/** @param {import("../cast.js").Cast} cast */
export const chooseArranger = (cast) => withPanel(arrangerOf(cast));

/** @param {import("../cast.js").Cast} cast */
function arrangerOf({ uses, brokers, partitions, producers, consumers }) {
  if (uses.has("transactions")) return arrangeBus;
  const hasSeveral = brokers.length === 1 && partitions.length > 1;
  const isAboutReaders = uses.has("members") || uses.has("commits") || consumers.length > 1;
  if (hasSeveral && producers.length > 0 && !isAboutReaders) return arrangeKeys;
  const readsSeveral = hasSeveral && uses.has("assignments");
  return uses.has("members") || readsSeveral ? arrangeRoster : arrangeCircles;
}
