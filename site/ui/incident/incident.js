// A playground that plays an incident. Its script stays the author's: the reader picks changes, and
// the engine applies them, replays the script and judges the result.

import { klogError } from "../../runtime/error.js";
import { Cluster } from "../cluster/cluster.js";
import { Recording } from "../player/recording.js";
import { IDLE } from "../playground/history.js";
import { Playground } from "../playground/playground.js";
import { savedScriptOf } from "../share-link.js";
import { markupOf, readSource } from "../source/source.js";
import { Attempt, IncidentResults } from "./attempt.js";
import { IncidentLayout } from "./layout.js";
import { incidentMistake, readIncident, replayRequest } from "./markup.js";
import { IncidentPlayer } from "./player.js";
import { callReplay } from "./replay.js";

/** @import { PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { Call, Outcome, RecordedRun, Walk } from "../types.js" */
/** @import { Choice, IncidentSource } from "./markup.js" */

/** @typedef {{ chosen: Choice[], answer: PlaygroundAnswer }} Replay */

/** @type {Walk} An incident has no steps, so a clicker's keys go to the slide deck. */
const NO_STEPS = { step: 0, count: 0, hasNext: false, next() {}, seek() {}, view: () => null };

export class Incident extends Playground {
  /** @type {IncidentSource | null} */
  markup = null;
  attempt = new Attempt("", []);
  /** @type {IncidentLayout | null} */
  columns = null;
  /** @type {RecordedRun | null} The run without any change. */
  original = null;
  /** @type {Replay | null} */
  lastReplay = null;
  /** @type {Replay | null} The last replay that met the goal. */
  solvingReplay = null;
  /** @type {number | null} The progress of the replay that the engine is computing. */
  percent = null;
  /** @private The next run is of the stored fix, and not of the selected changes. */
  isResuming = false;
  /** @override Playing the recording must not start a run, as it does in a guide. */
  hasRun = true;

  /** @override */
  get isSlide() {
    return false;
  }

  get showsDebrief() {
    return this.lastReplay !== null && this.lastReplay === this.solvingReplay;
  }

  get showsReplay() {
    return this.shown !== this.original;
  }

  /**
   * @override
   * @param {Call} call
   */
  async load({ signal }) {
    if (this.source) return;
    const { t, context } = this;
    const lesson = await readSource(t, context.host, signal);
    const source = { ...lesson, controls: [], views: ["cluster", "evidence"] };
    const element = markupOf(context.host);
    const mistake = incidentMistake(t, element, source);
    if (mistake) throw klogError("usage", mistake.message, {}, mistake.attribute);

    this.markup = /** @type {IncidentSource} */ (readIncident(element));
    Object.assign(this, { source });
    this.script = source.script;
    this.saved = savedScriptOf(context, source);
    const key = `${this.saved.key} incident ${this.saved.version}`;
    this.attempt = new Attempt(key, this.markup.changes);
    this.exercise.hintsShown = Math.min(this.attempt.hintsShown, source.hints.length);
    this.results = new IncidentResults(this);
    this.cluster = new Cluster(this, IncidentPlayer);
    this.columns = new IncidentLayout(this, source, this.markup);
    void this.showRecorded();
  }

  /** @private */
  async showRecorded() {
    const { course, host } = this.context;
    const [run] = await course?.recordedRuns(host) ?? [];
    if (run) this.takeOriginal(run);
  }

  /** @override The recorded run is already on its way. */
  preloading() {}

  /** @override */
  preloaded() {
    void this.open();
  }

  /**
   * Shows the alert. If the reader has solved the incident before, the engine judges that fix.
   * @override
   */
  open() {
    const { attempt, context } = this;
    if (attempt.fix.length > 0 && !this.solvingReplay) return this.resume();
    return context.controller.run(async (call) => {
      if (!this.original) this.takeOriginal(await this.compute([], call));
      return this.outcome;
    });
  }

  /** Returns to the debrief of the last fix that worked. This does not count as a replay. */
  async resume() {
    this.isResuming = true;
    const result = await this.context.run();
    this.isResuming = false; // The run may have been cancelled.
    return result;
  }

  /** @override */
  walk() {
    return NO_STEPS;
  }

