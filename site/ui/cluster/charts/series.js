// The story's samples and marks in the order of time. Each event is read once, and a chart costs
// one search for each of its columns, however long the story is.

import { SECOND } from "./axis.js";
import { Owners } from "./owners.js";

/** @import { StoryTables } from "../../../embed/klog.mjs" */
/** @import { Recording } from "../../player/recording.js" */

/** @typedef {StoryTables["samples"]} Sample */
/**
 * One or more seconds. The peaks are those of a single second, so that they read the same however
 * many seconds share a column.
 * @typedef {Sample & { peakLag: number, peakRate: number }} Stretch
 */
/** @typedef {StoryTables["marks"] & { index: number }} Mark index: of its event */
/** @typedef {Stretch & { fromMs: number, toMs: number, rate: number, lag: number }} Column */

/** @type {Stretch} */
const IDLE = { second: -1, acknowledged: 0, failed: 0, slowestAckMs: 0, oldestWaitingMs: 0,
  timeMs: 0, lag: 0, trend: "steady", peakLag: 0, peakRate: 0 };

/**
 * Counts the items at the start of a sorted list that pass a test.
 * @type {<T>(list: T[], test: (item: T) => boolean) => number}
 */
export function countWhile(list, test) {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const item = list[middle];
    if (item && test(item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @type {(earlier: Stretch, later: Sample) => Stretch} */
const merge = (earlier, later) => ({ ...later,
  peakLag: Math.max(earlier.peakLag, later.lag ?? 0),
  peakRate: Math.max(earlier.peakRate, later.acknowledged),
  acknowledged: earlier.acknowledged + later.acknowledged,
  failed: earlier.failed + later.failed,
  slowestAckMs: Math.max(earlier.slowestAckMs, later.slowestAckMs) });

/** @type {WeakMap<Recording, Series>} */
const seriesByRecording = new WeakMap();

/**
 * Returns a recording's series, brought up to date.
 * @param {Recording} recording
 */
export function seriesOf(recording) {
  const series = seriesByRecording.get(recording) ?? new Series(recording);
  seriesByRecording.set(recording, series);
  series.catchUp();
  return series;
}

export class Series {
  /** @param {Recording} recording */
  constructor(recording) {
    this.recording = recording;
    /** @type {Mark[]} */
    this.marks = [];
    /** @private @type {Map<string, Mark>} */
    this.marksById = new Map();
    this.hasLoad = false;
    this.hasConsumer = false;
    this.hasRisingLag = false;
    this.longestWaitMs = 0;
    this.highestLag = 0;
    this.owners = new Owners();
    this.owners.read(recording.story.setup, recording.startMs);
    /** @private @type {Sample[]} */
    this.samples = [];
    /** @private @type {Stretch[]} each sample merged with the earlier ones of its column */
    this.merged = [];
    /** @private the duration of those columns */
    this.columnMs = 0;
    /** @private how many events have been read */
    this.count = 0;
    /** @private the id of the last sample */
    this.lastId = "";
  }

  /** Reads the events that the recording has gained. */
  catchUp() {
    const { events } = this.recording;
    for (const { kind, changes, index, timeMs } of events.slice(this.count)) {
      this.owners.read(changes, Number(timeMs));
      this.hasLoad ||= kind === "load";
      for (const { table, id, set } of changes) {
        if (table === "actors") this.hasConsumer ||= set?.role === "consumer";
        else if (table === "samples") this.addSample(id, set);
        else if (table === "marks" && set) this.addMark(id, { ...set, index });
      }
    }
    this.count = events.length;
  }

  /**
   * Later events of the same moment may reword a mark, which then shows from the last of them.
   * @private
   * @param {string} id
   * @param {Partial<Mark>} fields
   */
  addMark(id, fields) {
    const old = this.marksById.get(id);
    const mark = /** @type {Mark} */ ({ ...old, ...fields });
    if (old) this.marks.splice(this.marks.lastIndexOf(old), 1);
    this.marks.push(mark);
    this.marksById.set(id, mark);
  }

  /**
   * @private
   * @param {string} id
   * @param {Partial<Sample> | null} fields null if the last second has turned out to be idle
   */
  addSample(id, fields) {
    const { samples, merged } = this;
    const old = id === this.lastId && samples.pop() || IDLE;
    merged.splice(samples.length);
    if (fields) samples.push({ ...old, ...fields });
    this.lastId = fields ? id : "";
    this.hasRisingLag ||= fields?.trend === "rising";
    const { slowestAckMs = 0, oldestWaitingMs = 0, lag } = fields ?? {};
    this.longestWaitMs = Math.max(this.longestWaitMs, slowestAckMs, oldestWaitingMs);
    this.highestLag = Math.max(this.highestLag, lag ?? 0);
  }

  /**
   * Returns the columns from the one that has startMs up to untilMs. The last may be narrower.
   * @param {number} startMs
   * @param {number} untilMs
   * @param {number} columnMs whole seconds
   */
  columns(startMs, untilMs, columnMs) {
    if (columnMs !== this.columnMs) Object.assign(this, { columnMs, merged: [] });
    const { samples, merged, recording: { startMs: originMs } } = this;
    const columnOf = (/** @type {Sample} */ { second }) => Math.floor(second * SECOND / columnMs);
    for (const sample of samples.slice(merged.length)) {
      const last = merged.at(-1) ?? IDLE;
      merged.push(merge(columnOf(last) === columnOf(sample) ? last : IDLE, sample));
    }
    /** @type {Column[]} */
    const columns = [];
    const firstMs = startMs - (startMs - originMs) % columnMs;
    for (let fromMs = firstMs; fromMs < untilMs; fromMs += columnMs) {
      const toMs = Math.min(fromMs + columnMs, untilMs);
      const count = countWhile(merged, ({ second }) => originMs + second * SECOND < toMs);
      const last = merged[count - 1] ?? IDLE;
      // A second in which nothing changes has no sample.
      const isOwn = originMs + last.second * SECOND >= fromMs;
      const sample = isOwn ? last : { ...IDLE, trend: last.trend, peakLag: last.lag ?? 0 };
      columns.push({ ...sample, fromMs, toMs, lag: last.lag ?? 0,
        rate: sample.acknowledged * SECOND / (toMs - fromMs) });
    }
    return columns;
  }
}
