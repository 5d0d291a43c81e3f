// What the overview shows of a run's past, which the state of one moment does not have: the orders
// that have waited, and the leaders that are new. Each event is read once.

/** @import { StoryTables } from "../../../embed/klog.mjs" */
/** @import { Event, Recording } from "../../player/recording.js" */

/** @typedef {Pick<StoryTables["outgoing"], "actor" | "partition" | "count">} Batch */
/** @typedef {Batch & { firstEvent: Event }} PendingBatch */
/**
 * A period in which a producer had an overdue batch.
 * @typedef {object} Wait
 * @property {string} producer
 * @property {number} from the index of the event that began its first batch
 * @property {number} to the index of the event that ended it, or Infinity
 * @property {Set<Batch>} batches the overdue ones, and those that queued behind them
 * @property {boolean} hasFailure a send failed during it
 */

/** A batch that is pending for this long has waited. A healthy one takes milliseconds. */
const OVERDUE_MS = 1000;
/** A leader counts as new until the next event of one of these kinds. */
const FAULTS_AND_REMEDIES = ["kill", "crash", "shutdown", "isolate", "slow", "start", "heal"];
/** The totals that count what has gone wrong. */
export const HARMS = /** @type {const} */ (
  ["lost", "failed", "abandoned", "duplicated", "skipped", "processedTwice"]);

/** @param {Iterable<Batch>} batches */
export function countByPartition(batches) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { partition, count } of batches) {
    counts.set(partition, (counts.get(partition) ?? 0) + count);
  }
  return counts;
}

export class RunHistory {
  /** @param {Recording} recording */
  constructor(recording) {
    /** the most records of one partition in one wait */
    this.tallestPile = 0;
    /** one of the HARMS happens at some time */
    this.hasHarm = false;
    this.hasRisingLag = false;
    /** of any one consumer */
    this.highestLag = 0;
    /** @private */
    this.events = recording.events;
    /** @private how many events have been read */
    this.count = 0;
    /** @private @type {Map<string, PendingBatch>} by id, the oldest first */
    this.pending = new Map();
    /** @private @type {Wait[]} */
    this.waits = [];
    /** @private @type {Map<string, Wait>} by producer */
    this.openWaits = new Map();
    /** @private @type {{ index: number, partitions: string[] }[]} see newlyLedAt */
    this.newlyLed = [];
    this.catchUp();
  }

  /** Reads the events that the recording has gained. */
  catchUp() {
    for (const event of this.events.slice(this.count)) {
      this.updateWaits(event); // a batch may have become overdue since the previous event
      this.readChanges(event);
      this.updateWaits(event);
      this.readElection(event);
    }
    this.count = this.events.length;
  }

  /**
   * Returns a producer's latest wait after some events, if that wait is over.
   * @param {string} producer
   * @param {number} count
   */
  finishedWaitAt(producer, count) {
    const wait = this.waits.findLast((each) => each.producer === producer && each.from < count);
    return wait && wait.to < count ? wait : undefined;
  }

  /**
   * Returns the partitions whose leader is new after some events.
   * @param {number} count
   */
  newlyLedAt(count) {
    return this.newlyLed.findLast(({ index }) => index < count)?.partitions ?? [];
  }

  /**
   * @private
   * @param {Event} event
   */
  readChanges(event) {
    for (const { table, id, set } of event.changes) {
      if (table === "outgoing" && set) {
        const batch = this.pending.get(id)
          ?? { actor: "", partition: "", count: 0, firstEvent: event };
        this.pending.set(id, Object.assign(batch, set));
      } else if (table === "outgoing") {
        this.pending.delete(id);
      } else if (table === "totals") {
        this.hasHarm ||= HARMS.some((name) => set?.[name]);
      } else if (table === "members") {
        this.hasRisingLag ||= set?.trend === "rising";
        this.highestLag = Math.max(this.highestLag, Number(set?.lag ?? 0));
      } else if (table === "records" && (set?.exception || set?.abandoned)) {
        for (const wait of this.openWaits.values()) wait.hasFailure = true;
      }
    }
  }

  /**
   * @private
   * @param {Event} event
   */
  updateWaits({ timeMs, index }) {
    if (this.pending.size === 0 && this.openWaits.size === 0) return;
    const stalledQueues = new Set();
    const stalledProducers = new Set();
    for (const batch of this.pending.values()) {
      const queue = `${batch.actor} ${batch.partition}`;
      const ageMs = Number(timeMs) - Number(batch.firstEvent.timeMs);
      if (ageMs < OVERDUE_MS && !stalledQueues.has(queue)) continue;
      stalledQueues.add(queue);
      stalledProducers.add(batch.actor);
      const wait = this.openWaits.get(batch.actor) ?? this.beginWait(batch);
      wait.batches.add(batch);
    }
    for (const [producer, wait] of this.openWaits) {
      if (stalledProducers.has(producer)) continue;
      wait.to = index;
      this.openWaits.delete(producer);
      this.tallestPile = Math.max(this.tallestPile, ...countByPartition(wait.batches).values());
    }
  }

  /**
   * @private
   * @param {PendingBatch} batch
   */
  beginWait({ actor, firstEvent }) {
    /** @type {Wait} */
    const wait = { producer: actor, from: firstEvent.index, to: Infinity, batches: new Set(),
      hasFailure: false };
    this.waits.push(wait);
    this.openWaits.set(actor, wait);
    return wait;
  }

  /**
   * @private
   * @param {Event} event
   */
  readElection({ kind, index, changes }) {
    if (FAULTS_AND_REMEDIES.includes(kind)) this.newlyLed.push({ index, partitions: [] });
    if (kind !== "elect") return;
    const moved = changes.filter(({ table, set }) => table === "partitions" && set?.leader);
    const partitions = [...this.newlyLedAt(index), ...moved.map(({ id }) => id)];
    this.newlyLed.push({ index, partitions });
  }
}
