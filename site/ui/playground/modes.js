// The playground page's two modes. Each keeps its last script, so that switching loses nothing.

import { SavedScript } from "../share-link.js";
import { exampleOf } from "./examples.js";

/** @import { Playground } from "./playground.js" */
/** @typedef {"kafka" | "steps"} Mode */

export class Modes {
  /** @param {Playground} playground whose author's script is in Kafka mode */
  constructor(playground) {
    const { saved, source, script } = playground;
    this.playground = playground;
    /** @private */
    this.starts = { kafka: source?.script ?? "", steps: "" };
    const storeOf = (/** @type {Mode} */ mode) => new SavedScript(`${saved?.key} ${mode}`, "1", "");
    /** @private */
    this.stores = { kafka: storeOf("kafka"), steps: storeOf("steps") };
    const { kafka, steps } = this.stores;
    // Earlier releases saved one script, and had only step mode.
    if (kafka.load() === null && steps.load() === null) steps.save(saved?.load() ?? null);
    /** @private */
    this.scripts = { kafka: kafka.load() ?? this.starts.kafka, steps: steps.load() ?? "" };
    const isKnownKafka = script === this.scripts.kafka
      || __KLOG_CONTENT__.kafkaMode.includes(exampleOf(script));
    /** @type {Mode} a guess, until the engine has run the script */
    this.current = isKnownKafka ? "kafka" : "steps";
  }

  /** @returns {Mode} */
  get other() {
    return this.current === "kafka" ? "steps" : "kafka";
  }

  /** The script that Reset returns to. */
  get start() {
    return this.starts[this.current];
  }

  /** Takes the mode of the script, if the engine has accepted it. */
  follow() {
    const { shown, script, player } = this.playground;
    if (shown?.script !== script || shown.exit === 2) return;
    this.current = player.isTimed ? "kafka" : "steps";
    this.keep();
  }

  toggle() {
    this.keep(); // also a script with a typo
    this.current = this.other;
    this.playground.edit(this.scripts[this.current]);
  }

  /** @private */
  keep() {
    const { current, playground: { script, saved } } = this;
    if (script === this.scripts[current]) return;
    this.scripts[current] = script;
    // A link's script is not saved until the reader changes it.
    if (script === (saved?.load() ?? this.starts.kafka)) this.stores[current].save(script);
  }
}
