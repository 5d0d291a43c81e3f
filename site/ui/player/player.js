// Plays a story: the stage, a sentence, the transport and the lanes, all following one playhead.

import { h } from "../dom.js";
import { Lazy } from "../lazy.js";
import { STANDARD_HEIGHT } from "../stage/layout.js";
import { Stage } from "../stage/stage.js";
import { FrameLoop } from "./frame-loop.js";
import { kafkaNotesView } from "./kafka-notes.js";
import { finaleOf, keyEventOf } from "./key-event.js";
import { PACES } from "./pacing.js";
import { Playhead } from "./playhead.js";
import { Recording } from "./recording.js";
import { Scrubber } from "./scrubber.js";
import { accountOf } from "./selection.js";
import { sentenceOf, sentenceView } from "./sentence.js";
import { getSpeed } from "./speed.js";
import { PAPER_WIDTH, Surface, measureSoon } from "./surface.js";
import { tracksOf } from "./tracks.js";
import { transportButtons } from "./transport.js";

/** @import { PlayStep, Story } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Guess } from "../stage/emphasis.js" */
/** @import { Fault } from "../stage/stage.js" */
/** @import { Translate } from "../types.js" */
/** @import { Pace } from "./pacing.js" */
/** @import { Account, Selected } from "./selection.js" */

/** @typedef {(actor: string) => Fault[]} Faults */
/**
 * @typedef {"stage" | "sentence" | "buttons" | "scrubber" | "kafkaNotes" | "lanes" | "tools"} Part
 */

/**
 * `extra` ends the transport. `empty` stands on the stage, or under the poster, until there is a
 * story.
 * @typedef {{ faults?: Faults, extra?: Child, range?: number[], empty?: Child,
 *   guess?: Guess | null, isFitted?: boolean, poster?: Child }} ViewOptions
 */

/** More commands with events than this are a story, and not what one press does. */
const MAX_PRESS_COMMANDS = 3;
const PAPER_LANES_HEIGHT = 132;
/** With a group or transactions: lanes of 21 px for a broker, the coordinator and five clients. */
const CROWDED_HEIGHT = 7 * 21 + 6;

const lazyLanes = new Lazy(() => import("./lanes.js"));
const lazyTools = new Lazy(() => import("./tools.js"));

export class Player {
  /**
   * @param {Translate} t
   * @param {() => void} onMove called when the event, the playing state or the selection changes;
   *   while playing, once for each step
   */
  constructor(t, onMove) {
    this.t = t;
    this.onMove = onMove;
    /** @type {Recording | null} */
    this.recording = null;
    this.playhead = new Playhead(new Recording({ setup: [], steps: [], complete: true }));
    this.tracks = tracksOf(this.playhead.recording);
    /** @type {Selected | null} */
    this.selected = null;
    /** @type {Account | null} */
    this.account = null;
    this.notice = "";
    /** it has a time axis in place of the lanes: the cluster view's does, in Kafka mode */
    this.isTimed = false;
    /** it is in the lesson layout: one large picture, one sentence and one row of buttons */
    this.isLesson = false;
    /** @type {() => import("./captions.js").Caption[]} an author's words for the story */
    this.captions = () => [];
    /** the sentence's box has room for this text */
    this.longestCaption = "";
    /** @type {Recording[]} a slider's runs at both of its ends, for which the axes leave room */
    this.peers = [];
    /** what the cluster view shows: a partition, "overview", or "" for the story's default */
    this.opened = "";
    /** @type {Set<string>} the ids of the notes on Kafka that the reader has closed */
    this.closedNotes = new Set();
    /** @private @type {Guess | null} */
    this.guess = null;
    /** @private @type {Faults} */
    this.faults = () => [];
    /** @private @type {Child} */
    this.empty = null;
    /** @private the stage has a box of a fixed height */
    this.isFitted = false;
    /** @private @type {Child} */
    this.poster = null;
    /** @private the steps that the transport is limited to */
    this.range = [0, Infinity];
    /** @private the playhead or the selection has changed since everything was drawn */
    this.isStale = false;
    /** @private */
    this.loop = new FrameLoop(this);

    this.stage = new Stage(t, () => this.surfaces.stage.draw());
    this.scrubber = new Scrubber(this);
    /** offersSpeed is false where the transport has a speed of its own */
    this.tools = { offersSpeed: true, isStateShown: false };
    /** @type {Record<Part, Surface>} */
    this.surfaces = {
      stage: new Surface({ class: "player-stage", part: "picture" },
        (width, height) => this.stageView(width, height), () => this.paperPicture()),
      sentence: new Surface({ class: "sentence" }, (width, height) => this.poster && !this.notice
        ? h("div", { class: "invitation" }, this.empty) : this.sentenceView(width, height)),
      buttons: new Surface({ class: "transport-buttons" }, () => transportButtons(this)),
      scrubber: new Surface({ class: "scrubber" }, (width) => this.scrubber.view(width)),
      kafkaNotes: new Surface({ class: "kafka-notes", "aria-live": "polite" },
        () => kafkaNotesView(this)),
      lanes: new Surface({ class: "lanes", tabindex: -1, onkeydown: this.onkeydown },
        (width, height) => this.lanesContent(width, height), () => this.lanesContent(PAPER_WIDTH,
          this.tracks.isCrowded ? CROWDED_HEIGHT : PAPER_LANES_HEIGHT)),
      tools: new Surface({ class: "player-tools" }, () => this.toolsContent()),
    };
  }

