// Draws what the coordinator knows, and what happened outside Kafka.

import { h } from "../base/dom.js";
import { hostedCoordinator } from "./conditions.js";
import { around, middleOf, rightOf } from "./geometry.js";
import { generationText, stateChip } from "./groups.js";
import { chip, chipWidth, fitChip, octagon, tintOf } from "./marks.js";
import { glyph, label, line, rect } from "./shapes.js";
import { measure } from "./text.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Chip } from "./marks.js" */
/** @import { Moment } from "./moment.js" */

/** @typedef {StoryTables["transactions"]} Transaction */
/** @typedef {{ w: number, h: number, draw: (box: Box) => Child }} Entry one line of the card */
/** @typedef {{ props: object, entries: Entry[], isCurrent: boolean }} Block */

/** @type {Record<Transaction["state"], Chip["kind"]>} */
const STATES = { Empty: "note", Ongoing: "open", PrepareCommit: "waiting",
  PrepareAbort: "waiting", CompleteCommit: "ok", CompleteAbort: "note" };
const HEAD = 23;
const LINE = 15;
const RULE = 5;
/** A lower box is a band, in which things stand side by side. */
const BAND_BELOW = 60;
/** More partitions than this are only counted. */
const MAX_LISTED = 3;

/**
 * A line with a text at each end. The right one keeps its room.
 * @param {string} left
 * @param {string} right
 * @returns {Entry}
 */
const ends = (left, right, weight = 400, colour = "ink") => ({
  w: measure(left, 12, weight) + measure(right, 12, 400) + (right ? 6 : 3),
  h: LINE,
  draw: ({ x, y, w }) => [
    label(left, x, y + 7,
      { anchor: "start", weight, colour, max: w - measure(right, 12, 400) - 3 }),
    label(right, x + w, y + 7, { anchor: "end", colour }),
  ],
});

/** @type {(spec: Chip) => Entry} */
const chipped = (spec) => ({ w: measure(spec.label) + 8, h: 23, draw: ({ x, y, w }) => {
  // The state's name matters more than its icon.
  const shown = { ...spec, isTight: chipWidth(spec, 12) > w + 4, room: w };
  return chip(shown, x - 4 + chipWidth(shown, 12) / 2, y + 11, 12);
} });

/**
 * A log that is owed a marker: a dashed outline until it has one.
 * @param {string} name
 * @param {"" | "ok" | "cross"} mark
 * @returns {Entry}
 */
const owed = (name, mark) => ({ w: measure(name, 12, 700) + 19, h: LINE + 1, draw: ({ x, y, w }) =>
  h("g", { "data-owed": name, "data-marked": `${mark !== ""}` },
    octagon(around([x + 7, y + 8], 14, 14), mark ? "ink" : "sheet", "ink",
      mark ? {} : { "stroke-dasharray": "2 2" }),
    mark && glyph(mark, x + 7, y + 8, 10, "sheet"),
    label(name, x + 19, y + 8, { anchor: "start", weight: mark ? 700 : 400, max: w - 19 })) });

/**
 * @param {Translate} t
 * @param {string} id
 * @param {Omit<Transaction, "producer" | "producerId" | "deadlineMs">} transaction
 * @param {Set<string>} [uses] of the cast. A lesson has plain words for Kafka's states
 */
export function transactionEntries(t, id, transaction, uses = new Set(["epochs"])) {
  const { state, epoch, partitions, marked, offsets } = transaction;
  const mark = state.endsWith("Abort") ? "cross" : "ok";
  const [n, all] = [marked.length, partitions.length];
  return [
    ends(id, uses.has("epochs") ? t("stage.epoch", { epoch }) : "", 700),
    chipped({ kind: STATES[state] ?? "note",
      label: uses.has("lesson") ? t(`stage.transaction.${state}`) : state }),
    ...all > MAX_LISTED ? [owed(t("stage.markers", { n, all }), n === all ? mark : "")]
      : partitions.map((name) => owed(name, marked.includes(name) ? mark : "")),
    ...offsets === "none" ? [] : [owed(t("stage.offsets"), offsets === "marked" ? mark : "")],
  ];
}

