// The two pictures of the cluster view: the overview, and the records of one partition.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { selectRecord } from "../player/selection.js";
import { icon } from "../stage/marks.js";
import { choosePicture, shapeOf } from "./choice.js";
import { Overview } from "./overview/overview.js";
import { Records } from "./records.js";

/** @import { Player } from "../player/player.js" */
/** @import { Picture } from "../player/types.js" */
/** @import { Controls } from "./overview/overview.js" */
/** @import { Runner } from "./runner.js" */

/** The height of the row with the way back, as in player.css. */
const HEADER_HEIGHT = 32;

/** @implements {Picture} */
export class ClusterStage {
  #player;
  #runner;
  #controls;
  #records;
  #overview;
  /** A partition, "overview", or "" for the story's default. */
  #opened = "";
  /** @type {import("./choice.js").Shape} */
  #shape = { partitions: new Set(), isReplicated: false };

  /**
   * @param {Player} player
   * @param {Pick<Runner, "pacer" | "isOffered">} runner
   * @param {Controls} controls
   */
  constructor(player, runner, controls) {
    const update = () => player.surfaces.stage.draw();
    this.#player = player;
    this.#runner = runner;
    this.#controls = controls;
    this.#records = new Records(player.t, update);
    this.#overview = new Overview(player.t, update);
  }

  get choice() {
    const { isTimed, hasAxis } = this.#runner.pacer;
    return choosePicture(this.#shape, { isTimed, hasAxis, opened: this.#opened });
  }

  /** @param {string} view */
  open(view) {
    this.#opened = view;
  }

  /**
   * Opens a record's partition, and says what became of it.
   * @param {string} record
   */
  trace(record) {
    const { recording, count } = this.#player.playhead;
    const { partition, ...selected } = selectRecord(recording, record, count);
    if (partition) this.open(partition);
    this.#player.select(selected);
  }

  /** @type {Picture["load"]} */
  load(recording, options) {
    this.#records.load(recording, options);
    this.#overview.load(recording, options);
    this.#shape = shapeOf(recording);
  }

  /** @param {string} actor */
  iconOf(actor) {
    return this.#records.iconOf(actor);
  }

  /** @type {(name: string, width: number) => string} */
  fitName(name, width) {
    return this.#records.fitName(name, width);
  }

  /** @param {number} width */
  height(width) {
    if (!this.choice.showsOverview) return this.#records.height(width);
    return this.#overview.height(width, this.#overviewOptions);
  }

  /** @type {Picture["view"]} */
  view(frame) {
    const { showsOverview, partition } = this.choice;
    if (!showsOverview) {
      const isCalm = Boolean(frame.isCalm || this.#runner.pacer.clock?.followsClock);
      return this.#records.view({ ...frame, isCalm, partition });
    }
    return this.#overview.view({ ...frame, ...this.#overviewOptions,
      isRunning: this.#player.isPlaying, ...!frame.isFile && { onOpen: this.#onOpen } });
  }

  /** Returns the way back to the overview, if there is one. */
  header() {
    const { showsOverview, opensOnOverview, partition: id } = this.choice;
    if (showsOverview || !opensOnOverview && !(id && this.#shape.isReplicated)) return null;
    const view = h("div", { class: "way-back" },
      button([icon("down", 16), this.#player.t("cluster.player.overview")],
        () => this.#turnTo("overview", `button[data-partition="${id}"]`), { class: "tool" }),
      h("b", { translate: "no" }, id));
    return { view, height: HEADER_HEIGHT };
  }

  get #overviewOptions() {
    const { isSimplified, transport } = this.#player.layout;
    return { isSimplified, isCompact: transport !== "full", controls: this.#controls,
      offersRun: this.#runner.isOffered };
  }

  #onOpen = (/** @type {string} */ partition) => this.#turnTo(partition, ".way-back button");

  /**
   * @param {string} view
   * @param {string} selector of what takes the focus, since the pressed button goes
   */
  #turnTo(view, selector) {
    const player = this.#player;
    const { element } = player.surfaces.stage;
    this.open(view);
    if (player.selected) player.select(null);
    player.draw();
    /** @type {HTMLElement | null | undefined} */ (element?.querySelector(selector)
      ?? element?.querySelector("button"))?.focus();
  }
}
