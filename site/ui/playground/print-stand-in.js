// What is printed in place of an embed's stage that has not been drawn.

import { callPlayground } from "../../runtime/calls.js";
import { isKlogError } from "../../runtime/error.js";
import { h } from "../base/dom.js";
import { Player } from "../player/player.js";
import { paperPicture } from "../player/scene.js";
import { commandsIn } from "../session/cue.js";
import { isRejected } from "../session/runs.js";
import { hasStage, waitsForReader } from "./shows.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Uses } from "./types.js" */

/** The page draws one picture at a time, so that a reader's press waits for one at most. */
let queue = Promise.resolve();
const idle = () => new Promise((resolve) => (window.requestIdleCallback ?? setTimeout)(resolve));

/**
 * Printing cannot wait for the worker. So once another element has started the engine, a lazy one
 * gets its opening picture ahead. That leaves the element as it is: no run, no state, no event.
 */
export class PrintStandIn {
  #parts;
  #isQueued = false;
  /** @type {Child} */
  #picture = null;

  /** @param {Uses<"t" | "context" | "source" | "session">} parts */
  constructor(parts) {
    this.#parts = parts;
  }

  get printsScript() {
    return this.#isNeeded && !this.#picture;
  }

  /** @param {boolean} hasEditor which prints the script */
  view(hasEditor) {
    const { t, session } = this.#parts;
    if (!this.#isQueued && this.#engine) {
      this.#isQueued = true;
      // The element's own run reports any error of the engine.
      queue = queue.then(idle).then(() => this.#draw())
        .catch((error) => void (isKlogError(error) || reportError(error)));
    }
    return this.#isNeeded && h("div", { class: "paper stand-in" }, this.#picture ?? [
      h("p", { class: "note" }, t("run.unprinted")),
      !hasEditor && h("pre", { translate: "no" }, session.script)]);
  }

  get #isNeeded() {
    const { context, source, session } = this.#parts;
    return hasStage(source) && !session.shown && !context.course && !context.poster();
  }

  /** The engine, if it may draw the picture now. */
  get #engine() {
    const { host, controller, runningEngine } = this.#parts.context;
    return this.#isNeeded && host.isConnected && host.loading === "lazy"
      && controller.state === "idle" ? runningEngine() : null;
  }

  async #draw() {
    const { t, context, source, session } = this.#parts;
    const engine = this.#engine;
    if (!engine) {
      this.#isQueued = false;
      return;
    }
    const answer = await callPlayground(engine, session.script,
      { lang: context.lang, goal: "", everyStep: false, newest: false },
      { timeoutMs: context.host.timeout });
    if ("refusal" in answer || isRejected(answer) || !answer.story) return;
    const player = new Player(t);
    player.load(answer.story, { steps: answer.steps, icons: source.icons });
    if (session.isGuided) player.seek(commandsIn(answer, source.setup + source.start));
    else player.seek(waitsForReader(source, session) ? 0 : Infinity);
    this.#picture = paperPicture(player);
    context.update();
  }
}
