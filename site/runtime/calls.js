// Typed wrappers for the engine's functions: they validate arguments and parse results.

import { copyBytes, viewBytes } from "./bytes.js";
import { klogError } from "./error.js";
import { plainEntries, callUserCode, parseCallOptions } from "./arguments.js";

/** @import { CallOptions, CommandResult, DemoResult } from "../embed/klog.mjs" */
/** @import { DumpShape, ExperimentName, ExperimentResult, Experiments } from "../embed/klog.mjs" */
/** @import { InspectResult, PlayResult, PlayShape, RunFile, RunShape } from "../embed/klog.mjs" */
/** @import { PlaygroundAnswer, PlaygroundRequest, Refusal } from "./internal.js" */
/** @import { Outline, QuotedScenario, Recovery } from "./internal.js" */
/** @import { ReplicaPlace, StoredBatch } from "./internal.js" */
/** @import { Engine } from "./engine.js" */

/** @typedef {Pick<Engine, "call">} Caller an engine, or a lazy wrapper around one */
/** @typedef {"setup" | "script" | "goal" | "solution" | "commands"} ExercisePart */

const OPTION_TYPES = ["string", "number", "bigint", "boolean"];
/** UTF-8 cannot encode a lone surrogate, so the engine would receive different text. */
const LONE_SURROGATE = /\p{Surrogate}/u;

/**
 * Runs a demo.
 *
 * Errors: a KlogError; for "invalid-option", `field` names the option.
 * @param {Caller} engine
 * @param {string} name of a demo, such as "produce"
 * @param {object} [options]
 * @param {CallOptions} [call]
 * @returns {Promise<DemoResult>}
 */
export async function callDemo(engine, name, options = {}, call = {}) {
  const values = validateOptions(options);
  const callOptions = parseCallOptions(call);
  const { json, bytes, files, elapsedMs } = await engine.call("demo", [name, values], callOptions);
  const shape = /** @type {RunShape} */ (parseJSON(json));
  return { ...shape, text: decode(bytes), bytes, ...filesField(files), elapsedMs };
}

/**
 * Runs a command line.
 * @param {Caller} engine
 * @param {string | readonly string[]} line
 * @param {CallOptions} [call]
 * @returns {Promise<CommandResult>}
 */
export async function callCommand(engine, line, call = {}) {
  const args = validateLine(line);
  const callOptions = parseCallOptions(call);
  const result = await engine.call("run", [args], callOptions);
  const { json, bytes, exit = 0, stderr = "", elapsedMs } = result;
  const shape = /** @type {RunShape | null} */ (parseJSON(json));
  return { ...shape, text: decode(bytes), bytes, exit, stderr, elapsedMs };
}

/**
 * Inspects a file: its bytes, or one of a run's `files`, whose name is the default name.
 *
 * Errors: a KlogError whose `field` is "bytes" or the invalid option.
 * @param {Caller} engine
 * @param {ArrayBufferView | ArrayBufferLike | RunFile} file
 * @param {object} [options]
 * @param {CallOptions} [call]
 * @returns {Promise<InspectResult>}
 */
export async function callInspect(engine, file, options = {}, call = {}) {
  const values = validateOptions(options);
  const callOptions = parseCallOptions(call);
  callOptions.signal?.throwIfAborted();
  const { name, data } = openFile(file);
  if (name !== undefined) values.name ??= validateOptions({ name }).name;
  // Copy last: a getter in the other arguments may have modified the bytes.
  const args = [copyBytes(data), values];
  const result = await engine.call("inspect", args, callOptions);
  const { json, bytes, exit = 0, stderr = "", elapsedMs } = result;
  const shape = /** @type {DumpShape} */ (parseJSON(json));
  return { ...shape, text: decode(bytes), bytes, exit, stderr, elapsedMs };
}

/**
 * Takes inspect's first argument apart. Bytes have no name.
 * @param {any} file
 * @returns {{ name?: unknown, data: unknown }}
 */
function openFile(file) {
  if (viewBytes(file)) return { data: file };
  const { name, bytes, isList } = callUserCode("cannot read the file", "bytes", () =>
    ({ name: file?.name, bytes: file?.bytes, isList: Array.isArray(file) && file[0]?.bytes }));
  if (isList) {
    throw klogError("usage", "inspect takes one file, got a list: pass one of its entries, "
      + "such as files[0]", {}, "bytes");
  }
  return typeof name === "string" && viewBytes(bytes) ? { name, data: bytes } : { data: file };
}

