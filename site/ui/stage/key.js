// The picture key: each mark, drawn as the stage draws it, with its meaning.

import { h } from "../base/dom.js";
import { verdictsOf } from "./cells.js";
import { chosen, linkView } from "./chain.js";
import { applicationFrame } from "./clients.js";
import { entriesView, outsideBox, transactionEntries } from "./coordinator.js";
import { groupView, tile } from "./groups.js";
import { indexView, spanView } from "./lookup.js";
import { cell, chip, flag, flagWidth } from "./marks.js";
import { overviewBar } from "./overview.js";
import { fencedTag, partitionTag, replicaTile } from "./replica.js";
import { DOTTED, arrow, glyph, label, line, rect } from "./shapes.js";
import { barsView, limitsOf } from "./sizes.js";
import { coordinatorTag, say } from "./status.js";
import { markView } from "./strip.js";
import { assignmentLine } from "./wires.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Tile } from "./groups.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Cell, Chip } from "./marks.js" */
/** @import { Mark } from "./strip.js" */

const [WIDTH, HEIGHT] = [140, 84];
const [X, Y] = [WIDTH / 2, HEIGHT / 2];

/** @type {(spec?: Partial<Cell>) => Child} */
const record = (spec) => cell({ value: "tea", above: "table1", tint: "tint-0", look: "synced",
  ...spec }, { x: X - 35, y: Y - 28, w: 70, h: 52 });

/** Two records, with room for a mark above, between and below them. */
const pair = () => ["tea", "rice"].map((value, i) => cell({ value, tint: `tint-${i}`,
  look: "synced" }, { x: X - 53 + 56 * i, y: Y - 17, w: 50, h: 32 }));

/**
 * @param {string} text
 * @param {string} colour
 * @param {boolean} isSolid
 * @param {number} side
 */
function flagged(text, colour, isSolid, side, isDashed = false) {
  const [x, y] = [X + (side < 0 ? 56 : 28), Y + side * 31];
  const left = Math.max(Math.min(x - flagWidth(text) / (side < 0 ? 1 : 2),
    WIDTH - 1 - flagWidth(text)), 1);
  const { pole, banner } = flag({ text, colour, isSolid, isDashed },
    { x, foot: Y + 14, y, left, hasTip: side > 0 });
  return [pair(), pole, banner];
}

/** @type {(colour: string, mark: string, more: object) => Child} */
const broker = (colour, mark, more) => [
  rect({ x: X - 50, y: Y - 24, w: 100, h: 48 }, 10, colour === "cut" ? "floor" : "sheet", colour,
    { "stroke-width": 2, ...more }),
  glyph("broker", X - 26, Y, 26, colour), label("A", X - 2, Y, { size: 18, weight: 700 }),
  glyph(mark, X + 20, Y - 1, 16, colour, mark === "elect" ? colour : "none"),
];

/**
 * @param {Translate} t
 * @returns {Record<string, Child>}
 */
function consumerMarks(t) {
  const card = { x: 2, y: 8, w: WIDTH - 4, h: HEIGHT - 16 };
  /** @type {(...marks: Mark[]) => Child} */
  const strip = (...marks) => [rect(card, 10, "sheet", "line"),
    marks.map((mark, i) => markView(t, mark, { x: X - 63 + 66 * i, y: 18, w: 60, h: 30 }))];
  const text = t("stage.flag.position", { offset: 1 });
  const { pole, banner } = flag({ text, colour: "indigo", isSolid: true },
    { x: X + 33, foot: 45, y: 62, left: WIDTH - 6 - flagWidth(text), hasTip: true });
  return {
    position: [strip({ kind: "processed" }, { kind: "next" }), pole, banner],
    reads: strip({ kind: "processed" }, { kind: "polled", tint: "tint-1" }),
    redone: strip({ kind: "repeated", times: 2 }, { kind: "again" }),
    replayed: strip({ kind: "replayed", times: 2 }, { kind: "next" }),
    skipped: strip({ kind: "skipped" }, { kind: "dropped" }),
    card: tile({ name: "k1", look: "plain", icon: "consumer", lines: [
      { text, colour: "indigo", isFlag: true }, say(t, "stage.status.processed", "same", { n: 1 }),
    ] }, card),
  };
}

