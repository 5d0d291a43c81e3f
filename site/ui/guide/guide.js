// The guided steps of a playground. Which are done follows from its script and playhead alone,
// however the reader got there.

import { HEADLINE, headlineAfter, keyEventOf } from "../player/key-event.js";
import { textOf } from "../source/lesson.js";
import { placeOf } from "./place.js";

/** @import { Playground } from "../playground/playground.js" */
/** @import { Content } from "../source/lesson.js" */
/** @import { Guess } from "../stage/emphasis.js" */
/** @import { Slider, SliderPlan } from "./slider.js" */

/**
 * A guide as scripts/site/guide compiles it, which explains the fields.
 * @typedef {object} Plan
 * @property {PlanStep[]} steps
 * @property {Track[]} tracks
 * @property {SliderPlan} [slider]
 */
/**
 * @typedef {{ track: number, switch?: string, wasOn?: boolean, key?: string, open?: string,
 *   guess?: { id: string, right: number, on?: string[] } }} PlanStep
 */
/** @typedef {{ script: string, first: number, bounds: number[], commands: string[] }} Track */
/** @typedef {"done" | "loading" | "now" | "next" | "later"} Status */
/**
 * The intro always shows, and the note once the step has played.
 * @typedef {Record<"label" | "intro" | "question" | "note", Content>
 *   & { choices: Content[] }} StepWords
 */
/**
 * What a step came to when it last played. After a later switch its note may not hold.
 * @typedef {{ sentence: string, isSwitched: boolean }} Outcome
 */
/**
 * @typedef {object} StepState
 * @property {PlanStep} step
 * @property {StepWords} words
 * @property {string[]} labels of its choices
 * @property {Status} status
 * @property {boolean} isOn of a switch
 * @property {boolean} isAsking its question shows
 * @property {boolean} wasAsked the reader has seen its question on this visit
 * @property {number | null} choice
 * @property {Outcome | undefined} outcome
 */
/** @typedef {{ load(id: string): number | null, save(id: string, choice: number): void }} Store */

/** The choice of a reader who would rather not guess. The next visit asks again. */
export const SKIPPED = -1;
/** @type {Outcome} of a step that has not played on this stage */
const UNSEEN = { sentence: "", isSwitched: false };

/** @param {Content} content */
export const plain = (content) => content.map(textOf).join("").trim();

/** @type {WeakMap<HTMLElement, Guide>} by element; only the course adds any */
export const guides = new WeakMap();

export class Guide {
  /**
   * @param {Plan} plan
   * @param {StepWords[]} words
   * @param {Store} store of the reader's choices
   * @param {() => void} onChange
   */
  constructor(plan, words, store, onChange) {
    this.plan = plan;
    this.words = words;
    this.store = store;
    this.onChange = onChange;
    /** @type {Playground | null} */
    this.playground = null;
    /** @type {Slider | null} */
    this.slider = null;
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
    this.outcomes = this.choices.map((choice) => choice === null ? undefined : UNSEEN);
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
    this.posed = null;
  }

  /** @param {Playground} playground */
  attach(playground) {
    this.playground = playground;
    playground.opening = this.trackAt(0).bounds[0] ?? 0;
  }

  /** The command at which the timeline starts: after the setup, in any of the guide's scripts. */
  get start() {
    if (this.slider?.isActive) return this.slider.start;
    const shown = this.playground?.shown;
    return this.plan.tracks.find(({ script }) => script === shown?.script)?.bounds[0] ?? 0;
  }

  /** It shows one step at a time, so a question waits until it is posed. */
  get isPresented() {
    return this.playground?.isSlide ?? false;
  }

  /**
   * How many steps have begun. The last one played counts while the playhead is bound for its end,
   * since a switch replays earlier steps, and a step may have no events.
   */
  get begun() {
    const { last, playground } = this;
    if (last && playground?.script === this.trackAt(last.track).script) {
      const { cue, player: { playhead } } = playground;
      const { first, bounds } = this.trackAt(last.track);
      const end = bounds[last.count - first] ?? Infinity;
      const isBound = cue?.range ? cue.range.to === end
        : playhead.target === playhead.positionOf(end);
      if (isBound) return last.count;
    }
    return this.states().findLastIndex(({ status }) => status !== "next" && status !== "later") + 1;
  }

  /** Returns the reader's answer to each question. */
  guesses() {
    return this.plan.steps.flatMap(({ guess }, i) => {
      const answer = this.answers[i] ?? null;
      return !guess ? [] : { step: i + 1, choice: answer === null ? null : answer + 1,
        correct: answer === null ? null : answer === guess.right };
    });
  }

  /**
   * Returns the state of each step, and keeps the outcomes of those that are done.
   * @returns {StepState[]}
   */
  states() {
    const { track, done, hasBegun } = placeOf(this.playground, this.plan.tracks);
    const { first, bounds } = this.trackAt(track);
    const passed = bounds.slice(1).filter((end) => end <= done).length;
    if (!this.slider?.chosen) this.latest = first + passed - 1;
    /** @type {Status} */
    let current = "next";
    if (passed < bounds.length - 1 && hasBegun(bounds[passed] ?? 0)) {
      current = this.playground?.player.recording ? "now" : "loading";
    }
    return this.plan.steps.map((step, i) => {
      const status = i < first + passed ? "done" : i > first + passed ? "later" : current;
      const [words, choice = null] = [/** @type {StepWords} */ (this.words[i]), this.choices[i]];
      if (status === "done") {
        this.outcomes[i] = this.outcomeOf(i, track) ?? this.outcomes[i] ?? UNSEEN;
      } else if (step.guess && choice === null) this.outcomes[i] = undefined; // it is asked again
      const outcome = this.outcomes[i];
      const isDue = status === "next" && (!this.isPresented || this.posed === i);
      return { step, words, status, choice, outcome, wasAsked: this.asked.has(i),
        labels: words.choices.map(plain),
        isOn: Boolean(step.wasOn) !== this.isFlipped(i, track),
        isAsking: Boolean(step.guess) && !outcome && (isDue || choice !== null) };
    });
  }

