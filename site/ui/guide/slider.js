// The slider that ends a guide. Each value has a script, so the slider's position follows from the
// playground's script: a step, Run, Reset or Undo moves it without being told to.

import { commandsBefore } from "../session/cue.js";
import { textOf } from "../source/lesson.js";
import { expandScript, fillWords } from "../source/slider-notation.js";
import { SliderEnds } from "./slider-ends.js";

/** @import { Content } from "../source/lesson.js" */
/** @import { Guide } from "./guide.js" */

/**
 * @typedef {object} SliderPlan
 * @property {number[]} values
 * @property {number} value where it starts
 * @property {string} script the lines before the story, with their placeholders
 * @property {string} run the story, with its placeholders
 * @property {string} key the name of the event to rest on; "" for the engine's choice
 * @property {string} open what the cluster view shows; "" for its default
 */
/**
 * @typedef {object} SliderWords
 * @property {Content} label
 * @property {string} unit
 * @property {{ values: number[], words: Content }[]} notes the pieces of its sentence, in order
 */

export class Slider {
  #ends;

  /**
   * @param {Guide} guide
   * @param {SliderPlan} plan
   * @param {SliderWords} words
   * @param {string} [setup] the element's fixed lines, with which every script begins
   */
  constructor(guide, plan, words, setup = "") {
    this.guide = guide;
    this.plan = plan;
    this.words = words;
    this.stops = plan.values.map((value) => {
      // The comment keeps the script apart from the guide's own, which may have the same commands.
      const opening = `${setup}# slider = ${value}\n${expandScript(plan.script, value)}`;
      const script = opening + expandScript(plan.run, value);
      return { value, script, firstLine: opening.split("\n").length };
    });
    this.#ends = new SliderEnds(this.stops.map(({ script }) => script));
  }

  /** @param {string | undefined} script */
  stopOf(script) {
    return this.stops.find((stop) => stop.script === script);
  }

  /** The stop that the reader has chosen. Its run may still be on its way. */
  get chosen() {
    return this.stopOf(this.guide.target?.session.script);
  }

  /** The stop whose run is in the player. */
  get shown() {
    return this.stopOf(this.guide.target?.session.shown?.script);
  }

  /** The run in the player is the slider's. */
  get isActive() {
    return this.shown !== undefined;
  }

  /** Where the thumb is. */
  get value() {
    return this.chosen?.value ?? this.plan.value;
  }

  /** The reader has chosen a value, and the engine has yet to start. */
  get isLoading() {
    const context = this.guide.target?.context;
    if (!context || !this.chosen) return false;
    return context.controller.isBusy && !context.runningEngine();
  }

  /**
   * The author's sentence for the run in the player. It is empty if there is none.
   * @returns {Content}
   */
  get note() {
    const { shown } = this;
    return shown ? this.noteAt(shown.value) : [];
  }

  /**
   * @param {number} value
   * @param {string} text stands for the value in the words
   */
  noteAt(value, text = String(value)) {
    const notes = this.words.notes.filter(({ values }) => values.includes(value));
    const words = fillWords(notes.flatMap((note) => note.words), text);
    return words.some((node) => textOf(node).trim()) ? words : [];
  }

  /** How many commands of the run in the player come before its story. */
  get start() {
    const run = this.guide.target?.session.shown;
    return run ? commandsBefore(run, this.shown?.firstLine ?? 0) : 0;
  }

  /** The runs for which the picture leaves room. */
  get peers() {
    return this.isActive ? this.#ends.recordings : [];
  }

  loadEnds() {
    return this.guide.target && this.#ends.load(this.guide.target.context);
  }

  /**
   * Shows the end of the story with a value. A run that is still waiting for the engine is dropped.
   * @param {number} value
   */
  move(value) {
    const { guide, plan: { key, open } } = this;
    const stop = this.stops.find((each) => each.value === value);
    if (!stop) return;
    guide.skipGuesses();
    guide.target?.session.showGuided(stop.script,
      { fromLine: stop.firstLine, isInstant: true, key, open });
    guide.onChange();
  }
}
