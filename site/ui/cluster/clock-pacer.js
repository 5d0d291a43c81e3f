// Plays a Kafka-mode story by its clock. It leaves any other story to the pacer that it replaces.

import { HEADLINE } from "../player/key-event.js";
import { PACES } from "../player/pacing.js";
import { ClockPlayhead } from "./playhead.js";

/** @import { Player } from "../player/player.js" */
/** @import { Pacer } from "../player/types.js" */

/**
 * The Run button behind the clock.
 * @typedef {object} RunControl
 * @property {boolean} isOffered
 * @property {number | null} speed null for the one that all players share
 * @property {boolean} isLive the recording is growing just ahead of the playhead
 * @property {() => void} wake called when the playhead has moved
 */
/**
 * Something that is drawn again while the clock runs, whenever its input has changed.
 * @typedef {object} LivePart
 * @property {(clock: ClockPlayhead) => unknown} input
 * @property {() => void} draw
 * @property {boolean} [isQuick] it is cheap to draw, and must be seen to move
 */

/** The least time between two drawings of a part. */
const INTERVAL_MS = 200;
const QUICK_INTERVAL_MS = 45;

/** @param {ClockPlayhead} clock */
export const secondOf = ({ nowMs }) => Math.floor(nowMs / 1000);

/** @implements {Pacer} */
export class ClockPacer {
  #player;
  #byEvents;
  #run;
  /** @type {LivePart[]} */
  #liveParts = [];
  /** @type {Map<LivePart, { input: unknown, at: number }>} for what and when each was drawn */
  #drawn = new Map();

  /**
   * @param {Player} player
   * @param {RunControl} run
   */
  constructor(player, run) {
    this.#player = player;
    this.#byEvents = player.pacer;
    this.#run = run;
    const { stage } = player.surfaces;
    this.drawWhileRunning({ input: ({ count }) => count, draw: () => stage.draw() });
  }

  /** The playhead, in Kafka mode. */
  get clock() {
    const { playhead } = this.#player;
    return playhead instanceof ClockPlayhead ? playhead : null;
  }

  get isTimed() {
    return this.clock !== null;
  }

  /** A few sends take milliseconds, and would be one point on a time axis. */
  get hasAxis() {
    return this.#run.isOffered || Boolean(this.clock?.hasLoad);
  }

  get hasOwnSpeed() {
    return this.#run.speed !== null;
  }

  get speed() {
    return this.#run.speed ?? this.#byEvents.speed;
  }

  /** @param {...LivePart} parts */
  drawWhileRunning(...parts) {
    this.#liveParts.push(...parts);
  }

  /**
   * A replay has other events than the run that it replaces, so the playhead keeps its time.
   * @type {Pacer["playheadFor"]}
   */
  playheadFor(recording) {
    if (recording.stateAt(0).controllers.size === 0) return this.#byEvents.playheadFor(recording);
    const playhead = new ClockPlayhead(recording);
    if (this.clock) playhead.stopAt(this.clock.nowMs);
    return playhead;
  }

  /** @type {Pacer["play"]} */
  play(fromStep, toStep, options) {
    const { clock } = this;
    const { key, isFast } = options;
    const endsOnHeadline = key === HEADLINE || key === undefined && this.hasAxis;
    if (!clock || !endsOnHeadline) return this.#byEvents.play(fromStep, toStep, options);
    const isWhole = key === undefined && (fromStep === 0 || isFast);
    clock.cue(fromStep, toStep);
    const pace = isWhole ? PACES.run : PACES.press;
    this.#player.playTo(clock.positionOf(toStep), pace, () => undefined);
  }

  /** Follows the clock until something stops the playhead. */
  run() {
    this.#player.animate(() => this.clock?.run());
  }

  pause() {
    const { clock } = this;
    if (!clock?.followsClock) return this.#byEvents.pause();
    // Run is a moment behind the engine, and stops where the script does.
    this.scrubTo(clock.isRunning && this.#run.isLive ? Infinity : clock.nowMs);
  }

  settle() {
    const { clock } = this;
    if (!clock || !this.hasAxis) return this.#byEvents.settle();
    this.pause();
    clock.stopAt(clock.nowMs, clock.count);
  }

  /**
   * @param {number} ms
   * @param {number} step it stops before this one, even if that has the same time
   */
  scrubTo(ms, step = Infinity) {
    const { recording } = this.#player.playhead;
    this.clock?.stopAt(ms, Math.min(recording.countAt(ms), recording.startOf(step)));
    this.#player.moved();
  }

  /** @type {Pacer["advance"]} */
  advance(elapsedMs, now) {
    const { clock } = this;
    if (clock?.followsClock) {
      clock.speed = this.speed;
      clock.advance(Math.max(0, elapsedMs)); // a frame may have begun before the press
      if (clock.isPlaying) this.#drawOnePart(clock, now);
      else this.#player.report();
    } else this.#byEvents.advance(elapsedMs, now);
    this.#run.wake();
  }

  noteRedraw() {
    this.#drawn.clear();
    this.#byEvents.noteRedraw();
    this.#run.wake();
  }

  /**
   * Of the parts that are out of date, draws the one that has waited longest. All at once would
   * take longer than a frame on a slow phone.
   * @type {(clock: ClockPlayhead, now: number) => void}
   */
  #drawOnePart(clock, now) {
    const waitedMs = (/** @type {LivePart} */ part) => now - (this.#drawn.get(part)?.at ?? 0);
    const [due] = this.#liveParts
      .filter((part) => waitedMs(part) >= (part.isQuick ? QUICK_INTERVAL_MS : INTERVAL_MS))
      .filter((part) => part.input(clock) !== this.#drawn.get(part)?.input)
      .sort((a, b) => waitedMs(b) - waitedMs(a));
    if (!due) return;
    this.#drawn.set(due, { input: due.input(clock), at: now });
    due.draw();
  }
}
