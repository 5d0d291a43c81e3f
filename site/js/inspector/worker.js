// The inspector's worker. It gives the wasm module synchronous reads of the reader's files, so that
// no file is ever in memory as a whole.

import { makeGo } from "virtual:wasm-exec";

import { makeRuntime } from "../../runtime/go-runtime.js";
import { makeHostFor } from "../../runtime/host.js";
import { loadModule } from "../../runtime/loader.js";
import { serve } from "../../runtime/serve.js";

/** @import { WorkerScope } from "../../runtime/internal.js" */

const PROGRESS_MS = 100;
const reader = new (Reflect.get(globalThis, "FileReaderSync"))();

/** @param {File} file */
const readable = (file) => ({
  name: file.name,
  size: file.size,
  read: (/** @type {number} */ pos, /** @type {number} */ length) =>
    new Uint8Array(reader.readAsArrayBuffer(file.slice(pos, pos + length))),
});

serve(/** @type {WorkerScope} */ (/** @type {unknown} */ (globalThis)), (post) => {
  let reported = 0;
  /** @type {(loaded: number, total: number) => void} */
  const progress = (loaded, total) => {
    if (performance.now() - reported < PROGRESS_MS) return;
    reported = performance.now();
    post({ type: "progress", loaded, total });
  };
  return makeHostFor(post, (module) => {
    const runtime = makeRuntime(module, makeGo);
    return { ...runtime, call: (method, [files, pos]) => runtime.call(method, method === "report"
      ? [/** @type {File[]} */ (files).map(readable), progress]
      : [readable(/** @type {File} */ (files)), pos]) };
  }, loadModule);
});
