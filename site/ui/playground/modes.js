// The playground page's two modes. Each keeps its last script, so that switching loses nothing.

import { isRejected } from "../session/runs.js";
import { exampleOf } from "./examples.js";

/** @import { SavedScript } from "../saved/script.js" */
/** @import { ScriptSession } from "../session/session.js" */
/** @typedef {"kafka" | "steps"} Mode */

export class Modes {
  #session;
  #saved;
  #starts;
  #stores;
  #scripts;
  /** @type {Mode | null} */
  #current = null;
  #keepsReplaced = false;

  /**
   * @param {ScriptSession} session
   * @param {SavedScript} saved the session's store
   * @param {string} start the page's own script, which is in Kafka mode
   */
  constructor(session, saved, start) {
    const [kafka, steps] = [saved.forMode("kafka"), saved.forMode("steps")];
    // Up to format version 3 there was one script, and only step mode.
    if (kafka.text === null && steps.text === null) steps.save(saved.text);
    this.#session = session;
    this.#saved = saved;
    this.#starts = { kafka: start, steps: "" };
    this.#stores = { kafka, steps };
    this.#scripts = { kafka: kafka.text ?? start, steps: steps.text ?? "" };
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
   * Takes the mode of the script, if the engine has accepted it.
   * @param {boolean} isKafka of the shown run
   */
  follow(isKafka) {
    const { shown, script } = this.#session;
    if (shown?.script !== script || isRejected(shown)) return;
    this.#current = isKafka ? "kafka" : "steps";
    if (script !== this.#scripts[this.#current]) this.#keep();
  }

  /**
   * A script from another tab or a file is about to open. Only its run tells which mode's script it
   * replaces, and that one must join the reader's others.
   */
  keepNextReplaced() {
    this.#keepsReplaced = true;
  }

  toggle() {
    this.#keep(); // also a script with a typo, or one that another tab has replaced
    this.#current = this.other;
    void this.#session.edit(this.#scripts[this.#current]);
  }

  /** @returns {Mode} */
  #guess() {
    const { script } = this.#session;
    const isKafkaExample = __KLOG_CONTENT__.kafkaMode.includes(exampleOf(script));
    return isKafkaExample || script === this.#scripts.kafka ? "kafka" : "steps";
  }

  #keep() {
    const { script } = this.#session;
    const store = this.#stores[this.current];
    this.#scripts[this.current] = script;
    // A link's script is not saved until the reader changes it.
    const isReaders = script === (this.#saved.text ?? this.#starts.kafka);
    const isUntouched = script === this.start && store.text === null;
    if (!isReaders || isUntouched) return;
    const replaced = store.text;
    store.save(script);
    if (this.#keepsReplaced && replaced) store.addOther(replaced);
    this.#keepsReplaced = false;
  }
}
