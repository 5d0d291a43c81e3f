// Room for the panel of bytes, under any layout.

/** @import { Cast } from "../cast.js" */
/** @import { Arranger } from "../layout.js" */

const HEIGHTS = { lookup: 126, sizes: 90, buffer: 72 };

/**
 * Returns 0 if the story needs no panel. Min bytes of 1 gets one only on a quiet stage.
 * @param {Cast} cast
 */
export function panelHeight({ uses, brokers, partitions }) {
  const isQuiet = brokers.length === 1 && partitions.length === 1 && !uses.has("transactions")
    && !uses.has("members");
  return uses.has("lookups") ? HEIGHTS.lookup : uses.has("buffer-panel") ? HEIGHTS.buffer
    : uses.has("fetch-limits") || uses.has("fetches") && isQuiet ? HEIGHTS.sizes : 0;
}

/** @type {(arrange: Arranger) => Arranger} */
export const withPanel = (arrange) => (cast, space) => {
  const h = panelHeight(cast);
  if (h === 0) return arrange(cast, space);
  const margin = space.width < 730 ? 6 : 12;
  const layout = arrange(cast, { ...space, height: space.height - h - margin });
  return { ...layout, height: layout.height + h + margin,
    panel: { x: margin, y: layout.height, w: space.width - 2 * margin, h } };
};
