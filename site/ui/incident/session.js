// The one owner of an incident's runs. The script stays the author's: the reader picks changes, and
// the engine applies them, replays the script and judges the result. It knows no DOM and no player.

import { klogError } from "../../runtime/error.js";
import { IDLE } from "../base/controller.js";
import { translator } from "../base/i18n.js";
import { resultOf } from "../session/runs.js";
import { areSameChoices } from "./attempt.js";
import { overLimitText, quotedNames } from "./choice-text.js";
import { replayRequest } from "./markup.js";
import { callReplay } from "./replay.js";
import { findClash, findNeedless } from "./subsets.js";

/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { Call, Context, Outcome, RecordedRun } from "../types.js" */
/** @import { Attempt } from "./attempt.js" */
/** @import { Choice, IncidentSource } from "./markup.js" */
/** @import { Judge, Needless } from "./subsets.js" */

/** @typedef {{ chosen: Choice[], answer: PlaygroundAnswer, needless?: Needless }} Replay */
/**
 * @typedef {object} Options
 * @property {Pick<Context, "engine" | "controller" | "lang" | "run" | "update">} context
 * @property {{ script: string, goal: string }} lesson
 * @property {IncidentSource} markup
 * @property {Attempt} attempt
 * @property {(run: RecordedRun, atMs?: number) => void} onShow without a time, the playhead stays
 */

/** Lets the browser draw and handle input, even where the engine has no worker. */
const nextTask = () => new Promise((resolve) => setTimeout(resolve));

export class IncidentSession {
  #options;
  #t;
  /** @type {RecordedRun | null} */
  #original = null;
  /** @type {RecordedRun | null} */
  #shown = null;
  /** @type {Replay | null} */
  #lastReplay = null;
  /** @type {Replay | null} the last that met the goal */
  #solvingReplay = null;
  /** @type {{ percent: number, isOriginal: boolean } | null} of the run that is being computed */
  #progress = null;
  /** @type {Choice[] | null} a saved fix, which the next run judges in place of the selection */
  #resumed = null;
  #outcome = IDLE;
  /** The debrief is open because of an earlier fix, which has no replay. */
  #showsEarlierFix = false;
  #hasShownDebrief = false;
  /** Ends the search for needless changes. */
  #review = new AbortController();

  /** @param {Options} options */
  constructor(options) {
    this.#options = options;
    this.#t = translator(options.context.lang);
  }

  /** The run without any change. */
  get original() {
    return this.#original;
  }

  get shown() {
    return this.#shown;
  }

  get lastReplay() {
    return this.#lastReplay;
  }

  /** The progress of the run that the engine is computing. */
  get percent() {
    return this.#progress?.percent ?? null;
  }

  /** The engine is computing a run with changes. */
  get isReplaying() {
    return this.#progress !== null && !this.#progress.isOriginal;
  }

