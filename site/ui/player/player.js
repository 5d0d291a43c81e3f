// Plays a story: a picture, a sentence and a transport, all following one playhead. Every widget
// contains this one player, and may give it another picture, pacer or transport.

import { h } from "../base/dom.js";
import { LAYOUTS } from "../base/layouts.js";
import { Lazy } from "../base/lazy.js";
import { Stage } from "../stage/stage.js";
import { EventPacer } from "./event-pacer.js";
import { EventTransport, lanesSurface } from "./event-transport.js";
import { FrameLoop } from "./frame-loop.js";
import { kafkaNotesView } from "./kafka-notes.js";
import { finaleOf } from "./key-event.js";
import { PACES } from "./pacing.js";
import { Playhead } from "./playhead.js";
import { Recording } from "./recording.js";
import { paperPicture, pictureBox, sentenceBox } from "./scene.js";
import { accountOf } from "./selection.js";
import { Surface, measureSoon } from "./surface.js";
import { tracksOf } from "./tracks.js";

/** @import { Story } from "../../embed/klog.mjs" */
/** @import { BriefStep } from "../../runtime/internal.js" */
/** @import { Child } from "../base/dom.js" */
/** @import { Layout } from "../base/layouts.js" */
/** @import { Guess } from "../stage/emphasis.js" */
/** @import { Fault } from "../stage/stage.js" */
/** @import { Translate } from "../types.js" */
/** @import { Caption } from "./captions.js" */
/** @import { Pace } from "./pacing.js" */
/** @import { Account, Selected } from "./selection.js" */
/** @import { Pacer, Picture, PlayOptions, Transport } from "./types.js" */

/** @typedef {"stage" | "sentence" | "kafkaNotes" | "lanes" | "tools"} SurfaceName */
/**
 * @typedef {object} LoadOptions
 * @property {BriefStep[]} [steps]
 * @property {Record<string, string>} [icons]
 * @property {boolean} [hasBytes]
 * @property {boolean} [hasLag]
 * @property {Recording[]} [peers] other runs, for which the axes leave room
 */
/**
 * @typedef {object} ViewOptions
 * @property {(actor: string) => Fault[]} [faults]
 * @property {Guess | null} [guess]
 * @property {number[]} [range] the steps that the transport is limited to
 * @property {Child} [extra] ends the transport
 * @property {Child} [poster] stands in for the picture until there is a story
 * @property {Child} [empty] stands on the stage, or under the poster, until there is a story
 * @property {string} [prompt] names the button, outside the player, that starts the story
 * @property {string} [longestCaption] the sentence's box has room for this text
 */

const lazyTools = new Lazy(() => import("./tools.js"));

