// Reads a frame of the stage, as h() describes it, back into boxes.

import assert from "node:assert/strict";

import { lazyExtras } from "../../ui/stage/lazy-extras.js";
import { measure } from "../../ui/stage/text.js";

await lazyExtras.load();

const LISTS = Object.entries({ actor: "actors", chip: "chips", copy: "copies", gap: "gaps",
  group: "groups", "key-event": "rings", said: "said", replica: "tiles", event: "marked" });

function boxOf({ tag, props, children }) {
  if (tag === "rect") return { x: props.x, y: props.y, w: props.width, h: props.height };
  if (tag !== "text") {
    return Object.fromEntries(Object.entries(props.vars ?? {})
      .map(([name, n]) => [name, parseFloat(n)]));
  }
  const size = props["font-size"];
  const w = props.textLength ?? measure(children[0], size, props["font-weight"]);
  const shift = { start: 0, middle: w / 2, end: w }[props["text-anchor"]];
  return { x: props.x - shift, y: props.y - size * 0.86, w, h: size };
}

/**
 * Returns the frame's texts, buttons, arrows and marked groups. A group's box is its first
 * rectangle, and `within` has the data attributes of all that encloses a shape.
 */
export function readScene(root) {
  const scene = { texts: [], buttons: [], lines: [], actors: [], chips: [], copies: [], gaps: [],
    groups: [], rings: [], said: [], tiles: [], marked: [], sliders: [] };
  const first = (node) => node.tag === "rect" ? node : node.children?.map(first).find(Boolean);
  const visit = (node, outer) => {
    if (typeof node === "string") return;
    const { tag, props, children } = node;
    let within = outer;
    for (const name in props) {
      if (name.startsWith("data-")) within = { ...within, [name.slice(5)]: props[name] };
    }
    if (tag === "button") {
      scene.buttons.push({ ...boxOf(node), ...props, name: props["aria-label"] });
      return;
    }
    if (props.class === "rate-slider") {
      const input = children.at(-1).props;
      scene.sliders.push({ ...boxOf(node), ...input, name: input["aria-label"] });
    }
    if (tag === "text" && children[0] !== "") {
      scene.texts.push({ ...boxOf(node), name: children[0], size: props["font-size"], within });
    } else if (tag === "polyline" && (within.wire || within.message)) {
      const points = props.points.split(" ").map((point) => point.split(",").map(Number));
      scene.lines.push({ points, within });
    }
    for (const [name, list] of within === outer ? [] : LISTS) {
      const value = props[`data-${name}`];
      if (value) scene[list].push({ ...boxOf(first(node)), name: `${name} ${value}`, within });
    }
    for (const child of children) visit(child, within);
    if (props.moveTo && within.message) {
      const chip = scene.chips.at(-1);
      chip.x += props.moveTo[0];
      chip.y += props.moveTo[1];
    }
  };
  visit(root, {});
  return scene;
}

/** Returns how far apart two boxes are; negative if they overlap. */
export const gap = (a, b) =>
  Math.max(a.x - b.x - b.w, b.x - a.x - a.w, a.y - b.y - b.h, b.y - a.y - a.h);

/** Rounding and the width of an outline. */
export const SLACK = 0.6;

export const contains = (outer, inner) => inner.x >= outer.x - SLACK && inner.y >= outer.y - SLACK
  && inner.x + inner.w <= outer.x + outer.w + SLACK
  && inner.y + inner.h <= outer.y + outer.h + SLACK;

export function apart(some, others = some) {
  for (const a of some) {
    for (const b of others) {
      if (a !== b && gap(a, b) < -SLACK) assert.fail(`"${a.name}" overlaps "${b.name}"`);
    }
  }
}
