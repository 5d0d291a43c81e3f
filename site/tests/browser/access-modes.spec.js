// Readers with settings of their own: in the dark, with colours of their own, without motion.
// Whatever the page shows can be read then, and nothing is told by motion alone.

import { expect } from "@playwright/test";

import { unfold } from "../support/chapter.js";
import { TEXT, faint } from "../support/inks.js";
import { test } from "../support/seen.js";
import { runDemos, settled, stepThrough } from "../support/use.js";

/** Opens chapter 8, and returns its first player at the start of its story. */
async function openFailover(page, site) {
  await page.goto(`${site.url}en/08-replication.html`);
  const player = page.locator("#playground-kill-leader");
  await player.getByRole("button", { name: "Run", exact: true }).click();
  await expect(player).toHaveJSProperty("state", "same");
  await player.getByRole("slider").press("End");
  await player.getByRole("slider").press("Home");
  await expect(player.getByRole("button", { name: "Play" })).toBeEnabled();
  return player;
}

for (const [name, reader] of Object.entries({
  "in the dark": { dark: true }, "in colours of the reader's own": { forced: true },
})) {
  test(`a chapter can be read ${name}`, async ({ look, site }) => {
    const page = await look(reader);
    await page.goto(`${site.url}03-produce.html`);
    await unfold(page);
    await settled(page);
    expect(await page.evaluate(faint, TEXT)).toEqual([]);
    const player = await openFailover(page, site);
    for (const event of ["11", "21", "30"]) {
      await player.getByRole("slider").fill(event);
      expect.soft(await page.evaluate(faint, TEXT), `after event ${event}`).toEqual([]);
    }
  });
}

test("with reduced motion, a message is only ever seen where it ends", async ({ look, site }) => {
  for (const still of [true, false]) {
    const page = await look({ still });
    const player = await openFailover(page, site);
    const places = await player.getByRole("button", { name: "Next" }).evaluate(async (next) => {
      const root = next.getRootNode();
      const seen = new Set();
      next.click();
      do {
        await new Promise(requestAnimationFrame);
        const chip = root.querySelector(".scene [data-message] [data-chip]");
        if (chip) seen.add(chip.getBoundingClientRect().x);
      } while (root.querySelector(".transport").textContent.includes("Pause"));
      return seen.size;
    });
    if (still) expect(places).toBe(1);
    else expect(places).toBeGreaterThan(1);
  }
});

test("with reduced motion, nothing else is animated either", async ({ look, site }) => {
  const page = await look({ still: true });
  await page.goto(`${site.url}03-produce.html`);
  await unfold(page);
  await page.evaluate(() => {
    // These events do not leave a shadow root.
    const roots = [...document.querySelectorAll("*")].flatMap(({ shadowRoot }) => shadowRoot ?? []);
    for (const root of [document, ...roots]) {
      for (const kind of ["animationstart", "transitionrun"]) {
        root.addEventListener(kind, () => void (document.body.dataset.moved = kind), true);
      }
    }
  });
  await runDemos(page, "th");
  await stepThrough(page);
  await expect(page.locator("body")).not.toHaveAttribute("data-moved");
});
