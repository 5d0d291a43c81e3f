// The wires between actors. None enters a card.

import { h } from "../base/dom.js";
import { along, around, lengthOf } from "./geometry.js";
import { part } from "./parts.js";
import { DASHED, DOTTED, arrow, glyph, line, rect } from "./shapes.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Point } from "./geometry.js" */
/** @import { Wire } from "./layout.js" */
/** @import { Moment } from "./moment.js" */

/**
 * Draws the line from a partition to a consumer.
 * @param {Point[]} path
 * @param {StoryTables["assignments"]["standing"]} standing
 */
export const assignmentLine = (path, standing) => [
  line(path, standing === "stale" ? "cut" : "indigo", 2,
    standing === "stale" ? DOTTED : standing === "moving" ? DASHED : {}),
  standing === "stale" && glyph("cross", ...along(path, 0.25), 14, "cut"),
];

/** @param {Wire} wire */
function wireView({ path, name, isDown, standing, head, colour = "line" }) {
  if (!path) return null;
  const props = { "data-wire": name, "data-standing": standing };
  if (standing) return h("g", props, assignmentLine(path, standing));
  if (!head || isDown) return h("g", props, line(path, colour, 1.5, isDown ? DOTTED : {}));
  return h("g", props, arrow(head === "end" ? path : [...path].reverse(), colour));
}

/**
 * Draws a wire from each running follower to the leader, and then the layout's own.
 * @param {Moment} moment
 */
export function wiresView(moment) {
  const { state, cast, leader, layout } = moment;
  const isCutOff = (/** @type {string} */ id) => state.actors.get(id)?.isolated === true;
  const followers = cast.brokers.map((id) => {
    const wire = moment.wire(id, leader);
    if (!wire.path || state.actors.get(id)?.up === false) return null;
    if (moment.log?.partition.leaderless) return null;
    const stub = 20 / lengthOf(wire.path);
    const gap = [id, leader].some(isCutOff) && along(wire.path, isCutOff(id) ? stub : 1 - stub);
    return h("g", null, part(layout, `wire ${id}`, wireView, wire),
      gap && [rect(around(gap, 20, 5), 0, "floor"), glyph("cross", ...gap, 15, "differs")]);
  });
  const others = layout.wires(moment).map((wire, i) => part(layout, `wire ${i}`, wireView, wire));
  return [followers, others];
}
