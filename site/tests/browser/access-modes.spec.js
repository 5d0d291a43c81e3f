// Readers with settings of their own: in the dark, with colours of their own, without motion.
// Whatever the page shows can be read then, and nothing is told by motion alone.

import { expect } from "@playwright/test";

import { TEXT, faint } from "../support/inks.js";
import { pagesWith } from "../support/pages.js";
import { usePlaygrounds } from "../support/playground.js";
import { test } from "../support/seen.js";
import { runDemos, settled } from "../support/use.js";

/** @import { Page } from "@playwright/test" */

for (const [name, reader] of Object.entries({
  "in the dark": { dark: true }, "in colours of the reader's own": { forced: true },
})) {
  test(`a chapter can be read ${name}`, async ({ look, site }) => {
    const page = await look(reader);
    await page.goto(`${site.url}03-produce.html`);
    await settled(page);
    expect(await page.evaluate(faint, TEXT)).toEqual([]);
  });
}

/**
 * Counts what moves from now on.
 * @param {Page} page
 */
async function countMotion(page) {
  await page.evaluate(() => {
    let moved = 0;
    // These events do not leave a shadow root.
    const roots = [...document.querySelectorAll("*")].flatMap(({ shadowRoot }) => shadowRoot ?? []);
    for (const root of [document, ...roots]) {
      for (const kind of ["animationstart", "transitionrun"]) {
        root.addEventListener(kind, () => {
          document.documentElement.setAttribute("data-moved", String(++moved));
        }, true);
      }
    }
  });
  return async () => Number(await page.locator("html").getAttribute("data-moved") ?? 0);
}

test("who wants no motion sees none, and others do", async ({ look, site }) => {
  const [chapter] = pagesWith('class="picture"');
  if (!chapter) return;
  for (const still of [true, false]) {
    const page = await look({ still });
    await page.goto(site.url + chapter.path);
    const moved = await countMotion(page);
    await runDemos(page, chapter.lang);
    if (!still) {
      await expect.poll(moved).toBeGreaterThan(0);
      continue;
    }
    await usePlaygrounds(page, chapter.lang);
    expect(await moved()).toBe(0);
  }
});
