// Measurements of one page in Chromium. Times are taken inside the page, in milliseconds.

import { readFileSync } from "node:fs";

/** @import { Browser, Locator, Page } from "@playwright/test" */

/**
 * Clicks a button, and times it until the nearest status line shows a result.
 * @param {Locator} button
 * @returns {Promise<number>}
 */
export function timeClick(button) {
  return button.evaluate((target) => new Promise((resolve, reject) => {
    const root = /** @type {ParentNode & Node} */ (target.getRootNode());
    const start = performance.now();
    new MutationObserver((_, observer) => {
      const status = (target.closest("[part=sweep]") ?? root).querySelector("[data-state][part]");
      const state = status?.getAttribute("data-state") ?? "";
      if (state === "failed") reject(new Error(status?.textContent ?? ""));
      if (state !== "same" && state !== "own") return;
      observer.disconnect();
      resolve(performance.now() - start);
    }).observe(root, { childList: true, attributes: true, subtree: true });
    /** @type {HTMLElement} */ (target).click();
  }));
}

/**
 * Opens a page in a profile without a cache.
 * @template T
 * @param {Browser} browser
 * @param {string} url
 * @param {(page: Page) => Promise<T>} use
 * @param {boolean} [saveData] as the browser's Save-Data setting, which stops early loading
 */
export async function withColdPage(browser, url, use, saveData = false) {
  const context = await browser.newContext();
  const page = await context.newPage();
  if (saveData) {
    await page.addInitScript(() =>
      Object.defineProperty(navigator, "connection", { value: { saveData: true } }));
  }
  await page.goto(url, { waitUntil: "networkidle" });
  const result = await use(page);
  await context.close();
  return result;
}

/**
 * Scrolls an element into view, and waits until that has loaded the engine.
 * @param {Locator} element
 */
export async function scrollTo(element) {
  await element.scrollIntoViewIfNeeded();
  await element.page().waitForTimeout(1500);
}

/**
 * Returns the longest main thread task during and just after an action that clicks.
 * @param {Browser} browser
 * @param {Page} page
 * @param {() => Promise<unknown>} action
 */
export async function longestTask(browser, page, action) {
  await browser.startTracing(page, { categories: ["devtools.timeline",
    "disabled-by-default-devtools.timeline", "toplevel"] });
  await action();
  await page.waitForTimeout(300);
  /** @typedef {{ name: string, ph: string, pid: number, tid: number, ts: number, dur?: number,
   *   args?: { data?: { type?: string } } }} Event */
  const { traceEvents } = /** @type {{ traceEvents: Event[] }} */ (
    JSON.parse((await browser.stopTracing()).toString()));
  const click = traceEvents.find(({ name, args }) =>
    name === "EventDispatch" && args?.data?.type === "click");
  if (!click) throw new Error("the trace has no click");
  const tasks = traceEvents.filter(({ name, ph, pid, tid, ts }) => ph === "X"
    && /RunTask$/.test(name) && pid === click.pid && tid === click.tid && ts >= click.ts - 1e5);
  if (tasks.length === 0) throw new Error("the trace has no task");
  return Math.max(...tasks.map(({ dur = 0 }) => dur / 1000));
}

/**
 * Returns the peak resident memory of the largest renderer process, in MiB. Linux only.
 * @param {Browser} browser
 */
export async function peakMemory(browser) {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return Math.max(...processInfo.filter(({ type }) => type === "renderer").map(({ id }) =>
    Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1]) / 1024));
}
