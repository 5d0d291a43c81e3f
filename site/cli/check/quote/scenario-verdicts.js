// Judges the quotes of a page's scenarios with the element's own code, and decides which --update
// may rewrite.

import { callPlayQuote } from "../../../runtime/calls.js";
import { isKlogError } from "../../../runtime/error.js";
import { translator } from "../../../ui/base/i18n.js";
import { isReached, matchPart, playScenario, printedBy, remarksOn }
  from "../../../ui/quote/scenario.js";
import { isOfScenario } from "../../../ui/quote/source.js";
import { scriptOf } from "../../../ui/quote/transcript.js";
import { linesEdit, numberEdit } from "./quote-edits.js";
import { emptyVerdict } from "./quote-verdicts.js";

/** @import { QuotedScenario } from "../../../runtime/internal.js" */
/** @import { Mismatch } from "../../../ui/quote/match.js" */
/** @import { Remark } from "../../../ui/quote/scenario.js" */
/** @import { ScenarioPart } from "../../../ui/quote/transcript.js" */
/** @import { Context, Page } from "../check.js" */
/** @import { Pitfall } from "../pitfalls.js" */
/** @import { QuoteEdit } from "./quote-edits.js" */
/** @import { PageQuote } from "./quote-tags.js" */
/** @import { Verdict } from "./quote-verdicts.js" */
/** @import { CodeBlock } from "../../read/structure.js" */

/**
 * @typedef {object} Scenario
 * @property {PageQuote[]} quotes
 * @property {QuotedScenario | Error} played or why its command line is invalid
 * @property {ScenarioPart | null} before the end of the scenario above it, if there is one
 */

const AS_NEW = 'The quote is true as a new scenario: add run="klog play".';

const t = translator("en");

/**
 * A command that has no lines yet says nothing false.
 * @param {Mismatch} mismatch
 */
const isWrong = ({ kind }) => kind !== "no-lines";

/**
 * Plays each scenario of a page once.
 * @type {(context: Context, quotes: PageQuote[]) => Promise<Scenario[]>}
 */
export async function playScenarios({ engine }, all) {
  const quotes = all.filter(({ source }) => isOfScenario(source));
  const scenarios = [];
  for (const [index, { source }] of quotes.entries()) {
    if (source.isInherited) continue;
    const end = quotes.findIndex((each, i) => i > index && !each.source.isInherited);
    const own = quotes.slice(index, end < 0 ? undefined : end);
    const last = own.findLast((each) => each.source.part && !each.unread)?.source.part;
    const played = await playScenario(t, engine, source.commands, last ? scriptOf(last) : [])
      .catch((/** @type {Error} */ error) => {
        if (!isKlogError(error)) throw error;
        return error;
      });
    scenarios.push({ quotes: own, played, before: quotes[index - 1]?.source.part ?? null });
  }
  return scenarios;
}

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Scenario} scenario
 * @param {number[]} untagged the offsets of the page's blocks that have commands but no tag
 * @returns {Promise<[PageQuote, Verdict][]>}
 */
export async function judgeScenario(context, page, scenario, untagged) {
  /** @type {[PageQuote, Verdict][]} */
  const verdicts = [];
  const start = scenario.quotes[0]?.tag.start ?? 0;
  // Below a quote that stays wrong, the script may not be the one that the author has meant.
  let isAfterMistake = false;
  for (const quote of scenario.quotes.filter(({ unread }) => !unread)) {
    const verdict = await judgeQuote(context, page, scenario, quote);
    if (untagged.some((offset) => start < offset && offset < quote.tag.start)) {
      verdict.advice ||= "A block above it has no tag, so the commands there have not run.";
    }
    if (isAfterMistake) verdict.advice ||= "Correct the earlier quotes of its scenario first.";
    if (verdict.advice || !quote.isTagSound) verdict.edits = [];
    isAfterMistake ||= !quote.isTagSound || verdict.errors.length > 0
      || verdict.edits.length < verdict.mismatches.length;
    verdicts.push([quote, verdict]);
  }
  return verdicts;
}

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Scenario} scenario
 * @param {PageQuote} quote
 * @returns {Promise<Verdict>}
 */
