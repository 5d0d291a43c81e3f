// kaen-log check --update: corrects the numbers in a page's stale quotes, and fills in output.

import { reasonOf } from "../../read/files.js";
import { lineAt } from "../../read/page.js";
import { onOneLine, print } from "../../terminal.js";
import { withoutInterruption } from "./overwrite.js";
import { judgePage } from "./quotes.js";
import { rewriteFile } from "./rewrite.js";

/** @import { Context, Page } from "../check.js" */
/** @import { Lessons } from "../../read/page.js" */

/**
 * Lists what it changes. The check that follows reports each quote that is still stale.
 * @param {Context} context
 * @param {{ page: Page, lessons: Lessons }} source
 */
export async function updateQuotes(context, { page, lessons }) {
  const { file, text } = page;
  if (lessons.quotes.length === 0) return;
  const { verdicts } = await judgePage(context, page, lessons);
  const edits = [...verdicts.values()].flatMap((verdict) => verdict.edits)
    .sort((a, b) => a.start - b.start);
  if (edits.length === 0) return;
  await withoutInterruption(() => {
    try {
      rewriteFile(file, text, edits);
    } catch (error) {
      context.report.error({ file, line: 1 }, `cannot be updated: ${onOneLine(reasonOf(error))}`);
      return;
    }
    for (const { start, summary } of edits) {
      print(`${onOneLine(file)}:${lineAt(text, start)}: ${summary}\n`);
    }
  });
}
