// kaen-log check --update: rewrites a page's stale quotes with the lines that are printed.

import { showInvisibles } from "../ui/compare.js";
import { reasonOf } from "./files.js";
import { isRepairable, judgeQuotes, lineInPage } from "./quotes.js";
import { rewriteFile } from "./rewrite.js";

/** @import { Context, Page } from "./check.js" */
/** @import { CodeBlock, Span } from "./code-blocks.js" */
/** @import { Lessons } from "./page.js" */

/**
 * Lists what it changes. The check that follows reports each quote that is still stale.
 * @param {Context} context
 * @param {{ page: Page, lessons: Lessons }} source
 */
export async function updateQuotes(context, { page, lessons }) {
  const { file, text } = page;
  const findings = [...(await judgeQuotes(context, page, lessons)).values()];
  const changes = findings.flatMap((finding) => "block" in finding && isRepairable(finding)
    ? finding.mismatches.map((mismatch) => ({ block: finding.block, ...mismatch })) : []);
  if (changes.length === 0) return;
  try {
    rewriteFile(file, text, changes.map(({ block, line, printed }) =>
      ({ ...spanOfLine(text, block, line), text: block.encode?.(printed ?? "") ?? "" })));
  } catch (error) {
    context.report.error({ file, line: 1 }, `cannot be updated: ${reasonOf(error)}`);
    return;
  }
  for (const { block, line, quoted, printed } of changes) {
    process.stdout.write(`${file}:${lineInPage(page, block, line)}: updated\n` +
      `  was: ${showInvisibles(quoted)}\n  now: ${showInvisibles(printed ?? "")}\n`);
  }
}

/**
 * @param {string} text of the page
 * @param {CodeBlock} block
 * @param {number} line in the block, counted from 1
 * @returns {Span} without the line's end
 */
function spanOfLine(text, { span }, line) {
  const lines = text.slice(span.start, span.end).split("\n");
  const end = span.start + lines.slice(0, line).join("\n").length;
  return { start: end - (lines[line - 1] ?? "").length, end };
}
