// A few of the records that were just acknowledged or processed, travelling along their wires.
// The browser moves them, so no script runs between two drawings.

import { h } from "../../base/dom.js";
import { along } from "../../stage/geometry.js";
import { partitionTint } from "../../stage/replica.js";
import { fit } from "../../stage/text.js";
import { wireOf } from "./clients.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Point } from "../../stage/geometry.js" */
/** @import { Scene } from "./overview.js" */

/** A wave of pills has arrived after this time. Each is a layer, so there is one wave at most. */
const WAVE_MS = 900;
/** A moving pill makes every frame slower, so it sets off once the new second has been drawn. */
const DELAY_MS = 150;
const TRIP_MS = 500;
/** The parts of a wire's length at which a pill has a keyframe. */
const STOPS = [0, 0.15, 0.4, 0.6, 0.85, 1];
const PER_SIDE = 3;
/** After a jump, only the newest events count. */
const MAX_EVENTS = 20;

/**
 * Moves a pill along a wire, and then hides it, which frees its layer.
 * @param {HTMLElement} pill
 * @param {Point[]} wire
 */
function travel(pill, wire) {
  const keyframes = STOPS.map((offset) => {
    const [x, y] = along(wire, offset);
    return { offset, transform: `translate(${x}px, ${y}px)` };
  });
  window.setTimeout(() => {
    pill.hidden = false;
    pill.animate(keyframes, { duration: TRIP_MS, fill: "forwards" }).onfinish = () => {
      pill.hidden = true;
    };
  }, DELAY_MS);
}

/**
 * Draws pills for the events from one count up to the scene's.
 * @param {Scene} scene
 * @param {number} from
 */
function pillsOf(scene, from) {
  const { recording, cast, state, count, layout } = scene;
  // A load's records have only numbers, and a lesson's wires have no room for a name.
  const hasNames = !cast.uses.has("load") && layout.portraits.size === 0;
  const [sent, read] = /** @type {[string[][], string[][]]} */ ([[], []]);
  for (const { changes } of recording.events.slice(Math.max(from, count - MAX_EVENTS), count)) {
    for (const { table, id, set } of changes) {
      if (table === "records" && set?.acknowledged) sent.push([id]);
      const row = table === "reads" && set?.processed && state.reads.get(id);
      if (row) read.push([row.record, row.actor]);
    }
  }
  return [sent, read].flatMap((side) => side.slice(-PER_SIDE).flatMap(([id = "", reader]) => {
    const record = state.records.get(id);
    const wire = record && wireOf(scene, reader ?? record.producer, record.partition);
    if (!wire) return [];
    const tint = partitionTint(cast.partitions.indexOf(record.partition));
    const mount = (/** @type {HTMLElement} */ pill) => travel(pill, wire);
    return h("span", { class: "pill", hidden: true, vars: { tint: `var(--${tint})` }, mount },
      hasNames && fit(record.name, 48));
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