  /** Counts events: 7.4 is 40 % into the 8th. */
  get time() {
    return this.playhead.time;
  }

  /** The step of the current event; -1 before any. */
  get step() {
    return this.recording?.events[Math.ceil(this.time) - 1]?.step ?? -1;
  }

  /** How many steps have been wholly played. */
  get stepsDone() {
    const { events, starts, steps } = this.playhead.recording;
    return events[Math.floor(this.time)]?.step ?? Math.max(starts.length, steps.length);
  }

  get isPlaying() {
    return this.playhead.isPlaying;
  }

  get speed() {
    return getSpeed();
  }

  get isAtEnd() {
    return this.playhead.position === this.playhead.beats.length;
  }

  /** The first and last positions that the transport can reach. */
  get limits() {
    const [first = 0, last = 0] = this.range.map((step) => this.playhead.positionOf(step));
    return { first, last };
  }

  /**
   * @param {Story} story
   * @param {{ steps?: PlayStep[], icons?: Record<string, string>, hasBytes?: boolean }} [options]
   */
  load(story, { steps, ...options } = {}) {
    this.recording = new Recording(story, steps);
    this.poster = null;
    this.playhead = this.playheadFor(this.recording);
    this.tracks = tracksOf(this.recording, this.range);
    this.stage.load(this.recording, { ...options, peers: this.peers, isLesson: this.isLesson });
    this.moved();
    measureSoon(this.surfaces.stage); // a story sets its height, which the observer reports late
  }

  /** @param {Recording} recording */
  playheadFor(recording) {
    return new Playhead(recording, (beat) => sentenceOf(this.t, beat));
  }

  /**
   * Puts the playhead before a step.
   * @param {number} step
   */
  seek(step) {
    this.playhead.cue(step, step);
    this.moved();
  }

  /**
   * Plays the steps from fromStep up to, but not including, toStep.
   * @param {number} fromStep
   * @param {number} [toStep]
   * @param {{ isFast?: boolean, isStory?: boolean, key?: string | undefined }} [options] key: makes
   *   them one guided step, which rests on the event of that name, or with "" on the engine's
   *   choice. isStory gives that step time for more sentences
   */
  play(fromStep, toStep = Infinity, { isFast = false, isStory = false, key } = {}) {
    const { playhead } = this;
    playhead.cue(fromStep, toStep);
    const end = playhead.positionOf(toStep);
    const commands = playhead.recording.story.steps.slice(fromStep, toStep)
      .filter((events) => events.length > 0);
    const isLong = key === undefined && commands.length > MAX_PRESS_COMMANDS;
    const pace = isStory ? PACES.story : PACES.press;
    if (isFast) this.playTo(end, PACES.run);
    else if (isLong) this.playTo(end, PACES.story);
    else this.playTo(end, pace, (events) => keyEventOf(events, key) ?? keyEventOf(events));
  }

  /** Skips to where playing would come to rest. */
  finish() {
    this.playhead.advance(Infinity);
    this.moved();
  }

  pause() {
    if (this.isPlaying) this.moveTo(this.playhead.position);
  }

  /**
   * Shows a notice in place of the sentence until the playhead moves.
   * @param {string} text
   */
  say(text) {
    this.notice = text;
    this.surfaces.sentence.draw();
  }

  /** @param {number} position counted in beats */
  moveTo(position) {
    this.playhead.moveTo(position);
    this.moved();
  }

  /**
   * @param {number} position counted in beats
   * @param {Pace} [pace]
   * @param {Parameters<Playhead["play"]>[2]} [chooseKey]
   */
  playTo(position, pace = PACES.watch, chooseKey = finaleOf) {
    this.animate(() => this.playhead.play(position, pace, chooseKey));
  }

  /** @param {() => void} start sets the playhead in motion */
  animate(start) {
    const { playhead, loop } = this;
    playhead.isCalm = window.matchMedia("(prefers-reduced-motion: reduce)").matches;
    playhead.captions = this.captions();
    start();
    loop.start();
    this.moved();
  }

  /**
   * Stops at the end of the current event, and explains the record.
   * @param {Selected | null} selected
   */
  select(selected) {
    const { playhead, t } = this;
    playhead.moveTo(playhead.count);
    this.account = selected && accountOf(t, playhead.recording, selected, playhead.time);
    this.selected = this.account && selected;
    this.notice = "";
    this.report();
  }

