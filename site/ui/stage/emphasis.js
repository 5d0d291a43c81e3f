// What a lesson points at: the subject of its key event, and the targets of a guess.

import { h } from "../base/dom.js";
import { copyAt } from "./cells.js";
import { placeFlags } from "./flags.js";
import { around, grow, middleOf, rightOf } from "./geometry.js";
import { flagHeight, flagWidth } from "./marks.js";
import { DASHED, label, rect } from "./shapes.js";
import { marksOf, placePosition } from "./strip.js";

/** @import { Event } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

/**
 * @typedef {object} Guess
 * @property {string[]} targets for each choice: a partition, an actor's name, or ""
 * @property {string[]} labels
 * @property {number | null} said
 * @property {boolean} [keepsDrawing] the last step's drawing stays, in place of the question's
 * @property {((choice: number) => void) | null} choose
 */
/** @typedef {Box & { r: number }} Outline r is the radius of its corners */

/** @type {(moment: Moment, id: string) => Outline | undefined} */
function outlineOf(moment, id) {
  const box = (id !== moment.cast.coordinator || moment.hasCoordinator) && moment.boxOf(id);
  if (!box) return undefined;
  const { caption, face } = moment.seats.get(id) ?? {};
  return caption && !face ? { ...grow(box, 3), r: box.w / 2 + 3 }
    : { ...grow(box, 1), r: 10 };
}

/**
 * Returns a box around each run of marked slots in a row.
 * @type {(moment: Moment, row: { y: number, h: number }, marked: boolean[]) => Box[]}
 */
const runsOf = (moment, row, marked) => marked.flatMap((isMarked, slot) => {
  if (!isMarked || marked[slot - 1]) return [];
  const first = moment.cellBox(row, slot);
  const last = moment.cellBox(row, [...marked, false].indexOf(false, slot) - 1);
  return { ...first, w: rightOf(last) - first.x };
});

/** @type {(flag: { left: number, y: number, w: number, size?: number }) => Outline} */
const bannerOutline = ({ left, y, w, size }) =>
  ({ ...grow(around([left + w / 2, y], w, flagHeight(size)), 3), r: 5 });

/**
 * Outlines what a consumer has changed on its strip.
 * @type {(t: Translate, moment: Moment, event: Event) => Outline[]}
 */
function stripOutlines(t, moment, { kind, from, records }) {
  const id = from ?? "";
  const strips = moment.seats.get(id)?.strips ?? [];
  return strips.flatMap((strip) => {
    if (kind === "seek") return placePosition(t, moment, id, strip).map(bannerOutline);
    const marked = marksOf(moment, id, strip).map((mark) => records.includes(mark?.record ?? ""));
    return runsOf(moment, strip, marked).map((box) => ({ ...grow(box, 2), r: 9 }));
  });
}

/**
 * Outlines each run of an event's cells: the offsets that it changed, or else its records at its
 * broker. The outline is clear of a cell's bar and of its lift.
 * @type {(moment: Moment, event: Event) => Outline[]}
 */
function cellsOf(moment, { records, changes, from, to }) {
  const changed = changes.flatMap(({ table, id }) => table === "copies" ? id : [])
    .flatMap((id) => moment.state.copies.get(id) ?? [])
    .filter(({ record }) => records.includes(record));
  const broker = [from, to].find((id) => moment.layout.cards.has(id ?? "")) ?? moment.leader;
  return moment.logs.flatMap((log) => {
    const marked = moment.columns.shown.map((column) => {
      const copy = copyAt(log, column);
      return copy !== undefined && (changed.length > 0
        ? changed.some(({ replica, offset }) => replica === log.id && offset === copy.offset)
        : records.includes(copy.record) && log.row.broker === broker);
    });
    const [lift, bar] = moment.cast.uses.has("disk") ? [5, 7] : [3, 3];
    return runsOf(moment, log.row, marked).map(({ x, y, w, h: height }) => {
      const top = Math.max(y - lift, (log.row.over ?? 0) + 7); // below a flag's text
      return { x: x - 3, y: top, w: w + 6, h: y + height + bar - top, r: 8 };
    });
  });
}

/**
 * Outlines the flags that a commit or a new high watermark has set.
 * @type {(t: Translate, moment: Moment, event: Event) => Outline[]}
 */
