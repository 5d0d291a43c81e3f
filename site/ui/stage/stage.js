// The stage: the actors, their logs and the messages between them, at one moment of a recording.
//
// A frame takes three steps: a layout from the cast and the size, the moment from the state, and
// the drawing. Each is kept until its input changes, so that most frames only move sprites
// (motion.js). A new moment draws only the parts that differ (parts.js).

import { h } from "../base/dom.js";
import { brokerView, clientView, coordinatorView, legendView } from "./actors.js";
import { arrangeStory, needsExtras } from "./arrange/choose.js";
import {
  cellButtons, faultButtons, faultsKey, guessButtons, memberButtons, overviewButton, pageButtons,
  partitionCaption, partitionMenu,
} from "./buttons.js";
import { Canvas, zoomFor } from "./canvas.js";
import { Cast } from "./cast.js";
import { applicationsView } from "./clients.js";
import { chooseDetail } from "./detail.js";
import { keyEventView, saidView } from "./emphasis.js";
import { flagsOf } from "./flags.js";
import { clamp, ease } from "./geometry.js";
import { groupView, listsView } from "./groups.js";
import { STANDARD_HEIGHT } from "./layout.js";
import { lazyExtras } from "./lazy-extras.js";
import { axisView, logView } from "./log.js";
import { ARRIVES } from "./marks.js";
import { Messages } from "./messages.js";
import { Moment } from "./moment.js";
import { Motion } from "./motion.js";
import { OVERVIEW_HEIGHT, overviewView } from "./overview.js";
import { rect } from "./shapes.js";
import { placePosition, stripView } from "./strip.js";
import { wiresView } from "./wires.js";

/** @import { Recording } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Guess } from "./emphasis.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Arranger } from "./layout.js" */
/** @import { Before } from "./motion.js" */

/** @typedef {{ record: string, copy: string | null }} Selection */
/**
 * @typedef {object} Fault
 * @property {string} name
 * @property {string} label
 * @property {string} icon
 * @property {boolean} disabled
 * @property {() => void} press
 */
/**
 * @typedef {object} Frame
 * @property {number} width
 * @property {number} height
 * @property {number} time in events: 7.4 is 40 % into the eighth
 * @property {number | undefined} [firstStep] earlier steps only set the scene
 * @property {boolean} [isCalm] nothing travels
 * @property {boolean} [isFile] only the picture will be kept, without the controls over it
 * @property {Selection | null} [selected]
 * @property {(selection: Selection | null) => void} [onSelect]
 * @property {(actor: string) => Fault[]} [faults]
 * @property {number | null} [keyEvent] the index of an event, whose subject gets a ring
 * @property {Guess | null} [guess]
 * @property {string | null} [partition] the one to show, wherever events happen
 * @property {boolean} [isFitted] the picture is as large as the box allows, and may shrink for it
 */

/** The part of a local event in which its effect settles. */
const SETTLES = 0.6;
/** A box larger than this magnifies the picture, in eighths, and does not add empty room. */
const FULL_SIZE = { width: 860, height: 320 };
/** A log of this many offsets has an overview, if a consumer has a place in it. */
const LONG_LOG = 12;
/** The least height of a lesson's picture with consumers, or with several brokers. */
const LESSON_HEIGHT = 340;

/** @param {Cast} cast */
const footOf = ({ extent, uses }) =>
  extent >= LONG_LOG && uses.has("assignments") && !uses.has("buffer-panel") ? OVERVIEW_HEIGHT : 0;

/**
 * Notes where a moment's cells and flags are, so that the next can move them from there.
 * @type {(t: Translate, moment: Moment) => Before}
 */
function snapshotOf(t, moment) {
  const offsets = new Map();
  for (const log of moment.logs) {
    for (const { id, offset } of flagsOf(t, moment, log)) offsets.set(`${log.id} ${id}`, offset);
  }
  for (const [client, { strips = [] }] of moment.seats) {
    for (const strip of strips) {
      const [flag] = placePosition(t, moment, client, strip);
      if (flag) offsets.set(`${client} ${strip.index} ${flag.id}`, flag.offset);
    }
  }
  return { offsets, copies: new Map(moment.logs.map(({ id, copies }) => [id, copies])) };
}

export class Stage extends Canvas {
  /**
   * @param {Translate} t
   * @param {() => void} update schedules a redraw
   */
  constructor(t, update) {
    super(t, update);
    /** @private @type {{ recording: Recording, cast: Cast, arrange: Arranger } | null} */
    this.story = null;
    /** @private @type {Record<string, string>} */
    this.icons = {};
    /** @private */
    this.isSimplified = false;
    /**
     * Where the reader has paged to. It lasts until the event or the partition changes.
     * @private
     * @type {{ place: string, page: number | null, first: number | null }}
     */
    this.paging = { place: "", page: null, first: null };
    /** @private the broker whose faults are unfolded */
    this.unfolded = "";
  }

