// The guided steps of a playground. Which are done follows from its script and playhead alone,
// however the reader got there.

import { HEADLINE, headlineAfter, keyEventOf } from "../player/key-event.js";
import { textOf } from "../source/lesson.js";
import { placeOf } from "./place.js";
import { isFlipped, isSwitched, rangeOf, stepAt, trackAt } from "./plan.js";
import { Slider } from "./slider.js";

/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { Player } from "../player/player.js" */
/** @import { ScriptSession } from "../session/session.js" */
/** @import { Content } from "../source/lesson.js" */
/** @import { Guess } from "../stage/emphasis.js" */
/** @import { Call, Context } from "../types.js" */
/** @import { Plan, PlanStep } from "./plan.js" */
/** @import { SliderWords } from "./slider.js" */
/** @import { WhatIf } from "./what-ifs.js" */

/** @typedef {{ context: Context, session: ScriptSession, player: Player }} Target */
/** @typedef {"done" | "loading" | "now" | "next" | "later"} Status */
/**
 * The intro always shows, and the note once the step has played.
 * @typedef {Record<"label" | "intro" | "question" | "note", Content>
 *   & { choices: Content[] }} StepWords
 */
/** @typedef {{ sentence: string }} Outcome what a step came to when it last played */
/**
 * @typedef {object} StepState
 * @property {PlanStep} step
 * @property {StepWords} words
 * @property {string[]} labels of its choices
 * @property {Status} status
 * @property {boolean} isOn of a switch
 * @property {boolean} isSwitched a later switch is flipped, so its note may not hold
 * @property {boolean} isAsking its question shows
 * @property {boolean} wasAsked the reader has seen its question on this visit
 * @property {boolean} wasFinished it has been done on this visit, wherever the playhead is now
 * @property {number | null} choice
 * @property {Outcome | undefined} outcome
 */
/**
 * @typedef {{ load(id: string): number | null, save(id: string, choice: number): void,
 *   isUnsaved?(id: string): boolean }} Store
 */

/** The choice of a reader who would rather not guess. The next visit asks again. */
export const SKIPPED = -1;
/** @type {Outcome} of a step that has not played on this stage */
const UNSEEN = { sentence: "" };

/** @param {Content} content */
export const plain = (content) => content.map(textOf).join("").trim();

/** @type {WeakMap<HTMLElement, Guide>} by element; only the course adds any */
export const guides = new WeakMap();

export class Guide {
  /** Its words are the children of an author's element, and not a list of the course. */
  isAuthors = false;
  /** @type {Target | null} */
  #target = null;
  /** Where the steps stay while the slider, which plays none of them, has the player. */
  #beforeSlider = placeOf(null, []);
  #stepsFinished = 0;
  /** @type {Set<number>} */
  #finished = new Set();
  /** @type {Map<string | undefined, WhatIf>} by script; only the course has any */
  whatIfs = new Map();
  #whatIfsAdded = Promise.resolve();

  /**
   * @param {Plan} plan
   * @param {StepWords[]} words
   * @param {Store} store of the reader's choices
   * @param {() => void} onChange
   * @param {{ words: SliderWords, setup?: string } | null} [slider] if the plan has one
   */
  constructor(plan, words, store, onChange, slider) {
    this.plan = plan;
    this.words = words;
    this.store = store;
    this.onChange = onChange;
    /** @readonly @type {Slider | null} */
    this.slider = plan.slider && slider
      ? new Slider(this, plan.slider, slider.words, slider.setup) : null;
    /** @private @type {(number | null)[]} */
    this.choices = [];
    /** @private @type {(number | null)[]} the choices, which stay when a question is asked again */
    this.answers = [];
    /** @private @type {(Outcome | undefined)[]} they stay when the playhead goes back */
    this.outcomes = [];
    /** @private @type {Set<number>} */
    this.asked = new Set();
    /** @private @type {{ count: number, track: number } | null} where the last press led */
    this.last = null;
    /** @type {number | null} the step whose question that press asked */
    this.posed = null;
    /** the last step that is done. A drag leaves it, so that the list keeps its height */
    this.latest = -1;
    this.recall();
  }

  /** Forgets all but the stored choices. */
  recall() {
    this.choices = this.plan.steps.map(({ guess }, i) => {
      const choice = guess ? this.store.load(guess.id) : null;
      return this.words[i]?.choices[choice ?? SKIPPED] ? choice : null;
    });
    this.answers = [...this.choices];
    this.#finished.clear();
    this.outcomes = this.choices.map((choice) => choice === null ? undefined : UNSEEN);
  }

  /** No step has begun on this visit. */
  get isUnstarted() {
    return this.begun === 0 && this.#finished.size === 0;
  }

  /** The last guess has played, or without one the last step. */
  get isAnswered() {
    return Boolean(this.outcomes.at(this.plan.steps.findLastIndex(({ guess }) => guess)));
  }

  /** A question has been neither answered, skipped nor played over. */
  get hasOpenGuess() {
    return this.states()
      .some(({ step, choice, outcome }) => step.guess && choice === null && !outcome);
  }