function bannersOf(t, moment, { kind, from, to, partitions }) {
  const { group } = [...moment.state.assignments.values()]
    .find(({ actor }) => actor === from || actor === to) ?? {};
  const logs = moment.logs.filter(({ replica }) => partitions.includes(replica.partition));
  return logs.flatMap((log) => {
    const flags = placeFlags(t, moment, log).filter(({ text }) => text);
    const own = flags.filter((each) => !each.isAbove && each.group === group);
    const flag = kind === "offset-commit" ? own.at(-1)
      : kind === "high-watermark" && log.row.broker === from && flags.find(({ id }) => id === "hw");
    return flag ? bannerOutline(flag) : [];
  });
}

/**
 * Returns whom an event is about: who leaves or joins, or else the client, or else where it ends.
 * @type {(moment: Moment, event: Event) => string}
 */
function subjectOf({ seats, recording, cast }, { kind, from, to, changes, partitions, index }) {
  const history = kind === "isr" ? [...recording.story.setup,
    ...recording.events.slice(0, index + 1).flatMap((event) => event.changes)] : [];
  const [before, after] = history.flatMap(({ table, id, set }) =>
    table === "partitions" && id === partitions[0] && set?.isr ? [set.isr] : []).slice(-2);
  return cast.brokers.find((id) => before?.includes(id) !== after?.includes(id))
    ?? changes.find(({ table }) => kind === "evict" && table === "members")?.id
    ?? (seats.has(from ?? "") ? from : to ?? from) ?? "";
}

/**
 * Rings the key event's flags or cells, or else its message, or else its actor. A message that has
 * failed is itself the point.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Map<number, Box>} chips the messages that are at rest, by the index of their events
 */
export function keyEventView(t, moment, chips) {
  const { key, layout } = moment;
  if (!key) return null;
  // The broker never hears of what a consumer does by itself.
  const isAtConsumer = key.to === null && moment.cast.consumers.includes(key.from ?? "");
  const candidates = isAtConsumer ? [stripOutlines(t, moment, key)]
    : [bannersOf(t, moment, key), cellsOf(moment, key)];
  const onLog = key.fate !== "dropped" && !key.error && candidates.find(({ length }) => length > 0);
  const chip = chips.get(key.index);
  const actor = subjectOf(moment, key);
  // Around the whole card, it would look like the border of a leader.
  const card = layout.isCluster && layout.cards.get(actor);
  const [above, below] = layout.isNarrow && layout.titleLift > 0 ? [20, 16] : [26, 26];
  const title = card && { x: card.x + 3, y: middleOf(card) - layout.titleLift - above,
    w: layout.titleEnd - card.x - (layout.titleLift > 0 ? 6 : 1), h: above + below, r: 8 };
  const rings = onLog
    || [chip ? { ...grow(chip, 3), r: 12 } : title || outlineOf(moment, actor)];
  return rings.map((ring) => ring
    && rect(ring, ring.r, "none", "ink", { "stroke-width": 2.5, "data-key-event": key.id }));
}

/**
 * Returns the outline of a partition's row, or of the actor with a name, if it is on the stage.
 * @type {(moment: Moment, target: string) => Outline | undefined}
 */
export function targetOf(moment, target) {
  const { row } = moment.logs.find(({ replica, partition }) =>
    replica.partition === target && replica.actor === partition.leader) ?? {};
  if (row) return { x: row.card.x + 2, y: row.y - 4, w: row.card.w - 4, h: row.h + 10, r: 8 };
  const actor = [...moment.cast.actors.values()].find(({ name }) => name === target);
  return actor && outlineOf(moment, actor.id);
}

/**
 * Tags what the reader has guessed.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} target
 */
export function saidView(t, moment, target) {
  const box = targetOf(moment, target);
  if (!box) return null;
  const text = t("stage.said");
  const w = flagWidth(text);
  const x = Math.max(rightOf(box) - w / 2 - 6, box.x + box.w / 2);
  // Between two rows it could mean either, so it stands in its own if the end of that is empty.
  const { shown } = moment.columns;
  const isInside = moment.logs.some(({ replica }) =>
    replica.partition === target && Number(replica.logEnd) <= (shown.at(-1)?.from ?? 0));
  const y = isInside ? middleOf(box) : Math.max(box.y - 2, 9);
  return h("g", { "data-said": target },
    rect(box, box.r, "none", "indigo", { "stroke-width": 1.5, ...DASHED }),
    rect(around([x, y], w, 16), 8, "indigo-bg", "indigo"),
    label(text, x, y, { colour: "indigo", weight: 600 }));
}
