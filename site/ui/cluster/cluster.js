// The cluster view. It gives a player the overview and the clock, and a session Run.

import { controlOf } from "../base/control-table.js";
import { h } from "../base/dom.js";
import { overviewControls } from "./controls.js";
import { Runner } from "./runner.js";
import { Settings } from "./settings.js";
import { ClusterStage } from "./stage.js";
import { ClockTransport } from "./transport.js";

/** @import { Actions } from "../connect/actions.js" */
/** @import { Player } from "../player/player.js" */
/** @import { ScriptSession } from "../session/session.js" */
/** @import { Context } from "../types.js" */

/**
 * @typedef {object} ClusterOptions
 * @property {Context} context
 * @property {ScriptSession} session
 * @property {Player} player
 * @property {Actions} actions
 * @property {boolean} [hasGoal] the engine has to judge the script whenever it pauses
 * @property {boolean} [hasGuide] the next step leads, and Run is a quiet button
 * @property {boolean} [runsAfterPress] a press starts a paused cluster, so that its effect shows
 * @property {() => void} [onRun] the reader has pressed Run
 * @property {() => void} startAgain once the script has reached the engine's limit
 */

export class Cluster {
  #player;
  #stage;

  /** @param {ClusterOptions} options */
  constructor(options) {
    const { context, session, player, actions, startAgain } = options;
    const settings = new Settings({ context, session, player, actions });
    const runner = new Runner(options, (refusal) => settings.refuse(refusal));
    const controls = overviewControls({ session, player, actions, runner, settings });
    const stage = new ClusterStage(player, runner, controls);
    const transport = new ClockTransport({ player, runner, stage, startAgain });
    player.equip({ picture: stage, pacer: runner.pacer, transport });
    session.attachClock(runner);
    this.#player = player;
    this.#stage = stage;
    /** @readonly */
    this.runner = runner;
    /** @readonly */
    this.settings = settings;
    /** @readonly */
    this.transport = transport;
  }

  /**
   * Reports whether the bar should leave a button to the overview, or to one that may yet come.
   * @param {string} control
   */
  draws(control) {
    const { recording, isTimed } = this.#player;
    if (!controlOf(control).isOnCluster) return false;
    return !recording || isTimed && this.#stage.choice.opensOnOverview;
  }

  /** The settings among an element's controls. The playground page has them in its header. */
  settingsView() {
    const { settings } = this;
    if (!this.#player.isTimed || settings.rows.length === 0) return null;
    return { panel: settings.panel(),
      opener: h("span", { class: "action settings-opener" }, settings.button(),
        h("small", null, settings.summary)) };
  }
}
