// The slider that ends a guide, in an author's lesson and in the course.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { pattern, text } from "../support/messages.js";
import { openLesson } from "../support/playground.js";
import { gate } from "../support/server.js";
import { SLIDER_LESSON } from "../support/slider.js";

const UNLOCK = { name: text("en", "slider.unlock") };

async function open({ page, site }, lesson = SLIDER_LESSON) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const playground = await openLesson({ page, site }, lesson);
  return { ...playground, slider: page.getByRole("slider", { name: "Tea" }),
    note: page.locator(".slider-note") };
}

test("a slider works in an author's lesson @ci", async ({ page, site }) => {
  await test.step("it moves while the engine loads, and its last value is shown", async () => {
    const wasm = gate();
    site.spoil(/\.wasm/, wasm.hold);
    const { slider, note } = await open({ page, site });
    await page.getByRole("button", UNLOCK).click();
    await expect(slider).toBeFocused();
    await slider.press("End");
    await slider.press("Home");
    await expect(page.locator(".slider-hint")).toHaveText(text("en", "guide.loading"));
    wasm.letGo();
    await expect(note).toHaveText("The log has one record.");
  });

  await test.step("it waits for the guess, keeps the saved script, and gives way to a step",
    async () => {
      await page.evaluate(() => localStorage.clear());
      const { slider, note, cells } = await open({ page, site });
      const storage = () => page.evaluate(() => JSON.stringify(localStorage));
      await expect(slider).toBeDisabled();
      await page.getByRole("button", { name: "Zero" }).click();
      await page.getByRole("button", { name: "Send", exact: true }).click();
      await expect.poll(storage).toContain("send tea");
      const saved = await storage();

      await slider.press("ArrowRight");
      await expect(slider).toHaveAttribute("aria-valuetext", "3 cups");
      await expect(note).toHaveText("The log has 3 records.");
      await expect(cells).toHaveCount(3);
      expect(await storage()).toBe(saved);

      await page.getByRole("button", { name: /^1? ?Order/ }).click();
      await expect(slider).toHaveAttribute("aria-valuetext", "2 cups");
      await expect(note).toBeEmpty();
      await expect(cells).toHaveCount(1);
    });

  await test.step("the element explains a mistake in its slider", async () => {
    await page.evaluate(() => localStorage.clear());
    await open({ page, site }, SLIDER_LESSON.replace("1..3 8", "1-8"));
    await expect(page.getByRole("alert")).toContainText('data-values="1-8"');
  });

  await test.step("it is the last step of a slide, and paper lists its notes", async () => {
    await page.evaluate(() => localStorage.clear());
    const lesson = SLIDER_LESSON.replace("setup=", 'present loading="eager" setup=');
    const { slider, note } = await open({ page, site }, lesson);
    const next = page.getByRole("button", { name: text("en", "player.next-step") });
    for (let presses = 0; presses < 3; presses++) await next.click();
    await expect(next).toBeDisabled();
    await slider.press("End");
    await expect(note).toHaveText("The log has 8 records.");
    await page.keyboard.press("PageUp");
    await expect(slider).toBeHidden();
    await page.emulateMedia({ media: "print" });
    await expect(page.getByText("2–8 cups: The log has 2–8 records.")).toBeVisible();
  });
});

test("in a chapter, Run checks a slider's value until a step plays @ci", async ({ page, site }) => {
  await page.goto(`${site.url}en/13-failures.html`);
  const id = await page.locator("ol:has(.guide-slider)").first().getAttribute("data-player");
  const { element, list, steps, status, play } = guideOf(page, id);
  const slider = list.locator("[type=range]");
  const start = await slider.inputValue();
  await expect(steps).toHaveCount(3);
  await play(2);
  await expect(slider).toBeVisible();
  await slider.press("End");
  await expect(element).toHaveJSProperty("state", "same");
  await expect(element.locator(".sentence .caption").first()).toContainText("18 seconds");
  await element.getByRole("button", { name: "Run", exact: true }).click();
  await expect(status).toHaveText(pattern("en", "play.same"));
  await expect(slider).not.toHaveValue(start);
  await steps.last().click();
  await expect(slider).toHaveValue(start);
});
