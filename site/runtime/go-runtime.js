// Runs the wasm module: starts it, calls its exports, and restarts it on the next call if it exits.

import { klogError } from "./error.js";
import { FATAL_LINE, createGoGlobal } from "./go-global.js";

/** @import { Exports, LessonMethod, MakeGo, Method, Monitor, RawAnswer } from "./internal.js" */

/**
 * A running instance of the wasm module.
 * @typedef {object} Instance
 * @property {Exports} exports
 * @property {Promise<never>} ended rejects when the instance exits or crashes
 * @property {boolean} alive
 * @property {(error: unknown) => void} end
 */

/**
 * @typedef {object} Runtime
 * @property {() => Promise<string>} start starts an instance if needed; returns its version
 * @property {(method: Method, args: unknown[], options?: { monitor?: Monitor })
 *   => Promise<RawAnswer>} call
 * @property {() => void} stop releases the instance and its memory
 */

/**
 * 0 stands for no limit.
 * @typedef {object} Limits
 * @property {number} [steps] file system operations per call
 * @property {number} [maxMemory] bytes of the instance's memory
 */

/**
 * Creates a runtime for a compiled module without starting it.
 * @param {WebAssembly.Module} module
 * @param {MakeGo} makeGo
 * @param {Limits} [limits]
 * @returns {Runtime}
 */
export function createGoRuntime(module, makeGo, limits = {}) {
  /** @type {Instance | null} */
  let running = null;

  /** @returns {Promise<Instance>} */
  async function ensureRunning() {
    if (!running?.alive) running = await launch(module, makeGo, limits);
    return running;
  }

  return {
    async start() {
      return (await ensureRunning()).exports.version;
    },
    async call(method, args, { monitor } = {}) {
      const instance = await ensureRunning();
      instance.exports.monitor = (line, done, warning) => monitor?.({ line, done, warning });
      /** @type {Promise<RawAnswer>} */
      let result;
      try {
        const name = /** @type {LessonMethod} */ (method);
        result = Reflect.apply(instance.exports[name], undefined, args);
      } catch (error) {
        instance.end(error); // bridge functions never throw, so the instance crashed
        result = instance.ended;
      }
      return Promise.race([result, instance.ended]);
    },
    stop() {
      running?.end(klogError("stopped", "the engine was stopped"));
      running = null;
    },
  };
}

/**
 * Instantiates the module and waits until it has registered its exports.
 *
 * Errors: KlogError "ended" if it exits first.
 * @param {WebAssembly.Module} module
 * @param {MakeGo} makeGo
 * @param {Limits} limits
 * @returns {Promise<Instance>}
 */
async function launch(module, makeGo, { steps = 0, maxMemory = 0 }) {
  /** @type {(error: unknown) => void} */
  let rejectEnded = () => {};
  /** @type {Promise<never>} */
  const ended = new Promise((_resolve, reject) => {
    rejectEnded = reject;
  });
  ended.catch(() => {}); // it may reject while no call is waiting
  const { globals, output, stop } = createGoGlobal((error) => instance.end(error));
  const exports = /** @type {Exports} */ ({ steps });
  /** @type {Instance} */
  const instance = {
    exports,
    ended,
    alive: true,
    end(error) {
      if (!instance.alive) return;
      instance.alive = false;
      stop();
      rejectEnded(exitError(error, output()));
    },
  };
  /** @type {Promise<void>} */
  const ready = new Promise((resolve) => {
    exports.ready = resolve;
  });
  globals.klog = exports;
  const Go = makeGo(globals);
  const go = new Go();
  go.exit = () => {}; // go.run also reports the exit, after Go's stack has unwound
  if (maxMemory > 0) limitMemory(go.importObject, () => wasmInstance, maxMemory, instance.end);
  const wasmInstance = await WebAssembly.instantiate(module, go.importObject);
  go.run(wasmInstance).then(() => instance.end(null), instance.end);
  await Promise.race([ready, ended]);
  return instance;
}

/**
 * Ends an instance whose memory grows too large. Go calls this import after it has grown its
 * memory and before it touches the new pages, so even one huge allocation costs nothing.
 * @param {WebAssembly.Imports} imports
 * @param {() => WebAssembly.Instance} getInstance
 * @param {number} maxBytes
 * @param {(error: unknown) => void} end a promise's executor may swallow what is thrown
 */
function limitMemory({ gojs = {} }, getInstance, maxBytes, end) {
  const name = "runtime.resetMemoryDataView";
  const resetView = /** @type {(sp: number) => void} */ (gojs[name]);
  gojs[name] = (/** @type {number} */ sp) => {
    const { buffer } = /** @type {WebAssembly.Memory} */ (getInstance().exports.mem);
    if (buffer.byteLength > maxBytes) {
      const error = klogError("budget", "memory limit exceeded");
      end(error);
      throw error;
    }
    resetView(sp);
  };
}

/**
 * Returns a one-line error that explains why the instance ended.
 * @param {unknown} error the thrown value, or null for a normal exit
 * @param {string} output
 */
function exitError(error, output) {
  if (error instanceof Error && error.name === "KlogError") return error;
  const fatalLine = FATAL_LINE.exec(output)?.[1];
  const reason = fatalLine ?? (error === null ? "unexpected exit" : String(error));
  const code = fatalLine?.startsWith("panic") ? "panic" : "ended";
  return klogError(code, `the wasm module terminated: ${reason}`);
}
