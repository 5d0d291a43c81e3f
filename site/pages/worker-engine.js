// The client of a wasm module that only one page uses, and that needs a worker.

import { setup } from "../embed/load/session.js";
import { Engine } from "../runtime/engine.js";
import { klogError, serializeError } from "../runtime/error.js";
import { fetchScript } from "../runtime/worker-script.js";
import { suggestsUpdate } from "../ui/base/reload.js";

/**
 * @param {"http" | "inspector"} name the prefix of the module's data attributes on the page
 * @param {number} timeoutMs 0 for none
 */
export function workerEngine(name, timeoutMs) {
  const data = (/** @type {string} */ key) => document.documentElement.dataset[name + key] ?? "";
  const error = serializeError(klogError("worker-failed", "this module needs a worker"));
  /** @type {typeof error | null} why the worker's script could not be fetched */
  let cause = null;
  return new Engine({
    workerURL: new URL(data("Worker"), setup.home).href,
    program: { url: new URL(data("Wasm"), setup.home).href, size: Number(data("Size")),
      sha256: data("Sha256"), module: null, fresh: false },
    createHost: (post) =>
      ({ receive: () => post({ type: "shut", error: cause ?? error }), close() {} }),
    fetchScript: (...args) => {
      cause = null;
      return fetchScript(...args).catch((thrown) => {
        if (suggestsUpdate(thrown)) cause = serializeError(thrown);
        throw thrown;
      });
    },
    timeoutMs, stallMs: setup.stallMs,
  });
}