  /** @param {ViewOptions} [options] */
  view(options = {}) {
    const { stage, sentence, kafkaNotes } = this.surfaces;
    this.prepare(options);
    return this.box(stage.view(), sentence.view(), this.transportView(options.extra),
      kafkaNotes.view());
  }

  /**
   * Takes what the element around the player decides, and brings the surfaces up to date.
   * @param {ViewOptions} [options]
   */
  prepare({ faults = () => [], range = [0, Infinity], empty = null, guess = null,
    isFitted = false, poster } = {}) {
    this.playhead.captions = this.captions();
    this.faults = faults;
    this.empty = empty;
    this.poster = !this.recording && poster;
    this.guess = guess;
    this.isFitted = isFitted;
    if (String(range) !== String(this.range)) {
      this.range = range;
      this.tracks = tracksOf(this.playhead.recording, range);
      this.isStale = true;
    }
    if (this.isStale || !this.recording) this.draw();
    else this.surfaces.stage.draw(); // its fault buttons are the element's
  }

  /** @param {...Child} parts of the player */
  box(...parts) {
    const isUnplayed = this.playhead.count <= this.limits.first;
    const classes = `player${isUnplayed ? " unplayed" : ""}${this.isTimed ? " timed" : ""}`;
    return h("div", { class: classes, onkeydown: this.onkeydown }, parts);
  }

  /** @type {(width: number, height: number) => Child} */
  sentenceView(width, height) {
    return sentenceView(this, width, height);
  }

  /** @type {(extra: Child) => Child} */
  transportView(extra) {
    const { buttons, scrubber } = this.surfaces;
    return h("div", { class: "transport" }, buttons.view(), scrubber.view(), extra);
  }

  lanesView() {
    const least = this.tracks.isCrowded ? CROWDED_HEIGHT : 0;
    return this.isTimed ? null : this.surfaces.lanes.view({ vars: { least: `${least}px` } });
  }

  toolsView() {
    return this.surfaces.tools.view();
  }

  /** @private @type {(width: number, height: number) => Child} */
  lanesContent(width, height) {
    return lazyLanes.view(this.t, this.redraw,
      ({ lanesPicture }) => lanesPicture(this, width, height));
  }

  /** @private @returns {Child} */
  toolsContent() {
    return lazyTools.view(this.t, this.redraw, ({ toolsView }) => toolsView(this));
  }

  /** @private */
  redraw = () => this.draw();

  /** @private */
  onkeydown = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === "Escape" && this.selected) this.select(null);
  };

  /**
   * @param {number} width
   * @param {number} height
   */
  stagePicture(width, height) {
    const { time, selected, faults, guess, isFitted, playhead: { keyEvent, isCalm } } = this;
    const onSelect = (/** @type {Selected | null} */ record) => this.select(record);
    return this.stage.view({ width, height, time, isCalm, selected, onSelect, faults, keyEvent,
      guess, isFitted, firstStep: this.range[0] });
  }

  /** The stage at rest and without its buttons, as a picture that scales. */
  paperPicture() {
    const { stage, time, selected, playhead: { keyEvent } } = this;
    const [width, height] = [PAPER_WIDTH, stage.height(PAPER_WIDTH)];
    const frame = { width, height, time, selected, keyEvent, isCalm: true, isFile: true };
    return this.recording && h("svg", { class: "paper-picture", viewBox: `0 0 ${width} ${height}` },
      stage.view(frame).children[0]);
  }

  /**
   * The strut gives the box its least height. The picture fills the box, which a page may stretch.
   * @type {(width: number, height: number) => Child}
   */
  stageView(width, height) {
    if (this.poster) return this.poster;
    const isReady = this.recording !== null && width > 0;
    const least = isReady ? this.stage.height(width) : STANDARD_HEIGHT;
    return [h("div", { class: "strut", vars: { height: `${least}px` } }),
      isReady && h("div", { class: "canvas" },
        this.stagePicture(width, this.isFitted ? height : Math.max(least, height))),
      !this.recording && h("div", { class: "empty" }, this.empty)];
  }

  /** @type {(elapsedMs: number, now: number) => void} */
  advance(elapsedMs, now) {
    this.loop.advance(elapsedMs, now);
  }

  moved() {
    this.selected = this.account = null;
    this.notice = "";
    this.report();
  }

  report() {
    this.loop.noteReport();
    this.isStale = true;
    this.onMove();
    // A press loads and then plays, and its element renders too. All of that is drawn once.
    queueMicrotask(() => this.isStale && this.draw());
  }

  /** @private */
  draw() {
    this.loop.chores = [];
    this.isStale = false;
    for (const surface of Object.values(this.surfaces)) surface.draw();
  }
}
