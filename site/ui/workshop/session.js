// Which verdict is current, and the search for the next one.

import { isKlogError } from "../../runtime/error.js";
import { Controller, IDLE } from "../base/controller.js";
import { errorText } from "../base/error-text.js";

/** @import { Call, Translate } from "../types.js" */
/** @import { Judge } from "./judge.js" */
/** @import { Level, Progress, Verdict } from "./types.js" */

/**
 * Without a report it is the opening, which has a run only for the starting program.
 * @typedef {Partial<Verdict> & { source: string }} Shown
 */

/** The engine's errors that say that no worker can start. */
const NO_WORKER = ["worker-forbidden", "worker-failed"];

export class WorkshopSession {
  #t;
  #level;
  #judge;
  #onChange;
  /** @type {Shown} */
  #shown;
  /** The faults of the latest failure that has any. */
  #lastPlacement;
  /** @type {Progress | null} */
  #progress = null;
  #hasSearched = false;
  #downloadStatus = "";
  #noWorkerNotice = "";

  /**
   * @param {Translate} t
   * @param {Level} level
   * @param {Pick<Judge, "start" | "search">} judge
   * @param {() => void} onChange
   */
  constructor(t, level, judge, onChange) {
    this.#t = t;
    this.#level = level;
    this.#judge = judge;
    this.#onChange = onChange;
    this.#shown = { source: level.program, run: level.opening };
    this.#lastPlacement = level.verdict.run?.placement ?? "";
    /** @readonly */
    this.controller = new Controller({ t, onChange, onError: (error) => this.#noteError(error) });
  }

  get shown() {
    return this.#shown;
  }

  /** How far the search is; null before its first round. */
  get progress() {
    return this.#progress;
  }

  /** The engine has answered, and so needs no download. */
  get hasSearched() {
    return this.#hasSearched;
  }

  /** What a search that has no progress yet is waiting for. */
  get status() {
    return this.#downloadStatus || this.controller.status;
  }

  /** Says what the host must allow; "" unless a worker has failed to start. */
  get noWorkerNotice() {
    return this.#noWorkerNotice;
  }

  /**
   * Drops the opening's run if the page opens on another program, which it says nothing about.
   * @param {string} source
   */
  openOn(source) {
    if (!this.#shown.report && source !== this.#level.program) this.#shown = { source };
  }

  /** Starts the engine, and runs no program. A press tries again after any error. */
  async preload() {
    /** @type {NonNullable<Call["onProgress"]>} */
    const onProgress = ({ loaded, total }) => {
      const percent = Math.floor(100 * loaded / Math.max(total, loaded));
      this.#downloadStatus = total ? this.#t("run.progress", { percent }) : "";
      if (this.controller.isBusy) this.#onChange();
    };
    await this.#judge.start({ onProgress }).catch((error) => this.#noteError(error));
    this.#downloadStatus = "";
    this.#onChange();
  }

  /**
   * Judges a program, in place of any that is being judged. The build has judged the starting one.
   * @param {string} source
   * @returns {Promise<Verdict | null>} null if the search was stopped or has failed
   */
  async judge(source) {
    this.controller.stop();
    this.#progress = null;
    const outcome = await this.controller.run(async (call) => {
      const verdict = source === this.#level.program ? this.#level.verdict
        : await this.#search(source, call);
      call.signal.throwIfAborted();
      this.#shown = { ...verdict, source };
      this.#lastPlacement = verdict.run?.placement || this.#lastPlacement;
      return { ...IDLE, verdict };
    });
    return outcome?.verdict ?? null;
  }

  /** @type {(source: string, call: Call) => Promise<Verdict>} */
  #search(source, call) {
    return this.#judge.search(source, this.#lastPlacement, call, (progress) => {
      if (call.signal.aborted) return;
      this.#progress = progress;
      this.#hasSearched = true;
      this.#noWorkerNotice = "";
      this.#onChange();
    });
  }

  /**
   * Returns a status for an error that the notice explains, and null for any other.
   * @param {unknown} error
   */
  #noteError(error) {
    if (!isKlogError(error) || !NO_WORKER.includes(error.code)) return null;
    const t = this.#t;
    const namesRemedy = error.detail.missing || error.detail.type;
    const reason = namesRemedy ? errorText(t, error) : t("workshop.allow-worker");
    this.#noWorkerNotice = t("workshop.no-worker", { reason });
    return t("run.failed");
  }
}
