// KlogError, the only error type of the API, and its serialization for postMessage.

/** @import { ErrorCode, ErrorDetail, KlogError } from "../embed/klog.mjs" */
/** @import { SerializedError } from "./internal.js" */

/** @type {KlogError["name"]} */
const NAME = "KlogError";

/**
 * Creates a KlogError.
 * @param {ErrorCode} code
 * @param {string} message
 * @param {ErrorDetail} [detail]
 * @param {string} [field]
 * @returns {KlogError}
 */
export function klogError(code, message, detail = {}, field = undefined) {
  const error = new Error(message);
  return Object.assign(error, { name: NAME, code, field, detail });
}

/**
 * Reports whether a value is a KlogError, whichever script created it.
 * @param {unknown} value
 * @returns {value is KlogError}
 */
export function isKlogError(value) {
  try {
    return value instanceof Error && value.name === NAME && "code" in value;
  } catch { // revoked proxy
    return false;
  }
}

/**
 * Formats any thrown value. Never throws.
 * @param {unknown} thrown
 */
export function formatError(thrown) {
  try {
    return thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
  } catch {
    return "unprintable value";
  }
}

/**
 * Serializes any thrown value for postMessage. Errors from Go have no `detail`, and browser errors
 * have no KlogError code.
 * @param {unknown} thrown
 * @param {ErrorCode} [code] default for other errors
 * @returns {SerializedError}
 */
export function serializeError(thrown, code = "failed") {
  if (isKlogError(thrown)) {
    const { message, field, detail = {} } = thrown;
    return { name: NAME, code: thrown.code, field, message, detail };
  }
  return { name: NAME, code, field: undefined, message: formatError(thrown), detail: {} };
}

/**
 * The inverse of serializeError.
 * @param {SerializedError} plain
 */
export function deserializeError(plain) {
  return klogError(plain.code, plain.message, plain.detail, plain.field);
}

/**
 * Returns the most telling of the reasons why no worker has started. A forbidden blob is not the
 * cause if the worker's own file failed first.
 * @param {SerializedError[]} reasons
 */
export const mainReason = (reasons) =>
  reasons.find(({ code }) => code !== "worker-forbidden") ?? reasons[0];
