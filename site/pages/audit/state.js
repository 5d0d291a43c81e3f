// The state of an audit: the reader's text and changes, and the engine's report on them. It is kept
// in memory only.

import { WorkerPool } from "../../runtime/worker-pool.js";
import { Controller } from "../../ui/base/controller.js";
import { callAudit, playAuditTask } from "./call.js";

/** @import { Session } from "../../embed/load/session.js" */
/** @import { Engine } from "../../runtime/engine.js" */
/** @import { Call, Outcome, Translate } from "../../ui/types.js" */
/** @import { Answer, Change, Report } from "./answer.js" */
/** @import { Linked } from "./link.js" */

/** @typedef {Change & { kind?: "remedy" | "field" }} Step */

const TYPING_MS = 300;
/** Drawing takes a core from the workers, so progress is drawn only this often. */
const REDRAW_MS = 250;
/** Asks for the current round's tasks, which the engine would otherwise play in one long call. */
const NOTHING_PLAYED = { round: "", results: "" };
/** The fields of a request that choose a part of the text, and change no value. */
const CHOICES = ["topic", "profile"];

/** @param {Change["request"]} changes */
function splitChanges(changes) {
  const entries = Object.entries(changes);
  return { choices: Object.fromEntries(entries.filter(([name]) => CHOICES.includes(name))),
    edits: Object.fromEntries(entries.filter(([name]) => !CHOICES.includes(name))) };
}

export class Audit {
  /**
   * @param {Translate} t
   * @param {{ lang: string, loadEngine: Session["loadEngine"], onChange: () => void }} page
   */
  constructor(t, page) {
    this.t = t;
    this.page = page;
    this.controller = new Controller({ t, onChange: page.onChange });
    this.text = "";
    /** that of a link, whose text does not tell */
    this.client = "";
    /** @type {Step[]} one for each Undo */
    this.steps = [];
    /** @type {Report | null} */
    this.report = null;
    /** @type {Linked | null} what a link to the report holds, if there can be one */
    this.linked = null;
    /** @type {Report["marks"]} the report's, until an edit moves the lines */
    this.marks = [];
    /** the report is about earlier input */
    this.isStale = false;
    this.error = "";
    /** @type {{ change: Change, message: string } | null} a change that the engine refused */
    this.invalid = null;
    /** the id of the problem whose player is open */
    this.watched = "";
    /** @private @type {WorkerPool | null} */
    this.pool = null;
    /** @private @type {ReturnType<typeof setTimeout> | undefined} */
    this.typingTimer = undefined;
    /** @private @type {ReturnType<typeof setTimeout> | undefined} */
    this.redrawTimer = undefined;
  }

  /** A remedy overrides every value, so a later change in a field has to set it aside. */
  get activeSteps() {
    const lastField = this.steps.findLastIndex(({ kind }) => kind === "field");
    return this.steps.filter(({ kind }, index) => kind !== "remedy" || index > lastField);
  }

  /** @returns {Record<string, string>} */
  get changes() {
    return Object.assign({}, ...this.activeSteps.map(({ request }) => request));
  }

  get isEmpty() {
    return this.text.trim() === "";
  }

  /**
   * Starts again with other settings.
   * @param {string} text
   * @param {Step[]} steps
   */
  load(text, client = "", steps = []) {
    Object.assign(this, { text, client, steps: [...steps], marks: [] });
    this.invalidate();
    return this.check();
  }

  /** Drops what the reader has added to the text. */
  forget() {
    Object.assign(this, { client: "", steps: [] });
  }

  /**
   * Takes an edit. The changes were made for the text before it, and would override or fill in
   * what the reader has now written, so they go.
   * @param {string} text
   */
  type(text) {
    Object.assign(this, { text, marks: [], steps: [] });
    if (this.isEmpty) this.forget();
    this.invalidate();
    this.pool?.grow(); // the workers start while we wait for more typing
    this.typingTimer = setTimeout(() => this.check(), TYPING_MS);
  }

