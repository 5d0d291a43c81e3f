// Dispatches an element's events.

import { deserializeError, isKlogError, serializeError } from "../../runtime/error.js";

/**
 * @param {HTMLElement} host
 * @param {string} name
 * @param {unknown} detail
 * @returns {boolean} false if a listener cancelled it
 */
export const emit = (host, name, detail) => host.dispatchEvent(new CustomEvent(name,
  { bubbles: true, composed: true, cancelable: name === "klog-run", detail }));

/**
 * Dispatches klog-error, whose detail is always a KlogError.
 * @param {HTMLElement} host
 * @param {unknown} error
 */
export function emitError(host, error) {
  emit(host, "klog-error", isKlogError(error) ? error : deserializeError(serializeError(error)));
}
