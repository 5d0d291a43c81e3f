// A story as one list of events, with the state after any of them.

/** @import { Story, StoryChange, StoryEvent, StoryTables } from "../../embed/klog.mjs" */
/** @import { BriefStep } from "../../runtime/internal.js" */

/** @typedef {{ [Table in keyof StoryTables]: Map<string, StoryTables[Table]> }} State */
/** @typedef {StoryEvent & { index: number, step: number }} Event index counts from 0 */

const TABLES = ["actors", "settings", "topics", "partitions", "replicas", "segments", "batches",
  "records", "copies", "windows", "waiting", "assignments", "commits", "reads", "lookups",
  "groups", "members", "lags", "transactions", "producers", "pendingCommits", "held", "effects",
  "placements", "fetches", "controllers", "routes", "totals", "samples", "senders", "outgoing",
  "marks", "headlines", "coordinators", "logLines", "groupOffsets", "groupStates", "topicConfigs",
  "topicPartitions", "metrics"];

export class Recording {
  /**
   * @param {Story} story
   * @param {BriefStep[]} [steps] of a script; a demo has none
   */
  constructor(story, steps = []) {
    this.story = story;
    this.steps = steps;
    /** @type {Event[]} */
    this.events = [];
    /** @type {number[]} how many events precede each step */
    this.starts = [];
    this.append(story, steps);
    /** @private @type {Record<string, Map<string, object>>} */
    this.tables = Object.fromEntries(TABLES.map((name) => [name, new Map()]));
    /** @private @type {(object | undefined)[][]} the rows that each applied event replaced */
    this.replaced = [];
    story.setup.forEach((change) => this.apply(change));
  }

  /**
   * Takes the same story after it has grown at its end, and reads only what is new.
   * @param {Story} story
   * @param {BriefStep[]} steps
   */
  append(story, steps) {
    const { events, starts } = this;
    Object.assign(this, { story, steps });
    for (let step = Math.max(0, starts.length - 1); step < story.steps.length; step++) {
      const known = events.length - (starts[step] ??= events.length);
      for (const event of story.steps[step]?.slice(known) ?? []) {
        events.push({ ...event, index: events.length, step });
      }
    }
  }

  /** Its steps are a demo's sections. A script has commands, and a workshop's run has no log. */
  get isDemo() {
    const { steps, story } = this;
    return steps.length === 0 && !("commands" in story) && story.setup.length > 0;
  }

  /** The story's clock at its start. A script's may have moved in its first event. */
  get startMs() {
    const first = Number(this.events[0]?.timeMs ?? this.steps[0]?.nowMs ?? 0);
    return Math.min(first, Number(this.steps[0]?.nowMs ?? first));
  }

  /** Time may have passed since the last event. */
  get endMs() {
    const last = this.steps[this.starts.length - 1];
    return Math.max(this.msAt(this.events.length), Number(last?.nowMs ?? 0));
  }

  /**
   * Returns the story's clock after some events.
   * @param {number} count
   */
  msAt(count) {
    return Number(this.events[count - 1]?.timeMs ?? this.startMs);
  }

  /**
   * Returns how many events have happened by a time.
   * @param {number} ms
   */
  countAt(ms) {
    let [low, high] = [0, this.events.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.msAt(middle + 1) <= ms) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Returns how many events precede a step; all of them, for a step beyond the last.
   * @param {number} step
   */
  startOf(step) {
    return this.starts[Math.max(step, 0)] ?? this.events.length;
  }

  /**
   * Returns the state after the first count events. The tables are reused by the next call; the
   * rows never change. The cost is that of the events between the two calls.
   * @param {number} count
   */
  stateAt(count) {
    const { events, replaced } = this;
    const target = Math.max(0, Math.min(count, events.length));
    while (replaced.length < target) {
      replaced.push(events[replaced.length]?.changes.map((change) => this.apply(change)) ?? []);
    }
    while (replaced.length > target) {
      const rows = replaced.pop() ?? [];
      const changes = events[replaced.length]?.changes ?? [];
      for (let i = changes.length - 1; i >= 0; i--) {
        this.put(/** @type {StoryChange} */ (changes[i]), rows[i]);
      }
    }
    return /** @type {State} */ (/** @type {unknown} */ (this.tables));
  }

  /**
   * Returns the row that the change replaces.
   * @private
   * @param {StoryChange} change
   */
  apply(change) {
    const old = this.tables[change.table]?.get(change.id);
    this.put(change, change.set ? { ...old, ...change.set } : undefined);
    return old;
  }

  /**
   * @private
   * @param {StoryChange} change
   * @param {object | undefined} row
   */
  put({ table, id }, row) {
    if (row) this.tables[table]?.set(id, row);
    else this.tables[table]?.delete(id);
  }
}
