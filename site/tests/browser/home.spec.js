// The front page and the header.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";

test.use({ reducedMotion: "reduce" });

for (const [path, width, height] of [["en/", 1366, 768], ["", 390, 844]]) {
  test(`at ${width} px the first screen doubles tea, and its switch prevents that @smoke`,
    async ({ page, site }) => {
      await page.setViewportSize({ width, height });
      await page.goto(`${site.url}${path}index.html`);
      const [player, guide] = [page.locator("#playground-retry"), page.locator("ol.guide")];
      const [retry, idempotent] = [guide.locator(".guide-step").nth(1), guide.getByRole("switch")];
      const teas = player.getByRole("button", { name: /^tea\b/ });
      const endsWith = (count) => expect(async () => {
        await player.getByRole("slider").press("End");
        await expect(teas).toHaveCount(count, { timeout: 500 });
      }).toPass();

      for (const each of [page.locator("h1"), page.locator("a.start"), retry, idempotent]) {
        await expect(each).toBeInViewport({ ratio: 1 });
      }
      await retry.click();
      await guide.locator(".guess-skip").click();
      await endsWith(2);
      await idempotent.check();
      await endsWith(1);
      await expect(teas).toBeInViewport({ ratio: 1 });
    });
}

test("the menu of pages closes on Escape and leads to the picture key", async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto(`${site.url}en/glossary.html`);
  const opener = page.getByRole("banner").locator("summary");
  const menu = page.getByRole("navigation", { name: text("en", "page.contents") });
  await opener.press("Enter");
  await menu.getByRole("link").first().press("Escape");
  await expect(menu).toBeHidden();
  await expect(opener).toBeFocused();
  await opener.click();
  await menu.getByRole("link", { name: text("en", "page.shortcut.picture-key") }).click();
  await expect(page.getByRole("region", { name: text("en", "key.records") }).locator("svg").first())
    .toBeVisible();
});

test("solving the first lesson marks the route, until progress is cleared",
  async ({ page, site }) => {
    const t = (key, values) => text("en", key, values);
    const route = page.getByRole("navigation", { name: t("page.route") });
    const flagged = (key) => route.getByRole("link", { name: t(key) });
    await page.goto(`${site.url}en/index.html`);
    await flagged("route.start").click();
    const exercise = playgroundOf(page.locator("#playground-exercise-log"));
    await exercise.element.scrollIntoViewIfNeeded();
    await exercise.press("replay", "poll", "process");
    await exercise.field("combobox", "member").selectOption("accounts");
    await exercise.press("poll", "process");

    await page.goBack();
    await expect(page.getByText(t("route.done", { done: 1, all: 15 }))).toBeVisible();
    await expect(flagged("route.solved")).toHaveAttribute("href", "primer.html");
    await expect(flagged("route.continue")).toHaveAttribute("href", "09-partitions.html");
    await expect(page.getByRole("link", { name: `${t("route.resume")} Partitions and keys` }))
      .toHaveAttribute("href", "09-partitions.html");
    await page.getByRole("button", { name: t("progress.clear") }).click();
    await expect(flagged("route.solved")).toHaveCount(0);
    await expect(flagged("route.start")).toHaveAttribute("href", "primer.html");
  });

test("on a phone an exercise shows every button, and says when it has saved work",
  async ({ page, site }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${site.url}en/05-offsets.html#playground-exercise-offsets`);
    const exercise = playgroundOf(page.locator("#playground-exercise-offsets"));
    const note = exercise.element.getByText(text("en", "play.resumed-reset"));
    await expect(exercise.button("play.consumer")).toBeVisible();
    await exercise.press("poll", "process", "consumer", "poll", "process");
    await expect(exercise.status).toContainText("(committed, then dropped) is 0");
    await expect(note).toBeHidden();
    await page.reload();
    await expect(note).toBeVisible();
    await exercise.button("play.reset").click();
    await expect(note).toBeHidden();
  });