  /**
   * Takes a recording, or the same one again after it has grown.
   * @param {Recording} recording
   * @param {object} [options]
   * @param {Record<string, string>} [options.icons] glyphs, by the name of a client or group
   * @param {boolean} [options.hasBytes] notes the size of the newest batch
   * @param {boolean} [options.hasLag] draws a group's lag as a pile
   * @param {Recording[]} [options.peers] other runs that must get the same layout
   * @param {boolean} [options.isSimplified] leaves out what the story is not about
   */
  load(recording, { icons = {}, hasBytes, hasLag, peers = [], isSimplified = false } = {}) {
    const old = this.story?.recording === recording ? this.story.cast : null;
    const isSame = old?.peers.length === peers.length && isSimplified === this.isSimplified
      && peers.every((peer) => old.peers.includes(peer));
    const cast = isSame ? old : new Cast(recording, peers);
    cast.catchUp();
    this.isSimplified = isSimplified;
    chooseDetail(cast, recording, isSimplified);
    this.adapt(cast);
    if (hasBytes) cast.uses.add("batch-bytes");
    if (hasLag && cast.uses.has("members")) cast.uses.add("lag-pile");
    this.story = { recording, cast, arrange: arrangeStory };
    this.icons = icons;
    this.kept.clear();
  }

  /**
   * Lets a subclass ask for more marks.
   * @type {(cast: Cast) => void}
   */
  adapt() {}

  /** @type {(cast: Cast) => typeof Moment} */
  momentFor() {
    return Moment;
  }

  /** @param {Moment} moment */
  panelView(moment) {
    return lazyExtras.module?.panelView(this.t, moment);
  }

  /** @param {string} actor */
  iconOf(actor) {
    return this.story?.cast.iconOf(actor, this.icons) ?? "";
  }

  /**
   * @param {string} name of an actor
   * @param {number} max
   */
  fitName(name, max) {
    return this.story?.cast.fit(name, max) ?? name;
  }

  /** @param {number} width */
  height(width) {
    if (!this.story) return STANDARD_HEIGHT;
    const { cast, arrange } = this.story;
    const isTall = cast.consumers.length > 0 || cast.brokers.length > 1;
    const height = this.isSimplified && isTall ? LESSON_HEIGHT - footOf(cast) : 0;
    return this.keep("height", [width, lazyExtras.module], () => footOf(cast)
      + arrange(cast, { width, height, faults: 0, hasMemberButtons: false }).height);
  }

  /** @param {Frame} frame */
  view(frame) {
    const { t, story } = this;
    const { time, isCalm, selected, faults, guess, keyEvent: key = null, partition = null } = frame;
    const said = guess?.targets[guess.said ?? -1];
    if (!story?.cast.brokers.length || frame.width <= 0) return h("div", { class: "scene" });
    const { recording, cast, arrange } = story;
    if (!lazyExtras.module && needsExtras(cast)) {
      return h("div", { class: "scene" }, lazyExtras.view(t, this.update, () => null));
    }
    const { zoom, least } = this.keep("zoom", [frame.width, frame.height, frame.isFitted],
      () => zoomFor(frame, (each) => this.height(each), FULL_SIZE));
    const [width, height] = [frame.width / zoom, Math.max(frame.height / zoom, least)];
    const foot = footOf(cast);
    const overview = foot > 0 && { x: 6, y: height - foot + 2, w: width - 12, h: foot - 6 };
    const buttons = faults?.(cast.brokers[0] ?? "").length ?? 0;
    const hasMemberButtons = cast.consumers.some((id) => faults?.(id).length);
    const layout = this.keep("layout", [width, height, buttons, hasMemberButtons],
      () => arrange(cast, { width, height: height - foot, faults: buttons, hasMemberButtons }));

    const index = Math.ceil(Math.min(time, recording.events.length)) - 1;
    const part = isCalm ? 1 : Math.min(time - index, 1);
    const event = recording.events[index];
    const isMessage = Boolean(event?.to);
    const count = isMessage && part < ARRIVES ? index : index + 1;
    // Routine is too brief to ease.
    const settled = count === index || !event?.changes.length || event.weight === 0 ? 1
      : ease(clamp(isMessage ? (part - ARRIVES) / (1 - ARRIVES) : part / SETTLES, 0, 1));
    const place = `${index} ${partition}`;
    if (this.paging.place !== place) this.paging = { place, page: null, first: null };
    const isGuessing = Boolean(guess?.choose) && !guess?.keepsDrawing;
    const isResting = part === 1 && (key === null ? isGuessing : key <= index)
      && recording.events[index + 1]?.step !== event?.step;
    const isOpening = event !== undefined && event.step < (frame.firstStep ?? 0);
    const viewpoint = { ...this.paging, isGuessing, copy: selected?.copy ?? null, key, isResting,
      partition, isOpening };
    const Kind = this.momentFor(cast);
    const momentAt = (/** @type {number} */ applied) =>
      new Kind(recording, cast, layout, { index, count: applied }, viewpoint);

    const before = settled === 1 ? null
      : this.keep("before", [layout, index], () => snapshotOf(t, momentAt(index)));
    const moment = this.keep("moment", [layout, index, count, isGuessing, this.paging,
      viewpoint.copy, key, isResting, partition, isOpening], () => momentAt(count));
    recording.stateAt(count); // the moment reads its tables, and others move them
    const messages = this.keep("messages", [moment], () => new Messages(t, moment));
    const { still, flying } = messages.view(part);
    const { records, motion } = this.keep("records", [moment, before, selected?.record],
      () => this.records(moment, before, selected?.record));
    return h("div", { class: "scene", vars: { "stage-scale": zoom } },
      h("svg", { width, height, "aria-hidden": true },
        this.keep("actors", [moment], () => this.actors(moment)),
        records,
        overview && this.keep("overview", [moment], () => h("g", null,
          rect({ x: 0, y: height - foot, w: width, h: foot }, 0, "floor"),
          overviewView(t, moment, overview))),
        still,
        this.keep("resting", [messages], () => h("g", null, messages.resting)), // over the arrow
        frame.isFile && !cast.uses.has("overview") && partitionCaption(t, moment),
        this.keep("emphasis", [moment, said], () => h("g", null,
          keyEventView(t, moment, messages.chips), said && saidView(t, moment, said)))),
      flying,
      h("div", null, motion.view(settled)),
      this.controls(frame, moment, overview),
      this.fontProbe());
  }

