// The controller of everything that calls the engine: it runs one task at a time, can stop it, and
// keeps the status and the error to show.

import { isKlogError, klogError } from "../../runtime/error.js";
import { rejectOnAbort } from "../../runtime/signals.js";
import { errorText } from "./error-text.js";
import { withCure } from "./reload.js";

/** @import { Progress } from "../../embed/klog.mjs" */
/** @import { Child } from "./dom.js" */
/** @import { Call, Outcome, State, Translate } from "../types.js" */

/**
 * @typedef {object} Hooks
 * @property {Translate} t
 * @property {() => void} onChange
 * @property {(progress: Progress) => void} [onProgress]
 * @property {(error: unknown) => string | null} [onError] may return a status text, if it shows
 *   the error elsewhere
 * @property {() => Child} [notice] a warning to show after a success
 * @property {boolean} [isAmbient] it runs by itself and holds no work, so `activity` leaves it out
 */

/** @type {Outcome} of a task that has nothing to report */
export const IDLE = { state: "idle", words: "" };

/** Counts the busy controllers of the page, and dispatches "change". */
export const activity = Object.assign(new EventTarget(), { count: 0 });

/** @param {number} change */
function countActivity(change) {
  activity.count += change;
  activity.dispatchEvent(new Event("change"));
}

export class Controller {
  /** @param {Hooks} hooks */
  constructor(hooks) {
    this.hooks = hooks;
    /** @type {State} */
    this.state = "idle";
    this.status = "";
    /** whether the status is a warning about the running script */
    this.isWarning = false;
    /** @type {Child} */
    this.alert = "";
    /** @private @type {AbortController | null} */
    this.abort = null;
    /**
     * @private
     * @type {{ task: (call: Call) => Promise<Outcome>, resolve: (outcome: any) => void } | null}
     */
    this.next = null;
  }

  get isBusy() {
    return this.abort !== null;
  }

  get hasWaitingTask() {
    return this.next !== null;
  }

  /**
   * Runs a task after the current one, in place of any task that is still waiting.
   * @template {Outcome} T
   * @param {(call: Call) => Promise<T>} task
   * @returns {Promise<T | null>} null if the task was replaced, was stopped or failed
   */
  run(task) {
    this.next?.resolve(null);
    return new Promise((resolve) => {
      this.next = { task, resolve };
      if (!this.abort) void this.drain();
    });
  }

  /** Stops the current task and drops the waiting one. */
  stop() {
    const { abort } = this;
    if (!abort) return;
    this.next?.resolve(null);
    this.next = this.abort = null;
    abort.abort(klogError("stopped", "the run was stopped"));
    this.set("stopped", this.hooks.t("run.stopped"));
  }

  /**
   * @param {State} state
   * @param {string} [status]
   * @param {Child} [alert]
   */
  set(state, status = "", alert = "") {
    Object.assign(this, { state, status, alert, isWarning: false });
    this.hooks.onChange();
  }

  /** @param {unknown} error */
  fail(error) {
    const { t, onError } = this.hooks;
    const text = errorText(t, error);
    this.set("failed", t("run.failed"), text);
    void withCure(t, error, text).then((alert) => {
      if (this.alert === text && alert !== text) this.set(this.state, this.status, alert);
    });
    const status = onError?.(error);
    if (status) this.set("failed", status);
    if (!isKlogError(error)) reportError(error); // a bug, which belongs in the console
  }

  /**
   * Returns a monitor that shows a script's warning as the status of the current task.
   * @param {AbortSignal} signal of that task
   * @returns {import("../../runtime/internal.js").Monitor}
   */
  monitor(signal) {
    const { t } = this.hooks;
    let shown = "";
    return ({ line, warning }) => {
      // The status is announced, so it does not change with every line.
      if (signal !== this.abort?.signal || warning === shown) return;
      shown = warning;
      this.isWarning = warning !== "";
      this.status = warning ? t("play.error", { line, message: warning }) : t("run.running");
      this.hooks.onChange();
    };
  }

  /** @private */
  async drain() {
    const { t, notice } = this.hooks;
    const { signal } = this.abort = new AbortController();
    const weight = this.hooks.isAmbient ? 0 : 1;
    countActivity(weight);
    while (this.next && !signal.aborted) {
      const { task, resolve } = this.next;
      this.next = null;
      this.set("loading", t("run.loading"));
      try {
        const outcome = await Promise.race([task(this.call(signal)), rejectOnAbort(signal)]);
        signal.throwIfAborted();
        this.set(outcome.state, outcome.words, outcome.state === "idle" ? "" : notice?.());
        resolve(outcome);
      } catch (error) {
        if (!signal.aborted) this.fail(error);
        resolve(null);
      }
    }
    if (!signal.aborted) this.abort = null;
    countActivity(-weight);
    this.hooks.onChange(); // isBusy has changed
  }

  /**
   * @private
   * @param {AbortSignal} signal
   * @returns {Call}
   */
  call(signal) {
    const { t, onProgress, notice } = this.hooks;
    return {
      signal,
      onPhase: (phase) => {
        if (signal.aborted) return;
        if (phase === "running") this.set(phase, t("run.running"), notice?.());
        else this.set("loading", t(`run.${phase}`));
      },
      onProgress: (progress) => {
        if (signal.aborted) return;
        // Short enough for the two lines that a phone reserves, so that the page does not move.
        const { loaded, total } = progress;
        const percent = Math.floor(100 * loaded / Math.max(total, loaded));
        this.set("loading", total ? t("run.progress", { percent }) : t("run.loading"));
        onProgress?.(progress);
      },
    };
  }
}
