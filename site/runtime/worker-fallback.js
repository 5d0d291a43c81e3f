// Strategies for running the engine, in order of preference: a worker from its URL, a worker from a
// blob, the current thread. Each worker must send an "up" message, because some browsers report a
// blocked worker late or never.

import { deserializeError, klogError, mainReason, serializeError, formatError } from "./error.js";
import { watchLivenessLock } from "./worker-liveness.js";
import { VIOLATION_DELAY_MS, workerBlockReason, missingSource, rememberPolicy } from "./csp.js";
import { BLOCKED_POLICY_DETAIL, scriptURL, isPolicyBlocked } from "./trusted-types.js";

/** @import { Host, Post } from "./host.js" */
/** @import { FromHost, Link, LinkListener, SerializedError, ToHost } from "./internal.js" */
/** @import { ErrorDetail, Rung } from "../embed/klog.mjs" */
/** @import { Script } from "./worker-script.js" */

/** How long to wait for "up" before fetching the script to diagnose it. */
const DIAGNOSE_AFTER_MS = 3000;
/** How long to wait for "up" once the script is known to be available. */
const STARTUP_TIMEOUT_MS = 20_000;

/**
 * @typedef {object} WorkerOptions
 * @property {string | null} workerURL absolute URL of the worker script; null to skip it
 * @property {string} [source] the worker's source for a blob, if it is bundled
 * @property {(url: string, stallMs: number, signal?: AbortSignal) => Promise<Script>} [fetchScript]
 *   fetches workerURL, to explain a failure or to replace a missing `source`
 * @property {((post: Post) => Host) | null} createHost creates a host on the current thread; null
 *   if the engine must not run there
 * @property {Map<Rung, SerializedError | null>} skip strategies to skip, each with its reason
 *   (null if an equivalent one works); startWorker adds to it
 * @property {number} stallMs loading fails after this long without data; 0 for no limit
 */

/** @typedef {() => Promise<Script>} GetScript fetches the worker script at most once */

/**
 * Connects to a host with the first strategy that works. The last one, the current thread, always
 * connects; whether the module runs there shows when it is opened.
 *
 * Errors: the signal's reason; without a bundled source, KlogError "stalled" if the worker script
 * stalls, since the wasm module would stall too; without createHost, why no worker has started.
 * @param {WorkerOptions} options
 * @param {AbortSignal} [signal]
 * @returns {Promise<Link>}
 */
export async function startWorker(options, signal) {
  /** @type {SerializedError[]} */
  const reasons = [];
  for (const [strategy, open] of workerStrategies(options, reasons, signal)) {
    const skipReason = options.skip.get(strategy);
    if (skipReason) reasons.push(skipReason);
    if (skipReason !== undefined) continue;
    try {
      return await open();
    } catch (error) {
      signal?.throwIfAborted();
      const reason = serializeError(error, "worker-failed");
      if (reason.code === "worker-forbidden") options.skip.set(strategy, reason);
      reasons.push(reason);
      if (options.source !== undefined) continue;
      if (reason.code === "stalled") throw error;
      if (reason.detail.part === "worker") break; // the blob would need the same script
    }
  }
  if (options.createHost) return mainThreadLink(options.createHost, reasons);
  const reason = mainReason(reasons);
  throw reason ? deserializeError(reason) : klogError("worker-failed", "there are no workers here");
}

/**
 * Yields the strategies that use a worker.
 * @param {WorkerOptions} options
 * @param {SerializedError[]} reasons
 * @param {AbortSignal} [signal]
 */
function* workerStrategies({ workerURL, source, fetchScript, skip, stallMs }, reasons, signal) {
  if (typeof Worker !== "function") return;
  /** @type {Promise<Script> | undefined} */
  let script;
  const getScript = workerURL !== null && fetchScript
    ? () => script ??= fetchScript(workerURL, stallMs, signal) : null;
  if (workerURL !== null) {
    yield /** @type {const} */ (["url", () => {
      throwIfBlocked(workerURL);
      return openWorker("url", workerURL, getScript, reasons, signal);
    }]);
  }
  if (source === undefined && !getScript) return;
  yield /** @type {const} */ (["blob", async () => {
    throwIfBlocked("blob:");
    const text = source ?? (await /** @type {GetScript} */ (getScript)()).source;
    const blob = URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
    try {
      const link = await openWorker("blob", blob, null, reasons, signal);
      if (source !== undefined) { // equivalent to the URL, and needs no request
        skip.set("url", null);
        reasons.length = 0;
      }
      return link;
    } finally {
      URL.revokeObjectURL(blob);
    }
  }]);
}

/**
 * Throws a KlogError if a worker from this URL is known to be blocked.
 * @param {string} url
 */
function throwIfBlocked(url) {
  const detail = workerBlockReason(url);
  if (detail) throw klogError("worker-forbidden", `cannot start a worker from ${url}`, detail);
}

/**
 * Starts a worker and waits for its "up" message.
 *
 * Errors: a KlogError for the script if fetching it reveals a problem, or else for the worker.
 * @param {"url" | "blob"} strategy
 * @param {string} url
 * @param {GetScript | null} getScript null if the script needs no diagnosis
 * @param {SerializedError[]} reasons
 * @param {AbortSignal} [signal]
 * @returns {Promise<Link>}
 */
