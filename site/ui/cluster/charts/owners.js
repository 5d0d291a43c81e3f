// Which partitions each member of a group owns over time.

/** @import { StoryChange } from "../../../embed/klog.mjs" */
/** @import { State } from "../../player/recording.js" */

/**
 * What a member has, from a moment until its next period.
 * @typedef {object} Period
 * @property {number} fromMs
 * @property {"working" | "stuck" | "waiting" | "absent"} activity
 * @property {number[]} partitions their numbers
 */

/** The chart has room for this many members. */
const MAX_MEMBERS = 3;

export class Owners {
  constructor() {
    /** @type {Map<string, Period[]>} by the id of a member */
    this.periods = new Map();
    /** @private @type {Pick<State, "actors" | "topics" | "members" | "assignments">} */
    this.state =
      { actors: new Map(), topics: new Map(), members: new Map(), assignments: new Map() };
    /** @private a member has joined while another member of its group was stuck */
    this.hasDelayedJoin = false;
  }

  /** The story is about a rebalance that a stuck member holds up, and it fits the chart. */
  get isSubject() {
    const { members, topics } = this.state;
    return this.hasDelayedJoin && members.size <= MAX_MEMBERS && topics.size === 1;
  }

  /** @param {string} id of a member */
  nameOf(id) {
    return this.state.actors.get(id)?.name ?? id;
  }

  /**
   * Reads the changes of the next event.
   * @param {StoryChange[]} changes
   * @param {number} timeMs
   */
  read(changes, timeMs) {
    const { members } = this.state;
    if (members.size > MAX_MEMBERS) return;
    for (const { table, id, set } of changes) {
      const rows = Reflect.get(this.state, table);
      if (set) rows?.set(id, { ...rows.get(id), ...set });
      else rows?.delete(id);
    }
    for (const [id, { group }] of members) {
      const periods = this.periods.get(id) ?? [];
      const last = periods.at(-1);
      this.hasDelayedJoin ||= !last && [...members.values()]
        .some((other) => other.actor !== id && other.group === group && other.rate === 0);
      const next = this.periodOf(id, timeMs);
      const isSame = last?.activity === next.activity
        && last.partitions.join() === next.partitions.join();
      if (!isSame) periods.push(next);
      this.periods.set(id, periods);
    }
  }

  /**
   * @private
   * @param {string} id of a member
   * @param {number} fromMs
   * @returns {Period}
   */
  periodOf(id, fromMs) {
    const { actors, members, assignments } = this.state;
    if (!actors.get(id)?.up) return { fromMs, activity: "absent", partitions: [] };
    const partitions = [...assignments.values()]
      .filter(({ actor, standing }) => actor === id && standing === "owned")
      .map(({ partition }) => Number(partition.split("-").at(-1)))
      .sort((a, b) => a - b);
    const { rate, frozen } = members.get(id) ?? {};
    if (rate === 0 || frozen) return { fromMs, activity: "stuck", partitions };
    return { fromMs, activity: partitions.length > 0 ? "working" : "waiting", partitions };
  }
}
