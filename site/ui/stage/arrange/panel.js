// Room for the panel of bytes, under any layout.

/** @import { Cast } from "../cast.js" */
/** @import { Arranger } from "../layout.js" */

const HEIGHTS = { lookup: 126, sizes: 90, buffer: 72, strip: 48 };
export const WIDE_FROM = 730;

/**
 * Reports whether the producer's own card has room for its buffer, which then needs no panel.
 * @param {Cast} cast
 */
export const hasPile = ({ uses, brokers, partitions, clients }) =>
  uses.has("buffer-panel") && brokers.length === 1 && partitions.length === 1
  && clients.length === 1 && !["assignments", "members", "transactions", "lookups"]
    .some((name) => uses.has(name));

/**
 * Returns 0 if the story needs no panel. Min bytes of 1 gets one only on a quiet stage.
 * @param {Cast} cast
 */
export function panelHeight(cast) {
  const { uses, brokers, partitions } = cast;
  if (hasPile(cast)) return 0;
  const isQuiet = brokers.length === 1 && partitions.length === 1 && !uses.has("transactions")
    && !uses.has("members");
  return uses.has("lookups") ? HEIGHTS.lookup : uses.has("buffer-panel") ? HEIGHTS.buffer
    : uses.has("fetch-limits") || uses.has("fetches") && isQuiet ? HEIGHTS.sizes : 0;
}

/**
 * Reports whether the buffer is a strip, and the margins are small: several brokers under load
 * share a laptop's window with the charts.
 * @type {(cast: Cast, width: number) => boolean}
 */
export const isTight = (cast, width) =>
  width >= WIDE_FROM && cast.brokers.length > 1 && panelHeight(cast) === HEIGHTS.buffer;

/** @type {(arrange: Arranger) => Arranger} */
export const withPanel = (arrange) => (cast, space) => {
  const h = isTight(cast, space.width) ? HEIGHTS.strip : panelHeight(cast);
  if (h === 0) return arrange(cast, space);
  const margin = space.width < WIDE_FROM || h === HEIGHTS.strip ? 6 : 12;
  const layout = arrange(cast, { ...space, height: space.height - h - margin });
  return { ...layout, height: layout.height + h + margin,
    panel: { x: margin, y: layout.height, w: space.width - 2 * margin, h } };
};
