// Reads binary arguments. A view may be a subclass or come from another realm, so it is read
// through the built-in getters, which cannot be overridden.

import { klogError } from "./error.js";
import { typeName } from "./arguments.js";

/** Inspect's input limit. wasm/api has the same limit and error message. */
const MAX_BYTES = 2 ** 30;

const typedArrayPrototype = Object.getPrototypeOf(Uint8Array.prototype);
/** Throws on a detached array, for which the getters just return 0. */
const { keys } = typedArrayPrototype;

/**
 * @param {object} prototype
 * @param {string | symbol} name
 * @returns {(this: unknown) => any}
 */
const getter = (prototype, name) => {
  const { get } = Object.getOwnPropertyDescriptor(prototype, name) ?? {};
  return get ?? (() => undefined);
};
const VIEW_FIELDS = ["buffer", "byteOffset", "byteLength"];
const typedArrayGetters = VIEW_FIELDS.map((name) => getter(typedArrayPrototype, name));
const dataViewGetters = VIEW_FIELDS.map((name) => getter(DataView.prototype, name));
const typedArrayTag = getter(typedArrayPrototype, Symbol.toStringTag);

/**
 * Returns a Uint8Array over a buffer or view from any realm. Returns null for other values, and for
 * a buffer that is detached or has shrunk below the view.
 * @param {unknown} data
 * @returns {Uint8Array | null}
 */
export function toBytes(data) {
  try {
    if (typedArrayTag.call(data) !== undefined) {
      keys.call(data);
      const [buffer, offset, length] = typedArrayGetters.map((get) => get.call(data));
      return new Uint8Array(buffer, offset, length);
    }
    const view = ArrayBuffer.isView(data) ? data : new DataView(/** @type {ArrayBuffer} */ (data));
    const [buffer, offset, length] = dataViewGetters.map((get) => get.call(view));
    return new Uint8Array(buffer, offset, length);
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
  const view = toBytes(data);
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
