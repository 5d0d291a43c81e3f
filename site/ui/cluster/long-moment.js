// A moment of a log under load. It reads only the cells in view, however long the log has grown.

import { Columns } from "../stage/columns.js";
import { clamp } from "../stage/geometry.js";
import { Moment } from "../stage/moment.js";

/** @import { Recording } from "../player/recording.js" */

/** The ids of rows, by what they belong to. It lists all that ever exist; a state has some. */
class RowIndex {
  /** @type {string[]} in the order of their sends */
  records = [];
  /** @private @type {Map<string, string[]>} */
  lists = new Map();
  /** @private how many events it has read */
  count = 0;

  /** @param {Recording} recording */
  catchUp({ events }) {
    for (; this.count < events.length; this.count++) {
      for (const { table, id, set } of events[this.count]?.changes ?? []) {
        if (table === "records" && set?.producer) this.records.push(id);
        if ((table === "copies" || table === "reads") && set?.record) this.add(set.record, id);
        if (table === "copies" && set?.replica) this.add(`${set.replica} ${set.offset}`, id);
      }
    }
    return this;
  }

  /**
   * @private
   * @param {string} owner
   * @param {string} id
   */
  add(owner, id) {
    this.lists.set(owner, [...this.lists.get(owner) ?? [], id]);
  }

  /**
   * @template Row
   * @param {Map<string, Row>} table
   * @param {string} owner a record, or a replica and an offset
   */
  rowsOf(table, owner) {
    return (this.lists.get(owner) ?? []).flatMap((id) => {
      const row = table.get(id);
      return row ? [{ ...row, id }] : [];
    });
  }
}

/** @type {WeakMap<Recording, RowIndex>} */
const indexes = new WeakMap();

/** @param {Recording} recording */
export function indexOf(recording) {
  const index = indexes.get(recording) ?? new RowIndex();
  indexes.set(recording, index);
  return index.catchUp(recording);
}

/** One column for each offset, so that none has to be looked for. */
class EvenColumns extends Columns {
  /**
   * @param {Moment["layout"]} layout
   * @param {number} first
   * @param {number} end
   */
  constructor(layout, first, end) {
    super(layout, [], { focus: [], first: null });
    const last = Math.max(end - layout.slots, 0);
    this.first = clamp(first, 0, last);
    this.shown = this.shown.map((_, slot) => ({ from: this.first + slot, to: this.first + slot }));
    this.hasLater = this.first < last;
  }

  /**
   * @override
   * @param {number} offset
   */
  indexOf(offset) {
    return offset;
  }
}

export class LongMoment extends Moment {
  /** @override */
  get isExcerpt() {
    return true;
  }

  /**
   * @override
   * @type {Moment["fillLogs"]}
   */
  fillLogs(viewpoint) {
    const { state, logs, layout, key } = this;
    const index = indexOf(this.recording);
    /** @param {number} offset */
    const copiesAt = (offset) =>
      logs.flatMap(({ id }) => index.rowsOf(state.copies, `${id} ${offset}`));
    let end = Math.max(0, ...logs.map(({ replica }) => Number(replica.logEnd)));
    while (copiesAt(end).length > 0) end++; // lost ones
    if (this.flaggedOffsets().includes(end)) end++;
    const focus = state.copies.get(viewpoint.copy ?? "")
      ?? index.rowsOf(state.copies, key?.records[0] ?? "")
        .findLast(({ replica }) => logs.some(({ id }) => id === replica));
    const first = focus ? Number(focus.offset) - Math.floor(layout.slots / 2) : end;
    const columns = new EvenColumns(layout, viewpoint.first ?? first, end);
    const shown = columns.shown.flatMap(({ from }) => copiesAt(from))
      .filter((copy) => this.put(copy.id, copy, viewpoint));
    const reads = shown.flatMap(({ record }) => index.rowsOf(state.reads, record));
    this.state = { ...state, reads: new Map(reads.map((read) => [read.id, read])) };
    return columns;
  }
}
