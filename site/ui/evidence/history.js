// A recording's metrics and log lines in the order of time. Each event is read once.

import { SECOND } from "../cluster/charts/axis.js";
import { countWhile } from "../cluster/charts/series.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Recording } from "../player/recording.js" */

/** @typedef {StoryTables["logLines"] & { index: number }} LogLine index: of its event */

/** One line of a chart. Its value holds until the next point. */
export class Metric {
  /**
   * @param {string} chart
   * @param {string} line
   */
  constructor(chart, line) {
    this.chart = chart;
    this.line = line;
    /** @type {{ ms: number, value: number, area: number }[]} area: under the line, up to ms */
    this.points = [];
  }

  /**
   * @param {number} ms
   * @param {number} value
   */
  add(ms, value) {
    this.points.push({ ms, value, area: this.areaAt(ms) });
  }

  /**
   * Returns the number of points up to a time.
   * @param {number} ms
   */
  countAt(ms) {
    return countWhile(this.points, (point) => point.ms <= ms);
  }

  /** @param {number} ms */
  valueAt(ms) {
    return this.points[this.countAt(ms) - 1]?.value ?? 0;
  }

  /**
   * Returns the highest value of the seconds that end after fromMs, up to toMs.
   * @param {number} fromMs
   * @param {number} toMs
   */
  peak(fromMs, toMs) {
    const firstMs = Math.min(fromMs + SECOND, toMs);
    const later = this.points.slice(this.countAt(firstMs), this.countAt(toMs));
    return later.reduce((most, { value }) => Math.max(most, value), this.valueAt(firstMs));
  }

  /**
   * Returns the mean value of the seconds that end after fromMs, up to toMs.
   * @param {number} fromMs
   * @param {number} toMs
   */
  mean(fromMs, toMs) {
    if (toMs - fromMs <= SECOND) return this.valueAt(toMs);
    // A point describes the second before it.
    const earlier = this.areaAt(toMs) - this.areaAt(fromMs + SECOND);
    return (earlier + this.valueAt(toMs) * SECOND) / (toMs - fromMs);
  }

  /**
   * @private
   * @param {number} ms
   */
  areaAt(ms) {
    const last = this.points[this.countAt(ms) - 1];
    return last ? last.area + last.value * (ms - last.ms) : 0;
  }
}

export class History {
  /** @param {Recording} recording */
  constructor(recording) {
    this.recording = recording;
    /** @type {LogLine[]} */
    this.lines = [];
    /** @type {LogLine[]} the warnings and errors among them */
    this.problems = [];
    /** @type {Map<string, LogLine[]>} */
    this.linesByActor = new Map();
    /** @private @type {Map<string, Metric>} by the id of the row */
    this.metrics = new Map();
    /** @private how many events have been read */
    this.count = 0;
    this.read(recording.story.setup, -1);
  }

  /** Reads the events that the recording has gained. */
  catchUp() {
    const { events } = this.recording;
    for (const { changes, index } of events.slice(this.count)) this.read(changes, index);
    this.count = events.length;
  }

  /**
   * Returns the lines of a chart that exist by a time.
   * @param {string} chart
   * @param {number} ms
   */
  metricsOf(chart, ms) {
    return [...this.metrics.values()]
      .filter((metric) => metric.chart === chart && metric.countAt(ms) > 0);
  }

  /**
   * @private
   * @param {import("../../embed/klog.mjs").StoryChange[]} changes
   * @param {number} index of their event
   */
  read(changes, index) {
    for (const { table, id, set } of changes) {
      if (table === "metrics") {
        const metric = this.metrics.get(id) ?? new Metric(set?.chart ?? "", set?.line ?? "");
        this.metrics.set(id, metric);
        metric.add(this.recording.msAt(index + 1), Number(set?.value ?? 0));
      } else if (table === "logLines" && set) {
        this.addLine(/** @type {LogLine} */ ({ ...set, index }));
      }
    }
  }

  /**
   * @private
   * @param {LogLine} line
   */
  addLine(line) {
    const own = this.linesByActor.get(line.actor) ?? [];
    this.linesByActor.set(line.actor, own);
    own.push(line);
    this.lines.push(line);
    if (line.level !== "INFO") this.problems.push(line);
  }
}

/** @type {WeakMap<Recording, History>} */
const histories = new WeakMap();

/**
 * Returns a recording's history, brought up to date.
 * @param {Recording} recording
 */
export function historyOf(recording) {
  const history = histories.get(recording) ?? new History(recording);
  histories.set(recording, history);
  history.catchUp();
  return history;
}