export class Player {
  #layout;
  #captions;
  /** @type {{ picture: Picture, pacer: Pacer, transport: Transport }} */
  #parts;
  /** @type {Surface[]} all that are drawn when the playhead has moved */
  #followers = [];
  #hasStory = false;
  #playhead = new Playhead(new Recording({ setup: [], steps: [], complete: true }));
  #tracks = tracksOf(this.#playhead.recording);
  /** @type {Recording[]} */
  #peers = [];
  /** @type {{ selected: Selected, account: Account } | null} */
  #selection = null;
  #notice = "";
  /** @type {ViewOptions} */
  #options = {};
  #range = [0, Infinity];
  /** The playhead or the selection has changed since everything was drawn. */
  #isStale = false;
  #loop = new FrameLoop((elapsedMs, now) => {
    if (this.isPlaying) this.pacer.advance(elapsedMs * this.pacer.speed, now);
    return this.isPlaying;
  });

  /**
   * @param {Translate} t
   * @param {object} [options]
   * @param {() => void} [options.onMove] called when the event, the playing state or the selection
   *   changes; while playing, once for each step
   * @param {Layout} [options.layout]
   * @param {() => Caption[]} [options.captions] an author's words for the story
   */
  constructor(t, { onMove = () => {}, layout = LAYOUTS.embed, captions = () => [] } = {}) {
    /** @readonly */
    this.t = t;
    /** @readonly */
    this.onMove = onMove;
    this.#layout = layout;
    this.#captions = () => this.#layout.hasCaptions ? captions() : [];
    /** @type {Set<string>} */
    const closedNotes = new Set();
    const toolsState = { isStateShown: false };
    const drawTools = () => this.surfaces.tools.draw();
    /** @readonly @type {Readonly<Record<SurfaceName, Surface>>} */
    this.surfaces = {
      stage: new Surface({ class: "player-stage", part: "picture" },
        (width, height) => pictureBox(this, this.#options, width, height),
        () => paperPicture(this)),
      sentence: new Surface({ class: "sentence" },
        (width, height) => sentenceBox(this, this.#options, width, height)),
      kafkaNotes: new Surface({ "class": "kafka-notes", "aria-live": "polite" },
        () => kafkaNotesView(this, closedNotes)),
      lanes: lanesSurface(this, this.#onkeydown),
      tools: new Surface({ class: "player-tools" },
        () => lazyTools.view(t, drawTools, ({ toolsView }) => toolsView(this, toolsState))),
    };
    this.follow(...Object.values(this.surfaces));
    this.#parts = {
      picture: new Stage(t, () => this.surfaces.stage.draw()),
      pacer: new EventPacer(this),
      transport: new EventTransport(this),
    };
  }

  get layout() {
    return this.#layout;
  }

  get picture() {
    return this.#parts.picture;
  }

  get pacer() {
    return this.#parts.pacer;
  }

  get transport() {
    return this.#parts.transport;
  }

  get playhead() {
    return this.#playhead;
  }

  get recording() {
    return this.#hasStory ? this.#playhead.recording : null;
  }

  get tracks() {
    return this.#tracks;
  }

  get peers() {
    return this.#peers;
  }

  get selected() {
    return this.#selection?.selected ?? null;
  }

  /** What the story says about the selected record. */
  get account() {
    return this.#selection?.account ?? null;
  }

  get notice() {
    return this.#notice;
  }

  /** The sentence before the first event. */
  get prompt() {
    return this.#options.prompt || this.t("player.ready");
  }

  /** Counts events: 7.4 is 40 % into the 8th. */
  get time() {
    return this.#playhead.time;
  }

  /** The step of the current event; -1 before any. */
  get step() {
    return this.recording?.events[Math.ceil(this.time) - 1]?.step ?? -1;
  }

  /** How many steps have been wholly played. */
  get stepsDone() {
    const { events, starts, steps } = this.#playhead.recording;
    return events[Math.floor(this.time)]?.step ?? Math.max(starts.length, steps.length);
  }

  get stepsBegun() {
    return Math.max(this.stepsDone, this.step + 1);
  }

  get isTimed() {
    return this.pacer.isTimed;
  }

  get isPlaying() {
    return this.#playhead.isPlaying;
  }

  get isAtEnd() {
    return this.#playhead.isAtEnd;
  }

  /** The first and last positions that the transport can reach. */
  get limits() {
    const [first = 0, last = 0] = this.#range.map((step) => this.#playhead.positionOf(step));
    return { first, last };
  }

  /**
   * Replaces some parts, before the first story. The cluster's are downloaded later than a player.
   * @param {{ picture?: Picture, pacer?: Pacer, transport?: Transport }} parts
   */
  equip(parts) {
    this.#parts = { ...this.#parts, ...parts };
  }

  /** @param {...Surface} surfaces to be drawn whenever the playhead has moved */
  follow(...surfaces) {
    this.#followers.push(...surfaces);
  }

  /** @param {Layout} layout */
  setLayout(layout) {
    if (layout === this.#layout) return;
    this.#layout = layout;
    if (this.#hasStory) this.report();
  }

  /** @type {(story: Story, options?: LoadOptions) => void} */
  load(story, { steps, peers = [], ...options } = {}) {
    const recording = new Recording(story, steps);
    this.#hasStory = true;
    this.#peers = peers;
    this.#playhead = this.pacer.playheadFor(recording);
    this.#tracks = tracksOf(recording, this.#range);
    this.picture.load(recording, { ...options, peers, isSimplified: this.#layout.isSimplified });
    this.moved();
    measureSoon(this.surfaces.stage); // a story sets its height, which the observer reports late
  }

  /** @param {number} step before which the playhead is put */
  seek(step) {
    this.#playhead.cue(step, step);
    this.moved();
  }

  /**
   * Plays the steps from fromStep up to, but not including, toStep.
   * @type {(fromStep: number, toStep?: number, options?: PlayOptions) => void}
   */
  play(fromStep, toStep = Infinity, options = {}) {
    const isWhole = options.key === undefined && (fromStep === 0 || options.isFast);
    if (isWhole) this.picture.open?.("");
    this.pacer.play(fromStep, toStep, options);
  }

  /** Skips to where playing would come to rest. */
  finish() {
    this.#playhead.advance(Infinity);
    this.moved();
  }

  pause() {
    this.pacer.pause();
  }

  /** @param {string} text takes the place of the sentence until the playhead moves */
  say(text) {
    this.#notice = text;
    this.surfaces.sentence.draw();
  }

  /** @param {number} position counted in beats */
  moveTo(position) {
    this.#playhead.moveTo(position);
    this.moved();
  }

  /**
   * @param {number} position counted in beats
   * @param {Pace} [pace]
   * @param {Parameters<Playhead["play"]>[2]} [chooseKey]
   */
  playTo(position, pace = PACES.watch, chooseKey = finaleOf) {
    this.animate(() => this.#playhead.play(position, pace, chooseKey));
  }

  /** @param {() => void} start sets the playhead in motion */
  animate(start) {
    this.#playhead.isCalm = window.matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.#playhead.captions = this.#captions();
    start();
    if (this.isPlaying) this.#loop.start();
    this.moved();
  }

  /**
   * Stops at the end of the current event, and explains the record.
   * @param {Selected | null} selected
   */
  select(selected) {
    this.pacer.settle();
    const account = selected && accountOf(this.t, this.#playhead.recording, selected, this.time);
    this.#selection = account && { selected, account };
    this.#notice = "";
    this.report();
  }

  /** Drops the selection and the notice, which were about another moment. */
  moved() {
    this.#selection = null;
    this.#notice = "";
    this.report();
  }

  /** Tells the widget where the playhead is, and draws everything. */
  report() {
    this.#isStale = true;
    this.pacer.noteRedraw();
    this.onMove();
    // A press loads and then plays, and its element renders too. All of that is drawn once.
    queueMicrotask(() => this.#isStale && this.draw());
  }

  draw() {
    this.#isStale = false;
    this.drawExcept();
  }

  /** @param {...Surface} drawn those that are up to date */
  drawExcept(...drawn) {
    for (const surface of this.#followers) {
      if (!drawn.includes(surface)) surface.draw();
    }
  }

  /** @param {ViewOptions} [options] */
  view(options = {}) {
    const { stage, sentence, kafkaNotes } = this.surfaces;
    this.prepare(options);
    return this.box(stage.view(), sentence.view(), this.transport.view(options.extra),
      kafkaNotes.view());
  }

  /**
   * Takes what the widget around the player decides, and brings the surfaces up to date.
   * @param {ViewOptions} options
   */
  prepare(options) {
    const { range = [0, Infinity] } = options;
    this.#options = options;
    this.#playhead.captions = this.#captions();
    if (String(range) !== String(this.#range)) {
      this.#range = range;
      this.#tracks = tracksOf(this.#playhead.recording, range);
      this.#isStale = true;
    }
    if (this.#isStale || !this.#hasStory) this.draw();
    else this.surfaces.stage.draw(); // its fault buttons are the widget's
  }

  /** @param {...Child} parts of the player */
  box(...parts) {
    const isUnplayed = this.#playhead.count <= this.limits.first;
    const classes = `player${isUnplayed ? " unplayed" : ""}${this.isTimed ? " timed" : ""}`;
    return h("div", { class: classes, onkeydown: this.#onkeydown }, parts);
  }

  #onkeydown = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === "Escape" && this.selected) this.select(null);
  };
}
