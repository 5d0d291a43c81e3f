// The presses that the engine has yet to apply to the script. They wait here, in order, while it
// loads or works, and also if it fails.

import { isKlogError } from "../../runtime/error.js";

/** @import { PlaygroundEdit } from "../../runtime/internal.js" */
/** @import { Playground } from "../playground/playground.js" */
/** @import { Call } from "../types.js" */

/** The codes of errors that the same press would get again. */
const BAD_INPUT = ["usage", "invalid-option"];

export class Presses {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    /** @type {(PlaygroundEdit & { steps: number })[]} each with the playhead at its time */
    this.pending = [];
  }

  get isEmpty() {
    return this.pending.length === 0;
  }

  /** The cluster view's runner, which takes the answers in Kafka mode. */
  get runner() {
    return this.playground.player.isTimed ? this.playground.cluster?.runner : undefined;
  }

  /** @param {PlaygroundEdit} edit */
  add(edit) {
    const { pending, playground } = this;
    playground.check.close();
    // Of several keystrokes only the last counts. The first press may be with the engine already.
    if (edit.edit === "records" && pending.slice(1).at(-1)?.edit === "records") pending.pop();
    pending.push({ ...edit, ...edit.edit !== "undo" && this.runner?.cut(),
      steps: Math.min(playground.stepsBegun, Number.MAX_SAFE_INTEGER) });
    this.resume();
  }

  /** Takes back the last press, and reports whether there was one. */
  undo() {
    return this.pending.some(({ edit }) => edit !== "undo") && this.pending.pop() !== undefined;
  }

  clear() {
    this.pending = [];
  }

  resume() {
    const { playground } = this;
    if (this.isEmpty) return;
    if (this.runner?.isRunning) return this.runner.wake();
    void playground.context.controller.run(async (call) => {
      const cue = this.isEmpty ? null : playground.cue;
      while (this.pending[0]) await this.apply(this.pending[0], call);
      // This task may have taken the place of a run, and then started none.
      if (cue && cue === playground.cue) playground.start(cue);
      return playground.outcome;
    });
    playground.context.update();
  }

  /**
   * Applies the first press. It is tried again if the script changes meanwhile.
   * @param {Presses["pending"][number]} first
   * @param {Call} call
   */
  async apply(first, call) {
    const { playground } = this;
    const { script, isGuided, player } = playground;
    const { steps, ...edit } = first;
    const place = isGuided && edit.atMs === undefined ? { steps } : this.runner?.continuation();
    const answer = await playground.call({ ...edit, ...place }, call)
      .catch((error) => {
        if (isKlogError(error) && BAD_INPUT.includes(error.code)) return { refusal: error.message };
        throw error;
      });
    call.signal.throwIfAborted();
    if (this.pending[0] !== first || playground.script !== script) return;
    this.pending.shift();
    if (this.runner) this.runner.accept(edit.edit, answer);
    else if ("refusal" in answer) {
      player.pause();
      player.say(answer.refusal);
    } else playground.accept(edit.edit, answer);
  }
}
