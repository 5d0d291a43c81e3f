// The cells of a log: what each says about its record, and how a new or changed one appears.

import { h } from "../base/dom.js";
import { partsOf } from "./cast.js";
import { isRemoved } from "./columns.js";
import { ageOf } from "./lessons.js";
import { cell, tintOf } from "./marks.js";
import { part } from "./parts.js";
import { label, rect } from "./shapes.js";
import { isSentAgain, standingWord } from "./status.js";

/** @import { Translate } from "../types.js" */
/** @import { Column, Copy } from "./columns.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Cell } from "./marks.js" */
/** @import { Log, Moment } from "./moment.js" */
/** @import { Motion } from "./motion.js" */

/** @type {Record<Copy["standing"], Cell["look"]>} */
const LOOKS = { cached: "cached", synced: "synced", torn: "damaged", corrupt: "damaged",
  stranded: "damaged", lost: "lost", compacted: "ghost", deleted: "ghost" };

/** @type {(t: Translate, outcome: string) => string[]} */
export const verdictsOf = (t, outcome) =>
  [t(`stage.outcome.${outcome}`), t(`stage.outcome.${outcome}.short`)].filter(Boolean);

/**
 * Returns the small line over a record's value.
 * @param {Moment} moment
 * @param {Copy} copy
 */
function smallLineOf({ state, cast, showsSequences }, copy) {
  const record = state.records.get(copy.record);
  const [key] = partsOf(record ?? {});
  // Whose transaction it is matters more than its key, once there is more than one answer.
  const needsOwner = (copy.outcome || record?.marker) && (!key || cast.transactional.size > 1);
  const isObvious = cast.uses.has("lesson") && cast.transactional.size === 1;
  if (needsOwner && !isObvious) return cast.nameOf(record?.producer ?? "");
  if (key || record?.key === "") return key || '""';
  const sequence = record?.sequence ?? null;
  if (sequence !== null && showsSequences && !cast.uses.has("transactions")) {
    return `seq ${sequence}`;
  }
  const epoch = state.batches.get(copy.batch ?? "")?.epoch ?? null;
  const showsEpochs = cast.uses.has("truncate") && cast.uses.has("elect");
  return epoch !== null && showsEpochs ? `epoch ${epoch}` : "";
}

/**
 * Returns the word for a record that its log has twice, or "".
 * @type {(t: Translate, moment: Moment, copy: Copy) => string}
 */
function duplicateWord(t, { state, cast, logs }, copy) {
  if (copy.duplicate) return t("stage.cell.duplicate");
  if (!cast.uses.has("fail") && !state.records.get(copy.record)?.sentAgain) return "";
  const copies = logs.find(({ id }) => id === copy.replica)?.copies.values() ?? [];
  return isSentAgain(state, copy, [...copies]) ? t("stage.cell.resent") : "";
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Copy} copy
 * @returns {Cell}
 */
export function cellOf(t, moment, copy) {
  const { state, recording, cast: { uses } } = moment;
  const { standing, committed, outcome } = copy;
  const record = state.records.get(copy.record);
  const [key, value] = partsOf(record ?? {});
  const isIntact = standing === "synced" || standing === "cached";
  const look = isIntact && !uses.has("disk") ? "plain" : LOOKS[standing] ?? "synced";
  const duplicate = isIntact ? duplicateWord(t, moment, copy) : "";
  const isUsual = look === "plain" || look === "synced";
  return {
    value,
    above: smallLineOf(moment, copy),
    ...record?.marker && { marker: record.marker },
    ...outcome && { outcome, verdicts: verdictsOf(t, outcome) },
    inline: key && `${key}=${value}`,
    tint: tintOf(recording, copy.record),
    look,
    isHollow: isIntact && !committed && uses.has("watermark"),
    isDuplicate: duplicate !== "",
    word: duplicate || (isUsual ? "" : standingWord(t, state, copy)),
  };
}

/**
 * Returns the copy that a column shows of a log. A gap has none.
 * @param {Log} log
 * @param {Column} column
 */