  /** Closes the open questions, for this visit only. */
  skipGuesses() {
    this.choices = this.choices.map((choice) => choice ?? SKIPPED);
    this.outcomes = this.plan.steps.map(({ guess }, i) => this.outcomes[i] ?? (guess && UNSEEN));
    this.posed = null;
  }

  get hasUnsavedGuess() {
    return this.plan.steps.some(({ guess }) => guess && this.store.isUnsaved?.(guess.id));
  }

  /** Without any, it only shows a script that is not the reader's. */
  get hasSteps() {
    return this.plan.steps.length > 0;
  }

  /** The command before which its first script opens. */
  get opening() {
    return trackAt(this.plan, 0).bounds[0] ?? 0;
  }

  /** What it drives. The course's list is drawn before its element has loaded. */
  get target() {
    return this.#target;
  }

  /** @param {Target} target */
  attach(target) {
    this.#target = target;
  }

  /** @param {Promise<Map<string, WhatIf>>} whatIfs */
  addWhatIfs(whatIfs) {
    this.#whatIfsAdded = whatIfs.then((byScript) => { this.whatIfs = byScript; });
  }

  /**
   * Fetches what else is needed before a run is shown. The slider's ends start during the last
   * step, so that the first drag takes one run and not three.
   * @type {(answer: PlaygroundAnswer, call: Call) => Promise<void>}
   */
  async prepare({ script }) {
    const { slider } = this;
    await this.#whatIfsAdded;
    if (slider?.stopOf(script)) await slider.loadEnds();
    else if (slider && this.begun === this.plan.steps.length) void slider.loadEnds();
  }

  /** The command at which the timeline starts: after the setup, in any of the guide's scripts. */
  get start() {
    if (this.slider?.isActive) return this.slider.start;
    const shown = this.#target?.session.shown;
    return this.plan.tracks.find(({ script }) => script === shown?.script)?.bounds[0] ?? 0;
  }

  /** It shows one step at a time, so a question waits until it is posed. */
  get isPresented() {
    return this.#target?.player.layout.isFitted ?? false;
  }

  /**
   * How many steps have begun. The last one played counts while the playhead is bound for its end,
   * since a switch replays earlier steps, and a step may have no events.
   */
  get begun() {
    const { last, target } = this;
    if (last && target?.session.script === trackAt(this.plan, last.track).script) {
      const { session: { cue }, player: { playhead } } = target;
      const { first, bounds } = trackAt(this.plan, last.track);
      const end = bounds[last.count - first] ?? Infinity;
      const isBound = cue?.range ? cue.range.to === end
        : playhead.target === playhead.positionOf(end);
      if (isBound) return last.count;
    }
    return this.states().findLastIndex(({ status }) => status !== "next" && status !== "later") + 1;
  }

  /** Returns how far the reader has come, and the answer to each question. */
  report() {
    const session = this.#target?.session;
    if (session?.shown && session.errors.length === 0) {
      this.#stepsFinished = Math.max(this.#stepsFinished, this.begun);
    }
    const guesses = this.plan.steps.flatMap(({ guess }, i) => {
      const answer = this.answers[i] ?? null;
      return !guess ? [] : { step: i + 1, choice: answer === null ? null : answer + 1,
        correct: answer === null ? null : answer === guess.right };
    });
    return { steps: this.plan.steps.length, stepsFinished: this.#stepsFinished, guesses };
  }

  get #place() {
    return this.slider?.chosen ? this.#beforeSlider : placeOf(this.#target, this.plan.tracks);
  }

  /**
   * Returns the state of each step, and keeps the outcomes of those that are done.
   * @returns {StepState[]}
   */
  states() {
    const { track, done, hasBegun } = this.#place;
    const { first, bounds } = trackAt(this.plan, track);
    const passed = bounds.slice(1).filter((end) => end <= done).length;
    if (!this.slider?.chosen) this.latest = first + passed - 1;
    /** @type {Status} */
    let current = "next";
    if (passed < bounds.length - 1 && hasBegun(bounds[passed] ?? 0)) {
      current = this.#target?.player.recording ? "now" : "loading";
    }
    const reached = current === "now" ? bounds[passed + 1] ?? done : done;
    this.#beforeSlider = { track, done: reached, hasBegun: () => false };
    return this.plan.steps.map((step, i) => {
      const status = i < first + passed ? "done" : i > first + passed ? "later" : current;
      const [words, choice = null] = [/** @type {StepWords} */ (this.words[i]), this.choices[i]];
      if (status === "done") {
        this.#finished.add(i);
        this.outcomes[i] = this.outcomeOf(i, track) ?? this.outcomes[i] ?? UNSEEN;
      } else if (step.guess && choice === null) this.outcomes[i] = undefined; // it is asked again
      const outcome = this.outcomes[i];
      const isDue = status === "next" && (!this.isPresented || this.posed === i);
      return { step, words, status, choice, outcome, wasAsked: this.asked.has(i),
        wasFinished: this.#finished.has(i), labels: words.choices.map(plain),
        isOn: Boolean(step.wasOn) !== isFlipped(this.plan, i, track),
        isSwitched: isSwitched(this.plan, i, track),
        isAsking: Boolean(step.guess) && !outcome && (isDue || choice !== null) };
    });
  }