/**
 * Returns a group's lines: its state if it has members, and its offsets.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} name
 */
function groupEntries(t, { state }, name) {
  const group = state.groups.get(name);
  const offsets = (/** @type {"commits" | "pendingCommits"} */ table) =>
    [...state[table].values()].filter((row) => row.group === name)
      .sort((a, b) => a.partition.localeCompare(b.partition, "en", { numeric: true }))
      .map((row) => row.offset).join(", ");
  const [committed, pending] = [offsets("commits"), offsets("pendingCommits")];
  return [
    ends(group ? name : t("stage.group", { name }),
      group ? generationText(t, group, "short") : "", 700),
    ...group ? [chipped(stateChip(t, group.state))] : [],
    ...committed ? [ends(t("stage.flag.committed", { offset: committed }), "", 400, "indigo")] : [],
    ...pending ? [ends(t("stage.flag.pending", { offset: pending }), "", 700, "indigo")] : [],
  ];
}

/**
 * Draws entries from the top of a box, as many as fit.
 * @param {Entry[]} entries
 * @param {Box} box
 */
export function entriesView(entries, box) {
  let { y } = box;
  return entries.map((entry) => {
    y += entry.h;
    return y <= box.y + box.h && entry.draw({ ...box, y: y - entry.h, h: entry.h });
  });
}

/**
 * Returns the entries of each transaction and each group. If isBrief, a group without members
 * gives way to a transaction, since the flags under the logs show its offsets.
 * @type {(t: Translate, moment: Moment, isBrief: boolean) => Block[]}
 */
function blocksOf(t, moment, isBrief) {
  const { state, event, cast } = moment;
  const actors = [event?.from ?? "", event?.to ?? ""];
  const commits = isBrief && state.transactions.size > 0 ? []
    : [...state.commits.values(), ...state.pendingCommits.values()];
  const groups = new Set([...state.groups.keys(), ...commits.map(({ group }) => group)]);
  return [
    ...[...state.transactions].map(([id, row]) => ({ props: { "data-transaction": id,
      "data-state": row.state }, entries: transactionEntries(t, id, row, cast.uses),
    isCurrent: actors.includes(row.producer) || row.state.startsWith("Prepare") })),
    ...[...groups].map((name) => ({ props: { "data-offsets": name },
      entries: groupEntries(t, moment, name),
      isCurrent: actors.some((id) => state.members.get(id)?.group === name) })),
  ];
}

/** @type {(a: Block, b: Block) => number} */
const currentFirst = (a, b) => Number(b.isCurrent) - Number(a.isCurrent);

/**
 * If the ledger is too full, what concerns the current event comes first.
 * @type {(t: Translate, moment: Moment, up: boolean) => Child}
 */
export function ledgerView(t, moment, up) {
  const isBand = moment.layout.coordinator.h < BAND_BELOW;
  const title = hostedCoordinator(t, moment.state)?.title
    ?? t(up ? "stage.role.coordinator" : "stage.status.off");
  const draw = isBand ? bandView : columnView;
  return draw(title, blocksOf(t, moment, isBand), moment.layout, up);
}

/**
 * Places the blocks' entries from left to right, and starts a new line when one does not fit.
 * @param {Block[]} blocks
 * @param {number} indent of the first line
 * @param {number} width
 */
function wrap(blocks, indent, width) {
  let [end, row] = [indent, 0];
  return blocks.flatMap(({ props, entries }) => entries.map((entry) => {
    if (end + entry.w > width) [end, row] = [0, row + 1];
    const x = end;
    end += entry.w + 7;
    return { props, entry, x, row };
  }));
}

