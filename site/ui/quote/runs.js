// What a press of Run does for a demo's quote and for a scenario's: one run, which then judges each
// quote of the page that it covers.

import { klogError } from "../../runtime/error.js";
import { canonicalCommand, commandOf, runCommand } from "./command.js";
import { playScenario, runOf } from "./scenario.js";
import { isOfScenario, splitLines } from "./source.js";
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
 * @property {Map<Element, Source>} quotes all those of the page, in order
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
export const countEarlier = ({ earlier, setup }, script) =>
  countCommon([...earlier, ...setup], script);

/** @type {(lines: string[], others: string[]) => number} */
function countCommon(lines, others) {
  const changed = lines.findIndex((line, i) => line !== others[i]);
  return changed < 0 ? lines.length : changed;
}

/** @type {(verdict: Verdict) => PageRun} */
const ownRun = (verdict) => ({ covers: () => false, judge: () => verdict });

/** @type {(press: Press) => Promise<PageRun>} */
async function runDemo({ t, quotes, source, own, engine }) {
  const command = await commandOf(t, engine, source.commands);
  const run = await runCommand(engine, source.commands[0] ?? "");
  if (own !== null && await canonicalCommand(engine, own) !== command) {
    return ownRun(judgeOwn(t, source.pieces, run, await runCommand(engine, own)));
  }
  /** @type {string[]} the ways in which the page writes this command */
  const spellings = [];
  for (const line of new Set([...quotes.values()].flatMap(({ commands }) => commands))) {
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
async function runScenario({ t, quotes, host, source, own, engine }, part) {
  if (own !== null && own.trimEnd() !== scriptOf(part).join("\n").trimEnd()) {
    const script = splitLines(own);
    const played = await playScenario(t, engine, source.commands, script);
    // The transcript has the other errors, under their commands.
    const error = played.errors.find(({ code }) => code === "syntax" || code === "limit");
    if (error) throw klogError("usage", t("quote.error.own-line", error));
    const run = runOf(played, script, countEarlier(part, script));
    const changed = runOf(played, script, countCommon(scriptOf(part), script));
    const start = run.lines.length - changed.lines.length;
    return ownRun(ownCommands(t, run, changed.text ? [{ start, end: start + 1 }] : []));
  }
  const scenario = scenarioAround(quotes, host);
  const script = scriptOf([...scenario.values()].findLast((each) => each.part)?.part ?? part);
  const played = await playScenario(t, engine, source.commands, script);
  return {
    // The page may have changed during the run.
    covers: (other, now) => JSON.stringify(scenario.get(other)) === JSON.stringify(now),
    judge: (translate, quote) =>
      judgePart(translate, /** @type {ScenarioPart} */ (quote.part), played),
  };
}

/**
 * Returns the quotes of a quote's scenario, in order.
 * @type {(quotes: Map<Element, Source>, host: Element) => Map<Element, Source>}
 */
function scenarioAround(quotes, host) {
  /** @type {Map<Element, Source>} */
  const scenario = new Map();
  for (const [each, source] of quotes) {
    if (!isOfScenario(source)) continue;
    if (!source.isInherited && scenario.has(host)) break;
    if (!source.isInherited) scenario.clear();
    scenario.set(each, source);
  }
  return scenario;
}
