// A few of the records that were just acknowledged or processed, travelling along their wires.
// CSS moves them, so they cost nothing between two drawings.

import { h } from "../../dom.js";
import { along } from "../../stage/geometry.js";
import { partitionTint } from "../../stage/replica.js";
import { fit } from "../../stage/text.js";
import { wireOf } from "./clients.js";

/** @import { Child } from "../../dom.js" */
/** @import { Scene } from "./overview.js" */

/** A wave of pills has arrived after this time. Each is a layer, so there is one wave at most. */
const WAVE_MS = 900;
const STAGGER_MS = 150;
const PER_SIDE = 3;
/** After a jump, only the newest events count. */
const MAX_EVENTS = 20;

/**
 * Draws pills for the events from one count up to the scene's.
 * @param {Scene} scene
 * @param {number} from
 */
export function pillsOf(scene, from) {
  const { recording, cast, state, count, layout } = scene;
  // On a phone, a lesson's wires run along the picture's edges, where a name would be cut.
  const hasNames = layout.isWide || layout.portraits.size === 0;
  const [sent, read] = /** @type {[string[][], string[][]]} */ ([[], []]);
  for (const { changes } of recording.events.slice(Math.max(from, count - MAX_EVENTS), count)) {
    for (const { table, id, set } of changes) {
      if (table === "records" && set?.acknowledged) sent.push([id]);
      const row = table === "reads" && set?.processed && state.reads.get(id);
      if (row) read.push([row.record, row.actor]);
    }
  }
  return [sent, read].flatMap((side) => side.slice(-PER_SIDE).flatMap(([id = "", reader], i) => {
    const record = state.records.get(id);
    const wire = record && wireOf(scene, reader ?? record.producer, record.partition);
    if (!wire) return [];
    const [[x, y], [toX, toY]] = [along(wire, 0), along(wire, 1)];
    const tint = partitionTint(cast.partitions.indexOf(record.partition));
    return h("span", { class: "pill", vars: { x: `${x}px`, y: `${y}px`, dx: `${toX - x}px`,
      dy: `${toY - y}px`, tint: `var(--${tint})`,
      delay: `${i * STAGGER_MS}ms` } }, hasNames && fit(record.name, 48));
  }));
}

export class Pills {
  constructor() {
    /** @private @type {Child} */
    this.wave = null;
    /** @private */
    this.last = { count: 0, atMs: -Infinity };
  }

  /**
   * @param {Scene} scene
   * @param {boolean} isMoving
   */
  view(scene, isMoving) {
    const { count } = scene;
    const atMs = performance.now();
    if (!isMoving || count < this.last.count) {
      this.wave = null;
      this.last = { count, atMs: -Infinity };
    }
    const pills = atMs - this.last.atMs < WAVE_MS ? [] : pillsOf(scene, this.last.count);
    if (pills.length > 0) {
      this.wave = h("div", { key: count }, pills);
      this.last = { count, atMs };
    }
    return h("div", { "class": "pills", "aria-hidden": true }, this.wave);
  }
}
