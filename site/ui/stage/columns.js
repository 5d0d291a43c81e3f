// The offset axis that all logs share: which offsets are in view, and where.

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Layout } from "./layout.js" */
/** @import { Log } from "./moment.js" */

/** @typedef {StoryTables["copies"] & { id: string }} Copy */
/** @typedef {{ from: number, to: number }} Column one offset, or a run of removed ones */

/** In a log that does not fit, this many removed records in a row become one gap. */
const GAP_FROM = 3;

/** @param {Copy} copy */
export const isRemoved = ({ standing }) => standing === "compacted" || standing === "deleted";

export class Columns {
  /**
   * @param {Layout} layout
   * @param {Log[]} logs
   * @param {{ focus: number[], first: number | null, flagged?: number[] }} view the offsets to keep
   *   in view, unless the reader has paged to a first column; and those that flags point at
   */
  constructor(layout, logs, view) {
    const { slots } = this.layout = layout;
    const end = Math.max(0, ...logs.map(({ replica }) => Number(replica.logEnd)));
    const offsets = [...new Set(logs.flatMap(({ copies, stray, cut, replica }) =>
      [...copies.keys(), ...stray || cut ? [Number(replica.logEnd)] : []]))].sort((a, b) => a - b);
    const isGone = (/** @type {number} */ offset) => offsets.length > slots
      && logs.flatMap(({ copies }) => copies.get(offset) ?? []).every(isRemoved) && offset < end;
    /** @type {Column[]} */
    const all = [];
    this.all = all;
    for (let i = 0, run = 0; i < offsets.length; i++) {
      const offset = offsets[i] ?? 0;
      run = isGone(offset) ? run + 1 : 0;
      const joined = run < GAP_FROM ? [] : all.splice(run === GAP_FROM ? 1 - GAP_FROM : -1);
      all.push({ from: joined[0]?.from ?? offset, to: offset });
    }
    let next = Math.max(end, (offsets.at(-1) ?? -1) + 1);
    // A flag that names the offset after the last record needs a column to point at.
    const least = Math.max(slots, all.length + Number(view.flagged?.includes(next) ?? false));
    for (; all.length < least; next++) all.push({ from: next, to: next });

    const last = all.length - slots;
    const pointedAt = view.flagged?.filter((offset) => view.focus.includes(offset - 1)) ?? [];
    const focus = [...view.focus, ...pointedAt].map((offset) => this.indexOf(offset));
    const [low, high] = focus.reduce(([a = 0, b = 0], i) => [Math.min(a, i), Math.max(b, i)],
      [last, 0]);
    /** the index of the first column in view */
    this.first = Math.max(0,
      Math.min(last, view.first ?? Math.max(low ?? 0, (high ?? 0) - slots + 1)));
    this.shown = all.slice(this.first, this.first + slots);
    this.hasLater = this.first < last;
  }

  /**
   * Returns the index of the first column that has the offset or a later one.
   * @param {number} offset
   */
  indexOf(offset) {
    let [low, high] = [0, this.all.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.all[middle]?.to ?? 0) < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Returns the boundary before an offset. One outside the view is held at its edge, and then
   * side is -1 or 1.
   * @param {number} offset
   */
  boundary(offset) {
    const { start, pitch, slots } = this.layout;
    const slot = this.indexOf(offset) - this.first;
    const side = slot < 0 ? -1 : slot > slots ? 1 : 0;
    return { x: start + (side === 0 ? slot : side < 0 ? 0 : slots) * pitch, side };
  }

  /**
   * Returns the middle of an offset's column. One outside the view is held at its edge too.
   * @param {number} offset
   */
  middle(offset) {
    const { slots, pitch } = this.layout;
    const { x, side } = this.boundary(offset);
    if (this.indexOf(offset) >= this.first + slots) return { x, side: 1 };
    return { x: side === 0 ? x + pitch / 2 : x, side };
  }
}
