// kaen-log check --update: corrects the numbers in a page's stale quotes, and fills empty ones.

import { showInvisibles } from "../ui/compare.js";
import { reasonOf } from "./files.js";
import { lineAt } from "./page.js";
import { oneLine } from "./quote-verdicts.js";
import { judgePage } from "./quotes.js";
import { rewriteFile } from "./rewrite.js";

/** @import { Context, Page } from "./check.js" */
/** @import { Lessons } from "./page.js" */

/**
 * Lists what it changes. The check that follows reports each quote that is still stale.
 * @param {Context} context
 * @param {{ page: Page, lessons: Lessons }} source
 */
export async function updateQuotes(context, { page, lessons }) {
  const { file, text } = page;
  if (lessons.quotes.length === 0) return;
  const { verdicts } = await judgePage(context, page, lessons);
  const edits = [...verdicts.values()].flatMap((verdict) => verdict.edits);
  if (edits.length === 0) return;
  try {
    rewriteFile(file, text, edits);
  } catch (error) {
    context.report.error({ file, line: 1 }, `cannot be updated: ${reasonOf(error)}`);
    return;
  }
  for (const [{ source }, { edits, mismatches }] of verdicts) {
    const command = oneLine(source.commands[0] ?? "");
    for (const [i, { start }] of edits.entries()) {
      const mismatch = mismatches[i];
      const change = !mismatch ? `filled with the output of ${command}`
        : `updated from ${command}\n  was: ${showInvisibles(mismatch.quoted)}\n` +
          `  now: ${showInvisibles(mismatch.printed ?? "")}`;
      process.stdout.write(`${file}:${lineAt(text, start)}: ${change}\n`);
    }
  }
}
