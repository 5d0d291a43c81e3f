// The engine's promise-based client. It keeps one worker alive between calls and runs calls in
// order. Stopping terminates the worker; the next call starts a new one.

import { deserializeError, isKlogError, klogError, formatError } from "./error.js";
import { startWorker } from "./worker-fallback.js";
import { loadModule } from "./loader.js";
import { MAX_DELAY_MS, STALL_MS } from "./stall-timeout.js";
import { watchPolicy } from "./csp.js";
import { joinSignals, rejectOnAbort, whenAborted } from "./signals.js";
import { ProgressReporter } from "./progress.js";

/** @import { FromHost, Link, Method, SerializedError } from "./internal.js" */
/** @import { WasmSource, RawAnswer, ToHost } from "./internal.js" */
/** @import { CallOptions, Rung } from "../embed/klog.mjs" */
/** @import { WorkerOptions } from "./worker-fallback.js" */

/**
 * Where the engine may run. Without workerURL and source, it runs on the current thread.
 * @typedef {Pick<WorkerOptions, "workerURL" | "source" | "fetchScript" | "createHost">}
 *   WorkerSources
 */
/**
 * @typedef {object} EngineSettings
 * @property {WasmSource} program
 * @property {(signal: AbortSignal) => Promise<WebAssembly.Module>} [getModule] supplies the module
 *   where it cannot be fetched; not called again after it succeeds
 * @property {number} [steps] maximum file system operations per call on the current thread, where a
 *   call cannot be interrupted; 0 (the default) for no limit
 * @property {number} [maxMemory] in bytes; a call that grows the module's memory beyond it fails
 *   with code "budget". 0 (the default) for no limit
 * @property {number} [timeoutMs] default call timeout
 * @property {number} [stallMs] loading fails after this long without data; 0 for no limit
 */
/** @typedef {WorkerSources & EngineSettings} EngineOptions */

/** @typedef {{ link: Link, version: string }} Session */
/** @typedef {RawAnswer & { elapsedMs: number }} Answer */

/** A client of one engine. Nothing is fetched or started before the first call. */
export class Engine {
  /** @param {EngineOptions} options */
  constructor({
    program, getModule, steps = 0, maxMemory = 0, timeoutMs = 0, stallMs = STALL_MS, ...sources
  }) {
    /** @private @type {WorkerOptions} */
    this.workerOptions = { ...sources, skip: new Map(), stallMs };
    /** @private */
    this.program = program;
    /** @private */
    this.getModule = getModule;
    /** @private */
    this.steps = steps;
    /** @private */
    this.maxMemory = maxMemory;
    /** @private */
    this.timeoutMs = timeoutMs;
    /** @private @type {Session | null} */
    this.session = null;
    /** @private @type {Promise<unknown>} tail of the call queue */
    this.queue = Promise.resolve();
    /** @private number of unsettled calls */
    this.pending = 0;
    /** @private aborts every pending call */
    this.stopping = new AbortController();
    /** @private */
    this.nextID = 1;
    /** set by a caller that keeps state in the module, which a change of strategy would lose */
    this.keepsFallback = false;
  }

  /** The worker strategy in use, or null if the engine is not running. */
  get rung() {
    return this.session?.link.rung ?? null;
  }

  /**
   * Why the preferred strategies failed.
   * @returns {SerializedError[]}
   */
  get reasons() {
    return this.session?.link.reasons ?? [];
  }

  /**
   * Starts the engine if needed and returns its version.
   *
   * Errors: a KlogError, or the signal's reason. The next call retries from scratch.
   * @param {CallOptions} [call]
   * @returns {Promise<string>}
   */
  start(call = {}) {
    return this.enqueue(call, async (signal, reporter) => {
      const { version } = await this.connect(reporter, signal);
      reporter.throwIfFailed();
      return version;
    });
  }