/**
 * @param {Translate} t
 * @returns {Record<string, Child>}
 */
function groupMarks(t) {
  /** @type {(look: Tile["look"], word: string, colour: string) => Child} */
  const member = (look, word, colour) => tile({ name: "k1", look, icon: "consumer",
    lines: [{ text: t(`stage.member.${word}`), colour, isStrong: true }] },
  { x: 2, y: Y - 24, w: WIDTH - 4, h: 48 });
  /** @type {(standing: "owned" | "moving" | "stale") => Child} */
  const assignment = (standing) => [label("P0", 16, Y, { size: 15, weight: 700 }),
    assignmentLine([[30, Y], [WIDTH - 30, Y]], standing),
    label("k1", WIDTH - 16, Y, { size: 15, weight: 700 })];
  return {
    group: groupView(t, "cooks", { state: "PreparingRebalance", generation: 2, lag: 0 },
      { x: 2, y: 8, w: WIDTH - 4, h: HEIGHT - 16 }),
    owned: assignment("owned"),
    moving: assignment("moving"),
    stale: assignment("stale"),
    lag: [label("P0", X, Y - 8, { size: 15, weight: 700 }),
      label(t("stage.lag", { n: 3 }), X, Y + 8, { colour: "soft" })],
    idle: member("idle", "idle", "ink"),
    joining: member("waiting", "waiting", "ink"),
    frozen: member("frozen", "frozen", "indigo"),
    out: member("out", "out.short", "cut"),
    left: member("off", "left", "soft"),
  };
}

/**
 * @param {Translate} t
 * @returns {Record<string, Child>}
 */
function transactionMarks(t) {
  /** @type {(outcome: NonNullable<Cell["outcome"]>) => Child} */
  const ending = (outcome) => record({ above: "till", outcome, verdicts: verdictsOf(t, outcome) });
  const box = { x: 2, y: 8, w: WIDTH - 4, h: HEIGHT - 16 };
  /** @type {(name: string, look: Tile["look"], ...lines: Words[]) => Child} */
  const client = (name, look, ...lines) => tile({ name, look, lines }, box);
  const epoch = { text: t("stage.epoch", { epoch: 0 }), colour: "ink" };
  const open = say(t, "stage.txn.open", "indigo", { n: 1 });
  const [left, right] = [{ ...box, w: box.w / 2 - 5 }, { ...box, x: X + 5, w: box.w / 2 - 5 }];
  return {
    open: ending("open"),
    kept: ending("committed"),
    aborted: ending("aborted"),
    marker: /** @type {const} */ (["commit", "abort"]).map((marker, i) => cell({ marker,
      value: marker, above: "till", tint: "wash", look: "synced" },
    { x: X - 63 + 66 * i, y: Y - 28, w: 60, h: 52 })),
    stable: flagged(["lso", "hw", "end"].map((name) => t(`stage.bound.${name}.short`))
      .join(" = ").concat(" 2"), "ink", true, -1),
    isolation: client("kitchen", "plain", { text: "read_committed", colour: "ink" },
      say(t, "stage.reader.held", "ink"),
      say(t, "stage.reader.dropped", "ink", { records: "tea", n: 1 })),
    transactional: client("till", "plain", epoch, open),
    zombie: client("till", "out", epoch, say(t, "stage.txn.zombie", "cut"), open),
    state: [rect({ ...box, y: 2, h: HEIGHT - 4 }, 10, "sheet", "line"),
      entriesView(transactionEntries(t, "till", { state: "PrepareCommit", epoch: 1,
        partitions: ["orders-0", "bills-0"], marked: ["orders-0"], offsets: "none" }),
      { x: 10, y: 6, w: WIDTH - 20, h: HEIGHT })],
    pending: flagged(t("stage.flag.pending", { offset: 1 }), "indigo", false, 1, true),
    held: [line([[8, Y - 20], [WIDTH - 8, Y - 20]], "line"),
      line([[X, Y - 20], [X, Y + 6]], "differs"),
      chip({ kind: "held", label: t("stage.held", { label: "tea" }) }, X, Y + 6, 12)],
    application: [tile({ name: "biller", look: "plain", lines: [], corner: "consumer" }, left),
      tile({ name: "biller", look: "plain", lines: [], corner: "producer" }, right),
      applicationFrame(left, right)],
    outside: outsideBox(t, [false, true].map((repeated) =>
      ({ name: "SMS", label: "SMS tea", tint: "tint-0", repeated })), { ...box, y: 6, h: 72 }),
  };
}

