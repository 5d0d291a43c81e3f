// The overview: every broker and partition at once, between the producers and the groups.
// Like the stage, it is a picture of plain data with real controls over it.

import { h } from "../../base/dom.js";
import { lagHeight } from "../../stage/arrange/panel.js";
import { Canvas, zoomFor } from "../../stage/canvas.js";
import { Cast } from "../../stage/cast.js";
import { coordinatorOf } from "../../stage/conditions.js";
import { lagView } from "../../stage/lag.js";
import { STANDARD_HEIGHT } from "../../stage/layout.js";
import { rect } from "../../stage/shapes.js";
import { brokersView, rowsView } from "./brokers.js";
import { OF_GROUP, OF_PRODUCER, clientMenus, clientMenusView } from "./client-menus.js";
import { assignmentsView, groupView, producerView, sendingView } from "./clients.js";
import {
  Sliders, groupControls, guessControls, producerControls, rowControls,
} from "./controls.js";
import { ringsView, saidView } from "./emphasis.js";
import { OF_CONTROLLER, faultsKey, faultsView, slotsOf } from "./faults.js";
import { harmView } from "./harm.js";
import { RunHistory } from "./history.js";
import { arrange, rowsOf, seatsIn } from "./layout.js";
import { arrangeLesson, fitsLesson } from "./lesson-layout.js";
import { Pills } from "./pills.js";
import { portraitsView } from "./portraits.js";
import { describe, membersOf } from "./words.js";

/** @import { Recording, State } from "../../player/recording.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Frame as StageFrame } from "../../stage/stage.js" */
/** @import { Translate } from "../../types.js" */
/** @import { Layout, Needs } from "./layout.js" */

/** @typedef {{ disabled: boolean, press(fields?: Record<string, string>): void }} Control */
/** @typedef {{ get(name: string, fields: Record<string, string>): Control | null }} Controls */
/**
 * @typedef {StageFrame & { isCompact?: boolean, isSimplified?: boolean, isRunning?: boolean,
 *   offersRun?: boolean, controls?: Controls, onOpen?: (partition: string) => void }} Frame
 */
/** @typedef {{ cast: Cast, history: RunHistory }} Run */
/**
 * @typedef {Run & { recording: Recording, icons: Record<string, string>, isKafka: boolean,
 *   runs: Run[], hasLag?: boolean, hidesCauses?: boolean }} Story runs: this one, and those at its
 *   slider's ends
 */
/** @typedef {Story & { t: Translate, state: State, count: number }} Facts after count events */
/**
 * @typedef {Facts & ReturnType<typeof rowsOf> & { layout: Layout, opens: boolean,
 *   lists: Map<string, ReturnType<typeof seatsIn>>, members: Map<string, Box>,
 *   scales: ReturnType<typeof scalesOf> }} Scene
 */

const FULL_SIZE = { width: 1000, height: 330 };
const FULL_LESSON_SIZE = { width: 762, height: 400 };
const MIN_LOG_SCALE = 20;
const LAG_MARGIN = 6;

/** @type {(recording: Recording) => Run} */
const runOf = (recording) => ({ cast: new Cast(recording), history: new RunHistory(recording) });

/**
 * Returns how many records fill a little log, and a stack of a pile. The log's scale grows in
 * steps, so that the logs of a running cluster are seen to grow.
 * @param {Run[]} runs
 */
function scalesOf(runs) {
  const longestLog = Math.max(...runs.map(({ cast }) => cast.extent));
  let log = MIN_LOG_SCALE;
  while (log < longestLog) log = Math.ceil(log * 1.5);
  return { log, pile: Math.max(...runs.map(({ history }) => history.tallestPile)),
    lag: Math.max(...runs.map(({ cast }) => cast.highestLag)) };
}

/** @type {(...args: Parameters<typeof arrange>) => Layout} */
function layoutOf(cast, needs, width, room) {
  const hasPortraits = needs.isSimplified && fitsLesson(cast, needs, width);
  const foot = needs.hasLag ? lagHeight(width) + LAG_MARGIN : 0;
  const layout = (hasPortraits ? arrangeLesson : arrange)(cast, needs, width, room - foot);
  if (!needs.hasLag) return layout;
  return { ...layout, height: layout.height + foot,
    lag: { x: LAG_MARGIN, y: layout.height, w: width - 2 * LAG_MARGIN, h: foot - LAG_MARGIN } };
}

