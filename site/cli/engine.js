// Runs the package's wasm module on the current thread.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { makeGo } from "virtual:wasm-exec";

import { createGoRuntime } from "../runtime/go-runtime.js";
import { ProgressLine } from "./progress-line.js";

/** @import { Caller } from "../runtime/calls.js" */
/** @import { Runtime } from "../runtime/go-runtime.js" */

/**
 * Reads a file that the package exports.
 * @param {string} name
 */
export const readExport = (name) =>
  readFileSync(createRequire(import.meta.url).resolve(`kaen-log/${name}`));

/**
 * Returns an engine that compiles the module at its first call.
 * @returns {Caller}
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
  };
}
