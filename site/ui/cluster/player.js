// The player of the cluster view. In step mode only its stage differs.

import { HEADLINE } from "../player/key-event.js";
import { PACES } from "../player/pacing.js";
import { Player } from "../player/player.js";
import { selectRecord } from "../player/selection.js";
import { HeadlineRow } from "./headline.js";
import { textOf } from "./legs.js";
import { LessonRow } from "./lesson-row.js";
import { ClockPlayhead } from "./playhead.js";
import { ClusterStage, STRIP } from "./stage.js";
import { ClockTransport } from "./transport.js";

/** @import { Cluster } from "./cluster.js" */

/** The least time between two drawings while it follows the clock. */
export const PICTURE_MS = 200;
export const AXIS_MS = 45;

export class ClusterPlayer extends Player {
  /** @param {Cluster} cluster */
  constructor(cluster) {
    super(cluster.playground.t, cluster.playground.player.onMove);
    this.cluster = cluster;
    this.stage = new ClusterStage(this);
    this.headlineRow = new HeadlineRow(this);
    this.transport = new ClockTransport(this);
    this.lessonRow = new LessonRow(this);
    const { buttons, axis, details } = this.lessonRow;
    Object.assign(this.surfaces,
      { timeline: this.transport.surface, lessonButtons: buttons, axis, details });
    // The class comes with the element's views, so that a chapter does not download it.
    const { playground } = cluster;
    const Evidence = playground.shows("evidence") && playground.context.cluster?.Evidence;
    /** @type {import("../evidence/evidence.js").Evidence | null} */
    this.evidence = Evidence ? new Evidence(this) : null;
    if (this.evidence) Object.assign(this.surfaces, { evidence: this.evidence.surface });
    /** @private @type {{ input: string, at: number }[]} for what and when each part was drawn */
    this.drawn = [];
  }

  /** The playhead, in Kafka mode. */
  get clock() {
    return this.playhead instanceof ClockPlayhead ? this.playhead : null;
  }

  /**
   * A few sends take milliseconds, and would be one point on a time axis.
   * @returns {boolean}
   */
  get hasAxis() {
    return this.cluster.runner.isOffered || Boolean(this.clock?.hasLoad);
  }

  /**
   * Run is the filled button, and has its own speed. Beside guided steps, the next step leads.
   * @returns {boolean}
   */
  get leadsWithRun() {
    return this.cluster.runner.isOffered && !this.cluster.playground.layout.hasGuide;
  }

  /**
   * A slide and a showcase have no "Timeline" to put the totals behind.
   * @returns {boolean}
   */
  get hasLessonRow() {
    const { isSlide, layout } = this.cluster.playground;
    return this.isLesson && !isSlide && layout.name !== "showcase";
  }

  /** @returns {boolean} */
  get isCompact() {
    const { isSlide, authorGuide } = this.cluster.playground;
    return this.isLesson || isSlide || authorGuide !== null;
  }

  /**
   * @override
   * @returns {number}
   */
  get speed() {
    return this.leadsWithRun ? this.cluster.runner.speed : super.speed;
  }

  /** @override */
  get isAtEnd() {
    return super.isAtEnd && this.clock?.nowMs === this.clock?.recording.endMs;
  }

  /**
   * A replay has other events than the run that it replaces, so the playhead keeps its time.
   * @override
   * @type {Player["playheadFor"]}
   */
  playheadFor(recording) {
    this.isTimed = recording.stateAt(0).controllers.size > 0;
    this.tools.offersSpeed = !this.leadsWithRun;
    if (!this.isTimed) return super.playheadFor(recording);
    const playhead = new ClockPlayhead(recording);
    if (this.clock) playhead.stopAt(this.clock.nowMs);
    return playhead;
  }

  /**
   * @override
   * @type {Player["play"]}
   */
  play(fromStep, toStep = Infinity, options = {}) {
    const { clock } = this;
    const { key, isFast } = options;
    const isWhole = key === undefined && (fromStep === 0 || isFast);
    if (isWhole) this.opened = "";
    const endsOnHeadline = key === HEADLINE || key === undefined && this.hasAxis;
    if (!clock || !endsOnHeadline) return super.play(fromStep, toStep, options);
    clock.cue(fromStep, toStep);
    this.playTo(clock.positionOf(toStep), isWhole ? PACES.run : PACES.press, () => undefined);
  }

  /** Follows the clock until something stops the playhead. */
  run() {
    this.animate(() => this.clock?.run());
  }

  /** @override */
  pause() {
    const { clock } = this;
    if (!clock?.followsClock) return super.pause();
    // Run is a moment behind the engine, and stops where the script does.
    this.scrubTo(clock.isRunning && this.cluster.runner.isLive ? Infinity : clock.nowMs);
  }

