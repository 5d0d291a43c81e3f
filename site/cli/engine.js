// Runs the package's wasm module on the current thread.

import { makeGo } from "virtual:wasm-exec";

import { createGoRuntime } from "../runtime/go-runtime.js";
import { readExport } from "./read/files.js";
import { ProgressLine } from "./progress-line.js";

/** @import { Caller } from "../runtime/calls.js" */
/** @import { Runtime } from "../runtime/go-runtime.js" */

/**
 * Returns an engine that compiles the module at its first call.
 * @returns {Caller & { stop: () => void }}
 */
export function startEngine() {
  /** @type {Runtime | undefined} */
  let runtime;
  return {
    async call(method, args) {
      runtime ??= createGoRuntime(await WebAssembly.compile(readExport("wasm")), makeGo);
      const start = performance.now();
      const line = new ProgressLine(process.stderr, () => performance.now() - start);
      const answer = await runtime.call(method, args, { monitor: line.show.bind(line) })
        .finally(() => line.erase());
      return { ...answer, elapsedMs: performance.now() - start };
    },
    /** Cancels the timer with which Go's runtime frees memory, which would keep Node running. */
    stop() {
      runtime?.stop();
    },
  };
}
