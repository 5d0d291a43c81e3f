// The inspector's worker. It lets the wasm module read the reader's files in chunks, so that no
// file is ever in memory as a whole.

import { makeGo } from "virtual:wasm-exec";

import { createGoRuntime } from "../../runtime/go-runtime.js";
import { createHostFor } from "../../runtime/host.js";
import { loadModule } from "../../runtime/loader.js";
import { serve } from "../../runtime/serve.js";

/** @import { WorkerScope } from "../../runtime/internal.js" */

const PROGRESS_MS = 100;
let buffer = new ArrayBuffer(0);

/**
 * Reads into one reused buffer. With a new one for each chunk, Chromium lets 400 MiB pile up.
 * @param {Blob} chunk
 */
async function readChunk(chunk) {
  if (buffer.byteLength < chunk.size) buffer = new ArrayBuffer(chunk.size);
  let reader;
  try {
    reader = chunk.stream().getReader({ mode: "byob" });
  } catch { // Safari has no byte streams
    new Uint8Array(buffer).set(new Uint8Array(await chunk.arrayBuffer()));
    return new Uint8Array(buffer, 0, chunk.size);
  }
  let size = 0;
  while (size < chunk.size) {
    const { value, done } = await reader.read(new Uint8Array(buffer, size));
    if (value) [buffer, size] = [value.buffer, size + value.length];
    if (done) break;
  }
  await reader.cancel();
  return new Uint8Array(buffer, 0, size);
}

/** @param {File} file */
const readable = (file) => ({ name: file.name, size: file.size,
  read: (/** @type {number} */ pos, /** @type {number} */ length) =>
    readChunk(file.slice(pos, pos + length)) });

serve(/** @type {WorkerScope} */ (/** @type {unknown} */ (globalThis)), (post) => {
  let reported = 0;
  /** @type {(loaded: number, total: number) => void} */
  const progress = (loaded, total) => {
    if (performance.now() - reported < PROGRESS_MS) return;
    reported = performance.now();
    post({ type: "progress", loaded, total });
  };
  return createHostFor(post, (module) => {
    const runtime = createGoRuntime(module, makeGo);
    return { ...runtime, call(method, [first, pos]) {
      if (method === "sample") return runtime.call(method, [first]);
      return runtime.call(method, method === "report"
        ? [/** @type {File[]} */ (first).map(readable), progress]
        : [readable(/** @type {File} */ (first)), pos]);
    } };
  }, loadModule);
});