  /**
   * Draws the logs and the strips, apart from what moves in them.
   * @private
   * @param {Moment} moment
   * @param {Before | null} before
   * @param {string | undefined} selected a record
   */
  records(moment, before, selected) {
    const { t } = this;
    const motion = new Motion(before);
    const strips = [...moment.seats]
      .map(([id, seat]) => seat.strips?.map((strip) => stripView(t, moment, id, strip, motion)));
    const logs = moment.logs.map((log) => logView(t, moment, log, selected, motion));
    return { records: h("g", null, h("g", null, logs), strips), motion };
  }

  /**
   * Draws the buttons that lie over the picture.
   * @private
   * @param {Frame} frame
   * @param {Moment} moment
   * @param {Box | false} overview
   */
  controls(frame, moment, overview) {
    const { t, update } = this;
    const { selected, faults, guess } = frame;
    const choose = guess?.targets.some(Boolean) && guess.choose;
    const onSelect = !choose && frame.onSelect; // the targets cover the cells
    const look = (/** @type {object} */ choice) => {
      this.paging = { ...this.paging, first: null, ...choice };
      update();
    };
    const open = (/** @type {string} */ broker) => {
      this.unfolded = broker;
      update();
    };
    return [
      h("div", null, !moment.cast.uses.has("overview")
        && partitionMenu(t, moment, (page) => look({ page }))),
      this.keep("cells", [moment, selected?.copy, !onSelect], () => h("div", null,
        onSelect && cellButtons(t, moment, selected, onSelect),
        overview && overviewButton(t, moment, overview, (first) => look({ first })),
        pageButtons(t, moment, (first) => look({ first })))),
      this.keep("faults", [moment, this.unfolded, faults && faultsKey(moment, faults)], () => [
        h("div", null, faults && faultButtons(t, moment, faults, { broker: this.unfolded, open })),
        h("div", null, faults && memberButtons(moment, faults)),
      ]),
      h("div", null, guess && choose && guessButtons(t, moment, guess, choose)),
    ];
  }

  /**
   * Draws all that stands still within a moment.
   * @private
   * @param {Moment} moment
   */
  actors(moment) {
    const { t, icons } = this;
    const extras = lazyExtras.module;
    const { width, height, cards, legend, groups, lists, outside } = moment.layout;
    return h("g", null, rect({ x: 0, y: 0, w: width, h: height }, 0, "floor"),
      h("g", null, groups?.map(({ group, box }) =>
        groupView(t, group, moment.state.groups.get(group), box, moment.cast)),
      lists && listsView(t, moment, lists)),
      h("g", null, wiresView(moment)),
      h("g", null, [...cards].map(([id, card]) => brokerView(t, moment, id, card))),
      h("g", null, [...moment.seats].map(([id, seat]) => clientView(t, moment, id, seat, icons))),
      h("g", null, axisView(t, moment), this.panelView(moment)),
      moment.hasCoordinator && coordinatorView(t, moment),
      h("g", null, applicationsView(moment), outside && extras?.outsideView(t, moment, outside)),
      legend && legendView(t, moment, legend));
  }
}
