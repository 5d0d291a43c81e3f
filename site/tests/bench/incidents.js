// Measurements of the incidents of On call.

import { text } from "../support/messages.js";
import { allOrFirst } from "./scale.js";

/** @import { Browser, Locator, Page } from "@playwright/test" */

/**
 * Returns the file name of each incident that a site lists.
 * @param {string} url of the site
 */
export async function incidentPages(url) {
  const list = await fetch(`${url}on-call.html`);
  const html = await list.text();
  return html.match(/on-call-[a-z-]+\.html/g) ?? [];
}

/**
 * Opens an incident with an empty cache. Returns the milliseconds from the navigation until its
 * charts show, and until the engine is ready.
 * @param {Browser} browser
 * @param {string} url
 * @returns {Promise<{ shows: number, ready: number }>}
 */
export async function firstEvidence(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(url, { waitUntil: "commit" });
  const times = await page.evaluate(async () => {
    const ready = new Promise((resolve, reject) => {
      document.addEventListener("klog-ready", () => resolve(performance.now()));
      document.addEventListener("klog-error", (event) => reject(Reflect.get(event, "detail")));
    });
    const root = () => document.querySelector("klog-playground")?.shadowRoot;
    while (!root()?.querySelector("[role=tabpanel] svg[role=img]")) {
      await new Promise(requestAnimationFrame);
    }
    return { shows: performance.now(), ready: await ready };
  });
  await page.close();
  return times;
}

/**
 * Times a replay with each choice of the English page's incident.
 * @param {Page} page
 */
export async function replayTimes(page) {
  const button = (/** @type {string} */ key) =>
    page.getByRole("button", { name: text("en", key), exact: true });
  const testFix = button("incident.test");
  await testFix.waitFor();
  const times = [];
  for (const change of allOrFirst(await page.locator(".changes select").all())) {
    const { current, values } = await change.evaluate((/** @type {HTMLSelectElement} */ menu) =>
      ({ current: menu.value, values: [...menu.options].map(({ value }) => value) }));
    for (const value of allOrFirst(values.filter((each) => each !== current))) {
      // A plain string would also match an option's label, and some labels are small numbers.
      await change.selectOption({ value });
      const { ms, isSolved } = await timeReplay(testFix);
      times.push(ms);
      if (isSolved) await button("incident.try-another").click();
    }
    await change.selectOption({ value: current });
  }
  return times;
}

/**
 * Tests a fix, and waits for the frame that shows its result. The page may refuse a selection
 * without any event, and Playwright does not limit the time of an evaluation.
 * @param {Locator} button
 */
function timeReplay(button) {
  return button.evaluate(async (/** @type {HTMLElement} */ target) => {
    const result = new Promise((resolve, reject) => {
      document.addEventListener("klog-result", (event) => resolve(Reflect.get(event, "detail")));
      document.addEventListener("klog-error", (event) => reject(Reflect.get(event, "detail")));
      setTimeout(() => reject(new Error(`${location.pathname}: no result in a minute`)), 60_000);
    });
    const start = performance.now();
    target.click();
    const { state } = await result;
    await new Promise(requestAnimationFrame);
    return { ms: performance.now() - start, isSolved: state === "solved" };
  });
}
