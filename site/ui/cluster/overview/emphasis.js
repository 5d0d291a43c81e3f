// What the overview points at: the subject of an event, and the targets of a guess.

import { h } from "../../base/dom.js";
import { around, grow } from "../../stage/geometry.js";
import { flagWidth } from "../../stage/marks.js";
import { DASHED, label, rect } from "../../stage/shapes.js";
import { tileOf } from "./brokers.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Event } from "../../player/recording.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Scene } from "./overview.js" */

/** @type {(scene: Scene, id: string) => Box | undefined} */
const boxOf = ({ layout, members }, id) =>
  layout.cards.get(id) ?? layout.producers.get(id)?.box ?? members.get(id)
    ?? layout.portraits.get(id)?.disc;

/**
 * Returns the replicas whose role an event changes. Without those it is about its clients and its
 * brokers' tiles, or else its partitions.
 * @type {(scene: Scene, event: Event) => Box[]}
 */
function subjectsOf(scene, { kind, from, to, partitions, changes }) {
  const { layout, state, rows } = scene;
  if (kind === "traffic" || kind === "clock") return [];
  if (kind.startsWith("controller-")) return layout.controller ? [layout.controller] : [];
  const own = partitions.flatMap((id) => rows.get(id) ?? []);
  const changed = changes.flatMap(({ table, id, set }) =>
    kind === "isr" && table === "replicas" && set?.role && state.replicas.get(id)?.actor || []);
  const boxes = [...new Set(changed.length > 0 ? changed : [from, to])].flatMap((id) => {
    const card = layout.cards.get(id ?? "");
    return card && partitions.length > 0 ? own.map((row) => tileOf(card, row))
      : boxOf(scene, id ?? "") ?? [];
  });
  return boxes.length > 0 ? boxes : own;
}

/** @type {(scene: Scene, event: Event, isKey: boolean) => Child} */
export const ringsView = (scene, event, isKey) => subjectsOf(scene, event).map((box) =>
  rect(grow(box, 3), 10, "none", "ink", isKey ? { "stroke-width": 2.5, "data-key-event": event.id }
    : { "stroke-width": 1.2, "data-event": event.id }));

/**
 * Returns the box of a partition's row, or of the actor with a name.
 * @type {(scene: Scene, target: string) => Box | undefined}
 */
export const targetOf = (scene, target) => scene.rows.get(target)
  ?? boxOf(scene, [...scene.cast.actors.values()].find(({ name }) => name === target)?.id ?? "");

/**
 * Tags what the reader has guessed, at its foot, where it hides no name.
 * @type {(scene: Scene, target: string) => Child}
 */
export function saidView(scene, target) {
  const box = targetOf(scene, target);
  if (!box) return null;
  const text = scene.t("stage.said");
  const w = flagWidth(text);
  const x = box.x + (scene.rows.has(target) ? w : box.w) / 2;
  const y = Math.min(box.y + box.h + 1, scene.layout.height - 8);
  return h("g", { "data-said": target },
    rect(grow(box, 1), 10, "none", "indigo", { "stroke-width": 1.5, ...DASHED }),
    rect(around([x, y], w, 16), 8, "indigo-bg", "indigo"),
    label(text, x, y, { colour: "indigo", weight: 600 }));
}
