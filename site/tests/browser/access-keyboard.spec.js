// The keyboard alone, from the front page to the last question: whatever has the focus on the way
// is in sight and says so.

import { expect } from "@playwright/test";

import { chapterOn, unfold } from "../support/chapter.js";
import { identical, saveData, test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { resize } from "../support/resize.js";

/** @import { Locator, Page } from "@playwright/test" */

/** More than any page has between two places. */
const MOST = 400;

/**
 * Presses Tab until the wanted element has the focus.
 * @param {Page} page
 * @param {Locator} wanted
 */
async function tabTo(page, wanted, key = "Tab") {
  const target = await wanted.elementHandle();
  const faults = [];
  for (let i = 0; i < MOST; i++) {
    await page.keyboard.press(key);
    const { found, fault } = await page.evaluate((element) => {
      let focused = document.activeElement;
      focused = focused?.shadowRoot?.activeElement ?? focused;
      if (!focused || focused === document.body) return { found: false, fault: "" };
      const { left, top, right, bottom } = focused.getBoundingClientRect();
      const isInSight = right > 0 && bottom > 0
        && left < window.innerWidth && top < window.innerHeight;
      const { outlineStyle, outlineWidth } = getComputedStyle(
        focused.closest(".editor") ?? focused); // the outline includes the line numbers
      const isMarked = outlineStyle !== "none" && parseFloat(outlineWidth) > 0;
      const name = focused.outerHTML.slice(0, 100);
      const fault = isInSight ? "not marked" : "not in sight";
      return { found: focused === element,
        fault: isInSight && isMarked ? "" : `${name}: ${fault}` };
    }, target);
    if (fault) faults.push(fault);
    if (found) return expect.soft(faults).toEqual([]);
  }
  throw new Error(`Tab does not come to ${wanted}`);
}

test("the keyboard leads from the front page to the last question", async ({ page, site }) => {
  test.slow();
  await page.goto(site.url);
  const { element, button } = playgroundOf(page.locator("klog-playground").first(), "th");
  const step = page.locator("ol.guide").getByRole("button").first();
  await tabTo(page, step);
  await page.keyboard.press("Enter");
  await expect(button("player.pause")).toBeVisible();
  await expect(step).toBeFocused();
  await tabTo(page, element.getByRole("slider"));
  await page.keyboard.press("End");
  await tabTo(page, element.locator(".cell[tabindex='0']"), "Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(element.locator(".sentence mark")).toBeVisible();

  await tabTo(page, page.locator('main a[href$="03-produce.html"]').first());
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/03-produce\.html$/);
  const chapter = chapterOn(page, "th");

  await tabTo(page, page.getByRole("button", { name: text("th", "route.open-all") }));
  await page.keyboard.press("Enter");
  const { run, status } = chapter.section("offsets");
  await page.locator("klog-demo[section=offsets] [part=output]").waitFor();
  await tabTo(page, run);
  await page.keyboard.press("Enter");
  await expect(status).toHaveText(identical("th"));

  const quiz = chapter.quiz(-1);
  await tabTo(page, quiz.radios.first());
  await page.keyboard.press("Space");
  await tabTo(page, quiz.check);
  await page.keyboard.press("Enter");
  await expect(quiz.status).toHaveText(
    new RegExp(`^(${text("th", "quiz.right")}|${text("th", "quiz.wrong")})`));
});

test("a pinned player never covers what has the focus", async ({ page, site }) => {
  await saveData(page);
  await page.goto(`${site.url}en/03-produce.html`);
  await unfold(page);
  const buttons = await page.getByRole("button", { name: "Run", exact: true })
    .or(page.locator("ol.guide > li:first-child button")).all();
  expect(buttons.length).toBeGreaterThan(6);
  await page.keyboard.press("Tab");
  for (const [width, height] of [[1280, 500], [390, 700]]) {
    await resize(page, { width, height });
    for (const [i, button] of buttons.entries()) {
      await button.evaluate((target, isFromBelow) => {
        window.scrollTo(0, isFromBelow ? document.body.scrollHeight : 0);
        target.focus();
      }, i % 2 === 0);
      await expect.poll(() => button.evaluate((target) => {
        const { x, y, width: w, height: h } = target.getBoundingClientRect();
        return target.contains(target.getRootNode().elementFromPoint(x + w / 2, y + h / 2));
      }), { message: `button ${i} at ${width} px`, intervals: [20] }).toBe(true);
    }
  }
});

test("the focus stays in sight when its column grows taller than the window",
  async ({ page, site }) => {
    await page.setViewportSize({ width: 1280, height: 600 });
    await page.goto(`${site.url}en/07-idem.html`);
    await unfold(page);
    const side = page.locator(".fold:has(#exact) .exhibits");
    const code = side.getByRole("group");
    await page.keyboard.press("Tab");
    await expect(page.getByRole("link", { name: "Skip to content" })).toBeInViewport();
    await code.scrollIntoViewIfNeeded();
    await code.focus();
    await expect(code).toBeInViewport();
    await page.locator("#exact").evaluate((heading) =>
      window.scrollBy(0, heading.getBoundingClientRect().top + 150));
    await expect(code).toBeInViewport();
    await side.evaluate((grows) => grows.append("a long output ".repeat(130)));
    await expect(code).toBeInViewport();
  });
