// The guide that an author's steps make.

import { h } from "../dom.js";
import { read, tryWrite } from "../saved/storage.js";
import { checksum } from "../share-link.js";
import { textOf } from "../source/lesson.js";
import { Guide } from "./guide.js";
import { Slider } from "./slider.js";
import { sliderItem } from "./slider-item.js";
import { stepItems } from "./step-list.js";

/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { Step } from "../source/lesson.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Translate } from "../types.js" */
/** @import { PlanStep, StepWords } from "./guide.js" */

/**
 * A guess is remembered under its words, so that a changed one is asked again.
 * @param {Step} step
 * @param {number} index
 * @returns {PlanStep}
 */
const planOf = ({ keyEvent, open, question, choices }, index) => ({ track: 0, key: keyEvent,
  ...open && { open },
  ...choices.length > 0 && { guess: {
    id: checksum(index + question.concat(...choices.map(({ label }) => label)).map(textOf).join()),
    right: choices.findIndex(({ expect }) => expect), on: choices.map(({ on }) => on) } } });

/** @type {(step: Step) => StepWords} */
const wordsOf = ({ label, note, question, choices }) => ({ label, question,
  choices: choices.map((choice) => choice.label),
  ...choices.length > 0 ? { intro: [], note } : { intro: note, note: [] } });

/**
 * Returns how many commands of an answer are in the first lines of its script.
 * @param {Pick<PlaygroundAnswer, "steps">} answer
 * @param {string} start
 */
export function commandsIn({ steps }, start) {
  const end = start.split("\n").length;
  return steps.filter(({ line }) => line < end).length;
}

/**
 * Returns how many commands have run before a lesson's first step, and after each.
 * @param {Pick<PlaygroundAnswer, "steps">} answer
 * @param {Source} source
 */
export function boundsOf(answer, { setup, start, steps }) {
  let played = setup + start;
  return [commandsIn(answer, played), ...steps.map(({ run }) => commandsIn(answer, played += run))];
}

/** No build has compiled it, so each step counts as one command until the engine has answered. */
export class AuthorGuide extends Guide {
  /**
   * @param {Source} source
   * @param {string} storageKey
   */
  constructor(source, storageKey) {
    const { script, steps, slider, setup } = source;
    const track = { script, first: 0, bounds: [...steps.keys(), steps.length],
      commands: /** @type {string[]} */ ([]) };
    super({ steps: steps.map(planOf), tracks: [track] }, steps.map(wordsOf), {
      load: (id) => Number(read(`${storageKey} guess ${id}`) ?? NaN),
      save: (id, choice) => tryWrite(`${storageKey} guess ${id}`, String(choice)),
    }, () => {});
    /** @type {Slider | null} */
    this.slider = slider && new Slider(this, slider.plan, slider.words, setup);
    this.track = track;
    this.source = source;
    this.isCompiled = false;
  }

  /**
   * Finds where the steps begin, and corrects the run that is waiting.
   * @param {(script: string) => Promise<PlaygroundAnswer>} ask
   */
  async compile(ask) {
    const { track, source, playground } = this;
    const answer = !this.isCompiled && await ask(track.script);
    if (!playground || !answer || this.isCompiled || answer.exit === 2) return;
    this.isCompiled = true;
    track.commands = answer.steps.map(({ command }) => command);
    const bounds = track.bounds = boundsOf(answer, source);
    this.attach(playground);
    const { cue } = playground;
    if (!cue?.range) return;
    const { from = 0, to = Infinity } = cue.range;
    cue.range = { ...cue.range, from: bounds[from] ?? from, to: bounds[to] ?? to };
  }

  /** @param {Translate} t */
  view(t) {
    return h("ol", { part: "steps", class: "guide words" },
      stepItems(t, this), sliderItem(t, this));
  }
}