  /**
   * Queues a call to an engine function, starting the engine if needed.
   *
   * Errors: those of start and of the function; "usage" if a callback threw; "failed" if the call
   * cannot be sent; "worker-died", "timeout" or "stopped", after which the next call starts a new
   * worker; the signal's reason.
   * @param {Method} method
   * @param {unknown[]} args
   * @param {CallOptions} [call]
   * @returns {Promise<Answer>}
   */
  call(method, args, call = {}) {
    return this.enqueue(call, async (signal, reporter) => {
      const { link } = await this.connect(reporter, signal);
      reporter.phase("running");
      signal.throwIfAborted(); // onPhase may have aborted
      const limitMs = call.timeoutMs ?? this.timeoutMs;
      return this.invoke(link, { method, args, limitMs }, reporter, signal);
    });
  }

  /**
   * Returns another engine for the module that this one has compiled, or null if this one has no
   * worker or cannot share its module. The new engine never falls back to the current thread.
   */
  fork() {
    if (!this.rung || this.rung === "main" || !this.program.module) return null;
    return this.inOwnWorker(this.maxMemory);
  }

  /**
   * Returns another engine for the same module, which runs in a worker or else fails.
   * @param {number} maxMemory as in EngineSettings
   */
  inOwnWorker(maxMemory) {
    const { workerOptions, program, getModule } = this;
    const engine = new Engine({ ...workerOptions, createHost: null, program: { ...program },
      maxMemory, ...getModule && { getModule } });
    engine.workerOptions.skip = new Map(this.workerOptions.skip);
    return engine;
  }

  /** Terminates the worker. Pending calls reject with code "stopped". */
  stop() {
    this.stopping.abort(klogError("stopped", "the engine was stopped"));
    this.stopping = new AbortController();
    this.disconnect();
  }

  /** @private */
  disconnect() {
    this.session?.link.close();
    this.session = null;
  }

  /**
   * Watches an idle link, so that the next call reconnects if the worker dies.
   * @private
   * @param {Link} link
   */
  watchIdle(link) {
    link.listen({ message: () => {}, died: () => this.disconnect() });
  }

  /**
   * Runs `work` after all earlier calls have settled.
   * @private
   * @template T
   * @param {CallOptions} call
   * @param {(signal: AbortSignal, reporter: ProgressReporter) => Promise<T>} work
   * @returns {Promise<T>}
   */
  async enqueue(call, work) {
    const combined = joinSignals(call.signal, this.stopping.signal);
    const reporter = new ProgressReporter(call);
    try {
      if (this.pending > 0) reporter.phase("waiting");
    } catch (error) {
      combined.release();
      throw error;
    }
    this.pending++;
    const task = this.queue.then(() => {
      combined.signal.throwIfAborted();
      return work(combined.signal, reporter);
    });
    this.queue = task.catch(() => {}).finally(() => {
      this.pending--;
      combined.release();
    });
    return Promise.race([task, rejectOnAbort(combined.signal)]);
  }

  /**
   * @private
   * @param {ProgressReporter} reporter
   * @param {AbortSignal} signal
   * @returns {Promise<Session>}
   */
  async connect(reporter, signal) {
    // Drop a fallback that was caused by a transient failure, to retry the preferred strategy.
    const isTransient = this.reasons.some(({ code }) => code !== "worker-forbidden");
    if (isTransient && !this.keepsFallback) this.disconnect();
    if (this.session) return this.session;
    reporter.phase("loading");
    signal.throwIfAborted(); // onPhase may have aborted
    const link = await startWorker(this.workerOptions, signal);
    try {
      const version = await this.open(link, reporter, signal);
      this.program.fresh = false;
      this.watchIdle(link);
      this.session = { link, version };
      return this.session;
    } catch (error) {
      link.close();
      this.program.fresh ||= !signal.aborted;
      throw error;
    }
  }

  /**
   * Loads and starts the wasm module on the host and returns its version. The compiled module is
   * cached for later workers. Only a "url" worker fetches the module itself, because only it can
   * have a different CSP from this context.
   * @private
   * @param {Link} link
   * @param {ProgressReporter} reporter
   * @param {AbortSignal} signal
   */
  async open(link, reporter, signal) {
    const { program, getModule, maxMemory, workerOptions: { stallMs } } = this;
    if (getModule) {
      program.module ??= await Promise.race([getModule(signal), rejectOnAbort(signal)]);
    } else if (link.rung !== "url") {
      const loading = { signal, stallMs };
      program.module = await loadModule(program, reporter.hasProgress
        ? { ...loading, onProgress: (progress) => reporter.progress(progress) } : loading);
    }
    const steps = link.rung === "main" ? this.steps : 0;
    // The host has its own stall timeout with a better error; this one catches a dead host.
    const message = await sendRequest(link, { type: "open", program, stallMs, steps, maxMemory }, {
      signal, reporter, limitMs: 2 * stallMs,
      isReply(message) {
        if (message.type === "program") program.module ??= message.module;
        return message.type === "open" || message.type === "shut";
      },
    });
    if (message.type === "shut") {
      throw await diagnose(deserializeError(message.error), `${program.url}`);
    }
    if (message.type !== "open") throw klogError("worker-failed", "unexpected reply to open");
    return message.version;
  }

