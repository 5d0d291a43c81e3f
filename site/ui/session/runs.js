// A session's current run: the engine's last answer, and the run that is shown.

import { extendAnswer } from "../../runtime/extend.js";
import { resolveRange } from "./cue.js";

/** @import { PartialAnswer, PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { RecordedRun } from "../types.js" */
/** @import { Range } from "./cue.js" */
/** @import { Display } from "./types.js" */

/**
 * Reports whether the engine has refused to run a script at all, as after a typo.
 * @param {RecordedRun} run
 */
export const isRejected = ({ exit }) => exit === 2;

/**
 * Returns the fields of an answer that the event klog-result has.
 * @param {PlaygroundAnswer} answer
 */
export const resultOf = ({ ok, exit, errors, text, steps, bytes, stderr, elapsedMs, script }) =>
  ({ ok, exit, errors, text, steps, bytes, stderr, elapsedMs, script });

export class Runs {
  /** @type {PlaygroundAnswer | null} */
  answer = null;
  /** @type {RecordedRun | null} the last that parsed */
  shown = null;
  /** @type {RecordedRun | null} the last that was displayed, whose errors and notes apply */
  latest = null;

  /** The shown run comes from the build, and the engine has yet to confirm it. */
  get isRecorded() {
    return this.shown !== null && !("bytes" in this.shown);
  }

  /** @type {(run: RecordedRun, range: Range | null) => Display} */
  display(run, range) {
    const { shown, isRecorded } = this;
    const keepsPicture = !run.story || run === shown || isRejected(run) && shown !== null;
    const isConfirmation = isRecorded && JSON.stringify(run.story) === JSON.stringify(shown?.story);
    this.latest = run;
    if (!keepsPicture) this.shown = run;
    return { run, range: range && resolveRange(range, run), isFirst: !shown,
      isNewStory: !keepsPicture && !isConfirmation };
  }

  /** @param {PartialAnswer} reply what the last answer has gained */
  extend(reply) {
    this.answer = extendAnswer(/** @type {PlaygroundAnswer} */ (this.answer), reply);
    this.shown = this.answer;
  }
}
