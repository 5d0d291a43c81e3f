// A segment drawn to scale under its index, with the jump and the scan of a lookup.

import { h } from "../base/dom.js";
import { elbow, overlap, rightOf } from "./geometry.js";
import { DASHED, arrow, label, line, rect } from "./shapes.js";
import { say, wordsView } from "./status.js";
import { measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Child } from "../base/dom.js" */
/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */

/** @typedef {StoryTables["lookups"]} Lookup */

const NAMES = 42;
/** Narrower batches merge with their like, and closer entries share a pointer. */
const LEAST = 6;
/** @satisfies {Record<string, [fill: string, outline: string, text: string]>} */
const LOOKS = { unread: ["floor", "hair", "soft"], scanned: ["indigo-bg", "indigo", "indigo"],
  found: ["same", "same", "sheet"] };

/** @type {(look: keyof typeof LOOKS, texts: string[], box: Box) => Child} */
export function spanView(look, texts, box) {
  const [fill, outline, colour] = LOOKS[look];
  const text = texts.map((each) => look === "found" ? `✓ ${each}` : each).concat(texts)
    .find((each) => measure(each) <= box.w - 3);
  return h("g", { "data-span": look }, rect(box, 3, fill, outline), text && label(text,
    box.x + box.w / 2, box.y + box.h / 2, { colour, weight: look === "unread" ? 400 : 600 }));
}

/**
 * Draws the entries over the bytes that they point at. The chosen one gets its room first.
 * @param {Lookup["entries"]} entries
 * @param {number | null} chosen
 * @param {(pos: number) => number} xOf
 * @param {Box} box its foot is the top of the segment
 */
export function indexView(entries, chosen, xOf, box) {
  /** @type {Box[]} */
  const taken = [];
  const first = entries[chosen ?? -1];
  const places = new Set();
  return [...first ? [first] : [], ...entries].map((entry) => {
    const x = xOf(entry.pos);
    if (places.size === places.add(Math.round(x / LEAST)).size) return null;
    const texts = [`offset ${entry.offset}`, `byte ${entry.pos}`];
    const w = Math.max(...texts.map((text) => measure(text, 12, 400))) + 8;
    const tag = [w / 2, 6, w - 6].map((shift) => ({ ...box, x: x - shift, w, h: 31 }))
      .find((each) => each.x >= box.x && rightOf(each) <= rightOf(box) + 8
        && !taken.some((other) => overlap(each, other)));
    if (tag) taken.push(tag);
    const [fill, outline, colour] = entry === first ? ["indigo", "indigo", "sheet"]
      : ["sheet", "line", "ink"];
    return !tag ? line([[x, box.y + box.h - 6], [x, box.y + box.h]], outline)
      : h("g", { "data-entry": entry === first ? "chosen" : "other" },
        arrow([[x, box.y + 30], [x, box.y + box.h]], outline),
        rect(tag, 4, fill, outline),
        texts.map((text, i) => label(text, tag.x + w / 2, box.y + 8.5 + 13 * i, { colour })));
  });
}

/**
 * Draws the jump from the segment's start, and the scan from there, each with its words.
 * @type {(t: Translate, lookup: Lookup, strip: Box, from: number, to: number) => Child}
 */
function pathView(t, lookup, strip, from, to) {
  const [top, y] = [strip.y + strip.h + 2, strip.y + strip.h + 14];
  let right = rightOf(strip) + 6;
  /** @type {(text: string, middle: number) => Child} from right to left */
  const caption = (text, middle) => {
    const w = measure(text) + 8;
    right = Math.min(middle - w / 2, right - w);
    return label(text, right + w / 2, y + 10, { colour: "indigo", weight: 600 });
  };
  const entry = lookup.entries[lookup.entry ?? -1];
  const n = lookup.scanned.length;
  return [
    arrow([[from + 6, y - 5], [Math.max(to, from + 15), y - 5]], "indigo", 2),
    caption(t(n > 1 ? "stage.index.scan" : "stage.index.scan.one", { n }),
      Math.max((from + to) / 2, strip.x + (entry ? 130 : 30))),
    entry && [
      line(elbow([strip.x, top], [strip.x, y], [from, y], [from, top]), "indigo", 2, DASHED),
      arrow([[from, top + 8], [from, top - 1]], "indigo"),
      caption(t("stage.index.jump", entry), Math.max((strip.x + from) / 2, strip.x + 10))],
  ];
}

