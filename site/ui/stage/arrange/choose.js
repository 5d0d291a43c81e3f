// The one place that knows which layouts there are.

import { arrangeBus } from "./bus.js";
import { arrangeCircles } from "./circles.js";
import { arrangeRoster } from "./roster.js";

/** @param {import("../cast.js").Cast} cast */
export function chooseArranger({ uses, brokers, partitions }) {
  if (uses.has("transactions")) return arrangeBus;
  const readsSeveral = brokers.length === 1 && partitions.length > 1 && uses.has("assignments");
  return uses.has("members") || readsSeveral ? arrangeRoster : arrangeCircles;
}
