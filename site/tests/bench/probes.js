// Measurements of one page in Chromium. Times are taken inside the page, in milliseconds.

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
      const status = root.querySelector("[data-state][part]");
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
 */
export async function withColdPage(browser, url, use) {
  const context = await browser.newContext();
  const page = await context.newPage();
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