  /**
   * Replays the incident with the selected changes. Without any, it shows the original's alert.
   * @override
   * @param {Call} call
   */
  async run(call) {
    const { attempt, isResuming } = this;
    const chosen = isResuming ? attempt.fix : attempt.chosen;
    this.isResuming = false;
    this.player.pause();
    if (chosen.length > 0 && !this.original) this.takeOriginal(await this.compute([], call));
    const known = isResuming ? this.solvingReplay?.answer : null;
    const answer = known ?? await this.compute(chosen, call);

    if (chosen.length === 0) {
      this.takeOriginal(answer);
      this.showAlert();
    } else {
      if (!isResuming) attempt.replays++;
      this.takeReplay({ chosen, answer });
    }
    this.outcome = this.verdict();
    const { ok, exit, errors, text, steps, bytes, stderr, elapsedMs, script } = answer;
    const lesson = this.results?.current();
    return { ok, exit, errors, text, steps, bytes, stderr, elapsedMs, script, lesson,
      ...this.outcome };
  }

  /**
   * @private
   * @returns {Outcome}
   */
  verdict() {
    if (this.showsDebrief) return { state: "solved", words: this.t("play.solved") };
    const key = this.lastReplay ? "incident.unsolved" : "incident.unchanged";
    return { state: "own", words: this.t(key) };
  }

  /**
   * Errors: a KlogError if the script cannot run. The engine's reason may quote the script, which
   * would give the cause away, so only the console gets it.
   * @private
   * @param {Choice[]} chosen
   * @param {Call} call
   */
  async compute(chosen, call) {
    const { t, script, source, context: { engine, controller, lang } } = this;
    const isOriginal = chosen.length === 0;
    const markup = /** @type {IncidentSource} */ (this.markup);
    const request = replayRequest(markup, source?.goal ?? "", chosen, lang);
    const onPercent = (/** @type {number} */ percent) => {
      this.percent = percent;
      const key = isOriginal ? "incident.opening" : "incident.replaying";
      controller.set("running", t(key, { percent }));
    };
    try {
      const reply = await callReplay(engine, script, request, { ...call, onPercent });
      if (!("refusal" in reply) && reply.incident) return reply;
      console.warn("kaen-log:", "refusal" in reply ? reply.refusal : reply.errors);
      const key = isOriginal ? "incident.cannot-open" : "incident.cannot-replay";
      throw klogError("usage", t(key), {}, "script");
    } finally {
      this.percent = null;
    }
  }

  /**
   * The recorded run and the engine's are the same, so the first to arrive stays.
   * @private
   * @param {RecordedRun} run
   */
  takeOriginal(run) {
    if (this.original) return;
    this.original = run;
    this.showAlert();
  }

  /**
   * Shows the end of a replay, with the debrief if it has met the goal.
   * @private
   * @param {Replay} replay
   */
  takeReplay(replay) {
    const { attempt, cluster } = this;
    this.lastReplay = replay;
    if (replay.answer.goal?.holds) this.solvingReplay = replay;
    if (this.showsDebrief) attempt.fix = replay.chosen;
    else if (attempt.fix === replay.chosen) attempt.fix = []; // The goal has changed since.
    attempt.save();
    if (this.showsDebrief && cluster?.player.evidence) cluster.player.evidence.tab = "charts";
    this.showRun(replay.answer);
    cluster?.player.scrubTo(Infinity);
  }

  /** @private */
  showAlert() {
    this.lastReplay = null;
    if (!this.original) return;
    this.showRun(this.original);
    this.cluster?.player.scrubTo(this.original.incident?.alertMs ?? 0);
  }

  /**
   * Puts a run into the player, whose playhead keeps its time.
   * @param {RecordedRun} run
   */
  showRun(run) {
    const { original, markup, shown } = this;
    if (run === shown) return;
    const evidence = this.cluster?.player.evidence;
    Object.assign(this, { shown: run });
    if (evidence && markup && original?.story) {
      evidence.firstCharts = markup.charts;
      evidence.clockMs = markup.clockMs;
      evidence.alertMs = run.incident?.alertMs ?? null;
      evidence.before = run === original ? null : new Recording(original.story, original.steps);
    }
    this.stage(run);
  }

  /** Leaves the debrief for the original incident, and puts the fix's changes back. */
  tryAnother() {
    if (this.attempt.hasChosen(this.attempt.fix)) this.attempt.putAllBack();
    this.showAlert();
  }

  /** @override */
  reset() {
    if (!this.source) return;
    this.attempt.reset();
    this.exercise.hintsShown = 0;
    this.solvingReplay = null;
    this.outcome = IDLE;
    this.showAlert();
    this.context.invalidate();
  }

  /**
   * @override
   * @returns {import("../dom.js").VNode | null}
   */
  render() {
    this.results?.announce();
    return this.columns?.render() ?? null;
  }
}
