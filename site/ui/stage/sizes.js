// Batches drawn to scale, against the max bytes and min bytes of a fetch.

import { h } from "../base/dom.js";
import { nextEvent, rowSetBy } from "./ahead.js";
import { lineUp } from "./flags.js";
import { rightOf } from "./geometry.js";
import { flag, tintOf } from "./marks.js";
import { DASHED, label, rect } from "./shapes.js";
import { say, wordsView } from "./status.js";
import { measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Child } from "../base/dom.js" */
/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

/** @typedef {StoryTables["fetches"]} Fetch */
/** @typedef {{ name: string, size: number, tint: string, look: "plain" | "sent" | "left" }} Bar */

/** More batches in a response than this are one bar. */
const MOST = 8;
/** The bytes across the panel: at least, and at most unless the batches fill a quarter of it. */
const SPAN = { least: 220, most: 600 };

/**
 * Returns how many bytes a fetch has, and the sentence about that.
 * @param {Translate} t
 * @param {State} state
 * @param {Fetch} fetch
 */
function verdictOf(t, { waiting }, fetch) {
  const parked = fetch.outcome ? undefined : [...waiting.values()]
    .findLast(({ from, minBytes }) => from === fetch.actor && minBytes === fetch.minBytes);
  const bytes = parked?.bytes ?? fetch.bytes;
  const name = fetch.outcome ?? (parked ? "waiting" : "asked");
  return { bytes, isAsked: name === "asked",
    words: say(t, `stage.sizes.${name}`, "indigo", { ...fetch, bytes }) };
}

/**
 * Draws flags over a box, with their poles through it.
 * @param {{ texts: string[], at: number }[]} limits
 * @param {number} span the value at the box's right edge
 * @param {Box} box
 */
export function limitsView(limits, span, box) {
  const boundary = (/** @type {number} */ at) =>
    ({ x: box.x + box.w * Math.min(at / span, 1), side: at > span ? 1 : 0 });
  /** @type {import("./flags.js").Flag[]} */
  const specs = limits.map(({ texts, at }, i) =>
    ({ id: "", offset: at, texts, side: i ? 1 : -1, isAbove: true, colour: "ink", isSolid: true }));
  const flags = lineUp(specs, boundary, box.x - 2, rightOf(box) + 2)
    .map((each) => flag(each, { ...each, foot: box.y + box.h + 4, y: box.y - 14 }));
  return [flags.map(({ pole }) => pole), flags.map(({ banner }) => banner)];
}

/**
 * Draws bars from the left of a box, under a flag for each limit. The words of a bar keep clear of
 * the limits that cut it.
 * @param {Bar[]} bars
 * @param {{ texts: string[], bytes: number }[]} limits
 * @param {Box} box
 * @param {number} [leastSpan] in bytes
 */
export function barsView(bars, limits, box, leastSpan = 0) {
  const sum = bars.reduce((bytes, { size }) => bytes + size, 0);
  const span = Math.max(sum, SPAN.least, leastSpan,
    ...limits.map(({ bytes }) => Math.min(bytes * 1.1, Math.max(4 * sum, SPAN.most))));
  const xOf = (/** @type {number} */ bytes) => box.x + box.w * Math.min(bytes / span, 1);
  const cuts = limits.map(({ bytes }) => xOf(bytes));
  let end = 0;
  return [
    rect({ x: box.x - 3, y: box.y - 3, w: (cuts.at(-1) ?? rightOf(box) + 3) - box.x + 3,
      h: box.h + 6 }, 4, limits.length > 0 ? "indigo-bg" : "floor"),
    bars.map(({ name, size, tint, look }) => {
      const [from, to] = [xOf(end), xOf(end += size)];
      const edges = [from, ...cuts.filter((x) => from < x && x < to), to];
      const { x = 0, w = 0 } = edges.map((at, i) => ({ x: at, w: (edges[i + 1] ?? at) - at }))
        .sort((a, b) => b.w - a.w)[0] ?? {};
      const text = [`${look === "sent" ? "✓ " : ""}${size} B`, `${size} B`, `${size}`]
        .find((each) => measure(each) <= w - 5);
      return h("g", { "data-bar": look },
        rect({ ...box, x: from + 1, w: Math.max(to - from - 2, 1) }, 4,
          look === "left" ? "none" : tint, "soft", look === "left" ? DASHED : {}),
        text && [label(name, x + w / 2, box.y + 9, { max: w - 5 }),
          label(text, x + w / 2, box.y + box.h - 9, { weight: 600 })]);
    }),
    limitsView(limits.map(({ texts, bytes }) => ({ texts, at: bytes })), span, box),
  ];
}

