// The overview as an operator sees it: no controls, no moving records, and no reason why a process
// is down. The engine has already left the invisible faults out of the story.

import { brokersView, rowsView } from "../cluster/overview/brokers.js";
import { assignmentsView, groupView } from "../cluster/overview/clients.js";
import { Overview } from "../cluster/overview/overview.js";
import { h } from "../base/dom.js";
import { curve, detour, middleOf, rightOf } from "../stage/geometry.js";
import { arrow, glyph, label, line, rect } from "../stage/shapes.js";
import { arrangeForOperator } from "./picture-layout.js";

/** @import { ProducerSeat } from "../cluster/overview/layout.js" */
/** @import { Frame, Scene } from "../cluster/overview/overview.js" */
/** @import { Child } from "../base/dom.js" */

/** Only consumers write to these partitions. */
const DEAD_LETTERS = /-dlt-\d+$/;

/** An operator cannot tell why a replica has left the ISR, or why a process has ended. */
const NEUTRAL_MESSAGES = new Map([
  ["cluster.overview.role.behind", "incident.not-in-isr"],
  ["cluster.overview.role.behind.short", "incident.not-in-isr.short"],
  ["stage.status.down", "incident.not-running"],
]);

/** @type {(scene: Scene, id: string, seat: ProducerSeat) => Child} */
function producerView({ t, cast, icons, state, layout: { isWide }, rows }, id, { box, head }) {
  const actor = state.actors.get(id);
  if (!actor) return null;
  const y = middleOf(box);
  const wires = [...rows]
    .filter(([partition]) => state.partitions.has(partition) && !DEAD_LETTERS.test(partition))
    .map(([, row]) => isWide ? curve([rightOf(box), y], [row.x, middleOf(row)])
      : detour([box.x, y], 4, [row.x, middleOf(row)]));
  const x = isWide ? head.x + head.w / 2 : head.x;
  const style = /** @type {const} */ ({ anchor: isWide ? "middle" : "start", max: head.w });
  const note = t(actor.up ? "stage.role.producer" : "stage.status.down");
  return h("g", { "data-actor": id },
    wires.map((wire) => line(wire, "line", 1.2)),
    rect(box, box.w / 2, "sheet", "hair"),
    glyph(cast.iconOf(id, icons), box.x + box.w / 2, y, box.w * 0.64, "indigo"),
    label(cast.fit(actor.name, head.w, 15), x, head.y + 9, { ...style, size: 15, weight: 700 }),
    label([note, ""], x, head.y + 26, { ...style, colour: "soft" }));
}

/**
 * A narrow picture has no room for a wire to each consumer, so one arrow leads to the groups.
 * @param {Scene} scene
 */
function readingArrow({ layout: { isWide, grid, tag, groups } }) {
  const [group] = groups.values();
  const x = grid.x + tag / 2;
  return !isWide && group && arrow([[x, grid.y + grid.h], [x, group.box.y - 1]], "indigo");
}

export class OperatorOverview extends Overview {
  /** @override */
  hidesCauses = true;
  /** @override */
  arrange = arrangeForOperator;

  /**
   * @param {import("../types.js").Translate} t
   * @param {() => void} update schedules a redraw
   */
  constructor(t, update) {
    super((key, values) => t(NEUTRAL_MESSAGES.get(key) ?? key, values), update);
  }

  /**
   * @override
   * @param {Frame} frame
   */
  view(frame) {
    const still = { ...frame, isRunning: false };
    delete still.onOpen;
    return super.view(still);
  }

  /** @override */
  controls() {
    return [];
  }

  /**
   * @override
   * @param {Scene} scene
   */
  picture(scene) {
    const { producers, groups } = scene.layout;
    return h("g", null,
      [...producers].map(([id, seat]) => producerView(scene, id, seat)),
      assignmentsView(scene),
      readingArrow(scene),
      brokersView(scene),
      rowsView(scene, this),
      [...groups.values()].map((seat) => groupView(scene, seat)));
  }
}
