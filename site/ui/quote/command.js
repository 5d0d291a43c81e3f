// Runs a demo for its quotes. The engine reads the command line, so nothing here knows its syntax.

import { klogError } from "../../runtime/error.js";
import { splitLines } from "./source.js";

/** @import { RunShape } from "../../embed/klog.mjs" */
/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Lang, ScenarioSpan, Translate } from "../types.js" */

/**
 * @typedef {object} Run
 * @property {string} command in its canonical form
 * @property {Uint8Array} bytes its standard output
 * @property {string} text the same, decoded
 * @property {string[]} lines the same, split
 * @property {Lang} lang of the output
 * @property {RunShape | null} shape of a demo, unless it only printed its help
 * @property {ScenarioSpan | null} scenario the commands that have printed this; null for a demo
 */

/** @param {string | Uint8Array} data */
const decode = (data) => typeof data === "string" ? data : new TextDecoder().decode(data);

/**
 * Returns the canonical form of a command line, which is the same for all of its spellings.
 *
 * Errors: a KlogError with the code "usage" if it is not a valid command of a demo.
 * @param {Caller} engine
 * @param {string} line
 */
export const canonicalCommand = async (engine, line) =>
  decode((await engine.call("parseDemo", [line])).bytes);

/**
 * Returns the canonical form of a quote's command.
 *
 * Errors: as for canonicalCommand, and if the attribute and the "$ " line name different commands.
 * @param {Translate} t
 * @param {Caller} engine
 * @param {string[]} spellings
 */
export async function commandOf(t, engine, [first = "", second]) {
  const command = await canonicalCommand(engine, first);
  if (second !== undefined && await canonicalCommand(engine, second) !== command) {
    throw klogError("usage", t("quote.error.two-commands", { attribute: first, prompt: second }));
  }
  return command;
}

/**
 * @param {Caller} engine
 * @param {string} line
 * @returns {Promise<Run>}
 */
export async function runCommand(engine, line) {
  const command = await canonicalCommand(engine, line);
  const { bytes, json } = await engine.call("runDemo", [line]);
  const text = decode(bytes);
  const shape = JSON.parse(decode(json));
  return { command, bytes, text, lines: splitLines(text), lang: shape?.flags.lang ?? "th", shape,
    scenario: null };
}
