// The lesson layout: one picture and one sentence, with the rest behind Timeline and the menu.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { openLesson } from "../support/playground.js";
import { SLIDER_LESSON } from "../support/slider.js";

async function open({ page, site }) {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/09-partitions.html`);
  const guide = guideOf(page, "golden-same-key");
  const note = (index) => guide.list.locator("> li").nth(index).locator(".guide-note").first();
  return { ...guide, note, stage: guide.element.locator("[part=picture]") };
}

test("a chapter has one picture, one sentence and a timeline @ci", async ({ page, site }) => {
  const { element, stage, steps, sentence, note, button } = await open({ page, site });
  const lanes = element.locator(".lanes svg");

  await test.step("Timeline opens under an unchanged picture, and is remembered", async () => {
    await stage.locator("svg").first().waitFor();
    const before = await stage.boundingBox();
    expect(before.height).toBeGreaterThanOrEqual(400);
    await steps.first().click();
    await expect(lanes).toHaveCount(0);
    await button("lesson.timeline").click();
    await expect(lanes).toBeVisible();
    expect(await stage.boundingBox()).toEqual(before);
    await expect(guideOf(page, "golden-key-moves").button("lesson.timeline"))
      .toHaveAttribute("aria-expanded", "true");
    await page.reload();
    await expect(lanes).toBeVisible();
  });

  await test.step("a step's note is the announced sentence, and a finished step returns to it",
    async () => {
      await button("lesson.timeline").click();
      await expect(lanes).toHaveCount(0);
      await expect(element.getByRole("group", { name: "Partitions and keys" })).toBeAttached();
      for (const index of [0, 1, 0]) {
        await steps.nth(index).click();
        await expect(sentence).toHaveText(await note(index).textContent());
        await expect(sentence).toHaveAttribute("aria-live", "polite");
        await expect(note(index)).toBeHidden(); // no sentence twice on one screen
        if (index === 1) await expect(note(0)).toBeVisible();
      }
      await expect(element.locator(".clock")).toHaveCount(0); // no time passes in this story
    });
});

test("a story in Kafka mode also ends each step on its note", async ({ page, site }) => {
  await page.goto(`${site.url}en/13-failures.html`);
  const { element, list, steps, sentence } = guideOf(page, "golden-leader-killed");
  await steps.first().click();
  const note = await list.locator(".guide-note").first().textContent();
  await expect(sentence).toHaveText(note);
  await expect(element.locator(".sentence [aria-live]")).toHaveText(note);
});

test("the first step is the first button after the header", async ({ page, site }) => {
  const { steps } = await open({ page, site });
  await steps.first().waitFor();
  await page.locator(".has-title > .words").first().getByRole("link").last().focus();
  await page.keyboard.press("Tab");
  await expect(steps.first()).toBeFocused();
});

test("the menu has the script, the tools and the picture key, by keyboard", async ({
  page, site,
}) => {
  const { element, button, script } = await open({ page, site });
  await button("lesson.menu").press("Enter");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(script).toBeInViewport();
  await button("play.tools").press("Enter");
  await expect(button("player.state")).toBeVisible();
  await expect(script).toHaveCount(0);
  await expect(element.getByRole("link", { name: "Picture key" }))
    .toHaveAttribute("href", `${site.url}en/picture-key.html`);
  expect(await violations(page, "#golden-same-key")).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(button("lesson.menu")).toBeFocused();
  await expect(button("player.state")).toHaveCount(0);
});

test("an author's lesson can have the layout @ci", async ({ page, site }) => {
  await test.step("an author chooses the layout with one attribute", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { element, sentence, button } = await openLesson({ page, site }, `
      <klog-playground layout="lesson">
        <p slot="step" data-run="send tea"><b>Order tea</b> The log has one record.</p>
      </klog-playground>`);
    await element.getByRole("button", { name: "Order tea" }).click();
    await expect(sentence).toHaveText("The log has one record.");
    await expect(element.locator(".guide-note")).toBeVisible();
    await expect(element.locator(".lanes")).toHaveCount(0);
    await element.evaluate((host) => host.toggleAttribute("timeline"));
    await expect(element.locator(".lanes svg")).toBeVisible();

    await element.evaluate((host) => host.removeAttribute("layout"));
    await expect(button("lesson.menu")).toHaveCount(0);
    await expect(sentence).toContainText("tea");
    await expect(element.locator(".guide-note").first()).toBeVisible();
  });

  await test.step("it has its transport and its slider from the start", async () => {
    await page.evaluate(() => localStorage.clear());
    await page.setViewportSize({ width: 1366, height: 768 });
    const { button } = await openLesson({ page, site },
      SLIDER_LESSON.replace("setup=", 'layout="lesson" loading="eager" setup='));
    await expect(button("player.play")).toBeEnabled();
    await expect(button("slider.unlock")).toBeVisible();
  });
});