export const copyAt = ({ copies }, { from, to }) => from === to ? copies.get(from) : undefined;

/**
 * Draws a column without a copy: a gap, the torn bytes at the end of the log, the same bytes as
 * they are cut off, or an empty slot.
 * @param {Translate} t
 * @param {Column} column
 * @param {{ stray?: number, cut?: number }} tail in bytes
 * @param {Box} box
 */
function vacancyView(t, { from, to }, { stray = 0, cut = 0 }, box) {
  if (from < to) {
    return h("g", { "data-gap": `${from} ${to}` }, cell({ value: `× ${to - from + 1}`,
      tint: "sheet", look: "ghost", word: t("stage.cell.compacted") }, box));
  }
  if (cut > 0) {
    return cell({ value: `${cut} B`, tint: "sheet", look: "lost", word: t("stage.cell.cut") }, box);
  }
  if (stray === 0) return rect(box, 6, "floor");
  return cell({ value: `${stray} B`, tint: "sheet", look: "damaged",
    word: t("stage.cell.torn") }, box);
}

/**
 * @param {Copy} copy
 * @param {Cell} spec
 * @param {Box} box
 * @param {{ ring: string, age: string, ageY: number }} extras "" leaves one out
 */
const copyView = (copy, spec, box, { ring, age, ageY }) => h("g",
  { "data-copy": copy.id, "data-standing": copy.standing, "data-committed": `${copy.committed}`,
    "data-offset": Number(copy.offset), "data-outcome": copy.outcome, "data-marker": spec.marker },
  ring && rect({ x: box.x - 2, y: box.y - 4, w: box.w + 4, h: box.h + 7 }, 8, "none", ring,
    { "stroke-width": 3 }),
  age && label(age, box.x + box.w / 2, ageY, { colour: "soft", max: box.w }),
  cell(spec, box));

/**
 * Draws each slot of a log. While a new cell slides in, or a changed one fades in, its slot keeps
 * what it had.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 * @param {string | undefined} selected a record
 * @param {Motion} motion
 */
export function cellsView(t, moment, log, selected, motion) {
  const { event, layout, columns } = moment;
  const { row } = log;
  const isPointing = ["duplicate", "lookup"].includes(event?.kind ?? "")
    && event?.from === row.broker && event !== moment.key;
  /** @param {Copy} copy */
  const extrasOf = (copy) => {
    const pointer = isPointing && event?.records.includes(copy.record) ? "indigo" : "";
    const hasAge = moment.cast.uses.has("ages") && row.captions !== null && !isRemoved(copy);
    return { ring: copy.record === selected ? "ink" : pointer,
      age: hasAge ? ageOf(t, moment, copy) : "", ageY: row.captions ?? 0 };
  };
  // A new cell slides in from the side on which its message arrived.
  const isFromLeft = !layout.isNarrow && log.partition.leader === row.broker;
  const door = moment.cellBox(row, isFromLeft ? 0 : layout.slots - 1).x;
  const before = motion.before?.copies.get(log.id);

  return columns.shown.map((column, slot) => {
    const name = `slot ${log.id} ${slot}`;
    const box = moment.cellBox(row, slot);
    let copy = copyAt(log, column);
    if (copy && before) {
      const old = before.get(column.from);
      const spec = cellOf(t, moment, copy);
      const isNew = old?.id !== copy.id;
      if (isNew || cellOf(t, moment, old).look !== spec.look) {
        motion.add(cell(spec, box), [box.x, box.y],
          { shift: isNew ? door - box.x : 0, fades: true });
        copy = old;
      }
    }
    if (copy) {
      return part(layout, name, copyView, copy, cellOf(t, moment, copy), box, extrasOf(copy));
    }
    const { stray, cut = 0 } = log;
    const tail = column.from === Number(log.replica.logEnd) ? { stray, cut } : {};
    return part(layout, name, vacancyView, t, column, tail, box);
  });
}
