// The playground page's two modes, and the script that each of them opens with.

import { isRejected } from "../session/runs.js";
import { exampleOf } from "./examples.js";

/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { ElementWork } from "../saved/element-work.js" */
/** @import { ScriptSession } from "../session/session.js" */
/** @import { RecordedRun } from "../types.js" */
/** @typedef {"kafka" | "steps"} Mode */

/**
 * A script without commands fits both modes, and a typo may be in the very words that name one.
 * @param {RecordedRun} run
 */
export const tellsMode = (run) => !isRejected(run) && run.steps.length > 0;

export class Modes {
  #session;
  #work;
  #starts;
  #linkedMode;
  /** @type {Mode | null} */
  #current = null;
  /** @type {{ mode: Mode, script: string | null } | null} what this tab has stored last */
  #kept = null;
  /** @type {{ mode: Mode, script: string | null } | null} what typing has pushed out of a mode */
  #displaced = null;

  /**
   * @param {ScriptSession} session
   * @param {ElementWork} work which has the session's store
   * @param {string} start the page's own script, which is in Kafka mode
   * @param {() => Mode} linkedMode a guess at the mode of the script in the page's link
   */
  constructor(session, work, start, linkedMode) {
    this.#session = session;
    this.#work = work;
    this.#starts = { kafka: start, steps: "" };
    this.#linkedMode = linkedMode;
  }

  /** It is a guess until the engine has run the script. */
  get current() {
    this.#current ??= this.#guess();
    return this.#current;
  }

  /** @returns {Mode} */
  get other() {
    return this.current === "kafka" ? "steps" : "kafka";
  }

  /** The script that Reset returns to. */
  get start() {
    return this.#starts[this.current];
  }

  /** Takes the mode of the script that has run, and stores both. */
  follow() {
    const { shown, answer, script } = this.#session;
    if (!shown || !answer) return;
    const hasRun = shown.script === script && answer.script === script;
    if (hasRun) this.#current = this.#modeOf(answer);
    if (hasRun && !isRejected(answer)) this.#keepScript(!tellsMode(answer));
    this.#keepMode();
  }

  toggle() {
    this.#keepScript(this.#session.script.trim() === ""); // also one with a typo
    this.#displaced = null;
    this.#current = this.other;
    void this.#session.replace(this.#scriptOf(this.#current));
  }

  /**
   * A script that tells no mode stays in the one that it was typed or saved in.
   * @param {PlaygroundAnswer} answer for the present script
   * @returns {Mode}
   */
  #modeOf(answer) {
    const { current, other } = this;
    const { script, isTyped } = this.#session;
    if (answer.controls.states.at(-1)?.isKafka) return "kafka";
    if (tellsMode(answer)) return "steps";
    if (isTyped || this.#scriptOf(current) === script) return current;
    if (this.#scriptOf(other) === script) return other; // as after the Undo of a switch
    return this.#isReaders ? current : "steps";
  }

  /** @returns {Mode} */
  #guess() {
    const { script } = this.#session;
    const { lastMode, script: saved } = this.#work;
    if (script === saved.text && (lastMode === "kafka" || lastMode === "steps")) return lastMode;
    if ([this.#starts.kafka, this.#scriptOf("kafka")].includes(script)) return "kafka";
    const example = exampleOf(script);
    if (example) return __KLOG_CONTENT__.kafkaMode.includes(example) ? "kafka" : "steps";
    return this.#isReaders ? "steps" : this.#linkedMode();
  }

  /** @param {Mode} mode */
  #scriptOf(mode) {
    return this.#work.scriptOf(mode) ?? this.#starts[mode];
  }

  /** A link's script is not the reader's until they change it. */
  get #isReaders() {
    return this.#session.script === (this.#work.script.text ?? this.#starts.kafka);
  }

  #keepMode() {
    const work = this.#work;
    if (this.#isReaders) work.keepLastMode(work.script.text === null ? null : this.current);
  }

  /**
   * The mode's former script is set aside, unless the present one has grown out of it.
   * @param {boolean} isEmpty the present one has no commands
   */
  #keepScript(isEmpty) {
    const work = this.#work;
    const { current: mode, other } = this;
    const script = work.script.text;
    const isKept = this.#kept?.mode === mode && this.#kept.script === script;
    if (!this.#isReaders || isKept) return;
    const former = work.scriptOf(mode);
    const isOutgrown = !isEmpty && this.#kept?.mode === mode && this.#kept.script === former;
    if (former !== null && former !== script && !isOutgrown) work.script.setAside(former);
    work.keepScriptOf(mode, script);
    // A switch may have come before the run that told the script's mode.
    if (work.scriptOf(other) === script) work.keepScriptOf(other, null);
    this.#followTyping(mode, former);
    this.#kept = { mode, script };
  }

  /**
   * A script may pass through the other mode while its config line is typed. If it comes back with
   * all of its text, that mode gets its own script again.
   * @param {Mode} mode of the script that has just been stored
   * @param {string | null} former the script that this mode had
   */
  #followTyping(mode, former) {
    const work = this.#work;
    const displaced = this.#displaced;
    if (displaced && displaced.mode !== mode) {
      this.#displaced = null;
      const passing = this.#scriptOf(displaced.mode).trim();
      if (!this.#session.script.includes(passing)) return;
      work.keepScriptOf(displaced.mode, displaced.script);
      if (displaced.script !== null) work.script.removeOther(displaced.script);
    } else if (!this.#session.isTyped) {
      this.#displaced = null;
    } else if (this.#kept && this.#kept.mode !== mode) {
      this.#displaced = { mode, script: former };
    }
  }
}
