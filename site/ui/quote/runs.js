// What a press of Run does for a demo's quote and for a scenario's: one run, which then judges each
// quote of the page that it covers.

import { klogError } from "../../runtime/error.js";
import { canonicalCommand, commandOf, runCommand } from "./command.js";
import { quotesAround, readQuote } from "./page.js";
import { playScenario, runOf } from "./scenario.js";
import { splitLines } from "./source.js";
import { scriptOf } from "./transcript.js";
import { judge, judgeOwn, judgePart, ownCommands } from "./verdict.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Translate } from "../types.js" */
/** @import { Source } from "./source.js" */
/** @import { ScenarioPart } from "./transcript.js" */
/** @import { Verdict } from "./verdict.js" */

/**
 * @typedef {object} PageRun
 * @property {(host: Element, source: Source) => boolean} covers whether it can judge another quote
 * @property {(t: Translate, source: Source) => Verdict} judge throws a KlogError for a command of
 *   the quote that has failed
 */
/**
 * @typedef {object} Press
 * @property {Translate} t
 * @property {Element} host
 * @property {Source} source which has no error
 * @property {string | null} own what the reader has written in place of the author's commands
 * @property {Caller} engine
 */

/**
 * Errors: a KlogError for a mistake in the author's command line, or in what the reader wrote.
 * @param {Press} press
 */
export const runQuote = (press) =>
  press.source.part ? runScenario(press, press.source.part) : runDemo(press);

/**
 * Returns how many lines at the start of a script are those that come before a quote's block.
 * @type {(part: ScenarioPart, script: string[]) => number}
 */
export function countEarlier({ earlier, setup }, script) {
  const before = [...earlier, ...setup];
  const changed = before.findIndex((line, i) => line !== script[i]);
  return changed < 0 ? before.length : changed;
}

/** @type {(verdict: Verdict) => PageRun} */
const ownRun = (verdict) => ({ covers: () => false, judge: () => verdict });

/** @type {(press: Press) => Promise<PageRun>} */
async function runDemo({ t, host, source, own, engine }) {
  const command = await commandOf(t, engine, source.commands);
  const run = await runCommand(engine, source.commands[0] ?? "");
  if (own !== null && await canonicalCommand(engine, own) !== command) {
    return ownRun(judgeOwn(t, source.pieces, run, await runCommand(engine, own)));
  }
  /** @type {string[]} the ways in which the page writes this command */
  const spellings = [];
  for (const line of new Set(quotesAround(host).flatMap((each) => readQuote(t, each).commands))) {
    // An invalid command is reported when its own quote is run.
    if (await canonicalCommand(engine, line).catch(() => null) === command) spellings.push(line);
  }
  return {
    covers: (_, { commands }) =>
      commands.length > 0 && commands.every((line) => spellings.includes(line)),
    judge: (translate, { pieces }) => judge(translate, pieces, run),
  };
}

/** @type {(press: Press, part: ScenarioPart) => Promise<PageRun>} */
async function runScenario({ t, host, source, own, engine }, part) {
  if (own !== null && own.trimEnd() !== scriptOf(part).join("\n").trimEnd()) {
    const script = splitLines(own);
    const played = await playScenario(t, engine, source.commands, script);
    // The transcript has the other errors, under their commands.
    const error = played.errors.find(({ code }) => code === "syntax" || code === "limit");
    if (error) throw klogError("usage", t("quote.error.own-line", error));
    return ownRun(ownCommands(t, runOf(played, script, countEarlier(part, script))));
  }
  const quotes = scenarioAround(t, host);
  const script = scriptOf([...quotes.values()].findLast((each) => each.part)?.part ?? part);
  const played = await playScenario(t, engine, source.commands, script);
  return {
    // The page may have changed during the run.
    covers: (other, current) => JSON.stringify(quotes.get(other)) === JSON.stringify(current),
    judge: (translate, quote) =>
      judgePart(translate, /** @type {ScenarioPart} */ (quote.part), played),
  };
}

/**
 * Returns the quotes of a quote's scenario, in order.
 * @type {(t: Translate, host: Element) => Map<Element, Source>}
 */
function scenarioAround(t, host) {
  /** @type {Map<Element, Source>} */
  const quotes = new Map();
  for (const each of quotesAround(host)) {
    const source = readQuote(t, each);
    if (!source.isInherited && quotes.has(host)) break;
    if (!source.isInherited) quotes.clear();
    quotes.set(each, source);
  }
  return quotes;
}