/**
 * Plays a scenario. Parse errors and failed expectations are results, not rejections.
 *
 * Errors: a KlogError whose `field` is "script" or the invalid option.
 * @param {Caller} engine
 * @param {string | ArrayBufferView | ArrayBufferLike} script
 * @param {object} [options]
 * @param {CallOptions} [call]
 * @returns {Promise<PlayResult>}
 */
export async function callPlay(engine, script, options = {}, call = {}) {
  const values = validateOptions(options);
  const callOptions = parseCallOptions(call);
  const result = await engine.call("play", [scriptBytes(script), values], callOptions);
  const { json, bytes, files, stderr = "", elapsedMs } = result;
  const shape = /** @type {PlayShape} */ (parseJSON(json));
  return { ...shape, bytes, ...filesField(files), stderr, elapsedMs };
}

/**
 * Returns a result's `files` property, if the engine sent any. It sends each file's properties in
 * no fixed order.
 * @param {RunFile[] | undefined} files
 */
function filesField(files) {
  return files && { files: files.map(({ name, bytes }) => ({ name, bytes })) };
}

/**
 * Applies a control's edit to a scenario, plays the result, and describes the controls. A refusal
 * says why the edit cannot be made. Only a request with `after` can get a PartialAnswer instead.
 *
 * Errors: as callPlay.
 * @param {Caller} engine
 * @param {string} script
 * @param {PlaygroundRequest | import("./internal.js").IncidentRequest} request
 * @param {CallOptions} call
 * @returns {Promise<PlaygroundAnswer | Refusal>}
 */
export async function callPlayground(engine, script, request, call) {
  const { json, bytes, stderr = "", elapsedMs } =
    await engine.call("playground", [scriptBytes(script), validateOptions(request)], call);
  return { ...parseJSON(json), bytes, stderr, elapsedMs };
}

/**
 * Plays a scenario for its quotes. An error in the script is a result.
 *
 * Errors: a KlogError with the code "usage" if the line is not "klog play", with at most --lang.
 * @param {Caller} engine
 * @param {string} line
 * @param {string} script
 * @returns {Promise<QuotedScenario>}
 */
export async function callPlayQuote(engine, line, script) {
  return parseJSON((await engine.call("playQuote", [line, scriptBytes(script)])).json);
}

/**
 * Parses a script, or a part of one, without running it.
 * @param {Caller} engine
 * @param {string} script
 * @returns {Promise<Outline>}
 */
export async function callOutline(engine, script) {
  const args = [scriptBytes(script), { describe: "script" }];
  const { json } = await engine.call("playground", args, {});
  return parseJSON(json);
}

/**
 * Decodes a file: UTF-8, or UTF-16 with a byte order mark. Invalid bytes become U+FFFD.
 * @param {Caller} engine
 * @param {Uint8Array} bytes
 * @returns {Promise<string>}
 */
export async function callDecode(engine, bytes) {
  const { json } = await engine.call("playground", [bytes, { describe: "text" }], {});
  return parseJSON(json);
}

/**
 * Plays the first steps of a scenario and returns a batch: the leader's newest, without a place.
 * @param {Caller} engine
 * @param {string} script
 * @param {number} steps
 * @param {ReplicaPlace & { file: string, pos: number } | null} place
 * @param {CallOptions} call
 * @returns {Promise<StoredBatch | null>}
 */
export async function callBatch(engine, script, steps, place, call) {
  const args = [scriptBytes(script), { ...place, steps }];
  const { json } = await engine.call("playground", args, call);
  return parseJSON(json);
}

/**
 * Recovers a copy of a damaged segment.
 * @param {Caller} engine
 * @param {{ original: Uint8Array, damaged: Uint8Array }} segment
 * @param {{ name: string, files: string, from: number, to: number }} request the segment's path,
 *   the run's paths with one on each line, and the positions between which to list fields
 * @param {CallOptions} call
 * @returns {Promise<Recovery>}
 */
