// The age of each record as a bar, against the topic's retention.ms.

import { h } from "../base/dom.js";
import { middleOf } from "./geometry.js";
import { UNITS } from "./lessons.js";
import { tintOf } from "./marks.js";
import { DOTTED, label, rect } from "./shapes.js";
import { limitsView } from "./sizes.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Recording, State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

const NAMES_WIDTH = 52;
const PITCH = 14;

/** @type {(state: State, topic: string) => number} negative if there is no limit */
const retentionOf = ({ topics }, topic) =>
  Number(topics.get(topic)?.settings["retention.ms"] ?? -1);

/** @param {Recording} recording */
const durationOf = ({ startMs, endMs }) => endMs - startMs;

/** @type {(t: Translate, ms: number) => string} in the largest unit that is exact */
function limitText(t, ms) {
  const [unit, size] = UNITS.find(([, each]) => ms % each === 0) ?? [];
  return size ? t(`stage.retention.${unit}`, { n: ms / size }) : `retention.ms=${ms}`;
}

/** @type {(t: Translate, moment: Moment, box: Box) => Child} */
export function agesView(t, { state, recording, count, cast, log }, box) {
  if (!log) return null;
  const { topic } = log.partition;
  const limit = retentionOf(state, topic);
  const scale = Math.max(1, limit, durationOf(recording),
    ...cast.peers.flatMap((peer) => [durationOf(peer), retentionOf(peer.stateAt(0), topic)]));
  const plot = { x: box.x + NAMES_WIDTH, y: box.y + 27, w: box.w - NAMES_WIDTH, h: 4 * PITCH };
  const bars = [...log.copies].map(([offset, { record, batch }]) => {
    const { name = "", timeMs } = state.records.get(record) ?? {};
    const age = recording.msAt(count) - Number(timeMs);
    const w = Math.max(plot.w * Math.min(age / scale, 1), 3);
    const bar = { x: plot.x, y: plot.y + offset * PITCH + 2, w, h: PITCH - 4 };
    return h("g", { "data-age": offset },
      batch ? rect(bar, 2, tintOf(recording, record), "soft")
        : rect(bar, 2, "sheet", "soft", { ...DOTTED, "stroke-width": 1.5 }),
      label(name, box.x, middleOf(bar),
        { anchor: "start", colour: batch ? "ink" : "soft", max: NAMES_WIDTH - 4 }));
  });
  return [
    label(t("stage.retention.age"), box.x, box.y + 13, { anchor: "start", weight: 700 }),
    limit >= 0 && rect({ ...plot, w: plot.w * limit / scale }, 0, "indigo-bg"),
    bars,
    limit >= 0 && limitsView([{ at: limit, texts: [limitText(t, limit)] }], scale, plot),
  ];
}
