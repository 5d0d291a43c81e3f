// Runs the judge's search on workers, and never in the page: only a worker can be ended.

import { isKlogError, klogError } from "../../runtime/error.js";
import { WorkerPool } from "../../runtime/worker-pool.js";

/** @import { CallOptions } from "../../embed/klog.mjs" */
/** @import { Engine } from "../../runtime/engine.js" */
/** @import { Call, Lang } from "../types.js" */
/** @import { Answer, Progress, Verdict } from "./types.js" */

/** For each worker. It is the limit of `klog workshop`. */
const MAX_MEMORY = 256 * 2 ** 20;
/** A call plays a few histories. The whole search has no limit, so that a slow phone can finish. */
const CALL_TIMEOUT_MS = 15_000;

/** @type {Record<string, string>} the judge's name for each limit, by the engine's error code */
const LIMITS = { timeout: "time", budget: "memory" };

export class Judge {
  #request;
  #loadPageEngine;
  #cores;
  /** @type {Engine | null} it holds the search */
  #engine = null;
  /** @type {WorkerPool | null} */
  #pool = null;

  /**
   * @param {{ level: string, lang: Lang }} request
   * @param {() => Promise<Engine>} loadPageEngine says where the module and its worker are
   * @param {number} cores
   */
  constructor(request, loadPageEngine, cores) {
    this.#request = request;
    this.#loadPageEngine = loadPageEngine;
    this.#cores = cores;
  }

  /**
   * Downloads and starts the engine ahead of use.
   * @param {CallOptions} call
   */
  async start(call) {
    await (await this.#loadEngine()).start(call);
  }

  /** Ends all workers. The next search starts new ones. */
  stop() {
    this.#engine?.stop();
    this.#pool?.stop();
    this.#pool = null;
  }

  /**
   * Tries to break a program. One that passes a limit on time or memory is "unfinished".
   *
   * Errors: a KlogError if the engine cannot start or dies; the signal's reason.
   * @param {string} source
   * @param {string} like the placement of the faults to show a program with, if it holds
   * @param {Call} call its signal ends the workers that are busy
   * @param {(progress: Progress) => void} onProgress
   * @returns {Promise<Verdict>}
   */
  async search(source, like, call, onProgress) {
    const { signal } = call;
    const engine = await this.#loadEngine();
    await engine.start(call);
    const pool = this.#pool ??= new WorkerPool(engine, this.#cores);
    /** @type {(worker: Engine, request: Record<string, string>) => Promise<any>} */
    const ask = (worker, request) => this.#ask(worker, source, request, signal);
    /** @type {import("../../runtime/worker-pool.js").PlayTask} */
    const playTask = async (worker, task) => (await ask(worker, { do: "play", task })).result;
    try {
      /** @type {Answer} */
      let answer = await ask(engine, { do: "start", like });
      while ("tasks" in answer) {
        onProgress(answer.progress);
        const results = await pool.play(answer.tasks, playTask, () => this.#pool === pool) ?? [];
        answer = await ask(engine,
          { do: "continue", results: results.join("\n"), workers: String(pool.size) });
      }
      pool.release();
      return answer;
    } catch (error) {
      pool.stop();
      if (this.#pool === pool) this.#pool = null;
      const reason = isKlogError(error) && LIMITS[error.code];
      if (!reason) throw error;
      engine.stop(); // a worker keeps the memory that it has had
      return ask(engine, { do: "stopped", reason });
    }
  }

  async #loadEngine() {
    const pageEngine = await this.#loadPageEngine();
    this.#engine ??= pageEngine.inOwnWorker(MAX_MEMORY);
    this.#engine.keepsFallback = true;
    return this.#engine;
  }

  /**
   * @param {Engine} engine
   * @param {string} source
   * @param {Record<string, string>} request
   * @param {AbortSignal} signal
   */
  async #ask(engine, source, request, signal) {
    const args = [new TextEncoder().encode(source), { ...this.#request, ...request }];
    const { json } = await engine.call("workshop", args, { signal, timeoutMs: CALL_TIMEOUT_MS });
    const answer = JSON.parse(`${json}`);
    if (answer.error) throw klogError("failed", answer.error);
    return answer;
  }
}
