// The playhead of a Kafka-mode story. Without a load it goes from event to event, like any other.
// With one, and during Run, it follows the story's clock.

import { PACES, readingMs } from "../player/pacing.js";
import { Playhead } from "../player/playhead.js";
import { SILENCE, gistOf, headlineAt, legsOf, textOf } from "./legs.js";

/** @import { Beat } from "../player/beats.js" */
/** @import { Event, Recording } from "../player/recording.js" */
/** @import { Leg } from "./legs.js" */

/** The longest that a whole story plays. */
const STORY_MS = 18_000;

/** @param {Event} event */
const isLoaded = ({ changes }) => changes.some(({ table }) => table === "samples");

export class ClockPlayhead extends Playhead {
  /** @param {Recording} recording */
  constructor(recording) {
    super(recording);
    /** @type {Beat[]} one for each event, so that a position is a count of events */
    this.beats = [];
    this.hasLoad = false;
    this.speed = 1;
    /** it follows the clock without an end, and waits where the recording does */
    this.isRunning = false;
    /** what it plays is the result of one press */
    this.isPress = false;
    /** @private @type {number | null} null while it goes by events */
    this.clockMs = null;
    /** @private @type {Leg[]} those still to play */
    this.legs = [];
    /** @private how much of the first leg's time has passed */
    this.legMs = 0;
    /** @private @type {Event | undefined} the one to rest on; without one, the headline */
    this.key = undefined;
    /** @private during Run: the headline that shows, and for how long it has */
    this.held = { headline: SILENCE, ms: 0 };
    this.catchUp();
  }

  /** Takes the events that the recording has gained. */
  catchUp() {
    for (const event of this.recording.events.slice(this.beats.length)) {
      this.beats.push({ event, end: event.index + 1, sends: null });
      this.hasLoad ||= isLoaded(event);
    }
  }

  get nowMs() {
    const { recording, count } = this;
    return this.clockMs ?? (count < this.beats.length ? recording.msAt(count) : recording.endMs);
  }

  get followsClock() {
    return this.isRunning || this.legs.length > 0;
  }

  /** @override */
  get isPlaying() {
    return this.followsClock || super.isPlaying;
  }

  /** @override */
  get isAtEnd() {
    return super.isAtEnd && this.nowMs === this.recording.endMs;
  }

  /** @override */
  get keyEvent() {
    return this.key && this.time >= this.key.index + 1 ? this.key.index : null;
  }

  /** @override */
  get told() {
    if (this.clockMs !== null) return this.beats[this.keyEvent ?? -1];
    const isOnHeadline = this.timing ? !this.key && this.count === this.target : this.isCued;
    return isOnHeadline ? undefined : super.told;
  }

  /** What to say if no beat is told. */
  get headline() {
    if (this.isRunning) return this.held.headline;
    const says = this.legs[0]?.says ?? (this.count < this.target ? "nothing" : "all");
    const headline = says === "nothing" ? SILENCE : headlineAt(this.recording, this.count);
    return says === "lead" ? { lead: headline.lead.replace(/[,;:]$/, "."), rest: "" } : headline;
  }

  /**
   * @override
   * @param {number} position
   */
  moveTo(position) {
    super.moveTo(position);
    Object.assign(this, { clockMs: null, legs: [], isRunning: false, key: undefined });
  }

  /**
   * Stops at a time, on its headline.
   * @param {number} ms
   * @param {number} count of events, if some of that very time are still to come
   */
  stopAt(ms, count = this.recording.countAt(ms)) {
    this.moveTo(count);
    this.clockMs = Math.min(ms, this.recording.endMs);
  }

  run() {
    this.stopAt(this.nowMs);
    this.isRunning = true;
    this.held = { headline: headlineAt(this.recording, this.count), ms: 0 };
  }

  /**
   * @override
   * @type {Playhead["play"]}
   */
  play(target, pace, chooseKey) {
    const { recording, count, nowMs } = this;
    const events = recording.events.slice(count, target);
    const end = count + events.length;
    const to = { count: end, ms: end < this.beats.length ? recording.msAt(end) : recording.endMs };
    this.moveTo(this.position);
    this.isPress = pace === PACES.press;
    this.key = chooseKey(events);
    if (events.length < 2 || to.ms === nowMs || !events.some(isLoaded)) {
      return super.play(target, pace, () => this.key);
    }
    if (!this.isPress) this.key = undefined;
    this.legs = legsOf(recording, { count, ms: nowMs }, to, {
      totalMs: this.isPress ? pace.totalMs : STORY_MS, keyCount: (this.key?.index ?? end) + 1 });
    Object.assign(this, { target: end, legMs: 0 });
    this.advance(0);
  }

  /**
   * @override
   * @param {number} ms of the reader's time, multiplied by the speed
   */
  advance(ms) {
    if (this.isRunning) this.advanceRun(ms);
    else if (this.legs.length > 0) this.advanceLegs(ms);
    else super.advance(ms);
  }

  /**
   * @private
   * @param {number} ms
   */
  advanceLegs(ms) {
    const { legs, recording } = this;
    this.legMs += ms;
    while (legs[0]) {
      const { from, to, takesMs } = legs[0];
      const part = this.legMs >= takesMs ? 1 : this.legMs / takesMs;
      this.clockMs = from.ms + Math.floor(part * (to.ms - from.ms));
      this.position = Math.min(to.count, recording.countAt(this.clockMs));
      if (part < 1) return;
      this.legMs -= takesMs;
      legs.shift();
    }
  }

  /**
   * @private
   * @param {number} ms
   */
  advanceRun(ms) {
    const { recording, held, speed } = this;
    if (ms === Infinity) return this.stopAt(ms);
    this.clockMs = Math.min(this.nowMs + ms, recording.endMs);
    this.position = this.target = recording.countAt(this.clockMs);
    held.ms += ms / speed;
    const headline = headlineAt(recording, this.count);
    if (headline === held.headline) return;
    // At speed, waiting for all of it to be read would leave it far behind the picture.
    const isRead = held.ms >= readingMs(speed > 1 ? held.headline.lead : textOf(held.headline));
    if (gistOf(headline) === gistOf(held.headline)) held.headline = headline;
    else if (isRead) this.held = { headline, ms: 0 };
  }
}