async function judgeQuote(context, page, { played, before }, quote) {
  const { tag, block, source: { part, error, isInherited } } = quote;
  /** @type {(message: string) => Verdict} */
  const refused = (message) => ({ ...emptyVerdict(), errors: [{ offset: tag.start, message }] });
  if (played instanceof Error) return refused(played.message);
  if (!part || !block) return refused(error?.message ?? "");

  /** @type {(remarks: { line: number, message: string }[]) => Pitfall[]} */
  const placed = (remarks) => remarksOn(part, remarks)
    .map((remark) => ({ offset: offsetOf(page, quote, remark), message: remark.message }));
  const kafkaNotes = played.steps.flatMap(({ line, kafkaNotes: notes = [] }) =>
    notes.map(({ id, message }) => ({ line, message: `${message} [${id}]` })));
  const verdict = { ...emptyVerdict(), errors: placed(played.errors),
    warnings: placed(played.notes), notes: placed(kafkaNotes) };
  const [firstError] = verdict.errors;
  if (firstError) {
    const isNew = isInherited && await isTrue(context, played.command, { ...part, earlier: [] });
    if (isNew) firstError.message += `\n  ${AS_NEW}`;
    return verdict;
  }
  if (!isReached(part, played)) return refused(t("quote.error.other-quote"));

  const { mismatches } = matchPart(part, played);
  if (mismatches.length === 0) return verdict;
  const printed = printedBy(part, played);
  const edits = mismatches.flatMap((each) => editFor(page, block, part, printed, each) ?? []);
  // Nothing else shows an author who has repeated `run` that the commands above have not run.
  if (edits[0] && before && !isInherited) edits[0].summary += "\n  Its tag starts a new scenario.";
  const earlier = isInherited ? [] : before && scriptOf(before);
  const advice = mismatches.some(isWrong) ? await adviceFor(context, part, played, earlier) : "";
  return { ...verdict, mismatches, advice,
    edits: edits.length === mismatches.length ? edits : [] };
}

/** @type {(page: Page, quote: PageQuote, remark: Remark) => number} */
function offsetOf({ text }, { tag, block }, { entry, command }) {
  if (entry) return block?.lines[entry.start]?.start ?? tag.start;
  const setup = tag.places.setup ?? tag.start;
  return Math.max(setup, text.slice(0, tag.inside).indexOf(command, setup));
}

/**
 * @param {Page} page
 * @param {CodeBlock} block
 * @param {ScenarioPart} part
 * @param {string[][]} printed by each of its commands
 * @param {Mismatch} mismatch
 * @returns {QuoteEdit | null}
 */
function editFor(page, block, { entries }, printed, mismatch) {
  const index = entries.findLastIndex(({ start }) => start < mismatch.line);
  const command = entries[index]?.command ?? "";
  return mismatch.kind === "no-lines"
    ? linesEdit(page, block, mismatch.line, command, printed[index]?.slice(1) ?? [])
    : numberEdit(page, block, mismatch, command);
}

/**
 * Says how another tag would make a stale quote true, or returns "".
 * @param {Context} context
 * @param {ScenarioPart} part
 * @param {QuotedScenario} played
 * @param {string[] | null} earlier what would run before it, with or without its run attribute
 */
async function adviceFor(context, part, { command, lang }, earlier) {
  const flag = `--lang ${lang === "en" ? "th" : "en"}`;
  if (await isTrue(context, `klog play ${flag}`, part)) return `The quote is true with ${flag}.`;
  if (!earlier || !await isTrue(context, command, { ...part, earlier })) return "";
  return earlier.length === 0 ? AS_NEW
    : 'The quote is true if it continues the scenario above: remove its run="…" or its "$ " line.';
}

/** @type {(context: Context, line: string, part: ScenarioPart) => Promise<boolean>} */
async function isTrue({ engine }, line, part) {
  const played = await callPlayQuote(engine, line, scriptOf(part).join("\n"));
  return played.errors.length === 0 && !matchPart(part, played).mismatches.some(isWrong);
}
