// The two pictures of the cluster view: the overview, and the records of one partition.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { icon } from "../stage/marks.js";
import { choosePicture, shapeOf } from "./choice.js";
import { Overview } from "./overview/overview.js";
import { Records } from "./records.js";

/** @import { Stage } from "../stage/stage.js" */
/** @import { ClusterPlayer } from "./player.js" */

/** The height of the strip with the way back, as in player.css. */
export const STRIP = 32;

export class ClusterStage extends Records {
  /** @param {ClusterPlayer} player */
  constructor(player) {
    super(player.t, () => player.surfaces.stage.draw());
    this.player = player;
    this.overview = new Overview(this.t, this.update);
    /** @private @type {import("./choice.js").Shape} */
    this.shape = { partitions: new Set(), isReplicated: false };
  }

  /**
   * @override
   * @type {Stage["load"]}
   */
  load(recording, options) {
    super.load(recording, options);
    this.overview.load(recording, options);
    this.shape = shapeOf(recording);
  }

  /**
   * @private
   * @returns {Partial<import("./overview/overview.js").Frame>}
   */
  get overviewOptions() {
    const { isCompact, isLesson, cluster: { controls, runner } } = this.player;
    return { isCompact, isLesson, controls, offersRun: runner.isOffered };
  }

  get choice() {
    return choosePicture(this.shape, this.player);
  }

  /**
   * @override
   * @type {Stage["height"]}
   */
  height(width, ...rest) {
    if (!this.choice.showsOverview) return super.height(width, ...rest);
    return this.overview.height(width, this.overviewOptions);
  }

  /**
   * @override
   * @type {Stage["view"]}
   */
  view(frame) {
    const { isPlaying, clock } = this.player;
    if (!this.choice.showsOverview) {
      const isCalm = Boolean(frame.isCalm || clock?.followsClock);
      return super.view({ ...frame, isCalm, partition: this.choice.partition });
    }
    return this.overview.view({ ...frame, ...this.overviewOptions, isRunning: isPlaying,
      ...!frame.isFile && { onOpen: this.onOpen } });
  }

  /** Returns the way back to the overview, if there is one. */
  stripView() {
    const { showsOverview, opensOnOverview, partition: id } = this.choice;
    if (showsOverview || !opensOnOverview && !(id && this.shape.isReplicated)) return null;
    return h("div", { class: "way-back" },
      button([icon("down", 16), this.t("cluster.player.overview")],
        () => this.turnTo("overview", `button[data-partition="${id}"]`), { class: "tool" }),
      h("b", { translate: "no" }, id));
  }

  /** @private */
  onOpen = (/** @type {string} */ partition) => this.turnTo(partition, ".way-back button");

  /**
   * @private
   * @param {string} picture
   * @param {string} selector of what takes the focus, since the pressed button goes
   */
  turnTo(picture, selector) {
    const { player } = this;
    const { element } = player.surfaces.stage;
    player.opened = picture;
    if (player.selected) player.select(null);
    this.update();
    player.transport.surface.draw();
    /** @type {HTMLElement | null | undefined} */ (element?.querySelector(selector)
      ?? element?.querySelector("button"))?.focus();
  }
}
