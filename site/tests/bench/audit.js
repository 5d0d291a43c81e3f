// Measurements of "Check my settings".

/** @import { Page } from "@playwright/test" */

/** Four problems stay open, so that every history is played. As in scripts/bench/audit.go. */
const SETTINGS = `min.insync.replicas=2
auto.offset.reset=earliest
max.in.flight.requests.per.connection=1`;

/** @type {(page: Page, selector: string) => Promise<unknown>} */
const appears = (page, selector) => page.waitForFunction((within) =>
  document.querySelector("klog-audit")?.shadowRoot?.querySelector(within), selector,
{ polling: 20, timeout: 300_000 });

/**
 * Times the page from a paste to all verdicts for one fault, and for two.
 * @param {Page} page
 */
export async function auditTimes(page) {
  await appears(page, ".problem");
  const start = performance.now();
  await page.locator("#paste").fill(SETTINGS);
  await appears(page, "[data-id=lost] .verdict");
  const one = performance.now() - start;
  await appears(page, ".verdicts[data-state=idle]");
  return { one, two: performance.now() - start };
}
