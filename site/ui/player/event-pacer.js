// Plays a story from event to event, and spreads its drawing over the frames.

import { keyEventOf } from "./key-event.js";
import { PACES } from "./pacing.js";
import { Playhead } from "./playhead.js";
import { sentenceOf } from "./sentence.js";
import { getSpeed } from "./speed.js";

/** @import { Player } from "./player.js" */
/** @import { Pacer } from "./types.js" */

/** More commands with events than this are a story, and not what one press does. */
const MAX_PRESS_COMMANDS = 3;
/** When events pass faster than this, only the stage keeps up with every one. */
const MIN_REDRAW_MS = 200;
/** Briefer events would only flicker, so the stage too is drawn at that interval. */
const MIN_ANIMATED_MS = 80;

/** @implements {Pacer} */
export class EventPacer {
  isTimed = false;
  hasOwnSpeed = false;
  #player;
  /** When, and at which event and steps, more than the stage was last drawn. */
  #drawn = { at: 0, count: 0, steps: "" };
  /** @type {(() => void)[]} what the next frames bring up to date, one each */
  #chores = [];

  /** @param {Player} player */
  constructor(player) {
    this.#player = player;
  }

  get speed() {
    return getSpeed();
  }

  /** @type {Pacer["playheadFor"]} */
  playheadFor(recording) {
    return new Playhead(recording, (beat) => sentenceOf(this.#player.t, beat));
  }

  /** @type {Pacer["play"]} */
  play(fromStep, toStep, { isFast, isStory, key }) {
    const player = this.#player;
    const { playhead } = player;
    playhead.cue(fromStep, toStep);
    const end = playhead.positionOf(toStep);
    const commands = playhead.recording.story.steps.slice(fromStep, toStep)
      .filter((events) => events.length > 0);
    const isLong = key === undefined && commands.length > MAX_PRESS_COMMANDS;
    const pace = isStory ? PACES.story : PACES.press;
    if (isFast) player.playTo(end, PACES.run);
    else if (isLong) player.playTo(end, PACES.story);
    else player.playTo(end, pace, (events) => keyEventOf(events, key) ?? keyEventOf(events));
  }

  pause() {
    const { playhead } = this.#player;
    if (playhead.isPlaying) this.#player.moveTo(playhead.position);
  }

  settle() {
    const { playhead } = this.#player;
    playhead.moveTo(playhead.count);
  }

  noteRedraw(steps = "") {
    this.#drawn = { at: performance.now(), count: this.#player.playhead.count, steps };
    this.#chores = [];
  }

  /** @type {Pacer["advance"]} */
  advance(elapsedMs, now) {
    const { playhead, surfaces, pacer } = this.#player;
    const { shown, told, caption } = playhead;
    playhead.advance(surfaces.stage.isDisplayed ? elapsedMs : Infinity);
    const isDue = playhead.count !== this.#drawn.count && now - this.#drawn.at >= MIN_REDRAW_MS
      && this.#chores.length === 0;
    const isAnimated = (playhead.timing?.moveMs ?? 0) / pacer.speed >= MIN_ANIMATED_MS;
    if ((playhead.caption ?? playhead.told) !== (caption ?? told)) surfaces.sentence.draw();
    if (!playhead.isPlaying) this.#player.report();
    else if (isDue) this.#redrawGradually();
    else {
      if (playhead.shown !== shown && isAnimated) surfaces.stage.draw();
      this.#chores.shift()?.();
    }
  }

  /** Drawing everything at once would take longer than a frame on a slow phone. */
  #redrawGradually() {
    const player = this.#player;
    const { stage, lanes } = player.surfaces;
    const steps = `${player.step} ${player.stepsDone}`;
    const hasNewSteps = steps !== this.#drawn.steps;
    this.noteRedraw(steps);
    stage.draw();
    this.#chores = [() => lanes.draw(), () => player.drawExcept(stage, lanes)];
    if (hasNewSteps) this.#chores.push(player.onMove);
  }
}