/** @type {(story: Story, frame: Partial<Frame>) => Needs} */
function needsOf({ cast, isKafka, runs, hasLag = false }, frame) {
  const { controls, isCompact = false, isSimplified = false, isFile } = frame;
  const has = (/** @type {string} */ name) => !isFile && Boolean(controls?.get(name, {}));
  const isAlone = cast.brokers.length === 1;
  const faults = !controls || isFile ? 0
    : slotsOf(controls, cast.nameOf(cast.brokers[0] ?? ""), { isAlone }).length;
  const hasControllerMenu = isKafka && OF_CONTROLLER.some(has);
  const mayFence = faults > 0 || isSimplified && Boolean(frame.offersRun)
    || runs.some((run) => run.cast.uses.has("fence-broker"));
  const hasController = hasControllerMenu || cast.uses.has("controller-down")
    || isKafka && !isAlone && (!isCompact || mayFence);
  return { isKafka, isCompact, isSimplified, faults, hasController, hasControllerMenu,
    hasHarm: isSimplified && runs.some(({ history }) => history.hasHarm),
    hasLag: hasLag && cast.uses.has("members"),
    hasRestart: has("restart"),
    hasLoad: isKafka && has("load"), hasRate: isKafka && has("rate"),
    hasCoordinator: cast.uses.has("coordinators"),
    hasProducerMenu: isKafka && OF_PRODUCER.some(has), hasGroupMenu: isKafka && OF_GROUP.some(has),
    hasAdd: has("add-member"), hasLeave: has("leave") };
}

export class Overview extends Canvas {
  /** A process is only said to be down, and not killed, stopped or unplugged. */
  hidesCauses = false;
  arrange = layoutOf;

  /**
   * @param {Translate} t
   * @param {() => void} update schedules a redraw
   */
  constructor(t, update) {
    super(t, update);
    /** @private @type {Story | null} */
    this.story = null;
    /** @private @type {number | null} the band of thin rows that the reader has enlarged */
    this.enlarged = null;
    /** @private */
    this.menus = { open: "", set(/** @type {string} */ id) {
      this.open = id;
      update();
    } };
    /** @private */
    this.sliders = new Sliders(t, update);
    /** @private */
    this.pills = new Pills();
  }

  /**
   * @param {Recording} recording which may grow afterwards
   * @param {{ icons?: Record<string, string>, peers?: Recording[], hasLag?: boolean }} [options]
   *   as for Stage.load
   */
  load(recording, { icons = {}, peers = [], hasLag = false } = {}) {
    if (recording === this.story?.recording) return;
    const run = runOf(recording);
    const { cast } = run;
    if (`${cast.partitions}` !== `${this.story?.cast.partitions}`) this.enlarged = null;
    const isKafka = recording.story.setup.some(({ table }) => table === "controllers");
    const runs = [run, ...peers.map(runOf)];
    this.story = { ...run, recording, icons, isKafka, runs, hasLag, hidesCauses: this.hidesCauses };
    this.kept.clear();
  }

  /**
   * Returns what a layout depends on: the same object, until the cast grows or the controls change.
   * @private
   * @param {Story} story
   * @param {Partial<Frame>} frame
   */
  needs(story, frame) {
    const { cast } = story;
    cast.catchUp();
    story.history.catchUp();
    const needs = needsOf(story, frame);
    return this.keep("needs", [...Object.values(needs),
      `${[cast.partitions, cast.sources, ...cast.groups]}`], () => needs);
  }

  /**
   * @param {number} width
   * @param {Partial<Frame>} [frame]
   */
  height(width, frame = {}) {
    const { story } = this;
    if (!story) return STANDARD_HEIGHT;
    const needs = this.needs(story, frame);
    return this.keep("height", [needs, width], () =>
      Math.max(...story.runs.map(({ cast }) => this.arrange(cast, needs, width, 0).height)));
  }

  /**
   * Returns the picture after some events as lines of text.
   * @param {number} count
   */
  describe(count) {
    const { t, story } = this;
    return story ? describe({ ...story, t, count, state: story.recording.stateAt(count) }) : [];
  }