async function openWorker(strategy, url, getScript, reasons, signal) {
  const worker = await newWorker(url);
  return new Promise((resolve, reject) => {
    const listeners = new AbortController();
    let settled = false;
    /**
     * @param {unknown} error null on success
     * @param {string} [lockName] the worker's liveness lock
     */
    const settle = (error, lockName) => {
      if (settled) return;
      settled = true;
      timers.forEach(clearTimeout);
      listeners.abort();
      if (error === null) return resolve(workerLink(worker, strategy, reasons, lockName));
      worker.terminate();
      reject(error);
    };
    /** @type {(why: string, detail?: ErrorDetail) => void} */
    const fail = (reason, detail = { url }) => settle(klogError("worker-failed",
      `the worker from ${url} did not start: ${reason}`, detail));
    const startTimeout = () => timers.push(setTimeout(() => fail("timed out"), STARTUP_TIMEOUT_MS));
    /** @type {ReturnType<typeof setTimeout>[]} */
    const timers = [];
    // An empty or stalled script fires no event, so fetch it to explain the silence.
    if (getScript === null) startTimeout();
    else timers.push(setTimeout(() => getScript().then(startTimeout, settle), DIAGNOSE_AFTER_MS));
    const { signal: listenerSignal } = listeners;
    worker.addEventListener("message", ({ data }) => settle(null, data.lockName),
      { signal: listenerSignal });
    worker.addEventListener("error", (event) => {
      event.preventDefault();
      const reason = event.message || "its script was not loaded";
      if (getScript === null) fail(reason);
      else getScript().then(({ detail }) => fail(reason, detail), settle);
    }, { signal: listenerSignal });
    signal?.addEventListener("abort", () => settle(signal.reason), { signal: listenerSignal });
    onViolation(url, settle, listenerSignal);
  });
}

/**
 * Errors: a KlogError if Trusted Types reject our policy, or if the CSP blocks the worker in a
 * browser whose constructor throws for that.
 * @param {string} url
 */
async function newWorker(url) {
  const listeners = new AbortController();
  /** @type {Promise<Error>} */
  const violation = new Promise((resolve) => onViolation(url, resolve, listeners.signal));
  try {
    return new Worker(scriptURL(url), { name: "kaen-log" });
  } catch (error) {
    if (isPolicyBlocked()) {
      throw klogError("worker-forbidden", `the page's CSP blocks the worker: ${formatError(error)}`,
        { url, ...BLOCKED_POLICY_DETAIL });
    }
    throw await Promise.race([violation,
      new Promise((resolve) => setTimeout(resolve, VIOLATION_DELAY_MS, error))]);
  } finally {
    listeners.abort();
  }
}

/**
 * Calls `callback` when the page's CSP blocks a worker, and remembers that policy.
 * @param {string} url of the worker
 * @param {(error: Error) => void} callback
 * @param {AbortSignal} signal stops listening
 */
function onViolation(url, callback, signal) {
  if (typeof document !== "object") return;
  document.addEventListener("securitypolicyviolation", (event) => {
    if (event.disposition === "report") return;
    if (!/^(worker|child|script|default)-src/.test(event.effectiveDirective)) return;
    rememberPolicy(event.originalPolicy);
    const message = `the page's CSP blocks the worker: ${event.effectiveDirective}`;
    callback(klogError("worker-forbidden", message, missingSource("worker-src", url)));
  }, { signal });
}

/**
 * @param {Worker} worker
 * @param {"url" | "blob"} strategy
 * @param {SerializedError[]} reasons
 * @param {string} [lockName] the lock that the worker holds while it lives
 * @returns {Link}
 */
function workerLink(worker, strategy, reasons, lockName) {
  /** @type {LinkListener | null} */
  let listener = null;
  /** @type {ReturnType<typeof klogError> | null} reported to any later listener */
  let exitError = null;
  let isOpen = false;
  const watching = new AbortController();
  const close = () => {
    listener = null;
    watching.abort();
    worker.terminate();
  };
  const died = (/** @type {string} */ reason) => {
    const lastListener = listener;
    close();
    exitError = klogError("worker-died", `the worker died: ${reason}`);
    lastListener?.died(exitError);
  };
  if (lockName) watchLivenessLock(lockName, () => died("it exited"), watching.signal);
  worker.addEventListener("message", (/** @type {MessageEvent<FromHost>} */ { data }) => {
    isOpen ||= data.type === "open";
    listener?.message(data);
  });
  // A page whose CSP blocks WebAssembly cannot receive the compiled module, which is harmless.
  worker.addEventListener("messageerror", () => {
    if (isOpen) died("a message could not be read");
  });
  worker.addEventListener("error", (event) => {
    event.preventDefault();
    died(event.message || "an error in its script");
  });
  return {
    rung: strategy,
    reasons,
    post: (message) => worker.postMessage(message, transferList(message)),
    listen(next) {
      listener = next;
      if (exitError) next.died(exitError);
    },
    close,
  };
}

/**
 * Returns the buffers to transfer. A call's byte arguments are private copies.
 * @param {ToHost} message
 */
function transferList(message) {
  if (message.type !== "call") return [];
  return message.args.flatMap((arg) => arg instanceof Uint8Array ? [arg.buffer] : []);
}

/**
 * Creates a link to a host on the current thread.
 * @param {(post: Post) => Host} createHost
 * @param {SerializedError[]} reasons
 * @returns {Link}
 */
function mainThreadLink(createHost, reasons) {
  /** @type {LinkListener | null} */
  let listener = null;
  const host = createHost((message) => listener?.message(message));
  return {
    rung: "main",
    reasons,
    post: (message) => host.receive(message),
    listen(next) {
      listener = next;
    },
    close() {
      listener = null;
      host.close();
    },
  };
}
