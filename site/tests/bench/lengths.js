// How far a reader scrolls in the lessons.

import { readFileSync } from "node:fs";

import { allOrFirst } from "./scale.js";

/** @import { Browser } from "@playwright/test" */

const PAGES = new URL("../../content/pages.json", import.meta.url);
/** @type {string[]} */
export const lessons = allOrFirst(JSON.parse(readFileSync(PAGES, "utf8"))
  .flatMap((/** @type {{ lessons?: string[] }} */ entry) => entry.lessons ?? []));

/**
 * Returns the height of each Thai lesson, once its players are drawn.
 * @param {Browser} browser
 * @param {string} url of the site
 * @param {{ width: number, height: number }} viewport
 */
export async function lessonHeights(browser, url, viewport) {
  const page = await browser.newPage({ viewport });
  const heights = [];
  for (const name of lessons) {
    await page.goto(`${url}${name}.html`, { waitUntil: "networkidle" });
    // A stage is replaced when the cluster view arrives, but the box around it stays.
    for (const box of await page.locator("main > .part .player-box").all()) {
      await box.scrollIntoViewIfNeeded();
      await box.locator(".canvas, [part=batch]").first().waitFor();
    }
    heights.push(await page.evaluate(() => document.documentElement.scrollHeight));
  }
  await page.close();
  return heights;
}
