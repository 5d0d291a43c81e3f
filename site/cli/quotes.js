// Judges each <klog-quote> of a page, with the element's own code.

import { isKlogError } from "../runtime/error.js";
import { showInvisibles } from "../ui/compare.js";
import { translator } from "../ui/i18n.js";
import { commandOf, runCommand } from "../ui/quote/command.js";
import { matchQuote } from "../ui/quote/match.js";
import { readSource } from "../ui/quote/source.js";
import { mismatchNote } from "../ui/quote/verdict.js";
import { whyUnknown } from "./elements.js";
import { markupErrors, unclosed } from "./markup.js";
import { lineAt } from "./page.js";
import { QuoteBlocks } from "./quote-blocks.js";

/** @import { Mismatch } from "../ui/quote/match.js" */
/** @import { Source } from "../ui/quote/source.js" */
/** @import { Context, Page } from "./check.js" */
/** @import { CodeBlock } from "./code-blocks.js" */
/** @import { Node } from "./html.js" */
/** @import { Lessons } from "./page.js" */

/**
 * What the check knows about a quote: why it cannot judge it, the author's mistake, or a verdict.
 * @typedef {{ unknown: string } | { error: string } | Judged} Finding
 */
/** @typedef {{ block: CodeBlock, mismatches: Mismatch[] }} Judged */

const t = translator("en");

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Lessons} lessons
 */
export async function checkQuotes(context, page, lessons) {
  const { report } = context;
  const at = (/** @type {number} */ offset) =>
    ({ file: page.file, line: lineAt(page.text, offset) });
  report.isLenient = false; // no released version has let a quote pass
  for (const [quote, finding] of await judgeQuotes(context, page, lessons)) {
    for (const { offset, message } of [...unclosed(quote, page.format), ...markupErrors(quote)]) {
      report.error(at(offset), message);
    }
    if ("unknown" in finding) {
      report.warn(at(quote.start), `not checked, because ${finding.unknown}: check the built page`);
      continue;
    }
    report.checked.quote++;
    if ("error" in finding) {
      report.error(at(quote.start), finding.error);
    } else if (finding.mismatches[0]) {
      const line = lineInPage(page, finding.block, finding.mismatches[0].line);
      report.error({ file: page.file, line }, staleMessage(context, finding));
    }
  }
}

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Lessons} lessons
 * @returns {Promise<Map<Node, Finding>>}
 */
export async function judgeQuotes(context, page, lessons) {
  const findings = new Map();
  if (lessons.quotes.length === 0) return findings;
  const blocks = new QuoteBlocks(page, lessons);
  /** @type {string[] | null} the commands of the previous quote; null if they are unknown */
  let previous = [];
  for (const quote of lessons.quotes) {
    const { source, block, unknown } = readQuote(blocks, quote, previous);
    previous = unknown && source.commands.length === 0 ? null : source.commands;
    findings.set(quote, unknown ? { unknown } : await judgeSource(context, source, block));
  }
  return findings;
}

/**
 * @param {QuoteBlocks} blocks
 * @param {Node} quote
 * @param {string[] | null} previous
 * @returns {{ source: Source, block: CodeBlock | null, unknown: string }}
 */
function readQuote(blocks, quote, previous) {
  let unknown = whyUnknown(quote);
  /** @type {CodeBlock | null} */
  let block = null;
  const readBlock = () => {
    block = blocks.blockOf(t, quote);
    if (!block) unknown ||= "a template makes its block";
    return block?.text ?? "";
  };
  const inherited = () => {
    if (!previous) unknown ||= "a template has the previous quote's command";
    return unknown ? [] : previous ?? [];
  };
  const source = readSource(t, unknown ? null : quote.props.run ?? null, readBlock, inherited);
  return { source, block, unknown };
}

/**
 * @param {Context} context
 * @param {Source} source
 * @param {CodeBlock | null} block
 * @returns {Promise<Finding>}
 */
async function judgeSource({ engine, runs }, { commands, pieces, error }, block) {
  try {
    if (error || !block) throw error;
    const command = await commandOf(t, engine, commands);
    const run = runs.get(command) ?? await runCommand(engine, commands[0] ?? "");
    runs.set(command, run);
    return { block, mismatches: matchQuote(pieces, run.lines).mismatches };
  } catch (thrown) {
    if (!isKlogError(thrown)) throw thrown;
    return { error: /** @type {Error} */ (thrown).message };
  }
}

/**
 * Returns the page's line for a line of a block. A highlighter may have put all of them on one.
 * @type {(page: Page, block: CodeBlock, line: number) => number}
 */
export const lineInPage = ({ text }, { span }, line) =>
  Math.min(lineAt(text, span.start) + line - 1, lineAt(text, span.end));

/**
 * Reports whether --update can repair a stale quote as a whole. After an author's slip, the lines
 * of the place would replace a gap, a command or a true line.
 * @param {Judged} quote
 */
export const isRepairable = ({ block, mismatches }) =>
  block.encode !== null && mismatches.every(({ kind, slip }) => kind === "changed" && !slip);

/** @type {(context: Context, quote: Judged) => string} */
function staleMessage({ updates }, quote) {
  const details = quote.mismatches.flatMap((mismatch) => {
    const { quoted, printed } = mismatch;
    return [`quoted:  ${showInvisibles(quoted)}`,
      printed === null ? "" : `printed: ${showInvisibles(printed)}`, mismatchNote(t, mismatch)];
  });
  const remedy = isRepairable(quote) && !updates ? "correct it, or check with --update"
    : "correct it by hand";
  return [`the quote is stale: ${remedy}`, ...details.filter(Boolean)].join("\n  ");
}