  /**
   * @param {number} ms
   * @param {number} step it stops before this one, even if that has the same time
   */
  scrubTo(ms, step = Infinity) {
    const { recording } = this.playhead;
    this.clock?.stopAt(ms, Math.min(recording.countAt(ms), recording.startOf(step)));
    this.moved();
  }

  /**
   * @override
   * @type {Player["select"]}
   */
  select(selected) {
    const { clock } = this;
    if (!clock || !this.hasAxis) return super.select(selected);
    this.pause();
    const { nowMs, count } = clock;
    super.select(selected);
    clock.stopAt(nowMs, count);
  }

  /**
   * Opens a record's partition, and says what became of it.
   * @param {string} record
   */
  trace(record) {
    const { recording, count } = this.playhead;
    const { partition, ...selected } = selectRecord(recording, record, count);
    if (partition) this.opened = partition;
    this.select(selected);
  }

  /**
   * @override
   * @type {Player["stageView"]}
   */
  stageView(width, height) {
    const strip = this.recording && this.stage.stripView();
    return [strip, super.stageView(width, strip ? height - STRIP : height)];
  }

  /**
   * @override
   * @type {Player["sentenceView"]}
   */
  sentenceView(width, height) {
    return this.clock ? this.headlineRow.view(this.clock, width, height)
      : super.sentenceView(width, height);
  }

  /**
   * @override
   * @type {Player["transportView"]}
   */
  transportView(extra) {
    const { transport, surfaces, hasAxis, isTimed } = this;
    // The surfaces that have left the page are no longer drawn.
    if (isTimed) surfaces.lanes.element = null;
    if (hasAxis) surfaces.scrubber.element = surfaces.buttons.element = null;
    transport.extra = extra;
    transport.surface.draw();
    const row = hasAxis ? this.hasLessonRow && this.lessonRow.view(extra)
      : super.transportView(extra);
    return [row, isTimed && transport.surface.view()];
  }

  /**
   * @override
   * @type {Player["lanesView"]}
   */
  lanesView() {
    return this.isTimed && this.hasLessonRow ? this.lessonRow.details.view() : super.lanesView();
  }

  /**
   * @override
   * @type {Player["advance"]}
   */
  advance(elapsedMs, now) {
    const { clock } = this;
    if (clock?.followsClock) {
      clock.speed = this.speed;
      clock.advance(Math.max(0, elapsedMs)); // a frame may have begun before the press
      if (clock.isPlaying) this.drawOnePart(clock, now);
      else this.report();
    } else super.advance(elapsedMs, now);
    this.cluster.runner.wake();
  }

  /**
   * Returns the parts that follow the clock. Each is drawn again when its input has changed.
   * @param {ClockPlayhead} clock
   * @returns {[input: string, intervalMs: number, draw: () => void][]}
   */
  clockParts({ recording, count, nowMs, headline, keyEvent, isRunning }) {
    const { surfaces, hasLessonRow } = this;
    const transport = hasLessonRow ? this.lessonRow : this.transport;
    const axis = hasLessonRow ? this.lessonRow.axis : this.transport.surface;
    const pixelMs = (recording.endMs - recording.startMs) / axis.width;
    return [
      [`${count}`, PICTURE_MS, () => surfaces.stage.draw()],
      [`${count} ${Math.floor(nowMs / pixelMs)}`, AXIS_MS, () => transport.drawClock()],
      [`${Math.floor(nowMs / 1000)} ${keyEvent} ${textOf(headline)}`, AXIS_MS,
        () => surfaces.sentence.draw()],
      [`${this.step} ${isRunning || this.stepsDone}`, PICTURE_MS, this.onMove],
      [`${count}`, PICTURE_MS, () => surfaces.tools.draw()],
      [`${count} ${Math.floor(nowMs / 1000)}`, PICTURE_MS, () => this.evidence?.surface.draw()]];
  }

  /**
   * Of the parts that are out of date, draws the one that has waited longest. All at once would
   * take longer than a frame on a slow phone.
   * @private
   * @param {ClockPlayhead} clock
   * @param {number} now
   */
  drawOnePart(clock, now) {
    const { drawn } = this;
    const [due] = this.clockParts(clock).map(([input, intervalMs, draw], i) =>
      ({ input, intervalMs, draw, last: drawn[i] ??= { input: "", at: 0 } }))
      .filter(({ input, intervalMs, last }) => input !== last.input && now - last.at >= intervalMs)
      .sort((a, b) => a.last.at - b.last.at);
    if (!due) return;
    Object.assign(due.last, { input: due.input, at: now });
    due.draw();
  }

  /** @override */
  report() {
    this.drawn = [];
    super.report();
    this.cluster.runner.wake();
  }
}
