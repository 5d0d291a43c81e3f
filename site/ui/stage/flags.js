// The flags: the broker's above a log, committed offsets below it, and a consumer's position.

import { clamp, rightOf } from "./geometry.js";
import { flag, flagWidth } from "./marks.js";
import { part } from "./parts.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */
/** @import { Columns } from "./columns.js" */
/** @import { Log, Moment } from "./moment.js" */
/** @import { Motion } from "./motion.js" */

/**
 * @typedef {object} Flag
 * @property {string} id the same at every moment
 * @property {number} offset
 * @property {string[]} texts from the longest to the shortest
 * @property {-1 | 0 | 1} side which way it flies from the boundary before its offset, if there is
 *   room; with 0 it hangs under that offset
 * @property {boolean} isAbove
 * @property {string} colour
 * @property {boolean} isSolid
 * @property {boolean} [isDashed]
 * @property {number} [size] of its text
 * @property {string} [group] whose offset it is
 */

/** @typedef {Flag & { x: number, text: string, left: number, w: number }} Placed */

/** The widest name on a flag. */
const NAME = 90;

/**
 * Returns the last stable offset, the high watermark and the log end. Those that coincide share a
 * flag, which is named after the first.
 * @param {Translate} t
 * @param {Pick<Log["replica"], "lastStable" | "highWatermark" | "logEnd">} replica
 * @param {boolean} isCompact a shared flag would fill the line, and so has only that name
 * @returns {Flag[]}
 */
function boundsOf(t, { lastStable, highWatermark, logEnd }, isCompact) {
  const bounds = Object.entries({ lso: lastStable, hw: highWatermark, end: logEnd })
    .filter(([, offset]) => offset !== undefined);
  return [...new Set(bounds.map(([, offset]) => offset))].map((offset, i, all) => {
    const names = bounds.filter(([, each]) => each === offset).map(([name]) => name);
    const [id = ""] = names;
    const [long = [], short = []] = ["long", "short"].map((length) =>
      (isCompact ? [id] : names).map((name) => t(`stage.bound.${name}.${length}`)));
    const texts = [long, [long[0]], [(i === 0 ? long : short)[0]], [short[0]]]
      .map((words) => `${words.join(" = ")} ${offset}`);
    return { id, offset: Number(offset), texts, side: i > 0 && i === all.length - 1 ? 1 : -1,
      isAbove: true, colour: "ink", isSolid: i === 0 };
  });
}

/**
 * Returns a log's flags, the most important first.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 */
export function flagsOf(t, { state, cast, layout, event, key, isOpening }, log) {
  const { row, replica, partition } = log;
  const leads = partition.leader === row.broker;
  // In Kafka mode a dead broker has only an old checkpoint of its high watermark.
  const isDead = state.controllers.size > 0 && replica.role === "offline";
  /** @type {Flag[]} */
  const flags = [];
  if (cast.uses.has("transactions") && leads) {
    const isSimplified = cast.uses.has("lesson") && !layout.isCluster;
    const bounds = boundsOf(t, replica, layout.isCompact || isSimplified);
    // A lesson with one broker flags only the place where a transaction holds readers back.
    const isHeldBack = Number(replica.lastStable) < Number(replica.highWatermark);
    if (!isSimplified) flags.push(...bounds);
    else if ((isHeldBack || key?.kind === "txn-timeout") && bounds[0]) {
      flags.push({ ...bounds[0], side: 1 });
    }
  } else if (layout.isCluster && !isDead || !isOpening && event?.kind === "high-watermark"
    && cast.uses.has("watermark") && event.partitions.includes(replica.partition)) {
    const offset = Number(replica.highWatermark);
    const short = t("stage.flag.hw", { offset });
    flags.push({ id: "hw", offset, side: 1, isAbove: true, colour: leads ? "ink" : "soft",
      isSolid: leads, texts: [t("stage.flag.watermark", { offset }), short] });
  }
  if (!leads || !cast.uses.has("assignments")) return flags;

  const here = (/** @type {{ partition: string }} */ each) => each.partition === replica.partition;
  for (const { group, offset } of [...state.pendingCommits.values()].filter(here)) {
    flags.push({ id: `pending ${group}`, offset: Number(offset), side: 0, isAbove: false,
      colour: "indigo", isSolid: false, isDashed: true, group,
      texts: [t("stage.flag.pending", { offset })] });
  }
  const hasSeveralGroups = Number(cast.read.get(replica.partition)?.size) > 1;
  for (const { group, offset } of [...state.commits.values()].filter(here)) {
    const forms = [t("stage.flag.committed", { offset }),
      t("stage.flag.committed.short", { offset }), `${offset}`];
    const named = hasSeveralGroups ? forms.map((form) => `${cast.fit(group, NAME)}: ${form}`) : [];
    flags.push({ id: `committed ${group}`, offset: Number(offset), side: 0, isAbove: false,
      colour: "indigo", isSolid: false, group, texts: [...named, ...forms] });
  }
  return flags;
}

/** @type {(t: Translate, assignment: StoryTables["assignments"]) => Flag} */
export function positionFlag(t, { position, standing }) {
  const offset = Number(position);
  const texts = [t("stage.flag.position", { offset }), t("stage.flag.position.short", { offset })];
  return { id: "position", offset, texts, side: 0, isAbove: false, isSolid: true,
    colour: standing === "stale" ? "cut" : "indigo" };
}

/**
 * Stands banners side by side in the order of their offsets, each as near to its pole as it can.
 * @type {(flags: Placed[], from: number, to: number) => void}
 */
