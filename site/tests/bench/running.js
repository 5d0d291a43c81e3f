// Measurements of the running cluster on the playground page, at 10 records a second.

import { lateFrames } from "./motion.js";

/** @import { Page } from "@playwright/test" */

const CLUSTER = `config mode=kafka replicas=3 partitions=3 min.insync.replicas=2
producer till
consumer kitchen1 --group cooks --rate 10/s auto.offset.reset=earliest
consumer kitchen2 --group cooks --rate 10/s auto.offset.reset=earliest
load 10/s
`;
/** No whole number of ticks, so that presses fall on all parts of one. */
const BETWEEN_PRESSES_MS = 1130;
const REPLAY_LIMIT_MS = 300_000;

/**
 * @param {Page} page
 * @param {number} minutes that the cluster has run
 */
export async function clusterAfter(page, minutes) {
  const playground = page.locator("klog-playground");
  const script = `${CLUSTER}wait ${minutes}m\n`;
  await playground.evaluate((element) => element.setAttribute("timeout", "0"));
  await playground.getByRole("textbox", { name: "Script", exact: true }).fill(script);
  await page.waitForFunction((text) => Reflect.get(
    document.querySelector("klog-playground") ?? {}, "result")?.script === text, script,
  { timeout: REPLAY_LIMIT_MS, polling: 200 });
  return playground;
}

/** @type {(page: Page, ms: number) => Promise<number>} */
export const runningFrames = async (page, ms) =>
  (await lateFrames(await clusterAfter(page, 1), "Run", ms)).all;

/**
 * Kills and restarts a broker by turns while the cluster runs. Each press is timed until the
 * picture, whose button then offers the opposite, has been painted.
 * @param {Page} page
 * @param {number} minutes
 * @param {number} count
 */
export async function faultTimes(page, minutes, count) {
  const playground = await clusterAfter(page, minutes);
  await playground.getByRole("button", { name: "Run", exact: true }).click();
  const fault = playground.getByRole("button", { name: /^(Kill|Restart) C$/ });
  /** @type {number[]} */
  const times = [];
  while (times.length < count) {
    await page.waitForTimeout(BETWEEN_PRESSES_MS);
    times.push(await fault.evaluate((target) => new Promise((resolve) => {
      const start = performance.now();
      new MutationObserver((_, observer) => {
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start)));
      }).observe(target, { attributeFilter: ["aria-label"] });
      /** @type {HTMLElement} */ (target).click();
    })));
  }
  return times;
}
