// Reports on each <klog-quote> of a page, and on the blocks that should have one.

import { showInvisibles } from "../../../ui/base/compare.js";
import { translator } from "../../../ui/base/i18n.js";
import { isOfScenario } from "../../../ui/quote/source.js";
import { isCutShort } from "../../../ui/quote/transcript.js";
import { mismatchNote } from "../../../ui/quote/verdict.js";
import { lineAt } from "../../read/page.js";
import { QuoteBlocks } from "./quote-blocks.js";
import { readQuotes } from "./quote-tags.js";
import { judgeDemo, runValid } from "./quote-verdicts.js";
import { judgeScenario, playScenarios } from "./scenario-verdicts.js";
import { untaggedBlocks } from "./untagged-blocks.js";

/** @import { Context, Page } from "../check.js" */
/** @import { Lessons } from "../../read/page.js" */
/** @import { PageQuote } from "./quote-tags.js" */
/** @import { Verdict } from "./quote-verdicts.js" */

/** A page without these has no quote, and no block that shows a demo's command. */
const MAY_QUOTE = /klog-quote|-demo/i;

const t = translator("en");

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Lessons} lessons
 */
export async function checkQuotes(context, page, lessons) {
  if (!MAY_QUOTE.test(page.text)) return;
  const { report } = context;
  const at = (/** @type {number} */ offset) =>
    ({ file: page.file, line: lineAt(page.text, offset) });
  const { quotes, untagged, verdicts } = await judgePage(context, page, lessons);
  for (const quote of quotes) {
    const { tag, tagErrors, block, unread } = quote;
    for (const { offset, message } of tagErrors) report.error(at(offset), message);
    const verdict = verdicts.get(quote);
    if (!verdict) {
      report.warn(at(tag.start), `not checked, because ${unread}`);
      continue;
    }
    report.checked.quote++;
    const { errors, warnings, notes, mismatches: [first], edits } = verdict;
    const remedy = edits.length > 0 && !context.updates ? ": check with --update to fill it" : "";
    for (const { offset, message } of errors) report.error(at(offset), message + remedy);
    for (const { offset, message } of warnings) report.warn(at(offset), message);
    for (const { offset, message } of notes) report.note(at(offset), message);
    if (first) {
      const line = block?.lines[first.line - 1] ?? tag;
      report.error(at(line.start), staleMessage(context, quote, verdict));
    }
  }
  for (const { offset, message } of untagged) report.warn(at(offset), message);
}

/**
 * Reads and judges a page's quotes. One that cannot be read has no verdict.
 * @param {Context} context
 * @param {Page} page
 * @param {Lessons} lessons
 */
export async function judgePage(context, page, lessons) {
  const blocks = new QuoteBlocks(page, lessons);
  const quotes = readQuotes(page, lessons, blocks);
  const ofDemos = quotes.filter(({ source }) => !isOfScenario(source));
  const runs = await runValid(context, ofDemos.flatMap(({ source }) => source.commands));
  const scenarios = await playScenarios(context, quotes);
  const untagged = await untaggedBlocks(context, { lessons, blocks, quotes, runs, scenarios });
  /** @type {Map<PageQuote, Verdict>} */
  const verdicts = new Map();
  for (const quote of ofDemos) {
    if (!quote.unread) verdicts.set(quote, await judgeDemo(context, page, quote, runs));
  }
  const skipped = untagged.filter(({ hasCommands }) => hasCommands).map(({ offset }) => offset);
  for (const scenario of scenarios) {
    for (const [quote, verdict] of await judgeScenario(context, page, scenario, skipped)) {
      verdicts.set(quote, verdict);
    }
  }
  return { quotes, untagged, verdicts };
}

/** @type {(context: Context, quote: PageQuote, verdict: Verdict) => string} */
function staleMessage({ updates }, { source }, { mismatches, advice, edits }) {
  const canUpdate = edits.length > 0 && !updates;
  if (canUpdate && mismatches.every(({ kind }) => kind === "no-lines")) {
    return "this command has no output under it: check with --update to fill it in";
  }
  const details = mismatches.flatMap((mismatch) => {
    const { quoted, printed } = mismatch;
    return [isCutShort(mismatch) ? "" : `quoted:  ${showInvisibles(quoted)}`,
      printed === null ? "" : `printed: ${showInvisibles(printed)}`, mismatchNote(t, mismatch)];
  });
  let remedy = "correct it or its command by hand";
  if (source.part && !advice) remedy = "correct it, or delete a command's output and use --update";
  if (canUpdate) remedy = "correct it, or check with --update";
  return [`the quote is stale: ${remedy}`, ...details, advice].filter(Boolean).join("\n  ");
}