export async function callRecovery(engine, { original, damaged }, request, call) {
  // The arguments are transferred to the worker.
  const args = [copyBytes(original), copyBytes(damaged), request];
  return parseJSON((await engine.call("recovery", args, call)).json);
}

/**
 * Returns the problems of an exercise, as scenario.Exercise describes them.
 * @param {Caller} engine
 * @param {Partial<Record<ExercisePart, string>>} exercise
 * @returns {Promise<{ part: ExercisePart, line: number, message: string }[]>}
 */
export async function callCheck(engine, exercise) {
  return parseJSON((await engine.call("check", [validateOptions(exercise)])).json);
}

/**
 * Copies a script, truncated to one byte over the limit so that the engine still rejects it.
 * @param {unknown} script
 */
function scriptBytes(script) {
  const maxLength = 2 ** 20 + 1;
  if (typeof script === "string" && LONE_SURROGATE.test(script)) {
    throw klogError("usage", "the script contains a lone UTF-16 surrogate", {}, "script");
  }
  const bytes = typeof script === "string"
    ? new TextEncoder().encode(script.slice(0, maxLength)) : viewBytes(script);
  if (!bytes) throw klogError("usage", "the script must be a string or bytes", {}, "script");
  return new Uint8Array(bytes.subarray(0, maxLength));
}

/**
 * Runs an experiment.
 *
 * Errors: a KlogError; "usage" for an unknown name, or "invalid-option" with the option in `field`.
 * @template {ExperimentName} Name
 * @param {Caller} engine
 * @param {Name} name
 * @param {object} [options]
 * @param {CallOptions} [call]
 * @returns {Promise<ExperimentResult<Name>>}
 */
export async function callExperiment(engine, name, options = {}, call = {}) {
  if (typeof name !== "string" || LONE_SURROGATE.test(name)) { // it might not be cloneable
    throw klogError("usage", "the experiment's name must be a string", {}, "name");
  }
  const values = validateOptions(options);
  const callOptions = parseCallOptions(call);
  const { json, elapsedMs } = await engine.call("experiment", [name, values], callOptions);
  const shape = /** @type {Experiments[Name]["shape"]} */ (parseJSON(json));
  return { ...shape, elapsedMs };
}

/** @param {string | Uint8Array} json */
function parseJSON(json) {
  return JSON.parse(typeof json === "string" ? json : decode(json));
}

/**
 * Validates a command line.
 * @param {unknown} line
 * @returns {string | string[]}
 */
function validateLine(line) {
  const args = callUserCode("cannot read the command line", "line", () =>
    typeof line === "string" ? [line] : Array.isArray(line) ? [...line] : [null]);
  if (!args.every((word) => typeof word === "string")) {
    throw klogError("usage", "the command line must be a string or an array of strings");
  }
  if (args.some((word) => LONE_SURROGATE.test(word))) {
    throw klogError("usage", "the command line contains a lone UTF-16 surrogate");
  }
  return typeof line === "string" ? line : args;
}

/**
 * Rejects values that would not reach the engine intact: a function cannot be posted to a worker,
 * and an unsafe integer may have been rounded. The type and range messages match
 * wasm/internal/bridge.
 * @param {unknown} options
 */
function validateOptions(options) {
  const entries = plainEntries(options, "options", "options");
  for (const [name, value] of entries) {
    if (name === "") throw klogError("invalid-option", 'unknown option ""', {}, name);
    if (!OPTION_TYPES.includes(typeof value)) {
      const type = value === null ? "null" : typeof value;
      throw klogError("invalid-option", `${name} must be a string, number, BigInt or boolean, `
        + `got ${type}`, {}, name);
    }
    if (typeof value === "number" && !Number.isSafeInteger(value)) {
      throw klogError("invalid-option", `invalid ${name} ${value}: use a safe integer, `
        + "or a string or BigInt for values above 2^53 - 1", {}, name);
    }
    if (LONE_SURROGATE.test(name) || LONE_SURROGATE.test(String(value))) {
      throw klogError("invalid-option", `${name} contains a lone UTF-16 surrogate`, {}, name);
    }
  }
  return Object.fromEntries(entries); // keeps "__proto__" as an ordinary key
}

/** @param {Uint8Array} bytes */
function decode(bytes) {
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
}