  /** @param {Step} change */
  change(change) {
    this.steps.push(change);
    this.invalidate();
    return this.check();
  }

  undo() {
    this.steps.pop();
    this.invalidate();
    return this.check();
  }

  /** @param {string} id of a problem, or "" to close the player */
  watch(id) {
    this.watched = id;
    this.page.onChange();
  }

  /** Starts or continues the search. */
  check() {
    clearTimeout(this.typingTimer);
    this.typingTimer = undefined;
    return this.controller.run((call) => this.search(call));
  }

  /** @private */
  invalidate() {
    clearTimeout(this.typingTimer);
    Object.assign(this, { isStale: true, invalid: null, watched: "" });
    this.page.onChange();
  }

  /**
   * @private
   * @param {Call} call
   * @returns {Promise<Outcome>}
   */
  async search(call) {
    const { page, controller } = this;
    const engine = await page.loadEngine();
    engine.keepsFallback = true;
    if (!engine.rung) await engine.start(call);
    call.signal.throwIfAborted();
    this.pool ??= new WorkerPool(engine, navigator.hardwareConcurrency || 1);
    const isCurrent = () => !call.signal.aborted && !controller.hasWaitingTask && !this.typingTimer;
    controller.set("running");
    try {
      await this.playRounds(engine, this.pool, isCurrent);
    } finally {
      this.pool.release();
    }
    return { state: "idle", words: "" };
  }

  /**
   * Asks for a report and plays its tasks, until the report is complete or the input changes.
   * @private
   * @param {Engine} engine
   * @param {WorkerPool} pool
   * @param {() => boolean} isCurrent
   */
  async playRounds(engine, pool, isCurrent) {
    /** @type {(changes: Change["request"], played: Change["request"]) => Promise<Answer>} */
    const ask = (changes, played) => callAudit(engine, this.text, { client: this.client, ...changes,
      lang: this.page.lang, workers: String(pool.size), ...played });
    // A report's values include the changes, which a link must not pass off as the reader's text.
    const { choices, edits } = splitChanges(this.changes);
    const unchanged = Object.keys(edits).length > 0 ? await ask(choices, NOTHING_PLAYED) : null;
    let played = NOTHING_PLAYED;
    while (isCurrent()) {
      const answer = await ask(this.changes, played);
      if (!isCurrent()) return;
      const hasMore = this.accept(answer, unchanged ?? answer);
      if (!hasMore) return;
      played = NOTHING_PLAYED;
      if ("tasks" in answer && answer.tasks.length > 0) {
        const results = await pool.play(answer.tasks, playAuditTask, isCurrent);
        if (results) played = { round: answer.round, results: results.join("\n") };
      }
    }
  }

  /**
   * Takes an answer, and reports whether to ask again.
   * @private
   * @param {Answer} answer
   * @param {Answer} unchanged the answer for the text as it is
   * @returns {boolean}
   */
  accept(answer, unchanged) {
    if ("invalid" in answer) {
      const change = this.steps.pop();
      if (!change) return this.accept({ error: answer.invalid }, unchanged);
      this.invalid = { change, message: answer.invalid };
      return true;
    }
    const report = "error" in answer || this.isEmpty ? null : answer;
    const isNewStage = this.isStale || report?.progress?.faults !== this.report?.progress?.faults;
    this.isStale = false;
    this.report = report;
    this.linked = report && "link" in unchanged && unchanged.link.length > 0
      ? { values: unchanged.link, client: unchanged.client,
        changes: splitChanges(this.changes).edits } : null;
    this.marks = report?.marks ?? [];
    this.error = "error" in answer ? answer.error : "";
    if (isNewStage) this.page.onChange();
    else this.redrawSoon();
    return Boolean(report?.progress);
  }

  /** @private */
  redrawSoon() {
    this.redrawTimer ??= setTimeout(() => {
      this.redrawTimer = undefined;
      this.page.onChange();
    }, REDRAW_MS);
  }
}
