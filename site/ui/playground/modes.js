// The playground page's two modes, and the script that each of them opens with.

import { isRejected } from "../session/runs.js";
import { exampleOf } from "./examples.js";

/** @import { ElementWork } from "../saved/element-work.js" */
/** @import { ScriptSession } from "../session/session.js" */
/** @typedef {"kafka" | "steps"} Mode */

export class Modes {
  #session;
  #work;
  #starts;
  /** @type {Mode | null} */
  #current = null;
  /** @type {{ mode: Mode, script: string | null } | null} what this tab has stored last */
  #kept = null;

  /**
   * @param {ScriptSession} session
   * @param {ElementWork} work which has the session's store
   * @param {string} start the page's own script, which is in Kafka mode
   */
  constructor(session, work, start) {
    this.#session = session;
    this.#work = work;
    this.#starts = { kafka: start, steps: "" };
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

  /**
   * Takes the mode of the script that has run, and stores both. A script with a typo stays in the
   * mode that it was in, since the typo may be in the very words that name the mode.
   */
  follow() {
    const { shown, answer, script } = this.#session;
    if (!shown || !answer) return;
    const hasRun = shown.script === script && answer.script === script;
    const isAccepted = hasRun && !isRejected(answer);
    if (hasRun && answer.controls.states.at(-1)?.isKafka) this.#current = "kafka";
    else if (isAccepted) this.#current = "steps";
    if (isAccepted) this.#keepScript();
    this.#keepMode();
  }

  toggle() {
    this.#keepScript(); // also one with a typo
    this.#current = this.other;
    void this.#session.replace(this.#scriptOf(this.#current));
  }

  /** @returns {Mode} */
  #guess() {
    const { script } = this.#session;
    const { lastMode, script: saved } = this.#work;
    if (script === saved.text && (lastMode === "kafka" || lastMode === "steps")) return lastMode;
    const isKafka = [this.#starts.kafka, this.#scriptOf("kafka")].includes(script)
      || __KLOG_CONTENT__.kafkaMode.includes(exampleOf(script));
    return isKafka ? "kafka" : "steps";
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

  /** The mode's former script is set aside, unless the present one has grown out of it. */
  #keepScript() {
    const work = this.#work;
    const { current: mode, other } = this;
    const script = work.script.text;
    const isKept = this.#kept?.mode === mode && this.#kept.script === script;
    if (!this.#isReaders || isKept) return;
    const former = work.scriptOf(mode);
    const isOutgrown = this.#kept?.mode === mode && this.#kept.script === former;
    if (former !== null && former !== script && !isOutgrown) work.script.setAside(former);
    work.keepScriptOf(mode, script);
    // A switch may have come before the run that told the script's mode.
    if (work.scriptOf(other) === script) work.keepScriptOf(other, null);
    this.#kept = { mode, script };
  }
}
