// What the cluster view adds to a playground.

import { controlOf } from "../control-table.js";
import { h } from "../dom.js";
import { Controls } from "./controls.js";
import { ClusterPlayer } from "./player.js";
import { Runner } from "./runner.js";
import { Settings } from "./settings.js";

/** @import { Playground } from "../playground/playground.js" */

export class Cluster {
  /**
   * @param {Playground} playground whose player it replaces
   * @param {typeof ClusterPlayer} PlayerClass
   */
  constructor(playground, PlayerClass = ClusterPlayer) {
    this.playground = playground;
    this.runner = new Runner(this);
    this.controls = new Controls(this);
    this.settings = new Settings(playground);
    this.player = new PlayerClass(this);
    playground.player = this.player;
  }

  /**
   * Reports whether the bar should leave a button to the overview, or to one that may yet come.
   * @param {string} control
   * @returns {boolean}
   */
  draws(control) {
    const { recording, isTimed, stage } = this.player;
    if (!controlOf(control).isOnCluster) return false;
    return !recording || isTimed && stage.choice.opensOnOverview;
  }

  /** The settings among an element's controls. The playground page has them in its header. */
  settingsView() {
    const { settings, player } = this;
    if (!player.isTimed || settings.rows.length === 0) return null;
    return { panel: settings.panel(),
      opener: h("span", { class: "action settings-opener" }, settings.button(),
        h("small", null, settings.summary)) };
  }
}