/**
 * @param {Translate} t
 * @returns {Record<string, Child>}
 */
function numberMarks(t) {
  const box = { x: 4, y: 36, w: WIDTH - 8, h: 34 };
  const tea = { name: "tea", size: 100, tint: "tint-0" };
  return {
    hash: [{ text: "table1", fill: "tint-0", stroke: "soft" },
      { text: "hash mod 3", fill: "floor" }, chosen("P0")].map((link, i) => [
      linkView(link, { x: X - 48, y: 1 + 31 * i, w: 96, h: 20 }),
      i > 0 && arrow([[X, 31 * i - 9], [X, 31 * i]], "line")]),
    most: barsView([{ ...tea, look: "sent" }, { ...tea, name: "rice", size: 120, look: "left" }],
      limitsOf(t, { maxBytes: 190 }), box),
    least: barsView([{ ...tea, look: "plain" }], limitsOf(t, { minBytes: 200 }), box),
    index: [indexView([{ offset: 2, pos: 144 }], 0, () => X, { ...box, y: 8, h: 42 }),
      /** @type {const} */ (["unread", "unread", "scanned", "found"]).map((look, i) =>
        spanView(look, [`${i}`], { x: 5 + 33 * i, y: 50, w: 31, h: 22 }))],
  };
}

/**
 * @param {Translate} t
 * @returns {Record<string, Child>}
 */
function clusterMarks(t) {
  const box = { x: 2, y: Y - 22, w: WIDTH - 4, h: 44 };
  /** @type {(name: string, icon: string, words: Words) => Child} */
  const hindered = (name, icon, words) => tile({ name, icon, look: "plain", lines: [words] }, box);
  return {
    leading: replicaTile(t, "leader", 24, box),
    following: replicaTile(t, "in-sync", 24, box),
    behind: replicaTile(t, "behind", 10, box),
    eligible: replicaTile(t, "eligible", 24, box),
    replaced: replicaTile(t, "zombie", 31, box),
    offline: replicaTile(t, "offline", 10, box),
    leaderless: partitionTag(t, "P0", { ...box, x: X - 35, w: 70 }, { isLeaderless: true }),
    fenced: fencedTag(t, X, Y, WIDTH),
    coordinating: coordinatorTag(t, [X, Y], WIDTH),
    slow: hindered("C", "clock", say(t, "stage.status.slow", "differs", { seconds: 5 })),
    stuck: hindered("k1", "consumer", say(t, "stage.status.stuck", "differs", { record: "tea" })),
    searching: hindered("k1", "consumer", say(t, "stage.status.no-coordinator", "differs")),
  };
}

/**
 * Returns the drawings by group and name.
 * @param {Translate} t
 * @returns {Record<string, Record<string, Child>>}
 */
