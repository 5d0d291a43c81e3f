// A long log as one bar at the foot of the stage: the part in view, and how far a consumer has got.

import { h } from "../base/dom.js";
import { flagsOf, lineUp, positionFlag } from "./flags.js";
import { clamp, rightOf } from "./geometry.js";
import { flag } from "./marks.js";
import { label, rect } from "./shapes.js";
import { measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Flag } from "./flags.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

export const OVERVIEW_HEIGHT = 64;

/**
 * Counts the offsets from a consumer's position to the high watermark.
 * @type {(state: State, assignment: StoryTables["assignments"]) => number}
 */
export function unreadOf({ replicas, partitions }, { partition, position }) {
  const { logStart = 0, highWatermark = 0 } = [...replicas.values()].find((each) =>
    each.partition === partition && each.actor === partitions.get(partition)?.leader) ?? {};
  return Math.max(Number(highWatermark) - Math.max(Number(position), Number(logStart)), 0);
}

/**
 * Returns the spans of a partition's offsets whose records were processed more than once.
 * @param {State} state
 * @param {string} partition
 */
function repeatedSpans({ reads, records }, partition) {
  const offsets = [...reads.values()]
    .filter((read) => read.repeated && !read.replayed)
    .filter(({ record }) => records.get(record)?.partition === partition)
    .map(({ offset }) => Number(offset)).sort((a, b) => a - b);
  /** @type {[number, number][]} */
  const spans = [];
  for (const offset of offsets) {
    const last = spans.at(-1);
    if (last && offset <= last[1]) last[1] = offset + 1;
    else spans.push([offset, offset + 1]);
  }
  return spans;
}

/**
 * Draws a bar for the offsets from 0 to the end, with flags under it. Spans are [from, to).
 * @param {{ end: number, kept: number[], unread: number[], shown: number[], flags: Flag[],
 *   repeated: number[][] }} spec
 * @param {Box} bar
 */
export function overviewBar({ end, kept, unread, shown, repeated, flags }, bar) {
  const xOf = (/** @type {number} */ offset) => bar.x + bar.w * clamp(offset / (end || 1), 0, 1);
  const span = (/** @type {number[]} */ [from = 0, to = 0]) =>
    ({ ...bar, x: xOf(from), w: xOf(to) - xOf(from) });
  const frame = span(shown);
  const drawn = lineUp(flags, (offset) => ({ x: xOf(offset), side: 0 }), bar.x, rightOf(bar))
    .map((each) => flag(each, { ...each, foot: bar.y, y: bar.y + bar.h + 13 }));
  return [rect(span(kept), 2, "wash"), rect(span(unread), 2, "tint-0"),
    repeated.map((each) => rect({ ...span(each), y: bar.y + 3, h: bar.h - 6 }, 0, "differs")),
    rect(bar, 2, "none", "line"),
    rect({ x: frame.x - 2, y: bar.y - 3, w: frame.w + 4, h: bar.h + 6 }, 3, "none", "ink",
      { "stroke-width": 2 }),
    drawn.map(({ pole }) => pole), drawn.map(({ banner }) => banner)];
}

/**
 * Draws the partition that was active last, with the consumer that was.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} box
 */
export function overviewView(t, moment, box) {
  const { state, cast, columns: { shown }, log, place } = moment;
  if (!log) return null;
  const { partition, logStart, logEnd, highWatermark } = log.replica;
  const bar = { x: box.x + 10, y: box.y + 23, w: box.w - 20, h: 10 };
  const end = `${t("stage.bound.end.long")} ${logEnd}`;
  const max = bar.w - measure(end, 12, 400) - 10;
  const n = place ? unreadOf(state, place) : 0;
  const [whole, short] = cast.partitions.length > 1
    ? [t("stage.overview.of", { partition }), cast.labelOf(partition)] : [t("stage.overview"), ""];
  const unread = place
    && t("stage.overview.unread", { n, name: cast.fit(cast.nameOf(place.actor), max / 2) });
  const titles = [whole, short].map((each) => [each, unread].filter(Boolean).join(" · "));
  const commits = flagsOf(t, moment, log).filter(({ isAbove }) => !isAbove);
  return h("g", { "data-overview": partition }, rect(box, 10, "sheet", "hair"),
    label(titles, bar.x, box.y + 11, { weight: 600, anchor: "start", max }),
    label(end, rightOf(bar), box.y + 11, { colour: "soft", anchor: "end" }),
    overviewBar({ end: Number(logEnd), kept: [logStart, logEnd].map(Number),
      unread: [Number(highWatermark) - n, Number(highWatermark)],
      repeated: moment.isExcerpt ? [] : repeatedSpans(state, partition),
      shown: [shown[0]?.from ?? 0, (shown.at(-1)?.to ?? 0) + 1],
      flags: place ? [positionFlag(t, place), ...commits] : commits }, bar));
}
