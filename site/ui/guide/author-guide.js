// The guide that an author's steps make.

import { checksum } from "../base/checksum.js";
import { h } from "../base/dom.js";
import { commandsIn } from "../session/cue.js";
import { isRejected } from "../session/runs.js";
import { textOf } from "../source/lesson.js";
import { Guide } from "./guide.js";
import { sliderItem } from "./slider-item.js";
import { stepItems } from "./step-list.js";

/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { ElementWork } from "../saved/element-work.js" */
/** @import { Step } from "../source/lesson.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Call, Translate } from "../types.js" */
/** @import { StepWords } from "./guide.js" */
/** @import { PlanStep } from "./plan.js" */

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
  /** @override */
  isAuthors = true;
  #source;
  #track;
  #isCompiled = false;

  /**
   * @param {Source} source
   * @param {ElementWork} work
   */
  constructor(source, work) {
    const { script, steps, slider, setup } = source;
    const track = { script, first: 0, bounds: [...steps.keys(), steps.length],
      commands: /** @type {string[]} */ ([]) };
    const plan =
      { steps: steps.map(planOf), tracks: [track], ...slider && { slider: slider.plan } };
    super(plan, steps.map(wordsOf), {
      load: (id) => work.guess(id),
      save: (id, choice) => work.keepGuess(id, choice),
    }, () => {}, slider && { words: slider.words, setup });
    this.#source = source;
    this.#track = track;
  }

  get isCompiled() {
    return this.#isCompiled;
  }

  /**
   * @override
   * @type {Guide["prepare"]}
   */
  async prepare(answer, call) {
    if (!this.#isCompiled) await this.#compile(answer, call);
    await super.prepare(answer, call);
  }

  /**
   * Finds where the steps begin, and corrects the run that is waiting.
   * @type {(answer: PlaygroundAnswer, call: Call) => Promise<void>}
   */
  async #compile(answer, call) {
    const session = this.target?.session;
    const { script } = this.#track;
    const run = answer.script === script ? answer : await session?.evaluate(call, script);
    if (!run || isRejected(run)) return;
    const bounds = boundsOf(run, this.#source);
    this.#isCompiled = true;
    this.#track.commands = run.steps.map(({ command }) => command);
    this.#track.bounds = bounds;
    const commandOf = (/** @type {number | undefined} */ step) => bounds[step ?? -1] ?? step;
    session?.correctCue((range) =>
      ({ ...range, from: commandOf(range.from), to: commandOf(range.to) }));
  }

  /** @param {Translate} t */
  view(t) {
    return h("ol", { part: "steps", class: "guide words" },
      stepItems(t, this), sliderItem(t, this));
  }
}
