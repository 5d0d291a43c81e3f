// Plays the scenario of some quotes, and finds each quote's share of the run. The engine reads the
// commands, and says which lines each one has printed.

import { callPlayQuote } from "../../runtime/calls.js";
import { klogError } from "../../runtime/error.js";
import { splitLines } from "./source.js";
import { matchEntry, scriptOf } from "./transcript.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { QuotedScenario } from "../../runtime/internal.js" */
/** @import { Translate } from "../types.js" */
/** @import { Run } from "./command.js" */
/** @import { Match } from "./match.js" */
/** @import { Entry, ScenarioPart } from "./transcript.js" */

/**
 * What the engine says about a line of a quote, which is in its block or in its setup.
 * @typedef {{ message: string, command: string, entry: Entry | null }} Remark
 */

/**
 * Errors: a KlogError if the command line is invalid, or if its two spellings disagree.
 * @param {Translate} t
 * @param {Caller} engine
 * @param {string[]} spellings of the command line
 * @param {string[]} script its lines
 */
export async function playScenario(t, engine, [attribute = "", prompt], script) {
  const played = await callPlayQuote(engine, attribute, script.join("\n"));
  const other = prompt === undefined ? played : await callPlayQuote(engine, prompt, "");
  if (other.command !== played.command) {
    throw klogError("usage", t("quote.error.two-commands", { attribute, prompt }));
  }
  return played;
}

/**
 * Returns those of the engine's remarks that are about a quote.
 * @param {ScenarioPart} part
 * @param {{ line: number, message: string }[]} remarks about the lines of the script
 * @returns {Remark[]}
 */
export function remarksOn(part, remarks) {
  const { earlier, setup, entries } = part;
  const script = scriptOf(part);
  return remarks.filter(({ line }) => earlier.length < line && line <= script.length)
    .map(({ line, message }) => ({ message, command: script[line - 1] ?? "",
      entry: entries[line - 1 - earlier.length - setup.length] ?? null }));
}

/**
 * Reports whether the run has come as far as a quote. It goes on after a failed expectation.
 * @type {(part: ScenarioPart, played: QuotedScenario) => boolean}
 */
export const isReached = ({ earlier }, { errors, isRejected }) =>
  !isRejected && !errors.some(({ line, code }) => line <= earlier.length && code !== "expect");

/**
 * Returns the lines that each of a quote's commands has printed, with the command's own. A line
 * that is only a comment has none.
 * @type {(part: ScenarioPart, played: QuotedScenario) => string[][]}
 */
export function printedBy({ earlier, setup, entries }, { steps }) {
  const texts = new Map(steps.map(({ line, text }) => [line, text]));
  return entries.map((_, i) => {
    const text = texts.get(earlier.length + setup.length + i + 1);
    return text === undefined ? [] : splitLines(text);
  });
}

/**
 * Compares a quote with the run. The ranges are of the lines that runOf returns for it.
 * @type {(part: ScenarioPart, played: QuotedScenario) => Match}
 */
export function matchPart(part, played) {
  const printed = printedBy(part, played);
  /** @type {Match} */
  const match = { mismatches: [], ranges: [] };
  let offset = 0;
  for (const [i, entry] of part.entries.entries()) {
    const lines = printed[i] ?? [];
    const { mismatches, ranges } = matchEntry(entry, lines.slice(1));
    match.mismatches.push(...mismatches);
    if (lines.length === 0) continue;
    for (const { start, end } of ranges) {
      match.ranges.push({ start: offset + start, end: offset + end });
    }
    offset += lines.length + 1; // a blank line follows
  }
  return match;
}

/**
 * Returns the transcript of a script's last lines.
 * @param {QuotedScenario} played the script, or one that begins with it
 * @param {string[]} script
 * @param {number} skipped how many of its lines come before those
 * @returns {Run}
 */
export function runOf({ command, lang, steps }, script, skipped) {
  const shown = steps.filter(({ line }) => skipped < line && line <= script.length);
  const text = shown.map((step) => step.text).join("\n");
  const from = steps.filter(({ line }) => line <= skipped).length;
  return { command, lang, text, bytes: new TextEncoder().encode(text), lines: splitLines(text),
    shape: null, scenario: { script: script.join("\n"), from, to: from + shown.length } };
}
