// The front page's running cluster: a playground with one button, which kills a broker and then
// brings it back. It runs only while the reader can see it, and saves nothing.

import { button, statusLine } from "../controls.js";
import { h } from "../dom.js";
import { frame } from "../frame.js";
import { tool } from "../player/transport.js";
import { Playground } from "../playground/playground.js";
import { END } from "../session/cue.js";

/** @import { Context } from "../types.js" */

export class Showcase extends Playground {
  /** @param {Context} context */
  constructor(context) {
    super(context);
    /** @private it starts when it comes into view; false once the reader has paused it */
    this.runsInView = !window.matchMedia("(prefers-reduced-motion: reduce)").matches;
    /** @private */
    this.isInView = false;
    /** @private a press waits for the engine */
    this.isPressed = false;

    // The runner pauses by itself when the element or the tab is hidden.
    const observer = new IntersectionObserver((entries) => {
      this.isInView = entries.at(-1)?.isIntersecting ?? false;
      this.resumeInView();
    });
    observer.observe(context.host);
    document.addEventListener("visibilitychange", () => this.resumeInView());
  }

  /**
   * Leaves out the preset's faults, for which the picture would draw a menu on each broker.
   * @override
   */
  get controls() {
    return ["run"];
  }

  /** @override */
  async preloaded() {
    await this.showOpening();
    this.resumeInView();
  }

  /**
   * Keeps the script out of storage, so that every visit starts with a healthy cluster.
   * @override
   * @param {string} script
   */
  save(script) {
    this.script = script;
    this.context.update();
  }

  /** @override */
  render() {
    if (!this.source) return null;
    const { controller, hint } = this.context;
    const progress = controller.isBusy ? controller.status : hint();
    const row = h("div", { class: "showcase-buttons" }, this.mainButton(), this.pauseButton());
    return frame({
      state: "showcase lesson",
      player: [row, this.player.view({ empty: h("p", null, progress) })],
      details: controller.state === "failed" && statusLine(controller),
    });
  }

  /** @private */
  mainButton() {
    const { t } = this;
    const props = { class: "primary", isSingle: true };
    if (this.cluster?.runner.isAtLimit) {
      return button(t("cluster.player.again"), () => this.startAgain(), props);
    }
    const dead = this.deadBroker();
    const label = dead ? t("cluster.showcase.restart", dead) : t("cluster.showcase.kill");
    return button(label, () => this.killOrRestart(), props);
  }

  /** @private */
  pauseButton() {
    const { t } = this;
    if (this.player.isPlaying) return tool("pause", t("player.pause"), () => this.pause());
    return tool("play", t("player.play"), () => this.play());
  }

  /** @private The story's tables at the playhead. */
  get tables() {
    const { recording, count } = this.player.playhead;
    return recording.stateAt(count);
  }

  /** @private */
  deadBroker() {
    return [...this.tables.actors.values()].find(({ role, up }) => role === "broker" && !up);
  }

  /** @private Returns a broker that leads a partition, so that its death has a visible effect. */
  leadingBroker() {
    const { actors, partitions } = this.tables;
    const partition = [...partitions.values()].find(({ leader }) => leader);
    return actors.get(partition?.leader ?? "");
  }

  /** @private */
  async killOrRestart() {
    if (this.isPressed || !this.presses.isEmpty) return;
    this.isPressed = true;
    await this.play();
    this.isPressed = false;

    const dead = this.deadBroker();
    const broker = dead ?? this.leadingBroker();
    if (!broker) return; // the engine did not load
    this.presses.add({ edit: "button", name: dead ? "restart" : "kill", broker: broker.name });
  }

  /** @private Runs the preset's script, unless there is a picture already. */
  async showOpening() {
    if (!this.shown) await this.start({ range: END });
  }

  /** @private */
  async play() {
    this.runsInView = true;
    await this.showOpening();
    const runner = this.cluster?.runner;
    if (this.shown && !runner?.isRunning) await runner?.start();
  }

  /** @private */
  pause() {
    this.runsInView = false;
    this.player.pause();
  }

  /** @private */
  resumeInView() {
    const isVisible = this.isInView && !document.hidden;
    if (isVisible && this.runsInView && this.shown) void this.play();
  }

  /** @private */
  async startAgain() {
    this.save(this.source?.script ?? "");
    await this.start({ range: END });
    await this.play();
  }
}