/**
 * @param {Translate} t
 * @param {State} state
 * @param {Lookup} lookup
 * @param {boolean} isDone or else only the index and the segment show
 * @param {Box} box
 */
export function lookupView(t, { batches, segments }, lookup, isDone, box) {
  const { entries, entry, segmentBytes, bytesRead } = lookup;
  const strip = { x: box.x + NAMES, y: box.y + 67, w: box.w - NAMES, h: 22 };
  const xOf = (/** @type {number} */ pos) => strip.x + strip.w * pos / segmentBytes;
  const scanned = new Set(isDone ? lookup.scanned : []);
  const own = [...batches].filter(([, { segment }]) => segment === lookup.segment)
    .sort(([, a], [, b]) => a.pos - b.pos);
  /** @type {{ look: keyof typeof LOOKS, x: number, end: number, offsets: unknown[] }[]} */
  const spans = [];
  for (const [id, { pos, size, baseOffset, lastOffset }] of own) {
    const look = !scanned.has(id) ? "unread" : id === lookup.found ? "found" : "scanned";
    const last = spans.at(-1)?.look === look && own.length * 3 * LEAST > strip.w
      ? spans.pop() : null;
    spans.push({ look, x: last?.x ?? xOf(pos), end: xOf(pos + size),
      offsets: [last?.offsets[0] ?? baseOffset, lastOffset] });
  }
  const { x = 0, end = 0 } = spans.find(({ look }) => look === "found") ?? {};
  const title = t("stage.segment", { offset: segments.get(lookup.segment)?.baseOffset })
    + ` · ${segmentBytes} B`;
  const meter = { x: rightOf(box) - box.w / 8, y: box.y + 8, w: box.w / 8, h: 10 };
  const name = { colour: "soft", anchor: /** @type {const} */ ("start") };
  return [
    label(title, box.x, box.y + 13, { weight: 700, anchor: "start" }),
    label(".index", box.x - 3, box.y + 41, name), label(".log", box.x - 3, strip.y + 11, name),
    entries.length === 0 && label(t("stage.index.empty"), strip.x + 6, box.y + 41, name),
    indexView(entries, isDone ? entry : null, xOf, { ...strip, y: box.y + 25, h: 42 }),
    spans.map((span) => {
      const range = [...new Set(span.offsets)].join("–");
      return spanView(span.look, [...strip.w > 84 * own.length ? [`offset ${range}`] : [], range],
        { ...strip, x: span.x + 1, w: Math.max(span.end - span.x - 2, 2) });
    }),
    isDone && [pathView(t, lookup, strip, xOf(entries[entry ?? -1]?.pos ?? 0), (x + end) / 2),
      wordsView(say(t, "stage.index.read", "indigo", lookup), meter.x - 6, box.y + 13, "end",
        meter.x - box.x - measure(title, 12, 700) - 12),
      rect(meter, 3, "sheet", "indigo"),
      rect({ ...meter, w: meter.w * Math.min(bytesRead / segmentBytes, 1) }, 3, "indigo"),
    ],
  ];
}

/** @type {(t: Translate, state: State) => string[]} */
export const describeLookups = (t, { lookups }) => [...lookups.values()].slice(-1).map((lookup) => {
  const entry = lookup.entries[lookup.entry ?? -1];
  return t("stage.say.lookup", { ...lookup, entries: lookup.entries.length,
    start: t(entry ? "stage.say.lookup.entry" : "stage.say.lookup.start", entry),
    n: lookup.scanned.length });
});