  /** The last replay has met the goal, or the reader has returned to an earlier fix. */
  get isSolved() {
    if (this.#showsEarlierFix) return true;
    return this.#lastReplay !== null && this.#lastReplay === this.#solvingReplay;
  }

  /**
   * How the shown run relates to the selected changes: it has them, it is the original although
   * they were tested, or they are untested. It is null while nothing has been changed.
   * @returns {"after" | "before" | "untested" | null}
   */
  get timing() {
    const { chosen } = this.#options.attempt;
    const replay = this.#lastReplay;
    const isOriginal = this.#shown === this.#original;
    if (!this.#shown || chosen.length === 0 && isOriginal) return null;
    if (!replay || !areSameChoices(chosen, replay.chosen)) return "untested";
    return isOriginal ? "before" : "after";
  }

  /** The saved fix whose debrief has yet to open on this visit. */
  get unopenedFix() {
    return this.#hasShownDebrief ? undefined : this.#options.attempt.fixToResume;
  }

  /** Shows the alert, or the debrief if the reader has solved the incident before. */
  open() {
    if (this.unopenedFix) return this.resume(this.unopenedFix);
    return this.#options.context.controller.run(async (call) => {
      if (!this.#original) this.takeOriginal(await this.#compute([], call));
      return this.#outcome;
    });
  }

  /**
   * Returns to the debrief of a fix that has worked. This does not count as a replay.
   * @param {Choice[]} fix empty for the earlier fixes
   */
  async resume(fix) {
    this.#resumed = fix;
    const result = await this.#options.context.run();
    if (this.#resumed === fix) this.#resumed = null; // The run may have been cancelled.
    return result;
  }

  /**
   * Replays the incident with the selected changes. Without any, it shows the original's alert.
   * @param {Call} call
   */
  async run(call) {
    const { attempt } = this.#options;
    const resumed = this.#resumed;
    const solving = this.#solvingReplay;
    const chosen = resumed ?? attempt.chosen;
    this.#resumed = null;
    if (!resumed && attempt.isOverLimit) throw klogError("usage", overLimitText(this.#t, attempt));
    this.stopReview();
    if (chosen.length > 0 && !this.#original) this.takeOriginal(await this.#compute([], call));
    const isKnown = resumed && solving && areSameChoices(resumed, solving.chosen);
    const answer = isKnown ? solving.answer : await this.#compute(chosen, call);

    if (chosen.length === 0) {
      this.takeOriginal(answer);
      this.#showAlert();
    } else {
      if (!resumed) attempt.countReplay();
      this.#takeReplay({ chosen, answer });
    }
    if (resumed && !this.isSolved && attempt.earlierFixes.length > 0) {
      this.#showAlert();
      this.#showsEarlierFix = true;
    }
    this.#hasShownDebrief ||= this.isSolved;
    this.#outcome = this.#verdict();
    return { ...resultOf(answer), ...this.#outcome };
  }

  /**
   * The build's recorded run and the engine's are the same, so the first to arrive stays.
   * @param {RecordedRun} run
   */
  takeOriginal(run) {
    if (this.#original) return;
    this.#original = run;
    this.#showAlert();
  }

  /** @type {Options["onShow"]} */
  show(run, atMs) {
    this.#shown = run;
    this.#options.onShow(run, atMs);
  }

  /** Leaves the debrief for the original incident, and puts the fix's changes back. */
  tryAnother() {
    const { attempt } = this.#options;
    if (attempt.hasChosenFix) attempt.putAllBack();
    this.#showAlert();
  }

  reset() {
    this.#options.attempt.reset();
    this.#solvingReplay = null;
    this.#hasShownDebrief = false;
    this.#outcome = IDLE;
    this.#showAlert();
  }

  stopReview() {
    this.#review.abort();
  }

  /** @returns {Outcome} */
  #verdict() {
    if (this.isSolved) return { state: "solved", words: this.#t("play.solved") };
    const key = this.#lastReplay ? "incident.unsolved" : "incident.unchanged";
    return { state: "own", words: this.#t(key) };
  }

  /**
   * Errors: a KlogError if the script cannot run. The engine's reason may quote the script, which
   * would give the cause away, so only the console gets it.
   * @type {(chosen: Choice[], call: Call) => Promise<PlaygroundAnswer>}
   */
  async #compute(chosen, call) {
    const { lesson, markup, context: { engine, controller, lang } } = this.#options;
    const isOriginal = chosen.length === 0;
    const request = replayRequest(markup, lesson.goal, chosen, lang);
    const onPercent = (/** @type {number} */ percent) => {
      this.#progress = { percent, isOriginal };
      const key = isOriginal ? "incident.opening" : "incident.replaying";
      controller.set("running", this.#t(key, { percent }));
    };
    try {
      const reply = await callReplay(engine, lesson.script, request, { ...call, onPercent });
      if (!("refusal" in reply) && reply.incident) return reply;
      console.warn("kaen-log:", "refusal" in reply ? reply.refusal : reply.errors);
      throw klogError("usage", await this.#refusalText(chosen, call), {}, "script");
    } finally {
      this.#progress = null;
    }
  }

  /** @type {(chosen: Choice[], call: Call) => Promise<string>} */
  async #refusalText(chosen, call) {
    const t = this.#t;
    if (chosen.length === 0) return t("incident.cannot-open");
    const clash = await findClash(chosen, this.#judge(call));
    const names = quotedNames(t, this.#options.attempt, clash);
    return t(clash.length > 1 ? "incident.clash" : "incident.cannot-replay", { names });
  }

  /** @param {Replay} replay */
  #takeReplay(replay) {
    this.#lastReplay = replay;
    this.#showsEarlierFix = false;
    if (replay.answer.goal?.holds) this.#solvingReplay = replay;
    this.#options.attempt.keepVerdict(replay.chosen, this.isSolved);
    this.show(replay.answer, Infinity);
    if (this.isSolved && replay.chosen.length > 1) void this.#reviewFix(replay);
  }

  /**
   * Looks for needless changes, while the reader already has the verdict.
   * @param {Replay} replay
   */
  async #reviewFix(replay) {
    this.#review = new AbortController();
    const { signal } = this.#review;
    // Aborting a call would end the worker, so a review stops only between two slices.
    const call = { signal: new AbortController().signal };
    const judge = this.#judge(call, async () => {
      await nextTask();
      signal.throwIfAborted();
    });
    replay.needless = { kind: "pending", choices: [] };
    try {
      replay.needless = await findNeedless(replay.chosen, judge);
    } catch {
      replay.needless = { kind: "unknown", choices: [] };
    }
    this.#options.context.update();
  }

  /** @type {(call: Call, beforeSlice?: () => Promise<void>) => Judge} */
  #judge(call, beforeSlice = nextTask) {
    const { lesson: { script, goal }, markup, context: { engine, lang } } = this.#options;
    return async (chosen) => {
      const request = { ...replayRequest(markup, goal, chosen, lang), incident: "verdict" };
      const reply = await callReplay(engine, script, request, { ...call, onPercent: beforeSlice });
      if ("refusal" in reply) return "refused";
      return reply.goal?.holds ? "met" : "missed";
    };
  }

  #showAlert() {
    this.stopReview();
    this.#lastReplay = null;
    this.#showsEarlierFix = false;
    if (this.#original) this.show(this.#original, this.#original.incident?.alertMs ?? 0);
  }
}