function spread(flags, from, to) {
  const row = [...flags].sort((a, b) => a.offset - b.offset || a.side - b.side);
  row.forEach((each, i) => {
    const { x, w, side } = each;
    const [low, high] = [row[i - 1]?.x ?? from, row[i + 1]?.x ?? to];
    each.left = side === 0 ? x - w / 2
      : (side < 0 ? [x - w, x] : [x]).find((left) => left >= low && left + w <= high)
        ?? clamp((row.length > 1 ? i === 0 : side > 0) ? high - w : low, x - w, x);
  });
  let edge = from;
  for (const each of row) {
    each.left = Math.max(each.left, edge);
    edge = each.left + each.w + 2;
  }
  edge = to;
  for (const each of row.reverse()) {
    each.left = Math.min(each.left, edge - each.w);
    edge = each.left - 2;
  }
}

/**
 * Reports whether a banner covers the pole of another offset.
 * @type {(banner: Placed, pole: Placed) => boolean}
 */
const standsOn = ({ text, x, left, w }, pole) =>
  text !== "" && pole.x !== x && left <= pole.x && pole.x <= left + w;

/**
 * Gives the flags of one line their longest texts with which they all fit; failing that, their
 * shortest, and a bare pole to the least important.
 * @param {Flag[]} flags
 * @param {Columns["boundary"]} boundary
 * @param {number} from
 * @param {number} to
 * @returns {Placed[]}
 */
export function lineUp(flags, boundary, from, to) {
  const last = Math.max(...flags.map(({ texts }) => texts.length)) - 1;
  for (let level = 0; ; level++) {
    const placed = flags.map((each, i) => {
      const { x, side } = boundary(each.offset);
      const words = each.texts[level] ?? each.texts.at(-1) ?? "";
      const text = i >= flags.length - (level - last) ? ""
        : side < 0 ? `‹ ${words}` : side > 0 ? `${words} ›` : words;
      return { ...each, x, text, left: x, w: flagWidth(text, each.size) };
    });
    const banners = placed.filter(({ text }) => text);
    spread(banners, from, to);
    // A banner may leave its pole, unless either would then seem to belong to another offset.
    const isClear = (/** @type {Placed} */ each) =>
      Math.abs(each.x - each.left - each.w / 2) < each.w / 2 + 9
      || placed.every((other) => !standsOn(each, other) && !standsOn(other, each));
    if (banners.every((each) => each.left >= from && (level >= last || isClear(each)))) {
      return placed;
    }
  }
}

/**
 * Lines up the flags that hang under a row, each pointing up at its offset if that is in view.
 * @param {Flag[]} flags
 * @param {Columns} columns
 * @param {{ from: number, to: number, y: number, foot: number }} line foot is where the row ends
 */
export const hang = (flags, columns, { from, to, y, foot }) =>
  lineUp(flags, (offset) => columns.middle(offset), from, to).map((each) => {
    const hasTip = columns.middle(each.offset).side === 0;
    return { ...each, y, hasTip, foot: hasTip ? foot : y };
  });

/**
 * Places a log's flags on its lines. A pole runs from foot to y.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 */
export function placeFlags(t, moment, log) {
  const { columns, layout, cast } = moment;
  const { row, replica } = log;
  const flags = flagsOf(t, moment, log);
  const lines = Math.max(row.flags.length, 1);
  const groups = [...cast.read.get(replica.partition) ?? []];
  /** Counts the lines under the log from 1; the one above it is 0. */
  const lineOf = (/** @type {Flag} */ { isAbove, group = "" }) =>
    isAbove ? 0 : 1 + Math.max(groups.indexOf(group), 0) % lines;
  return [...Array(lines + 1).keys()].flatMap((n) => {
    const y = n === 0 ? row.over : row.flags[n - 1] ?? null;
    const from = (n === 0 ? row.overStart : !layout.isCluster && row.card.x + 3)
      || layout.start - 2;
    const to = y === null ? from : rightOf(row.card) - 3;
    const bottom = row.y + row.h;
    const size = n === 0 ? 12 : row.flagSize ?? 12;
    const own = flags.filter((each) => lineOf(each) === n).map((each) => ({ ...each, size }));
    if (n > 0) return hang(own, columns, { from, to, y: y ?? bottom + 4, foot: bottom - 2 });
    return lineUp(own, (offset) => columns.boundary(offset), from, to)
      .map((each) => ({ ...each, y: y ?? row.y - 4, hasTip: false, foot: bottom + 4 }));
  });
}

/** @param {ReturnType<typeof placeFlags>} flags */
function drawFlags(flags) {
  const drawn = flags.map((each) => flag(each, each));
  return [drawn.map(({ pole }) => pole), drawn.map(({ banner }) => banner)];
}

/**
 * Draws the flags that stand still. Those that the event has moved slide from their old offsets.
 * @param {Moment} moment
 * @param {string} owner a log or a consumer
 * @param {ReturnType<typeof placeFlags>} flags
 * @param {Motion} motion
 */
export function flagsView({ columns, layout }, owner, flags, motion) {
  const still = [];
  for (const each of flags) {
    const old = motion.before?.offsets.get(`${owner} ${each.id}`) ?? each.offset;
    const { x } = each.side === 0 ? columns.middle(old) : columns.boundary(old);
    const shift = clamp(x - each.x, layout.area.x - each.left,
      rightOf(layout.area) - each.left - each.w);
    if (old === each.offset) still.push(each);
    else motion.add(drawFlags([each]), [each.x, each.y], { shift });
  }
  return part(layout, `flags ${owner}`, drawFlags, still);
}
