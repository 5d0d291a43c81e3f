// A log's file drawn to scale: its whole batches, its damaged end, and the bytes that it has lost.

import { h } from "../base/dom.js";
import { middleOf } from "./geometry.js";
import { tintOf } from "./marks.js";
import { DASHED, DOTTED, hatch, label, rect } from "./shapes.js";
import { limitsView } from "./sizes.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Event } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

/** @typedef {"synced" | "cached" | "damaged" | "dropped" | "missing"} Look */
/** @typedef {{ look: Look, from: number, to: number, records: string[] }} Span of bytes */

/** @type {Look[]} the looks that the line under the file names */
const HARMS = ["damaged", "dropped", "missing"];

/**
 * Returns the most bytes that the file has after any of some events.
 * @param {Event[]} events
 */
const peakOf = (events) => events.flatMap(({ changes }) => changes).reduce((peak, change) =>
  change.table === "segments" ? Math.max(peak, change.set?.size ?? 0) : peak, 0);

/**
 * Returns the file's size, and what it has lost since its last append.
 * @param {Event[]} events
 */
function lossesOf(events) {
  let size = 0;
  /** @type {Span[]} */
  let losses = [];
  for (const { kind, changes } of events) {
    if (kind === "append") losses = [];
    const look = kind === "truncate" ? "dropped" : "missing";
    for (const { table, set } of changes) {
      if (table !== "segments" || set?.size === undefined) continue;
      if (set.size < size) losses.push({ look, from: set.size, to: size, records: [] });
      size = set.size;
    }
  }
  return { size, losses };
}

/** @type {(moment: Moment, fileSize: number) => Span[]} */
const batchSpans = ({ state }, fileSize) => [...state.batches].map(([id, { pos, size }]) => {
  const copies = [...state.copies.values()].filter(({ batch }) => batch === id);
  const standing = copies[0]?.standing;
  return { look: standing === "synced" || standing === "cached" ? standing : "damaged",
    from: pos, to: Math.min(pos + size, fileSize), records: copies.map(({ record }) => record) };
});

/** @type {(look: Look, box: Box, tint?: string) => Child} */
function shapeView(look, box, tint = "wash") {
  if (look === "dropped") return [hatch(box), rect(box, 0, "none", "cut")];
  if (look === "missing") return rect(box, 0, "none", "soft", { ...DOTTED, "stroke-width": 1.5 });
  if (look === "damaged") return rect(box, 0, "cut-bg", "cut", { "stroke-width": 2 });
  return rect(box, 4, tint, "soft", look === "cached" ? DASHED : {});
}

/** @type {(moment: Moment, span: Span, box: Box) => Child} */
function spanView({ state, recording }, { look, from, to, records }, box) {
  const names = records.map((id) => state.records.get(id)?.name).join(", ");
  const [x, y, max] = [box.x + box.w / 2, middleOf(box), box.w - 4];
  return h("g", { "data-bytes": look },
    shapeView(look, box, tintOf(recording, records[0])),
    label([names, ""], x, y - 8, { max }),
    label([`${to - from} B`, `${to - from}`, ""], x, names ? y + 8 : y, { weight: 600, max }));
}

/** @type {(t: Translate, spans: Span[], line: Box) => Child} */
function legendView(t, spans, line) {
  const present = HARMS.filter((look) => spans.some((span) => span.look === look));
  const pitch = Math.min(line.w / present.length, 220);
  return present.map((look, i) => {
    const n = spans.filter((span) => span.look === look)
      .reduce((sum, { from, to }) => sum + to - from, 0);
    const x = line.x + i * pitch;
    const style = { colour: look === "missing" ? "soft" : "cut", weight: 600, max: pitch - 22 };
    return [shapeView(look, { ...line, x, w: line.h }),
      label([t(`stage.cut.${look}`, { n }), `${n} B`], x + 17, middleOf(line),
        { ...style, anchor: "start" })];
  });
}

/** @type {(t: Translate, moment: Moment, box: Box) => Child} */
export function cutView(t, moment, box) {
  const { recording, count, cast } = moment;
  const { size, losses } = lossesOf(recording.events.slice(0, count));
  const spans = [...batchSpans(moment, size), ...losses];
  const scale = Math.max(1, ...[recording, ...cast.peers].map(({ events }) => peakOf(events)));
  const bar = { ...box, y: box.y + 28, h: 34 };
  const xOf = (/** @type {number} */ bytes) => bar.x + bar.w * bytes / scale;
  return [
    rect(bar, 4, "floor"),
    spans.map((span) =>
      spanView(moment, span, { ...bar, x: xOf(span.from), w: xOf(span.to) - xOf(span.from) })),
    limitsView([{ at: size, texts: [t("stage.cut.file", { n: size })] }], scale, bar),
    legendView(t, spans, { ...box, y: box.y + 71, h: 12 }),
  ];
}
