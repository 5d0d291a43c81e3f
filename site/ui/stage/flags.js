// The flags on a log: the broker's above it, and the consumers' below.

import { clamp, mix } from "./geometry.js";
import { flag, flagWidth } from "./marks.js";

/** @import { Translate } from "../types.js" */
/** @import { Columns } from "./columns.js" */
/** @import { Log, Moment } from "./moment.js" */

/**
 * @typedef {object} Flag
 * @property {string} id the same at every moment
 * @property {number} offset it stands on the boundary before this
 * @property {string[]} texts from the longest to the shortest
 * @property {-1 | 1} side which way it flies, if there is room
 * @property {boolean} isAbove
 * @property {string} colour
 * @property {boolean} isSolid
 * @property {boolean} [isDashed]
 * @property {boolean} [isClose] it takes a shorter text before it leaves its pole
 * @property {string} [group] whose offset it is
 */

/** Hands out the room on one line of text. */
export class Line {
  /**
   * @param {number} from
   * @param {number} to
   */
  constructor(from, to) {
    this.from = from;
    this.to = to;
    /** @type {[number, number][]} */
    this.taken = [];
  }

  /**
   * Takes w pixels on one side of x, or as near as it can. Returns their left edge, or null.
   * @param {number} x
   * @param {number} w
   * @param {number} side
   * @param {number} reach how far from x they may end up
   */
  take(x, w, side, reach) {
    const wanted = side < 0 ? x - w : x;
    const gap = (/** @type {number} */ left) => Math.max(left - x, x - left - w, 0);
    const left = [wanted, side < 0 ? x : x - w, clamp(wanted, this.from, this.to - w),
      ...this.taken.flatMap(([from, to]) => [to + 2, from - w - 2])]
      .filter((each) => each >= this.from && each + w <= this.to && gap(each) <= reach
        && this.taken.every(([from, to]) => each >= to || each + w <= from))
      .sort((a, b) => gap(a) - gap(b))[0];
    if (left === undefined) return null;
    this.taken.push([left, left + w]);
    return left;
  }
}

/**
 * Returns the last stable offset, the high watermark and the log end. Those that coincide share a
 * flag, which is named after the first.
 * @param {Translate} t
 * @param {Pick<Log["replica"], "lastStable" | "highWatermark" | "logEnd">} replica
 * @param {boolean} isCompact a shared flag would fill the line, and so is abbreviated
 * @returns {Flag[]}
 */
function boundsOf(t, { lastStable, highWatermark, logEnd }, isCompact) {
  const bounds = Object.entries({ lso: lastStable, hw: highWatermark, end: logEnd })
    .filter(([, offset]) => offset !== undefined);
  return [...new Set(bounds.map(([, offset]) => offset))].map((offset, i, all) => {
    const names = bounds.filter(([, each]) => each === offset).map(([name]) => name);
    const [id = ""] = names;
    const [long, short] = [isCompact && names.length > 1 ? "short" : "long", "short"]
      .map((length) => names.map((name) => t(`stage.bound.${name}.${length}`)));
    const texts = [long, [long?.[0], ...short?.slice(1) ?? []], short, short?.slice(0, 2),
      short?.slice(0, 1)].map((words) => `${words?.join(" = ")} ${offset}`);
    return { id, offset: Number(offset), texts, side: i > 0 && i === all.length - 1 ? 1 : -1,
      isAbove: true, colour: "ink", isSolid: i === 0, isClose: true };
  });
}

/**
 * Returns a log's flags, the most important first.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Log} log
 */