/** @type {(t: Translate, fetch?: Partial<Fetch>) => { texts: string[], bytes: number }[]} */
export const limitsOf = (t, fetch) => Object.entries({ min: fetch?.minBytes, max: fetch?.maxBytes })
  .flatMap(([name, bytes]) => typeof bytes !== "number" ? []
    : { bytes, texts: [t("stage.sizes.limit", { name, bytes }), `${name} ${bytes}`] });

/**
 * Draws the batches from a fetch's offset on; without a fetch, the newest. During a guess, and
 * before the first with max bytes, the fetch is the coming one.
 * @type {(t: Translate, moment: Moment, box: Box) => Child}
 */
export function sizesView(t, moment, box) {
  const { state, recording, logs, leader, cast } = moment;
  const [next, last] = [nextEvent(moment), state.fetches.get("last")];
  const coming = next?.request === null && rowSetBy(next, "fetches");
  const fetch = coming && (moment.isGuessing || !last && coming.maxBytes) ? coming : last;
  const log = fetch?.replica ?? logs.find(({ row }) => row.broker === leader)?.id;
  const { bytes = 0, isAsked, words } = fetch ? verdictOf(t, state, fetch) : {};
  const batches = [...state.batches].filter(([, { replica, lastOffset }]) =>
    replica === log && Number(lastOffset) >= Number(fetch?.offset ?? 0))
    .sort(([, a], [, b]) => Number(a.baseOffset) - Number(b.baseOffset));
  let sum = 0;
  const had = batches.findIndex(([, { size }]) => (sum += size) === bytes) + 1;
  const look = fetch?.outcome ? "sent" : "plain";
  const copies = [...state.copies.values()];
  /** @type {(some: typeof batches, look: Bar["look"]) => Bar[]} */
  const barsOf = (some, look) => some.map(([id, { size }]) => {
    const records = copies.filter(({ batch }) => batch === id).slice(0, MOST);
    return { size, look, tint: tintOf(recording, records[0]?.record),
      name: records.map(({ record }) => state.records.get(record)?.name).join(", ") };
  });
  const few = box.w < 500 ? 4 : 6;
  /** @type {Bar[]} */
  const whole = [{ name: t("stage.sizes.response"), size: bytes, tint: "wash", look }];
  const bars = !fetch ? barsOf(batches.slice(-few), "plain")
    : bytes > 0 && had === 0 ? whole // the log has lost those batches since
      : [...had > MOST ? whole : barsOf(batches.slice(0, had), look),
        ...barsOf(batches.slice(had, Math.max(had + 1, few)), isAsked ? "plain" : "left")];
  const leastSpan = cast.peers.length > 0 ? Math.min(cast.fetchLimit * 1.25, SPAN.most) : 0;
  return [barsView(bars, limitsOf(t, fetch), { ...box, y: box.y + 28, h: 34 }, leastSpan),
    words ? wordsView(words, box.x, box.y + 77, "start", box.w)
      : label(t("stage.sizes.title"), box.x, box.y + 13, { colour: "soft", anchor: "start" })];
}

/** @type {(t: Translate, state: State) => string[]} */
export const describeFetches = (t, state) => [...state.fetches.values()].map((fetch) =>
  t("stage.say.fetch", { ...fetch, name: state.actors.get(fetch.actor)?.name,
    list: limitsOf(t, fetch).map(({ texts }) => texts[0]).join(", "),
    verdict: verdictOf(t, state, fetch).words.text }));
