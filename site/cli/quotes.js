// Reports on each <klog-quote> of a page, and on the blocks that should have one.

import { showInvisibles } from "../ui/compare.js";
import { translator } from "../ui/i18n.js";
import { mismatchNote } from "../ui/quote/verdict.js";
import { lineAt } from "./page.js";
import { QuoteBlocks } from "./quote-blocks.js";
import { readQuotes } from "./quote-tags.js";
import { judgeQuote, runValid } from "./quote-verdicts.js";
import { untaggedBlocks } from "./untagged-blocks.js";

/** @import { Context, Page } from "./check.js" */
/** @import { Lessons } from "./page.js" */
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
  const { blocks, quotes, runs, verdicts } = await judgePage(context, page, lessons);
  for (const quote of quotes) {
    const { tag, tagErrors, block, unread } = quote;
    for (const { offset, message } of tagErrors) report.error(at(offset), message);
    const verdict = verdicts.get(quote);
    if (!verdict) {
      report.warn(at(tag.start), `not checked, because ${unread}`);
      continue;
    }
    report.checked.quote++;
    const { error, mismatches: [first], edits } = verdict;
    if (error) {
      const canFill = edits.length > 0 && !context.updates;
      report.error(at(tag.start), canFill ? `${error}: check with --update to fill it` : error);
    } else if (first) {
      const line = block?.lines[first.line - 1] ?? tag;
      report.error(at(line.start), staleMessage(context, verdict));
    }
  }
  for (const { offset, message } of await untaggedBlocks(context, lessons, blocks, quotes, runs)) {
    report.warn(at(offset), message);
  }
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
  const runs = await runValid(context, quotes.flatMap(({ source }) => source.commands));
  /** @type {Map<PageQuote, Verdict>} */
  const verdicts = new Map();
  for (const quote of quotes) {
    if (!quote.unread) verdicts.set(quote, await judgeQuote(context, page, quote, runs));
  }
  return { blocks, quotes, runs, verdicts };
}

/** @type {(context: Context, verdict: Verdict) => string} */
function staleMessage({ updates }, { mismatches, trueWith, edits }) {
  const details = mismatches.flatMap((mismatch) => {
    const { quoted, printed } = mismatch;
    return [`quoted:  ${showInvisibles(quoted)}`,
      printed === null ? "" : `printed: ${showInvisibles(printed)}`, mismatchNote(t, mismatch)];
  });
  const remedy = edits.length > 0 && !updates ? "correct it, or check with --update"
    : "correct it or its command by hand";
  return [`the quote is stale: ${remedy}`, ...details, trueWith].filter(Boolean).join("\n  ");
}