function marks(t) {
  /** @type {(kind: Chip["kind"], text: string) => Child} */
  const message = (kind, text) => chip({ kind, label: text, tint: "tint-0" }, X, Y);
  /** @type {[number, number][]} */
  const wire = [[16, Y], [WIDTH - 16, Y]];
  return {
    records: {
      record: record({ look: "plain" }),
      disk: record(),
      cache: record({ look: "cached", word: t("stage.cell.cached") }),
      uncommitted: record({ isHollow: true }),
      duplicate: record({ isDuplicate: true, word: t("stage.cell.duplicate") }),
      resent: record({ isDuplicate: true, word: t("stage.cell.resent") }),
      lost: record({ look: "lost", word: t("stage.cell.lost") }),
      torn: record({ look: "damaged", word: t("stage.cell.torn") }),
      removed: record({ look: "ghost", word: t("stage.cell.compacted") }),
      above: record({ above: "seq 4" }),
      selected: [record(), rect({ x: X - 37, y: Y - 32, w: 74, h: 58 }, 8, "none", "ink",
        { "stroke-width": 3 })],
    },
    log: {
      watermark: flagged(t("stage.flag.watermark", { offset: 2 }), "ink", true, -1),
      follower: flagged(t("stage.flag.watermark", { offset: 2 }), "soft", false, -1),
      committed: flagged(t("stage.flag.committed", { offset: 1 }), "indigo", false, 1),
      overview: overviewBar({ end: 100, kept: [0, 100], unread: [30, 100], shown: [85, 100],
        repeated: [[15, 30]],
        flags: [{ id: "", offset: 30, texts: [t("stage.flag.position", { offset: 30 })], side: 0,
          isAbove: false, colour: "indigo", isSolid: true }] },
      { x: 4, y: Y - 16, w: WIDTH - 8, h: 10 }),
      batch: [pair(), line([[X - 50, Y - 21], [X - 50, Y - 24], [X + 50, Y - 24], [X + 50, Y - 21]],
        "line")],
      segment: [pair(), line([[X, Y - 36], [X, Y + 21]], "soft", 2), label(
        t("stage.segment.short", { offset: 1 }), X + 5, Y - 30,
        { colour: "soft", weight: 600, anchor: "start" })],
      window: [rect({ x: X - 57, y: Y - 22, w: 114, h: 44 }, 8, "indigo-bg", "indigo"), pair()],
    },
    consumers: consumerMarks(t),
    messages: {
      data: message("data", "tea"),
      request: message("request", "fetch 2"),
      waiting: message("waiting", t("stage.waits", { what: "tea" })),
      ok: message("ok", "ack"),
      error: message("error", t("key.error.example")),
      dropped: message("dropped", t("stage.dropped", { label: "ack" })),
      fault: message("fault", t("stage.status.off")),
    },
    actors: {
      leader: broker("indigo", "elect", {}),
      off: broker("cut", "cross", { "stroke-dasharray": "6 4" }),
      coordinator: [rect({ x: X - 62, y: Y - 14, w: 124, h: 28 }, 8, "sheet", "line"),
        glyph("coordinator", X - 45, Y, 18, "indigo"),
        label(t("stage.role.coordinator"), X + 10, Y, { weight: 700 })],
      isolated: [line(wire, "line"), rect({ x: X - 11, y: Y - 4, w: 22, h: 8 }, 0, "sheet"),
        glyph("cross", X, Y, 15, "differs")],
      unanswered: line(wire, "line", 1.5, DOTTED),
    },
    cluster: clusterMarks(t),
    groups: groupMarks(t),
    transactions: transactionMarks(t),
    numbers: numberMarks(t),
  };
}

/** @param {Translate} t */
export const keyView = (t) => Object.entries(marks(t)).map(([group, drawings]) =>
  h("section", { "class": "key scene", "aria-label": t(`key.${group}`) },
    h("p", { "aria-hidden": true }, t(`key.${group}`)),
    h("ul", null, Object.entries(drawings).map(([name, drawing]) => h("li", null,
      h("svg", { "width": WIDTH, "height": HEIGHT, "aria-hidden": true }, drawing),
      h("b", null, t(`key.${name}.name`)), h("span", null, t(`key.${name}.meaning`)))))));