  /**
   * Returns the guess that the stage offers, or else the one that has just been made.
   * @returns {Guess | null}
   */
  stageGuess() {
    if (!this.#target?.session.isGuided || this.slider?.isActive) return null;
    const states = this.states();
    // Only a question that is answered on the stage may replace the last step's drawing.
    const isFree = this.#target.player.playhead.keyEvent === null;
    const index = states.findLastIndex(({ status, isAsking, step }) =>
      isAsking && (isFree || step.guess?.on) || status === "now" || status === "done");
    const state = states[index];
    if (!state?.step.guess) return null;
    const { labels, choice, isAsking } = state;
    // A lesson still shows the last step's note, which needs that step's drawing.
    const keepsDrawing = this.#target.player.layout.hasCaptions
      && index > 0 && this.posed !== index;
    return { targets: state.step.guess.on ?? [], labels, said: choice === SKIPPED ? null : choice,
      keepsDrawing,
      choose: isAsking && choice === null ? (chosen) => this.choose(index, chosen) : null };
  }

  /**
   * Answers a step's question, and plays the step.
   * @param {number} index
   * @param {number} choice
   */
  choose(index, choice) {
    const { guess, track } = stepAt(this.plan, index);
    this.choices[index] = choice;
    this.asked.add(index);
    // A slide shows its words at once, since the next press would take them away unread.
    if (this.isPresented) this.outcomes[index] ??= UNSEEN;
    if (guess && choice !== SKIPPED) {
      this.answers[index] = choice;
      this.store.save(guess.id, choice);
    }
    this.play(index, track);
  }

  /**
   * Plays a step from its start, or flips its switch and replays the story up to it. A step whose
   * question is still open stops at its start. In a lesson, an earlier step shows its end at once.
   * @param {number} index
   */
  press(index) {
    const step = stepAt(this.plan, index);
    const { track: shown } = this.#place;
    if (step.switch) {
      this.choices[index] ??= SKIPPED;
      this.play(index, isFlipped(this.plan, index, shown) ? step.track - 1 : step.track);
    } else if (step.guess && this.choices[index] === null) this.pose(index);
    else {
      const track = isSwitched(this.plan, index, shown) ? shown : step.track;
      const returns = this.#target?.player.layout.hasCaptions
        && this.begun > (this.slider?.chosen ? index : index + 1);
      this.play(index, track, returns ? { isInstant: true } : {});
    }
  }

  /** @param {number} index of a step with a guess */
  askAgain(index) {
    this.store.save(stepAt(this.plan, index).guess?.id ?? "", SKIPPED);
    this.pose(index);
  }

  /**
   * Stops before a step and asks its question, even if it was answered in a rehearsal.
   * @param {number} index
   */
  pose(index) {
    this.choices[index] = null;
    this.stopBefore(index);
    this.posed = index;
  }

  /**
   * Plays a step as its author meant it, and skips its question if that is open.
   * @param {number} index
   */
  advance(index) {
    this.choose(index, this.choices[index] ?? SKIPPED);
  }

  /** @param {number} count of steps, whose end shows at once */
  restAfter(count) {
    if (count === 0) this.stopBefore(0);
    else this.play(count - 1, stepAt(this.plan, count - 1).track, { isInstant: true });
  }

  /**
   * @private
   * @param {number} index
   */
  stopBefore(index) {
    const step = stepAt(this.plan, index);
    const track = step.switch ? step.track - 1 : step.track;
    const { script, first, bounds } = trackAt(this.plan, track);
    Object.assign(this, { last: { count: index, track }, posed: null });
    const start = bounds[index - first];
    this.#target?.session.showGuided(script, { from: start, to: start, open: step.open ?? "" });
  }

  /**
   * @private
   * @param {number} index
   * @param {number} track
   * @param {{ isInstant?: boolean }} [how]
   */
  play(index, track, how) {
    Object.assign(this, { last: { count: index + 1, track }, posed: null });
    const { script } = trackAt(this.plan, track);
    this.#target?.session.showGuided(script, { ...rangeOf(this.plan, index, track), ...how });
  }

  /**
   * Returns what a step has come to, if the player has it.
   * @private
   * @param {number} index
   * @param {number} track
   * @returns {Outcome | undefined}
   */
  outcomeOf(index, track) {
    const [shown, { script, first }] = [this.#target?.session.shown, trackAt(this.plan, track)];
    if (shown?.script !== script || index < first) return undefined;
    const { from, to, key } = rangeOf(this.plan, index, track);
    const events = shown.story?.steps.slice(from, to).flat() ?? [];
    const headline = key === HEADLINE && shown.story && headlineAfter(shown.story, to);
    return { sentence: headline || ((keyEventOf(events, key) ?? keyEventOf(events))?.text ?? "") };
  }
}
