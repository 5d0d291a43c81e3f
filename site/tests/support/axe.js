// axe is injected by the driver, so that a page's policy need not be loosened.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Returns what axe finds in the page as it stands. */
export async function violations(page, selector = "html") {
  await page.evaluate(axe);
  return page.evaluate(async (within) => {
    const found = await globalThis.axe.run(within, { resultTypes: ["violations"] });
    return found.violations.flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) =>
      `${id}: ${html.slice(0, 200)} ${failureSummary}`));
  }, selector);
}
