// What is printed in place of an embed's stage that has not been drawn.

import { callPlayground } from "../../runtime/calls.js";
import { isKlogError } from "../../runtime/error.js";
import { h } from "../dom.js";
import { commandsIn } from "../guide/author-guide.js";
import { Player } from "../player/player.js";

/** @import { Child } from "../dom.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Playground } from "./playground.js" */

/** The page draws one picture at a time, so that a reader's press waits for one at most. */
let queue = Promise.resolve();
const idle = () => new Promise((resolve) => (window.requestIdleCallback ?? setTimeout)(resolve));

/**
 * Printing cannot wait for the worker. So once another element has started the engine, a lazy one
 * gets its opening picture ahead. That leaves the element as it is: no run, no state, no event.
 */
export class StandIn {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    this.isQueued = false;
    /** @type {Child} */
    this.picture = null;
  }

  get isNeeded() {
    const { player, context } = this.playground;
    return !player.recording && !context.course && !context.poster();
  }

  get printsScript() {
    return this.playground.layout.hasStage && this.isNeeded && !this.picture;
  }

  /** The engine, if it may draw the picture now. */
  get engine() {
    const { host, controller, runningEngine } = this.playground.context;
    return this.isNeeded && host.isConnected && host.loading === "lazy"
      && controller.state === "idle" ? runningEngine() : null;
  }

  /** @param {Source} source */
  view(source) {
    const { t, script, layout, context } = this.playground;
    const hasEditor = layout.hasScript && (!context.host.present || source.goal !== "");
    if (!this.isQueued && this.engine) {
      this.isQueued = true;
      // The element's own run reports any error of the engine.
      queue = queue.then(idle).then(() => this.draw(source))
        .catch((error) => void (isKlogError(error) || reportError(error)));
    }
    return this.isNeeded && h("div", { class: "paper stand-in" }, this.picture ?? [
      h("p", { class: "note" }, t("run.unprinted")),
      !hasEditor && h("pre", { translate: "no" }, script)]);
  }

  /**
   * @private
   * @param {Source} source
   */
  async draw({ setup, start, icons }) {
    const { engine, playground: { t, script, context, isGuided, waitsForReader } } = this;
    if (!engine) return void (this.isQueued = false);
    const answer = await callPlayground(engine, script,
      { lang: context.lang, goal: "", everyStep: false, newest: false },
      { timeoutMs: context.host.timeout });
    if ("refusal" in answer || answer.exit === 2 || !answer.story) return;
    const player = new Player(t, () => {});
    player.load(answer.story, { steps: answer.steps, icons });
    player.seek(isGuided ? commandsIn(answer, setup + start) : waitsForReader ? 0 : Infinity);
    this.picture = player.paperPicture();
    context.update();
  }
}
