// The longest that a producer's record has waited for its ack, to the scale of a slider's runs.

import { h } from "../base/dom.js";
import { middleOf } from "../stage/geometry.js";
import { tintOf } from "../stage/marks.js";
import { label, rect } from "../stage/shapes.js";

/** @import { State } from "../player/recording.js" */
/** @import { Box } from "../stage/geometry.js" */
/** @import { Moment } from "../stage/moment.js" */
/** @import { Translate } from "../types.js" */

/**
 * @param {State} state
 * @param {string} actor
 */
const longestWait = ({ records }, actor) => [...records]
  .filter(([, { producer, acknowledged }]) => producer === actor && acknowledged)
  .map(([id, { name, timeMs, completedMs = timeMs }]) =>
    ({ id, name, ms: Number(completedMs) - Number(timeMs) }))
  .sort((a, b) => b.ms - a.ms)[0];

/**
 * Returns null without a slider, under load, and before the first ack.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} actor
 * @param {Box} box
 */
export function longestWaitView(t, { state, recording, cast: { peers }, isExcerpt }, actor, box) {
  const wait = peers.length > 0 && !isExcerpt && longestWait(state, actor);
  if (!wait) return null;
  const scale = Math.max(1, wait.ms,
    ...peers.map((peer) => longestWait(peer.stateAt(Infinity), actor)?.ms ?? 0));
  const track = { x: box.x + 6, y: middleOf(box), w: box.w - 12, h: 18 };
  return h("g", { "data-wait": wait.ms },
    label([t("cluster.records.waited", wait), t("cluster.records.waited.short", wait)],
      track.x, track.y - 11, { size: 13, weight: 600, anchor: "start", max: track.w }),
    rect(track, 3, "sheet", "hair"),
    rect({ ...track, w: Math.max(track.w * wait.ms / scale, 2) }, 3, tintOf(recording, wait.id),
      "soft"));
}
