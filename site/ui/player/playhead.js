// Where a story is, and how fast it moves. It has no clock of its own: advance() moves it.

import { beatsOf, beatsWithin } from "./beats.js";
import { addReadingTime, captionOf, noteAfter } from "./captions.js";
import { PACES, schedule } from "./pacing.js";

/** @import { Beat } from "./beats.js" */
/** @import { Caption } from "./captions.js" */
/** @import { Pace, Timing } from "./pacing.js" */
/** @import { Event, Recording } from "./recording.js" */

/**
 * What play() has set in motion.
 * @typedef {object} Plan
 * @property {number} first the index of its first beat
 * @property {Timing[]} timings
 * @property {Beat | undefined} key
 * @property {Caption[]} captions those that tell it
 */

/** Far enough into a beat for it to be the current one. */
const BEGUN = 1e-6;

export class Playhead {
  /**
   * @param {Recording} recording
   * @param {(beat: Beat) => string} sentenceOf
   */
  constructor(recording, sentenceOf = (beat) => beat.event.text) {
    this.sentenceOf = sentenceOf;
    this.recording = recording;
    this.beats = beatsOf(recording, []);
    /** counts beats: 7.4 is 40 % into the 8th */
    this.position = 0;
    /** where playing stops */
    this.target = 0;
    /** reduced motion: a beat shows its end state for as long as it lasts */
    this.isCalm = false;
    /** @type {Caption[]} */
    this.captions = [];
    /** @private @type {Plan | null} */
    this.plan = null;
    /** it stands between two steps, where cue() has put it */
    this.isCued = false;
    /** @private how much of the current beat's time has passed */
    this.spentMs = 0;
  }

  get isPlaying() {
    return this.position < this.target;
  }

  get isAtEnd() {
    return this.position === this.beats.length;
  }

  /** How many beats have begun. */
  get count() {
    return Math.ceil(this.position);
  }

  /** @returns {Beat | undefined} */
  get beat() {
    return this.beats[this.count - 1];
  }

  /** The position to draw. */
  get shown() {
    return this.isCalm ? this.count : this.position;
  }

  /** The position to draw, counted in events. A run moves by whole sends. */
  get time() {
    const { beat } = this;
    const part = this.shown % 1;
    if (!beat || part === 0) return beat?.end ?? 0;
    if (!beat.sends) return beat.event.index + part;
    return beat.sends[Math.ceil(part * beat.sends.length)] ?? beat.end;
  }

  /** Of the current beat, if play() has led to it. */
  get timing() {
    return this.plan?.timings[this.count - 1 - this.plan.first];
  }

  /** The beat whose sentence shows. Playing passes over most, and rests on the key beat. */
  get told() {
    const { beat, beats, timing, recording: { events } } = this;
    if (timing) return timing.told;
    const key = this.isCued && beat && events.findLast((each) => each.key && each.index < beat.end);
    return key ? beats[beatsWithin(beats, key.index)] : beat;
  }

  /** The author's words for this moment; null where the engine's sentence shows. */
  get caption() {
    const { beat, plan, timing } = this;
    if (!this.isPlaying) return noteAfter(this.captions, this.time);
    const current = beat && plan && captionOf(plan.captions, beat);
    if (!current) return null;
    return this.spentMs >= (timing?.noteAtMs ?? Infinity) ? current.note : current.label;
  }

  /** The index of the key event, once it has been played. */
  get keyEvent() {
    const key = this.plan?.key;
    return key && this.time >= key.end ? key.event.index : null;
  }

  /**
   * Returns the position before a step, or before the run that it is in.
   * @param {number} step
   */
  positionOf(step) {
    return beatsWithin(this.beats, this.recording.startOf(step));
  }

  /**
   * Stops before fromStep, and splits any run that crosses either end of the range.
   * @param {number} fromStep
   * @param {number} toStep
   */
  cue(fromStep, toStep) {
    const cuts = [fromStep, toStep].map((step) => this.recording.startOf(step));
    const isBoundary = (/** @type {number} */ cut) =>
      (this.beats[beatsWithin(this.beats, cut) - 1]?.end ?? 0) === cut;
    if (!cuts.every(isBoundary)) this.beats = beatsOf(this.recording, cuts);
    this.moveTo(this.positionOf(fromStep));
    this.isCued = true;
  }

  /** @param {number} position */
  moveTo(position) {
    this.position = this.target = Math.max(0, Math.min(position, this.beats.length));
    this.plan = null;
    this.isCued = false;
  }

  /**
   * Plays from the position up to target. The first beat begins at once.
   * @param {number} target
   * @param {Pace} pace
   * @param {(events: Event[]) => Event | undefined} chooseKey among the events to be played
   */
  play(target, pace, chooseKey) {
    const { position, recording, isCalm } = this;
    this.target = Math.max(position, Math.min(target, this.beats.length));
    if (!this.isPlaying) return;
    const first = Math.floor(position);
    const beats = this.beats.slice(first, this.target);
    const event = chooseKey(recording.events.slice(beats[0]?.event.index, beats.at(-1)?.end));
    const key = event ? beats[beatsWithin(beats, event.index)] : beats.at(-1);
    this.isCued = false;
    const isWatched = pace === PACES.watch;
    // Next plays one event, and the reader who presses it wants to hear about that event.
    const captions = isWatched && beats.length === 1 ? [] : this.captions;
    const sentenceOf = (/** @type {Beat} */ beat) =>
      captionOf(captions, beat)?.label ? "" : this.sentenceOf(beat);
    const timings = schedule(beats, pace, { key, isCalm, isDemo: recording.isDemo, sentenceOf });
    addReadingTime(timings, captions, isWatched);
    this.plan = { first, key, timings, captions };
    this.position += BEGUN;
    this.spentMs = (position - first) * (this.timing?.moveMs ?? 0);
    this.advance(0);
  }

  /** @param {number} ms */
  advance(ms) {
    this.spentMs += ms;
    while (this.isPlaying && this.timing) {
      const { count, spentMs, timing: { moveMs, holdMs } } = this;
      // The last end state stays in view anyway, so it is not held.
      const hasMoved = spentMs >= moveMs || this.isCalm && count === this.target;
      this.position = hasMoved ? count : count - 1 + Math.max(BEGUN, spentMs / moveMs);
      if (!this.isPlaying || spentMs < moveMs + holdMs) return;
      this.spentMs -= moveMs + holdMs;
      this.position += BEGUN;
    }
  }
}