  /**
   * Sends a call and waits for the reply. The link stays usable if the call was never sent or was
   * answered; it is closed if a reply is still outstanding.
   * @private
   * @param {Link} link
   * @param {{ method: Method, args: unknown[], limitMs: number }} request
   * @param {ProgressReporter} reporter
   * @param {AbortSignal} signal
   * @returns {Promise<Answer>}
   */
  async invoke(link, { method, args, limitMs }, reporter, signal) {
    const id = this.nextID++;
    const reply = sendRequest(link, { type: "call", id, method, args }, {
      signal, reporter, limitMs, isReply: (message) => "id" in message && message.id === id,
    });
    const message = await reply.catch((error) => {
      this.disconnect();
      throw error;
    });
    this.watchIdle(link);
    if (message.type === "rejection") throw deserializeError(message.error);
    if (message.type !== "answer") throw klogError("worker-failed", "unexpected reply to a call");
    return { ...message.answer, elapsedMs: message.elapsedMs };
  }
}

/**
 * Checks whether a network error was really a CSP violation. Some browsers report violations only
 * to the page, not to its worker, so this repeats the request from the page.
 * @param {Error} error the host's error
 * @param {string} url of the wasm module
 * @returns {Promise<Error>}
 */
async function diagnose(error, url) {
  const isNetworkError = isKlogError(error) && error.code === "network";
  if (!isNetworkError || typeof document !== "object") return error;
  const policy = watchPolicy(url);
  try {
    await fetch(url, { method: "HEAD" });
    return error;
  } catch {
    const violation = await policy.violation();
    if (!violation) return error;
    return klogError("policy", `${error.message} (blocked by the page's CSP)`, violation);
  } finally {
    policy.dispose();
  }
}

/**
 * Sends a message and waits for the reply. Download progress restarts the timeout.
 *
 * Throws KlogError "failed" synchronously if the message cannot be sent (too large, or out of
 * memory). Rejects with the signal's reason, the link's error, or KlogError "timeout".
 * @param {Link} link
 * @param {ToHost} request
 * @param {object} options
 * @param {AbortSignal} options.signal
 * @param {ProgressReporter} options.reporter
 * @param {(message: FromHost) => boolean} options.isReply
 * @param {number} options.limitMs 0 for no timeout
 * @returns {Promise<FromHost>}
 */
function sendRequest(link, request, { signal, reporter, isReply, limitMs }) {
  let cleanup = () => {};
  /** @type {Promise<FromHost>} */
  const reply = new Promise((resolve, reject) => {
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;
    const restartTimer = () => {
      clearTimeout(timer);
      timer = limitMs > 0 ? setTimeout(() => {
        cleanup();
        reject(klogError("timeout", `the call timed out after ${limitMs} ms`, { limitMs }));
      }, Math.min(limitMs, MAX_DELAY_MS)) : undefined;
    };
    const release = whenAborted(signal, () => {
      cleanup();
      reject(signal.reason);
    });
    cleanup = () => {
      clearTimeout(timer);
      release();
    };
    restartTimer();
    link.listen({
      message(message) {
        if (message.type === "progress") {
          restartTimer();
          reporter.progress(message);
        } else if (message.type === "script-progress") {
          reporter.monitor?.(message);
        } else if (isReply(message)) {
          cleanup();
          resolve(message);
        }
      },
      died(error) {
        cleanup();
        reject(error);
      },
    });
  });
  try {
    link.post(request);
  } catch (error) {
    cleanup();
    throw klogError("failed", `cannot send the request to the engine: ${formatError(error)}`);
  }
  return reply;
}
