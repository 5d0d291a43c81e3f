// Measurements of "Check my settings".

/** @import { Page } from "@playwright/test" */

/** One search that plays every history, and needs no remedy. As in scripts/check/bench/audit.go. */
const SETTINGS = `replication.factor=3
min.insync.replicas=2
auto.offset.reset=earliest
max.in.flight.requests.per.connection=1`;

const IDLE = ".verdicts[data-state=idle]";
const ONE_FAULT_DONE = "progress[data-faults='2']";

/** @type {(page: Page, selector: string) => Promise<unknown>} */
const appears = (page, selector) => page.waitForFunction((within) =>
  document.querySelector("klog-audit")?.shadowRoot?.querySelector(within), selector,
{ polling: 20, timeout: 300_000 });

/**
 * Times the page from a paste to all verdicts for one fault, and for two.
 * @param {Page} page
 */
export async function auditTimes(page) {
  await appears(page, IDLE);
  const start = performance.now();
  await page.locator("#paste").fill(SETTINGS);
  await appears(page, ONE_FAULT_DONE);
  const one = performance.now() - start;
  await appears(page, IDLE);
  return { one, two: performance.now() - start };
}
