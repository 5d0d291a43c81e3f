// Validates option objects. Each is read once, up front, because a getter may throw or modify other
// arguments.

import { klogError, formatError } from "./error.js";

/** @import { CallOptions, LoadOptions } from "../embed/klog.mjs" */

/** @typedef {[expected: string, isValid: (value: unknown) => boolean]} Rule */

/** @type {Rule} */
const FUNCTION = ["a function", (value) => typeof value === "function"];
/** @type {Rule} */
const DURATION = ["a non-negative number of milliseconds", isNonNegative];
/** @type {Record<string, Rule>} */
const CALL_RULES = {
  signal: ["an AbortSignal", isSignal],
  onProgress: FUNCTION,
  onPhase: FUNCTION,
  timeoutMs: DURATION,
};
/** @type {Record<string, Rule>} */
const LOAD_RULES = {
  wasm: ["the wasm module", () => true], // validated when it is loaded
  wasmSize: ["a non-negative number of bytes", isNonNegative],
  worker: ["a URL or false", () => true],
  timeoutMs: DURATION,
  stallMs: DURATION,
  signal: ["an AbortSignal", isSignal],
  onProgress: FUNCTION,
};

/**
 * Validates the options of a call.
 *
 * Errors: KlogError "usage"; `field` is the invalid option, or "call".
 * @param {unknown} call
 * @returns {CallOptions}
 */
export function parseCallOptions(call) {
  return parseOptions(call, "call", "the call options", CALL_RULES);
}

/**
 * Validates the options of loadKlog.
 *
 * Errors: KlogError "usage"; `field` is the invalid option, or "options".
 * @param {unknown} options
 * @returns {LoadOptions}
 */
export function parseLoadOptions(options) {
  return parseOptions(options, "options", "the options of loadKlog", LOAD_RULES);
}

/**
 * @param {unknown} input
 * @param {string} argument
 * @param {string} label
 * @param {Record<string, Rule>} rules
 */
function parseOptions(input, argument, label, rules) {
  const entries = plainEntries(input, argument, label);
  for (const [name, value] of entries) {
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (!rule) {
      const known = Object.keys(rules).join(", ");
      throw klogError("usage", `unknown option ${JSON.stringify(name)}: use ${known}`, {}, name);
    }
    const [expected, isValid] = rule;
    if (!isValid(value)) throw klogError("usage", `${name} must be ${expected}`, {}, name);
  }
  return Object.fromEntries(entries);
}

/**
 * Returns the defined entries of a plain object from any realm. Class instances such as Map and
 * Date are rejected, because they would look like empty objects.
 *
 * Errors: KlogError "usage"; `field` is the argument, or the property whose getter threw.
 * @param {unknown} input
 * @param {string} argument
 * @param {string} label
 * @returns {[string, unknown][]}
 */
export function plainEntries(input, argument, label) {
  if (typeof input !== "object" || input === null) {
    throw klogError("usage", `${label} must be an object`, {}, argument);
  }
  const object = /** @type {Record<string, unknown>} */ (input);
  const names = callUserCode(`cannot read ${label}`, argument, () => {
    const prototype = Object.getPrototypeOf(object);
    const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
    return isPlain ? Object.keys(object) : null;
  });
  if (names === null) {
    throw klogError("usage", `${label} must be a plain object, got ${typeName(input)}`, {},
      argument);
  }
  return names.map((name) => /** @type {[string, unknown]} */ (
    [name, callUserCode(`cannot read ${name}`, name, () => object[name])]))
    .filter(([, value]) => value !== undefined);
}

/**
 * Runs a function that may invoke the caller's code.
 *
 * Errors: KlogError "usage", with the thrown value as its `cause`.
 * @template T
 * @param {string} label
 * @param {string} field
 * @param {() => T} callback
 * @returns {T}
 */
export function callUserCode(label, field, callback) {
  try {
    return callback();
  } catch (cause) {
    const error = klogError("usage", `${label}: ${formatError(cause)}`, {}, field);
    throw Object.assign(error, { cause });
  }
}

/**
 * Returns a value's type for an error message. Never throws.
 * @param {unknown} value
 */
export function typeName(value) {
  if (value === null) return "null";
  if (typeof value !== "object") return typeof value;
  try {
    return Object.prototype.toString.call(value);
  } catch {
    return "an unreadable object";
  }
}

/** @param {unknown} value */
function isNonNegative(value) {
  return typeof value === "number" && value >= 0;
}

/**
 * Avoids instanceof, which fails for a signal from another realm.
 * @param {unknown} value
 */
function isSignal(value) {
  if (typeName(value) !== "[object AbortSignal]") return false;
  const signal = /** @type {AbortSignal} */ (value);
  try {
    return typeof signal.aborted === "boolean" && typeof signal.addEventListener === "function";
  } catch { // a proxy trap threw, or a native getter rejected the proxy
    return false;
  }
}