export function flagsOf(t, { state, cast, layout, event, reader }, { row, replica, partition }) {
  const leads = partition.leader === row.broker;
  /** @type {Flag[]} */
  const flags = [];
  if (cast.uses.has("transactions") && leads) flags.push(...boundsOf(t, replica, layout.isCompact));
  else if (layout.isCluster || event?.kind === "high-watermark"
    && event.partitions.includes(replica.partition)) {
    const offset = Number(replica.highWatermark);
    const short = t("stage.flag.hw", { offset });
    flags.push({ id: "hw", offset, side: -1, isAbove: true, colour: leads ? "ink" : "soft",
      isSolid: leads, texts: leads ? [t("stage.flag.watermark", { offset }), short] : [short] });
  }
  if (!leads) return flags;

  const here = (/** @type {{ partition: string }} */ each) => each.partition === replica.partition;
  const positions = [...state.assignments.values()].filter(here)
    .filter(({ position }) => layout.isPlain ? position && row.flags[0] : position !== null)
    .sort((a, b) => Number(b.actor === reader) - Number(a.actor === reader));
  const commits = new Map([...state.commits.values()].filter(here)
    .map(({ group, offset }) => [group, Number(offset)]));
  // Within one group the lines say whose position it is, so only a stale one needs a name.
  const isOneGroup = layout.groups?.length === 1 && cast.groups.size === 1;
  /**
   * @type {(kind: string, group: string, name: string, offset: number, isStale?: boolean) => void}
   */
  const add = (kind, group, name, offset, isStale = false) => {
    const [text, short] = [t(`stage.flag.${kind}`, { offset }),
      t(`stage.flag.${kind}.short`, { offset })];
    const isSolid = kind !== "committed";
    const isNamed = cast.consumers.length > 1 && (isStale || !isOneGroup);
    const texts = !isNamed ? [text, text, text, text, short]
      : [text, text, short, isSolid ? offset : short, offset].map((each) => `${name}: ${each}`);
    flags.push({ id: `${isSolid} ${name}`, offset, side: isSolid ? 1 : -1, isAbove: false,
      colour: isStale ? "cut" : "indigo", isSolid, group,
      texts: [...texts, ...isOneGroup ? [short] : [], `${offset}`] });
  };
  for (const { group, offset } of [...state.pendingCommits.values()].filter(here)) {
    flags.push({ id: `pending ${group}`, offset: Number(offset), side: 1, isAbove: false,
      colour: "indigo", isSolid: false, isDashed: true, group,
      texts: [t("stage.flag.pending", { offset })] });
  }
  for (const { actor, group, position, standing } of positions) {
    if (standing === "stale") {
      add("position", group, cast.nameOf(actor), Number(position), true);
      continue;
    }
    const committed = commits.get(group);
    commits.delete(group);
    add(committed === Number(position) ? "both" : "position", group, cast.nameOf(actor),
      Number(position));
    if (committed !== undefined && committed !== Number(position)) {
      add("committed", group, group, committed);
    }
  }
  commits.forEach((offset, group) => add("committed", group, group, offset));
  return flags;
}

/**
 * Gives the flags of one line their longest texts with which they all fit; failing that, their
 * shortest, and a bare pole to those that are left.
 * @param {Columns} columns
 * @param {Flag[]} flags
 * @param {Line} line
 */
function arrange(columns, flags, line) {
  const levels = Math.max(...flags.map(({ texts }) => texts.length));
  for (let level = 0; ; level++) {
    line.taken = [];
    const placed = flags.map((each) => {
      const { x, side } = columns.boundary(each.offset);
      const words = each.texts[level] ?? each.texts.at(-1) ?? "";
      const text = side < 0 ? `‹ ${words}` : side > 0 ? `${words} ›` : words;
      const isAttached = level === 0 || each.isClose && level < levels - 1;
      // Flags on one pole stand in a row, so the second has to reach past the first.
      const reach = flags.filter(({ offset }) => offset === each.offset).length > 1 ? 130 : 90;
      const left = line.take(x, flagWidth(text), each.side, isAttached ? 0 : reach);
      return { ...each, x, text: left === null ? "" : text, left: left ?? x };
    });
    if (level >= levels - 1 || placed.every(({ text }) => text)) return placed;
  }
}

/**
 * Draws a log's flags. Those that have moved are part of the way from their old offsets.
 * @param {Moment} moment
 * @param {Log} log
 * @param {Flag[]} flags
 * @param {{ over: Line, offsets: Map<string, number> | undefined, settled: number }} motion
 */
export function flagsView({ columns, layout, cast }, { row, replica }, flags, motion) {
  const { over, offsets, settled } = motion;
  const { card, y, h } = row;
  const lines = Math.max(row.flags.length, 1);
  const groups = [...cast.read.get(replica.partition) ?? []];
  /** Counts the lines under the log from 1; the one above it is 0. */
  const lineOf = (/** @type {Flag} */ { isAbove, group = "" }) =>
    isAbove ? 0 : 1 + Math.max(groups.indexOf(group), 0) % lines;
  const under = new Line(layout.isCluster ? layout.start - 2 : card.x + 3, card.x + card.w - 3);
  const drawn = [...Array(lines + 1).keys()].flatMap((n) => {
    const isAbove = n === 0;
    const level = isAbove ? row.over : row.flags[n - 1] ?? null;
    const line = level === null ? new Line(0, 0) : isAbove ? over : under;
    return arrange(columns, flags.filter((each) => lineOf(each) === n), line).map((each) => {
      const x = mix(columns.boundary(offsets?.get(each.id) ?? each.offset).x, each.x, settled);
      return flag(each, { x, foot: y + h + (isAbove ? 4 : -6), y: level ?? y - 4,
        left: clamp(each.left + x - each.x, line.from, line.to - flagWidth(each.text)) });
    });
  });
  return [drawn.map(({ pole }) => pole), drawn.map(({ banner }) => banner)];
}
