// A group's lag as a heap of records for each partition. The stage and the overview both draw it.

import { h } from "../base/dom.js";
import { clamp, middleOf } from "./geometry.js";
import { cellsView, partitionTint } from "./replica.js";
import { label, line, rect } from "./shapes.js";

/** @import { Child } from "../base/dom.js" */
/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Cast } from "./cast.js" */
/** @import { Box } from "./geometry.js" */

/** The layers of a full heap. If the lag needs more, a brick stands for several records. */
const LAYERS = { least: 2, most: 10 };
/** More partitions share one heap. */
const MAX_HEAPS = 3;
const CAPTION_HEIGHT = 18;

/**
 * Returns a heap's bricks. It grows along its right slope, so that no brick ever moves.
 * @param {number} lag
 * @param {number} highest the lag that fills the box
 * @param {Box} box
 */
function bricksOf(lag, highest, box) {
  const layers = clamp(Math.ceil((Math.sqrt(8 * highest + 1) - 1) / 2), LAYERS.least, LAYERS.most);
  const height = box.h / layers;
  const w = Math.min(box.w / layers, 3.5 * height);
  /** @type {Box[]} */
  const bricks = [];
  for (let slope = 0; slope < layers; slope++) {
    for (let layer = 0; layer <= slope; layer++) {
      bricks.push({ x: box.x + (slope - layer / 2) * w, y: box.y + box.h - (layer + 1) * height,
        w: w - 1, h: height - 1 });
    }
  }
  return bricks.slice(0, Math.ceil(Math.max(lag, 0) * Math.min(bricks.length / highest, 1)));
}

/**
 * Draws the lag of the story's first group.
 * @param {Translate} t
 * @param {{ cast: Cast, state: State }} moment
 * @param {number} highest the highest lag of one partition, in this run and its peers
 * @param {Box} panel
 * @returns {Child}
 */
export function lagView(t, { cast, state }, highest, panel) {
  const group = [...cast.groups.keys()].find(Boolean) ?? "";
  const lags = [...state.lags.values()].filter((row) => row.group === group);
  const total = Number(state.groups.get(group)?.lag ?? 0);
  const { length } = cast.partitions;
  const heaps = length === 1 || length > MAX_HEAPS ? [{ name: "", lag: total }]
    : cast.partitions.map((id) => ({ name: cast.labelOf(id),
      lag: Number(lags.find(({ partition }) => partition === id)?.lag ?? 0) }));
  const titleWidth = clamp(panel.w / 4, 92, 170);
  const pitch = (panel.w - titleWidth) / heaps.length;
  return h("g", { "data-panel": "lag" },
    rect(panel, 10, "sheet", "hair", { "stroke-width": 1.3 }),
    label([t("stage.lag", { n: total }), `${total}`], panel.x + 12, middleOf(panel),
      { size: Math.round(titleWidth / 5), weight: 700, anchor: "start", max: titleWidth - 18 }),
    heaps.map(({ name, lag }, i) => {
      const ground = panel.y + panel.h - (name ? CAPTION_HEIGHT : 8);
      const top = panel.y + 5;
      const box = { x: panel.x + titleWidth + i * pitch, y: top, w: pitch - 12, h: ground - top };
      return h("g", { "data-heap": i },
        // In step mode a tint is a key's, and a brick would seem to be one of the records above.
        cellsView(bricksOf(lag, highest * length / heaps.length, box),
          state.controllers.size > 0 ? partitionTint(i) : "hair"),
        line([[box.x, ground], [box.x + box.w, ground]], "line"),
        name && label(`${name}: ${lag}`, box.x, ground + CAPTION_HEIGHT / 2,
          { weight: 600, anchor: "start", max: box.w }));
    }));
}
