// The engine used by the elements. Its worker is built from part of the element's own script
// (virtual:host), so that script's integrity hash covers it.

import { Engine } from "./engine.js";
import { STALL_MS } from "./stall-timeout.js";
import { fetchScript } from "./worker-script.js";

/** @import { ModuleFiles } from "./internal.js" */
/** @import { hostModule } from "virtual:host" */

/**
 * Maximum file system operations per run on the main thread, where a run cannot be interrupted. The
 * longest run that the demos' flags allow needs a few hundred.
 */
const MAX_MAIN_THREAD_STEPS = 20_000;

/**
 * @typedef {object} InlineOptions
 * @property {typeof hostModule} hostModule a self-contained function that returns the host module
 * @property {ModuleFiles} files
 * @property {string} base absolute URL of the asset folder, with a trailing slash
 * @property {string | null} workerURL absolute URL of the worker script, tried first if it is
 *   same-origin; null to skip it
 * @property {(signal: AbortSignal) => Promise<WebAssembly.Module>} [getModule] supplies the module
 *   where it cannot be fetched (klog-packed.mjs); not called again after it succeeds
 * @property {number} [timeoutMs] default call timeout; 0 (the default) for none
 * @property {number} [stallMs] loading fails after this long without data; 0 for no limit
 */

/**
 * Creates an engine. Nothing is fetched or started before the first call.
 *
 * On the main thread (`rung` is "main"), a run that exceeds MAX_MAIN_THREAD_STEPS rejects with
 * KlogError "budget", and `reasons` explains why there is no worker.
 * @param {InlineOptions} options
 */
export function createEngine({
  hostModule, files, base, workerURL, getModule, timeoutMs = 0, stallMs = STALL_MS,
}) {
  const url = new URL(files.wasm, base).href;
  return new Engine({
    workerURL: workerURL !== null && isSameOrigin(workerURL) ? workerURL : null,
    source: workerSource(hostModule),
    fetchScript,
    createHost: hostModule().createHost,
    steps: MAX_MAIN_THREAD_STEPS,
    program: { url, size: files.wasmSize, sha256: files.wasmSha256, saved: files.savedWasm,
      module: null, fresh: false },
    ...getModule && { getModule },
    timeoutMs, stallMs,
  });
}

/**
 * Returns the source of a worker that serves the host.
 * @param {typeof hostModule} host
 */
export const workerSource = (host) => `"use strict";(${host})().serve(self)`;

/**
 * Browsers only start workers from same-origin URLs.
 * @param {string} url
 */
function isSameOrigin(url) {
  const { origin, protocol } = new URL(url);
  return protocol !== "file:" && origin === globalThis.origin;
}
