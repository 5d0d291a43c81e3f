// Room for the panel at the foot of the stage, under any layout.

/** @import { Cast } from "../cast.js" */
/** @import { Arranger } from "../layout.js" */

const HEIGHTS = { lookup: 126, sizes: 90, cut: 90, ages: 90, buffer: 72, strip: 48 };
/** The most records for which a panel has room. */
const [MAX_AGES, MAX_CUT] = [4, 12];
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
 * Returns what a story's panel shows, or null. Min bytes of 1 gets one only on a quiet stage.
 * @param {Cast} cast
 */
export function panelOf(cast) {
  const { uses, brokers, partitions, peers, extent } = cast;
  if (uses.has("lag-pile")) return "lag";
  if (hasPile(cast)) return null;
  if (uses.has("lookups")) return "lookup";
  if (uses.has("buffer-panel")) return "buffer";
  const isQuiet = brokers.length === 1 && partitions.length === 1 && !uses.has("transactions")
    && !uses.has("members");
  if (uses.has("fetch-limits") || uses.has("fetches") && isQuiet) return "sizes";
  if (!isQuiet || !uses.has("lesson") || uses.has("assignments")) return null;
  if (uses.has("delete") && uses.has("clock") && extent <= MAX_AGES) return "ages";
  // A slider over a power cut may tear nothing at either of its ends.
  const isCut = uses.has("torn") || uses.has("corrupt") || uses.has("crash") && peers.length > 0;
  const isOneFile = !uses.has("roll") && !uses.has("setup");
  return isCut && isOneFile && !uses.has("batch-bytes") && extent <= MAX_CUT ? "cut" : null;
}

/** @param {number} width */
export const lagHeight = (width) => width < WIDE_FROM ? 76 : 100;

/**
 * Reports whether the buffer is a strip, and the margins are small: several brokers under load
 * share a laptop's window with the charts.
 * @type {(cast: Cast, width: number) => boolean}
 */
export const isTight = (cast, width) =>
  width >= WIDE_FROM && cast.brokers.length > 1 && panelOf(cast) === "buffer";

/** @type {(arrange: Arranger) => Arranger} */
export const withPanel = (arrange) => (cast, space) => {
  const name = isTight(cast, space.width) ? "strip" : panelOf(cast);
  if (!name) return arrange(cast, space);
  const h = name === "lag" ? lagHeight(space.width) : HEIGHTS[name];
  const margin = space.width < WIDE_FROM || h === HEIGHTS.strip ? 6 : 12;
  const layout = arrange(cast, { ...space, height: space.height - h - margin });
  return { ...layout, height: layout.height + h + margin, panelName: name,
    panel: { x: margin, y: layout.height, w: space.width - 2 * margin, h } };
};
