// The host answers the client's messages by calling the wasm module. The same code runs in a worker
// and on the main thread.

import { klogError, serializeError } from "./error.js";
import { createGoRuntime } from "./go-runtime.js";

/** @import { FromHost, MakeGo, ToHost } from "./internal.js" */
/** @import { loadModule } from "./loader.js" */
/** @import { Limits, Runtime } from "./go-runtime.js" */

/** @typedef {(message: FromHost, transfer?: Transferable[]) => void} Post */
/** @typedef {{ receive: (message: ToHost) => void, close: () => void }} Host */

/**
 * Wake-up interval while a request is pending. A WebKitGTK 2.50 worker misses about one in 500
 * WebAssembly promise resolutions until a timer or message wakes it.
 */
const WAKE_MS = 100;

/**
 * Creates a host for the lessons' wasm module that replies through `post`.
 * @param {Post} post
 * @param {MakeGo} makeGo
 * @param {typeof loadModule} [load] loads the module if the client sends no compiled one
 * @returns {Host}
 */
export function createHost(post, makeGo, load) {
  return createHostFor(post, (module, limits) => createGoRuntime(module, makeGo, limits), load);
}

/**
 * Creates a host for any runtime.
 * @param {Post} post
 * @param {(module: WebAssembly.Module, limits: Limits) => Runtime} createRuntime
 * @param {typeof loadModule} [load] see createHost
 * @returns {Host}
 */
export function createHostFor(post, createRuntime, load) {
  /** @type {Runtime | null} */
  let runtime = null;
  const closing = new AbortController();

  /** @param {Extract<ToHost, { type: "open" }>} message */
  async function open({ program, stallMs, steps, maxMemory = 0 }) {
    try {
      const module = program.module ?? await load?.(program, {
        stallMs,
        signal: closing.signal,
        onProgress: ({ loaded, total }) => post({ type: "progress", loaded, total }),
      });
      if (!module) throw klogError("ended", "the engine received no wasm module");
      runtime = createRuntime(module, { steps, maxMemory });
      const version = await runtime.start();
      if (!program.module) shareModule(module);
      post({ type: "open", version });
    } catch (error) {
      post({ type: "shut", error: serializeError(error, "ended") });
    }
  }

  /**
   * Sends the compiled module to the client, so that the next worker need not fetch it.
   * @param {WebAssembly.Module} module
   */
  function shareModule(module) {
    try {
      post({ type: "program", module });
    } catch { /* not cloneable here: each worker loads its own */ }
  }

  /** @param {Extract<ToHost, { type: "call" }>} message */
  async function call({ id, method, args }) {
    const startTime = performance.now();
    try {
      if (!runtime) throw klogError("ended", "the engine has not been started");
      const answer = await runtime.call(method, args,
        { monitor: (progress) => post({ type: "script-progress", ...progress }) });
      const elapsedMs = performance.now() - startTime;
      const transfer = [answer.bytes.buffer];
      if (typeof answer.json !== "string") transfer.push(answer.json.buffer);
      for (const file of answer.files ?? []) transfer.push(file.bytes.buffer);
      post({ type: "answer", id, answer, elapsedMs }, transfer);
    } catch (error) {
      post({ type: "rejection", id, error: serializeError(error) });
    }
  }

  return {
    receive(message) {
      const wakeTimer = setInterval(() => {}, WAKE_MS);
      const handled = message.type === "open" ? open(message) : call(message);
      handled.finally(() => clearInterval(wakeTimer));
    },
    close() {
      closing.abort();
      runtime?.stop();
      runtime = null;
    },
  };
}
