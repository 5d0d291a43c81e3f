// The runs at both ends of a slider. The picture leaves room for them, so its axes stay fixed.

import { callPlay } from "../../runtime/calls.js";
import { isKlogError } from "../../runtime/error.js";
import { Recording } from "../player/recording.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Playground } from "../playground/playground.js" */
/** @import { Call } from "../types.js" */

export class SliderPeers {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    /** @type {Recording[]} */
    this.recordings = [];
    /** @private @type {Promise<void> | null} */
    this.loading = null;
  }

  /**
   * Waits for the ends if a script is the slider's. During the last step it only starts them, so
   * that the first drag takes one run and not three.
   * @param {string} script
   * @param {Call} call
   */
  async prepare(script, { signal }) {
    const { guide } = this.playground;
    if (!guide?.slider) return;
    if (guide.slider.stopOf(script)) await this.load();
    else if (guide.begun === guide.plan.steps.length) void this.load();
    signal.throwIfAborted();
  }

  /** Runs both ends, once. It does nothing until the engine has started. */
  load() {
    const engine = this.playground.context.runningEngine();
    if (engine) this.loading ??= this.runEnds(engine);
    return this.loading;
  }

  /**
   * @private
   * @param {Caller} engine
   */
  async runEnds(engine) {
    const { guide, context: { lang, host } } = this.playground;
    const stops = guide?.slider?.stops ?? [];
    const options = { lang, story: true };
    const call = { timeoutMs: host.timeout };
    try {
      for (const { script } of [...stops.slice(0, 1), ...stops.slice(-1)]) {
        const { story, steps } = await callPlay(engine, script, options, call);
        if (story) this.recordings.push(new Recording(story, steps));
      }
    } catch (error) {
      // The slider works without its ends, and its own run reports any error of the engine.
      if (!isKlogError(error)) throw error;
    }
  }
}
