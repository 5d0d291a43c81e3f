// Fetches the worker's source, to build a blob or to diagnose why the worker did not start.

import { formatError, isKlogError, klogError } from "./error.js";
import { StallTimeout } from "./stall-timeout.js";

/** @import { ErrorDetail } from "../embed/klog.mjs" */

/**
 * @typedef {object} Script
 * @property {string} source
 * @property {ErrorDetail} detail its URL, and its content type if browsers would not run it
 */

/**
 * Fetches the worker script, bypassing the cache: a bad cached copy may be why the worker failed.
 *
 * Errors: a KlogError that classifies the failure, with `detail.part` set to "worker".
 * @param {string} url
 * @param {number} stallMs
 * @param {AbortSignal} [signal]
 * @returns {Promise<Script>}
 */
export async function fetchScript(url, stallMs, signal) {
  /** @type {{ url: string, part: "worker" }} */
  const detail = { url, part: "worker" };
  const stall = new StallTimeout(detail, stallMs, signal);
  try {
    const response = await fetch(url, { signal: stall.signal, cache: "reload" });
    const { status } = response;
    if (!response.ok) {
      response.body?.cancel().catch(() => {});
      throw klogError("http", `${url} returned HTTP status ${status}`, { ...detail, status });
    }
    const source = await readText(response, stall);
    if (/^\s*$/.test(source)) throw klogError("empty", `${url} is empty`, { ...detail, loaded: 0 });
    if (/^\s*</.test(source)) throw klogError("html", `${url} is HTML, not a script`, detail);
    const type = response.headers.get("content-type") ?? "";
    return { source, detail: isScriptType(type) ? { url } : { url, type } };
  } catch (error) {
    stall.signal.throwIfAborted();
    if (isKlogError(error)) throw error;
    throw klogError("network", `${url} cannot be fetched: ${formatError(error)}`, detail);
  } finally {
    stall.dispose();
  }
}

/**
 * @param {Response} response
 * @param {StallTimeout} stall
 */
async function readText(response, stall) {
  const reader = response.body?.getReader();
  const decoder = new TextDecoder();
  let [text, loaded] = ["", 0];
  while (reader) {
    const { done, value } = await reader.read();
    if (done) break;
    loaded += value.length;
    stall.restart(loaded);
    text += decoder.decode(value, { stream: true });
  }
  return text + decoder.decode();
}

/**
 * Reports whether browsers run this content type as a script. A missing type may work.
 * @param {string} type
 */
function isScriptType(type) {
  return type === "" || /^\s*(text|application)\/(x-)?(java|ecma)script\b/i.test(type);
}
