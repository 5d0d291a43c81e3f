// The front page's running cluster. Its one button kills a broker and then brings it back. It runs
// only while the reader can see it, and saves nothing, so every visit starts afresh.

import { Actions } from "../connect/actions.js";
// Importing runner.js itself would split the cluster's part, and make the chapters heavier.
import { Runner } from "../cluster/index.js";
import { button, statusLine } from "../base/controls.js";
import { h } from "../base/dom.js";
import { translator } from "../base/i18n.js";
import { Player } from "../player/player.js";
import { tool } from "../player/transport.js";
import { NO_STEPS } from "../present/walks.js";
import { ScriptSession } from "../session/session.js";
import { showRefusal, showRun } from "../connect/show-run.js";
import { shopView } from "./picture.js";
import { sentenceOf, shopOf } from "./shop.js";

/** @import { Source } from "../source/source.js" */
/** @import { Call, Context, View } from "../types.js" */

/** @implements {View} */
export class Showcase {
  runsLong = true;
  #context;
  #player;
  #session;
  #runner;
  /** It starts when it comes into view; false once the reader has paused it. */
  #runsInView = !window.matchMedia("(prefers-reduced-motion: reduce)").matches;
  #isInView = false;
  /** A press waits for the engine. */
  #isPressed = false;

  /**
   * @param {Context} context
   * @param {Source} source
   */
  constructor(context, source) {
    const player = new Player(translator(context.lang), { onMove: context.update });
    const session = new ScriptSession({ context, lesson: source, hooks: {
      stepsBegun: () => player.stepsBegun,
      onDisplay: (display) => showRun(player, display, {}),
      onRefusal: (text) => showRefusal(player, text),
    } });
    const actions = new Actions({ controls: ["run"], menus: [] }, session, player);
    const startAgain = () => void this.#startAgain();
    context.controller.hooks.isAmbient = true; // or it would hide the footer's offer of an update
    this.#context = context;
    this.#player = player;
    this.#session = session;
    this.#runner = new Runner({ context, session, player, actions, startAgain }, () => {});
    const { pacer } = this.#runner;
    pacer.drawWhileRunning({ input: ({ count }) => count, draw: context.update });
    player.equip({ pacer });
    session.attachClock(this.#runner);
  }

  /** The runner pauses by itself when the element or the tab is hidden. */
  start() {
    const observer = new IntersectionObserver((entries) => {
      this.#isInView = entries.at(-1)?.isIntersecting ?? false;
      this.#resumeInView();
    });
    observer.observe(this.#context.host);
    document.addEventListener("visibilitychange", () => this.#resumeInView());
  }

  async preloaded() {
    await this.open();
    this.#resumeInView();
  }

  /** Runs the preset's script, unless there is a picture already. */
  async open() {
    if (!this.#session.shown) await this.#session.replay();
  }

  walk() {
    return NO_STEPS;
  }

  input() {
    return { script: this.#session.script };
  }

  /** @param {Call} call */
  run(call) {
    return this.#session.run(call);
  }

  async reset() {
    this.#session.reset();
    if (this.#session.answer) await this.#session.replay();
  }

  clear() {
    this.#player.pause();
  }

  render() {
    const { controller, hint, poster } = this.#context;
    const { t, recording } = this.#player;
    const shop = recording && shopOf(this.#tables);
    const progress = controller.isBusy ? controller.status : hint();
    const sentence = this.#runner.isAtLimit ? t("showcase.ended") : shop && sentenceOf(t, shop);
    return h("div", null, shop ? shopView(t, shop) : poster(),
      h("div", { class: "showcase-foot" },
        h("p", null, !shop && progress, h("span", { role: "status" }, sentence)),
        this.#mainButton(), this.#pauseButton()),
      controller.state === "failed"
        && h("div", { class: "showcase-failure" }, statusLine(controller)));
  }

  #mainButton() {
    const { t } = this.#player;
    const props = { class: "primary", isSingle: true };
    if (this.#runner.isAtLimit) {
      return button(t("cluster.player.again"), () => this.#startAgain(), props);
    }
    const dead = this.#deadBroker();
    const label = dead ? t("showcase.restart", dead) : t("showcase.kill");
    return button(label, () => this.#killOrRestart(), props);
  }

  #pauseButton() {
    const { t, isPlaying } = this.#player;
    if (isPlaying) return tool("pause", t("player.pause"), () => this.#pause());
    return tool("play", t("player.play"), () => this.#play());
  }

  /** The story's tables at the playhead. */
  get #tables() {
    const { recording, count } = this.#player.playhead;
    return recording.stateAt(count);
  }

  #deadBroker() {
    return [...this.#tables.actors.values()].find(({ role, up }) => role === "broker" && !up);
  }

  /** Returns a broker that leads a partition, so that its death has a visible effect. */
  #leadingBroker() {
    const { actors, partitions } = this.#tables;
    const partition = [...partitions.values()].find(({ leader }) => leader);
    return actors.get(partition?.leader ?? "");
  }

  async #killOrRestart() {
    if (this.#isPressed || this.#session.presses.length > 0) return;
    this.#isPressed = true;
    await this.#play();
    this.#isPressed = false;

    const dead = this.#deadBroker();
    const broker = dead ?? this.#leadingBroker();
    if (!broker) return; // the engine did not load
    this.#session.press({ edit: "button", name: dead ? "restart" : "kill", broker: broker.name });
  }

  async #play() {
    this.#runsInView = true;
    await this.open();
    if (this.#session.shown && !this.#runner.isRunning) await this.#runner.start();
  }

  #pause() {
    this.#runsInView = false;
    this.#player.pause();
  }

  #resumeInView() {
    const isVisible = this.#isInView && !document.hidden;
    if (isVisible && this.#runsInView && this.#session.shown) void this.#play();
  }

  async #startAgain() {
    await this.reset();
    await this.#play();
  }
}
