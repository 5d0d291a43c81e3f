// Advances a playing player on each frame, and spreads its drawing over the frames.

/** @import { Player } from "./player.js" */

/** When events pass faster than this, only the stage keeps up with every one. */
const MIN_REPORT_MS = 200;
/** Briefer events would only flicker, so the stage too is drawn at that interval. */
const MIN_ANIMATED_MS = 80;
/** A longer frame is a stall or a hidden tab, and does not count as watched. */
const MAX_FRAME_MS = 250;

export class FrameLoop {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    /** @private */
    this.isRunning = false;
    /** @private when the last frame began */
    this.frameAt = 0;
    /** @private when, and at which event and steps, more than the stage was last drawn */
    this.reported = { at: 0, count: 0, steps: "" };
    /** @type {(() => void)[]} what the next frames bring up to date, one each */
    this.chores = [];
  }

  /** Runs until the player stops playing. */
  start() {
    this.frameAt = performance.now();
    if (!this.player.playhead.isPlaying || this.isRunning) return;
    this.isRunning = true;
    requestAnimationFrame((now) => this.frame(now));
  }

  /** Notes that everything is being brought up to date with the playhead. */
  noteReport(steps = "") {
    this.reported = { at: performance.now(), count: this.player.playhead.count, steps };
  }

  /** @type {(elapsedMs: number, now: number) => void} */
  advance(elapsedMs, now) {
    const { player, reported } = this;
    const { playhead, surfaces } = player;
    const { shown, told, caption } = playhead;
    playhead.advance(surfaces.stage.isDisplayed ? elapsedMs : Infinity);
    const isDue = playhead.count !== reported.count && now - reported.at >= MIN_REPORT_MS
      && this.chores.length === 0;
    const isAnimated = (playhead.timing?.moveMs ?? 0) / player.speed >= MIN_ANIMATED_MS;
    if ((playhead.caption ?? playhead.told) !== (caption ?? told)) surfaces.sentence.draw();
    if (!playhead.isPlaying) player.report();
    else if (isDue) this.reportGradually();
    else {
      if (playhead.shown !== shown && isAnimated) surfaces.stage.draw();
      this.chores.shift()?.();
    }
  }

  /** @private @param {number} now */
  frame(now) {
    const { player } = this;
    const elapsedMs = Math.min(now - this.frameAt, MAX_FRAME_MS) * player.speed;
    if (player.isPlaying) player.advance(elapsedMs, now);
    this.frameAt = now;
    this.isRunning = player.isPlaying;
    if (this.isRunning) requestAnimationFrame((next) => this.frame(next));
  }

  /**
   * Drawing everything at once would take longer than a frame on a slow phone.
   * @private
   */
  reportGradually() {
    const { player } = this;
    const { stage, lanes, ...others } = player.surfaces;
    const steps = `${player.step} ${player.stepsDone}`;
    const hasNewSteps = steps !== this.reported.steps;
    this.noteReport(steps);
    stage.draw();
    this.chores = [() => lanes.draw(),
      () => Object.values(others).forEach((surface) => surface.draw())];
    if (hasNewSteps) this.chores.push(player.onMove);
  }
}
