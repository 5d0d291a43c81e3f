// The middle of the overview: the controller, a column for each broker, a row for each partition.

import { h } from "../../base/dom.js";
import { coordinatorOf } from "../../stage/conditions.js";
import { elbow, middleOf, rightOf } from "../../stage/geometry.js";
import {
  WORDS_FROM, fencedTag, partitionBadge, partitionTag, partitionTint, replicaTile, roleGlyph,
} from "../../stage/replica.js";
import { DASHED, glyph, label, line, rect } from "../../stage/shapes.js";
import { coordinatorTag } from "../../stage/status.js";
import { measure } from "../../stage/text.js";
import { brokerView } from "./broker-card.js";
import { standingOf } from "./words.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Canvas } from "../../stage/canvas.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Scene } from "./overview.js" */

/** @type {(card: Box, row: Box) => Box} */
export function tileOf(card, row) {
  const pad = card.w > 150 || card.w > 136 && row.h > 52 ? 8 : 3;
  return { ...row, x: card.x + pad, w: card.w - 2 * pad };
}

/**
 * Draws the controller with a wire to each broker, which is dashed while no heartbeat crosses it.
 * @type {(scene: Scene, box: Box) => Child}
 */
function controllerView({ t, cast, state, layout }, box) {
  const isUp = state.controllers.get("controller")?.up !== false;
  const [middle, y] = [box.x + box.w / 2, middleOf(box)];
  const links = [...layout.cards].map(([id, card]) => {
    const { up, cutOff, fenced } = state.actors.get(id) ?? {};
    return { id, card, x: card.x + card.w / 2, fenced, isLive: Boolean(isUp && up && !cutOff) };
  }).sort((a, b) => Number(a.isLive) - Number(b.isLive)); // a shared stretch is drawn as live
  const colour = isUp ? "ink" : "cut";
  const room = box.w - (layout.hasControllerMenu ? 44 : 36);
  // The tag sits on the wire if that is long enough, and otherwise on the card's edge.
  const tagY = (/** @type {Box} */ card) => {
    const wire = card.y - box.y - box.h;
    return card.y - (wire > 24 ? wire / 2 : 5);
  };
  return [
    links.map(({ card, x, isLive }) => line(elbow([middle, y], [x, y], [x, card.y]),
      isLive ? "line" : "cut", 1.2, isLive ? {} : DASHED)),
    h("g", { "data-actor": "controller" },
      rect(box, box.h / 2, isUp ? "sheet" : "cut-bg", isUp ? "hair" : "cut", isUp ? {} : DASHED),
      glyph(isUp ? "controller" : "cross", box.x + 16, y, 15, isUp ? "indigo" : "cut"),
      label(t(isUp ? "cluster.overview.controller" : "cluster.overview.controller.down"),
        box.x + 26 + room / 2, y, { size: isUp ? 13 : 12, weight: 700, colour, max: room }),
      layout.hasControllerMenu && glyph("down", rightOf(box) - 11, y, 12, "indigo")),
    links.map(({ id, card, x, fenced }) => fenced
      && fencedTag(t, x, tagY(card), card.w, cast.nameOf(id))),
  ];
}

/** @param {Scene} scene */
function coordinatorView({ t, state, layout }) {
  const id = coordinatorOf(state) ?? "";
  const card = layout.cards.get(id);
  // A fenced broker is about to lose the role, and has another tag in this place.
  if (!card || state.actors.get(id)?.fenced) return null;
  return coordinatorTag(t, [card.x + card.w / 2, card.y - 4], card.w);
}

/** @param {Scene} scene */
export const brokersView = (scene) => h("g", null,
  [...scene.layout.cards].map(([id, card]) => brokerView(scene, id, card)),
  scene.layout.controller && controllerView(scene, scene.layout.controller),
  coordinatorView(scene));

/**
 * Names the glyphs that have no word in their tiles, or else says what a press does.
 * @type {(scene: Scene, box: Box) => Child}
 */
function captionView(scene, box) {
  const { t, state, layout, back, opens } = scene;
  const y = middleOf(box);
  const style = /** @type {const} */ ({ colour: "soft", anchor: "start" });
  const isThin = layout.isThin && !back;
  if (!isThin || [...layout.cards.values()].some((card) => tileOf(card, box).w >= WORDS_FROM.w)) {
    return opens && label(t(isThin ? "cluster.overview.hint.thin" : "cluster.overview.hint"),
      box.x, y, { ...style, max: box.w });
  }
  const roles = new Set([...state.replicas.values()].map((each) => standingOf(scene, each).role));
  let right = rightOf(box);
  return /** @type {const} */ (["zombie", "eligible", "offline", "behind", "in-sync", "leader"])
    .filter((role) => roles.has(role)).map((role) => {
      const word = !layout.isWide && t(`cluster.overview.role.${role}.short`)
        || t(`cluster.overview.role.${role}`);
      const x = right - measure(word, 12, 400) - 17;
      right = x - 12;
      return x >= box.x && [roleGlyph(role, x + 6, y), label(word, x + 17, y, style)];
    });
}

/**
 * Draws the rows. An event changes few of their tiles, so each is kept.
 * @param {Scene} scene
 * @param {Canvas} canvas
 */
export function rowsView(scene, canvas) {
  const { t, cast, state, layout, rows, bands, back, opens, history, scales, count } = scene;
  const isThin = layout.isThin && !back;
  const heads = isThin && bands.map(({ box }) => [
    rect({ ...box, w: layout.tag, h: box.h - 2 }, 7, "sheet",
      opens ? "line" : "hair"),
    opens && glyph("plus", box.x + layout.tag - 10, middleOf(box), 12, "indigo")]);
  const tags = [...rows].map(([id, row]) => {
    const partition = state.partitions.get(id);
    const box = { ...row, w: layout.tag };
    return partition && canvas.keep(`tag ${id}`, [row, partition, opens], () => h("g", null,
      layout.portraits.size > 0
        ? partitionBadge(cast.labelOf(id), box, partition.leaderless)
        : partitionTag(t, cast.fit(cast.labelOf(id), layout.tag - 20), box,
          { isLeaderless: partition.leaderless, opens: opens && !isThin })));
  });
  const newlyLed = history.newlyLedAt(count);
  const tiles = [...state.replicas].map(([id, replica]) => {
    const [card, row] = [layout.cards.get(replica.actor), rows.get(replica.partition)];
    const { role, list } = standingOf(scene, replica);
    const look = { list, start: Number(replica.logStart), capacity: scales.log,
      isNew: role === "leader" && newlyLed.includes(replica.partition),
      tint: partitionTint(cast.partitions.indexOf(replica.partition)) };
    const inputs = [row, role, replica.logEnd, ...Object.values(look)];
    return card && row && canvas.keep(`tile ${id}`, inputs, () =>
      h("g", { "data-replica": id, "data-role": role },
        replicaTile(t, role, Number(replica.logEnd), tileOf(card, row), look)));
  });
  return h("g", null, heads, tags, tiles, layout.caption && captionView(scene, layout.caption));
}