/** @type {(title: string, blocks: Block[], layout: Moment["layout"], up: boolean) => Child} */
function bandView(title, blocks, { coordinator: box }, up) {
  const [left, width] = [box.x + 10, box.w - 22];
  const indent = measure(title, 12, 700) + 34;
  const fits = (/** @type {{ row: number }} */ { row }) => row < 2;
  let placed = wrap(blocks, indent, width);
  if (!placed.every(fits)) placed = wrap([...blocks].sort(currentFirst), indent, width);
  const top = placed.some(({ row }) => row > 0) ? box.y + 13 : middleOf(box);
  const pitch = 21;
  const rule = left + indent - 7;
  return [
    glyph(up ? "coordinator" : "cross", left + 7, top, 16, up ? "indigo" : "cut"),
    label(title, left + 20, top, { weight: 700, anchor: "start", colour: up ? "ink" : "cut" }),
    placed.length > 0 && line([[rule, top - 8], [rule, top + 8]], "line", 1),
    placed.filter(fits).map(({ props, entry, x, row }) => h("g", { ...props, opacity: !up && 0.7 },
      entry.draw({ x: left + x, y: top + row * pitch - Math.floor(entry.h / 2),
        w: Math.min(entry.w, width), h: entry.h }))),
    !placed.every(fits) && label("…", rightOf(box) - 7, top + pitch),
  ];
}

/** @type {typeof bandView} */
function columnView(title, all, { coordinator: box, isCompact }, up) {
  const blocks = all.map((block) =>
    ({ ...block, h: block.entries.reduce((sum, each) => sum + each.h, RULE) }));
  if (blocks.reduce((sum, each) => sum + each.h, HEAD) > box.h) blocks.sort(currentFirst);
  const inset = isCompact ? 6 : 10;
  const foot = box.y + box.h;
  let top = box.y + HEAD;
  const shown = blocks.map((block) => ({ ...block, y: (top += block.h) - block.h }))
    .filter(({ y }) => y + RULE + LINE <= foot);
  const more = shown.length < blocks.length ? ` +${blocks.length - shown.length}` : "";
  const left = box.x + inset + (isCompact && up ? 0 : 20);
  return [
    (!isCompact || !up) && glyph(up ? "coordinator" : "cross", left - 13, box.y + 12, 16,
      up ? "indigo" : "cut"),
    label(title + more, left, box.y + 12,
      { weight: 700, anchor: "start", colour: up ? "ink" : "cut", max: box.x + box.w - left - 2 }),
    shown.map(({ props, entries, y }) => h("g", { ...props, opacity: !up && 0.7 },
      line([[box.x + 1, y], [box.x + box.w - 1, y]], "hair", 1),
      entriesView(entries,
        { x: box.x + inset, y: y + 3, w: box.w - 2 * inset, h: foot - y - 3 })))];
}

/**
 * Draws the newest two effects in a box that no wire reaches.
 * @param {Translate} t
 * @param {{ name: string, label: string, tint: string, repeated: boolean }[]} effects
 * @param {Box} box
 */
export function outsideBox(t, effects, box, isActive = false) {
  const isBand = box.h < BAND_BELOW;
  const w = isBand ? box.w / 3 : box.w;
  /** @type {(i: number) => [number, number]} the middle of the title, and then of each effect */
  const at = (i) => isBand ? [box.x + (i + 0.5) * w, middleOf(box)]
    : [box.x + w / 2, box.y + Math.max(9 + i * 23, 11)];
  const more = effects.length > 2 ? ` +${effects.length - 2}` : "";
  return h("g", { "data-outside": effects.length },
    rect(box, 10, "none", isActive ? "indigo" : "line",
      { "stroke-width": isActive ? 2 : 1.3, "stroke-dasharray": "6 4" }),
    label(t("stage.outside") + more, ...at(0), { weight: 700, max: w - 4 }),
    effects.slice(-2).map((each, i) => chip(fitChip({ kind: each.repeated ? "repeat" : "effect",
      label: each.repeated ? t("stage.effect.again", each) : each.label, tint: each.tint },
    w - 6, 12), ...at(i + 1), 12)));
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Box} box
 */
export const outsideView = (t, { state, recording, event }, box) => outsideBox(t,
  [...state.effects.values()].map(({ name, record, repeated }) => ({ name, repeated,
    label: `${name} ${state.records.get(record)?.name}`, tint: tintOf(recording, record) })),
  box, event?.kind === "effect");