  /**
   * Returns the guess that the stage offers, or else the one that has just been made.
   * @returns {Guess | null}
   */
  stageGuess() {
    if (!this.playground?.isGuided || this.slider?.isActive) return null;
    const states = this.states();
    // Only a question that is answered on the stage may replace the last step's drawing.
    const isFree = this.playground.player.playhead.keyEvent === null;
    const index = states.findLastIndex(({ status, isAsking, step }) =>
      isAsking && (isFree || step.guess?.on) || status === "now" || status === "done");
    const state = states[index];
    if (!state?.step.guess) return null;
    const { labels, choice, isAsking } = state;
    // A lesson still shows the last step's note, which needs that step's drawing.
    const keepsDrawing = this.playground.player.isLesson && index > 0 && this.posed !== index;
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
    const { guess, track } = this.stepAt(index);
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
    const step = this.stepAt(index);
    const { track: shown } = placeOf(this.playground, this.plan.tracks);
    if (step.switch) {
      this.choices[index] ??= SKIPPED;
      this.play(index, this.isFlipped(index, shown) ? step.track - 1 : step.track);
    } else if (step.guess && this.choices[index] === null) this.pose(index);
    else {
      const track = this.isSwitched(index, shown) ? shown : step.track;
      const returns = this.playground?.player.isLesson
        && (this.slider?.chosen || this.begun > index + 1);
      this.play(index, track, returns ? { isInstant: true } : {});
    }
  }

  /** @param {number} index of a step with a guess */
  askAgain(index) {
    this.store.save(this.stepAt(index).guess?.id ?? "", SKIPPED);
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
    else this.play(count - 1, this.stepAt(count - 1).track, { isInstant: true });
  }

  /**
   * @private
   * @param {number} index
   */
  stopBefore(index) {
    const step = this.stepAt(index);
    const track = step.switch ? step.track - 1 : step.track;
    const { script, first, bounds } = this.trackAt(track);
    Object.assign(this, { last: { count: index, track }, posed: null });
    const start = bounds[index - first];
    this.playground?.show(script, { from: start, to: start, open: step.open ?? "" });
  }

  /**
   * @private
   * @param {number} index
   * @param {number} track
   * @param {{ isInstant?: boolean }} [how]
   */
  play(index, track, how) {
    Object.assign(this, { last: { count: index + 1, track }, posed: null });
    this.playground?.show(this.trackAt(track).script, { ...this.rangeOf(index, track), ...how });
  }

  /**
   * Returns the commands that a step plays on a track. Its own key event is for its own story.
   * @private
   * @param {number} index
   * @param {number} track
   */
  rangeOf(index, track) {
    const [step, { first, bounds }] = [this.stepAt(index), this.trackAt(track)];
    const [from = 0, to = 0] = step.switch ? [bounds[0], bounds[index - first]]
      : bounds.slice(index - first);
    const isOwn = track >= step.track && !this.isSwitched(index, track);
    const hasKey = isOwn || step.key === HEADLINE; // every story has a headline
    return { from, to, key: hasKey && step.key || "", open: step.open ?? "" };
  }

  /**
   * Returns what a step has come to, if the player has it.
   * @private
   * @param {number} index
   * @param {number} track
   * @returns {Outcome | undefined}
   */
  outcomeOf(index, track) {
    const [shown, { script, first }] = [this.playground?.shown, this.trackAt(track)];
    if (shown?.script !== script || index < first) return undefined;
    const { from, to, key } = this.rangeOf(index, track);
    const events = shown.story?.steps.slice(from, to).flat() ?? [];
    const headline = key === HEADLINE && shown.story && headlineAfter(shown.story, to);
    return { sentence: headline || ((keyEventOf(events, key) ?? keyEventOf(events))?.text ?? ""),
      isSwitched: this.isSwitched(index, track) };
  }

  /**
   * Reports whether a track plays a step with a later switch flipped.
   * @param {number} index
   * @param {number} track
   */
  isSwitched(index, track) {
    return this.trackAt(track).first <= index
      && this.plan.steps.some((_, later) => later > index && this.isFlipped(later, track));
  }

  /**
   * @private
   * @param {number} index
   */
  stepAt(index) {
    return /** @type {PlanStep} */ (this.plan.steps[index]);
  }

  /**
   * @private
   * @param {number} index
   */
  trackAt(index) {
    return /** @type {Track} */ (this.plan.tracks[index]);
  }

  /**
   * Reports whether a step is a switch that is flipped on a track.
   * @private
   * @param {number} index
   * @param {number} track
   */
  isFlipped(index, track) {
    const step = this.plan.steps[index];
    return Boolean(step?.switch && step.track <= track && this.trackAt(track).first <= index);
  }
}
