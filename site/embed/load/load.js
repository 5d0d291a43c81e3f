// The implementation of loadKlog, which returns an object whose functions return promises.

import { makeGo } from "virtual:wasm-exec";

import { viewBytes } from "../../runtime/bytes.js";
import { callDemo, callExperiment, callInspect, callCommand, callPlay }
  from "../../runtime/calls.js";
import { Engine } from "../../runtime/engine.js";
import { klogError } from "../../runtime/error.js";
import { parseLoadOptions } from "../../runtime/arguments.js";
import { createHost } from "../../runtime/host.js";
import { compile } from "../../runtime/loader.js";
import { isLzma } from "../../runtime/lzma.js";
import { STALL_MS } from "../../runtime/stall-timeout.js";
import { Unpacker } from "../../runtime/unpack.js";
import { fetchScript } from "../../runtime/worker-script.js";

/** @import { CallOptions, LoadOptions } from "../klog.mjs" */
/** @import { WasmSource } from "../../runtime/internal.js" */

/**
 * @param {LoadOptions} [options]
 * @param {{ source: string, getModule: () => Promise<WebAssembly.Module> }} [bundled] the worker's
 *   source and the wasm module, used in place of the files beside this script
 * @returns {ReturnType<typeof import("../klog.mjs").loadKlog>}
 */
export async function load(options = {}, bundled = undefined) {
  const given = parseLoadOptions(options);
  const { worker, timeoutMs = 0, stallMs = STALL_MS, signal, onProgress } = given;
  const inWorker = worker !== false && typeof Worker === "function";
  const source = inWorker && worker === undefined ? bundled?.source : undefined;
  const workerURL = inWorker && !source
    ? absolute(worker ?? __KLOG_ASSETS__.worker, "worker") : null;
  const getModule = given.wasm === undefined ? bundled?.getModule : undefined;
  const program = getModule ? { url: null, size: 0, module: null, fresh: false }
    : await resolveWasm(given);
  const engine = new Engine({
    workerURL, fetchScript, program, timeoutMs, stallMs,
    createHost: (post) => createHost(post, makeGo),
    ...source && { source }, ...getModule && { getModule },
  });
  /** @type {CallOptions} */
  const call = {};
  if (signal) call.signal = signal;
  if (onProgress) call.onProgress = onProgress;
  const version = await engine.start(call).catch((error) => {
    engine.stop(); // it may have started; nobody else could end it
    throw error;
  });
  return {
    version,
    get rung() {
      return engine.rung;
    },
    ...demoFunctions(engine),
    run: (line, how) => callCommand(engine, line, how),
    play: (script, options, how) => callPlay(engine, script, options, how),
    inspect: (bytes, flags, how) => callInspect(engine, bytes, flags, how),
    experiment: (name, options, how) => callExperiment(engine, name, options, how),
    stop: () => engine.stop(),
  };
}

/**
 * Returns a function for each demo, such as produceDemo. klog.d.mts has their types.
 * @param {Engine} engine
 * @returns {any}
 */
function demoFunctions(engine) {
  return Object.fromEntries(__KLOG_DEMOS__.map((demo) => [demo.function,
    (/** @type {object} */ flags, /** @type {CallOptions} */ how) =>
      callDemo(engine, demo.name, flags, how)]));
}

/**
 * @param {LoadOptions} options
 * @returns {Promise<WasmSource>}
 */
async function resolveWasm({ wasm, wasmSize }) {
  const own = wasm === undefined ? __KLOG_ASSETS__ : null;
  const size = wasmSize ?? own?.wasmSize ?? 0;
  const sha256 = own?.wasmSha256;
  const program = { url: null, size, ...sha256 && { sha256 }, module: null, fresh: false };
  const bytesGiven = viewBytes(wasm);
  if (bytesGiven) return { ...program, module: await compileGiven(bytesGiven) };
  if (isModule(wasm)) return { ...program, module: wasm };
  const url = absolute(wasm ?? __KLOG_ASSETS__.wasm, "wasm");
  if (!url.startsWith("file:")) return { ...program, url, saved: own?.savedWasm };
  const bytes = await readFile(url);
  if (bytes === null) return { ...program, url };
  if (bytes.length < size) {
    throw klogError("cut-short", `${url} is truncated: got ${bytes.length} of ${size} bytes`,
      { url, loaded: bytes.length, total: size });
  }
  return { ...program, module: await compile(new Uint8Array(bytes), program, url) };
}

/**
 * A relative string is relative to the page where there is one, as everywhere on the web; the
 * files' own names are relative to this module.
 * @param {string | URL} where
 * @param {string} option that it was given as
 */
function absolute(where, option) {
  const own = where === __KLOG_ASSETS__.worker || where === __KLOG_ASSETS__.wasm;
  const page = typeof document === "object" ? document.baseURI : import.meta.url;
  try {
    return new URL(where, own ? import.meta.url : page).href;
  } catch {
    throw klogError("usage", `${option} must be a URL`, {}, option);
  }
}

/**
 * @param {unknown} wasm
 * @returns {wasm is WebAssembly.Module}
 */
function isModule(wasm) {
  try {
    return wasm instanceof WebAssembly.Module;
  } catch { // a proxy that was revoked
    return false;
  }
}

/** @param {Uint8Array} bytes */
async function compileGiven(bytes) {
  try {
    const module = isLzma(bytes) ? await new Unpacker().finish(bytes) : bytes;
    return await WebAssembly.compile(/** @type {BufferSource} */ (module));
  } catch (error) {
    throw klogError("not-wasm", `the wasm module does not compile: ${error}`);
  }
}

/**
 * Node's fetch reads no files, so they are read by its own module; null outside Node.
 * @param {string} url
 */
async function readFile(url) {
  if (typeof process !== "object" || typeof process.getBuiltinModule !== "function") return null;
  try {
    return await process.getBuiltinModule("node:fs/promises").readFile(new URL(url));
  } catch (error) {
    throw klogError("network", `${url} cannot be read: ${error}`, { url });
  }
}
