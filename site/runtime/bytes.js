// Reads binary arguments.

import { klogError } from "./error.js";
import { typeName } from "./arguments.js";

/** Inspect's input limit. wasm/api has the same limit and error message. */
const MAX_BYTES = 2 ** 30;

/**
 * Returns a Uint8Array over a buffer or a view. Returns null for other values, and for a detached
 * buffer.
 * @param {unknown} data
 * @returns {Uint8Array | null}
 */
export function viewBytes(data) {
  try {
    const view = ArrayBuffer.isView(data) ? data : new DataView(/** @type {ArrayBuffer} */ (data));
    return new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  } catch {
    return null;
  }
}

/**
 * Copies bytes so that the caller can reuse them while the call is queued. The copy is transferred
 * to the worker.
 *
 * Errors: a KlogError whose `field` is "bytes"; code "failed" if the input is too large.
 * @param {unknown} data
 */
export function copyBytes(data) {
  const view = viewBytes(data);
  if (view === null) {
    throw klogError("usage", "bytes must be a typed array, DataView or ArrayBuffer that is not "
      + `detached, got ${typeName(data)}`, {}, "bytes");
  }
  if (view.length > MAX_BYTES) { // some browsers cannot post more
    throw klogError("failed", `input too large: ${view.length} bytes, the limit is ${MAX_BYTES} `
      + "bytes; use klog dump, which has no limit", {}, "bytes");
  }
  try {
    return view.slice();
  } catch (error) {
    throw klogError("failed", `cannot allocate ${view.length} bytes: ${error}`, {}, "bytes");
  }
}