  /** @param {Frame} frame */
  view(frame) {
    const { t, story } = this;
    if (!story?.cast.brokers.length || frame.width <= 0) return h("div", { class: "scene" });
    const { recording, cast } = story;
    const needs = this.needs(story, frame);
    const { zoom, layout } = this.keep("layout", [needs, frame.width, frame.height, frame.isFitted],
      () => {
        const full = needs.isSimplified ? FULL_LESSON_SIZE : FULL_SIZE;
        const { zoom } = zoomFor(frame, (width) => this.height(width, frame), full);
        return { zoom, layout: this.arrange(cast, needs, frame.width / zoom, frame.height / zoom) };
      });
    const opens = Boolean(frame.onOpen) && !frame.isFile;
    const enlarged = opens ? this.enlarged : null;
    const rows = this.keep("rows", [layout, enlarged],
      () => rowsOf(layout, cast.partitions, enlarged));
    const count = Math.ceil(Math.min(frame.time, recording.events.length));
    const facts = { ...story, t, count, state: recording.stateAt(count) };
    const scene = this.keep("scene", [rows, count, opens], () => {
      const lists = new Map([...layout.groups].map(([name, { list }]) =>
        [name, seatsIn(list, membersOf(facts, name))]));
      const members = new Map([...lists.values()].flatMap(({ seats }) => [...seats]));
      return { ...facts, ...rows, layout, opens, lists, members, scales: scalesOf(story.runs) };
    });
    return h("div", { class: "scene overview", key: this, vars: { "stage-scale": zoom } },
      h("svg", { "width": layout.width, "height": layout.height, "aria-hidden": true },
        this.keep("picture", [scene], () => this.picture(scene)), this.emphasis(scene, frame)),
      !frame.isFile && [
        this.pills.view(scene, Boolean(frame.isRunning) && !frame.isCalm),
        this.keep("text", [scene], () => h("ul", { "aria-label": t("cluster.overview.title") },
          describe(scene).map((line) => h("li", null, line)))),
        this.controls(scene, frame), this.fontProbe()]);
  }

  /**
   * A row of the state never changes, so a part is kept as long as it has the same rows.
   * @protected
   * @param {Scene} scene
   */
  picture(scene) {
    const { cast, state, layout, rows, members } = scene;
    const assigned = [...state.assignments].map(([id, { standing, partition }]) =>
      id + standing + state.partitions.get(partition)?.leader);
    return h("g", null, rect({ x: 0, y: 0, w: layout.width, h: layout.height }, 0, "floor"),
      this.keep("sending", [rows], () => sendingView(scene)),
      this.keep("assignments", [rows, `${[assigned, ...members.keys()]}`],
        () => assignmentsView(scene)),
      this.keep("brokers", [layout, state.controllers.get("controller"), coordinatorOf(state),
        ...cast.brokers.map((id) => state.actors.get(id))], () => brokersView(scene)),
      rowsView(scene, this),
      [...layout.producers].map(([id, seat]) =>
        this.keep(id, [seat, state.senders.get(id), state.actors.get(id)],
          () => producerView(scene, id, seat))),
      [...layout.groups.values()].map((seat) => groupView(scene, seat)),
      portraitsView(scene, this),
      layout.lag && lagView(this.t, scene, scene.scales.lag, layout.lag),
      layout.harm && harmView(scene, layout.harm));
  }

  /**
   * Rings the key event once it has happened. Until then, step mode marks each event.
   * @private
   * @param {Scene} scene
   * @param {Frame} frame
   */
  emphasis(scene, { keyEvent, guess }) {
    const { recording: { events }, count, isKafka } = scene;
    const isKey = typeof keyEvent === "number" && keyEvent < count;
    const event = isKey ? events[keyEvent] : !isKafka && events[count - 1];
    const said = guess?.targets[guess.said ?? -1];
    return h("g", null, event && ringsView(scene, event, isKey), said && saidView(scene, said));
  }

  /**
   * @protected
   * @param {Scene} scene
   * @param {Frame} frame
   */
  controls(scene, { controls, guess, onOpen }) {
    const isGuessing = guess?.choose && guess.targets.some(Boolean); // its targets cover the rows
    const enlarge = (/** @type {number | null} */ band) => {
      this.enlarged = band;
      this.update();
    };
    const menus = controls && !isGuessing ? clientMenus(scene, controls) : [];
    return [
      controls && producerControls(scene, controls, this.sliders),
      onOpen && !isGuessing && this.keep("row controls", [scene.rows, scene.state.partitions.size],
        () => rowControls(scene, onOpen, enlarge)),
      controls && this.keep("faults", [scene.layout, faultsKey(scene, controls, this.menus)],
        () => faultsView(scene, controls, this.menus)),
      this.keep("client menus", [scene.layout, this.menus.open, JSON.stringify(menus)],
        () => clientMenusView(scene, this.menus, menus)),
      controls && groupControls(scene, controls, this.sliders),
      guess && guessControls(scene, guess),
    ];
  }
}
