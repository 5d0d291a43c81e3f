// The runs at both ends of a slider. The picture leaves room for them, so its axes stay fixed.

import { callPlay } from "../../runtime/calls.js";
import { isKlogError } from "../../runtime/error.js";
import { Recording } from "../player/recording.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Context } from "../types.js" */

export class SliderEnds {
  /** @readonly @type {Recording[]} */
  recordings = [];
  #scripts;
  /** @type {Promise<void> | null} */
  #loading = null;

  /** @param {string[]} scripts of all the slider's values */
  constructor(scripts) {
    this.#scripts = [...scripts.slice(0, 1), ...scripts.slice(-1)];
  }

  /**
   * Runs both ends, once. It does nothing until the engine has started.
   * @param {Context} context
   */
  load(context) {
    const engine = context.runningEngine();
    if (engine) this.#loading ??= this.#run(engine, context);
    return this.#loading;
  }

  /** @type {(engine: Caller, context: Context) => Promise<void>} */
  async #run(engine, { lang, host }) {
    const call = { timeoutMs: host.timeout };
    try {
      for (const script of this.#scripts) {
        const { story, steps } = await callPlay(engine, script, { lang, story: true }, call);
        if (story) this.recordings.push(new Recording(story, steps));
      }
    } catch (error) {
      // The slider works without its ends, and its own run reports any error of the engine.
      if (!isKlogError(error)) throw error;
    }
  }
}
