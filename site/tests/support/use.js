// A reader who uses everything on a page: demos, questions, pictures, guides and playgrounds.

import { expect } from "@playwright/test";

import { unfold } from "./chapter.js";
import { demoCardsOn } from "./demo-cards.js";
import { demoOf, identical } from "./fixture.js";
import { useGuides } from "./guide.js";
import { pattern, text } from "./messages.js";
import { usePlaygrounds } from "./playground.js";

/** @import { Locator, Page } from "@playwright/test" */
/** @import { Lang } from "./fixture.js" */

/**
 * @param {Locator} all
 * @param {(one: Locator) => Promise<void>} act
 */
async function forEach(all, act) {
  for (const one of await all.all()) await act(one);
}

/**
 * Runs each demo of the page, expects the verdict "identical", and opens one demo's tabs.
 * @param {Page} page
 * @param {Lang} lang
 */
export async function runDemos(page, lang) {
  await unfold(page);
  const { cards, runAll } = demoCardsOn(page, lang);
  if (await cards.count() > 0) return runAll();
  await forEach(page.locator("klog-demo"), async (element) => {
    const { run, status } = demoOf(element, lang);
    await run.click();
    await expect(status).toHaveText(identical(lang));
  });
  const whole = page.locator("klog-demo:not([section])").first();
  if (await whole.count() > 0) await openTabs(demoOf(whole, lang), lang);
}

/**
 * Opens a demo's Watch and Files, whose code comes later than its output.
 * @param {ReturnType<typeof demoOf>} demo
 * @param {Lang} lang
 */
async function openTabs({ element, tab }, lang) {
  await tab("watch").click();
  await expect(element.locator("[part=picture] svg").first()).toBeVisible();
  await tab("files").click();
  await expect(element.getByRole("tabpanel")).toContainText(pattern(lang, "files.intact"));
  await tab("output").click();
}

/**
 * Answers every question once.
 * @param {Page} page
 * @param {Lang} lang
 */
export async function answerAll(page, lang) {
  await forEach(page.locator("section.quiz"), async (quiz) => {
    const check = quiz.getByRole("button", { name: text(lang, "quiz.check") });
    await quiz.getByRole("radio").last().press("Space");
    await check.press("Enter");
    await expect(quiz.getByRole("status")).toHaveText(
      new RegExp(`^(${text(lang, "quiz.right")}|${text(lang, "quiz.wrong")}).{8}`, "s"));
  });
  await forEach(page.locator("section.predict"), async (predict) => {
    await predict.getByRole("textbox").fill("987654321");
    await predict.getByRole("button", { name: text(lang, "predict.run"), exact: true }).click();
    await expect(predict.getByRole("status")).toHaveText(pattern(lang, "predict.wrong"));
  });
}

/**
 * Goes through every picture, from its first step to its last.
 * @param {Page} page
 */
export async function stepThrough(page) {
  await forEach(page.locator("figure[data-picture]"), async (picture) => {
    const [, , next] = await picture.getByRole("button").all();
    const steps = await picture.locator(".picture-steps li").count();
    await next?.focus();
    for (let step = 1; step < steps; step++) await page.keyboard.press("Enter");
    await expect(next ?? picture).toHaveAttribute("aria-disabled", "true");
  });
}

/**
 * Waits until nothing is on its way from one look to another.
 * @param {Page} page
 */
export async function settled(page) {
  await page.evaluate(() =>
    Promise.allSettled([document, ...[...document.querySelectorAll("*")]
      .flatMap(({ shadowRoot }) => shadowRoot ?? [])]
      .flatMap((root) => root.getAnimations())
      .filter(({ playState }) => playState === "running").map(({ finished }) => finished)));
}

/**
 * Uses everything.
 * @param {Page} page
 * @param {Lang} lang
 */
export async function useAll(page, lang) {
  await runDemos(page, lang);
  await answerAll(page, lang);
  await stepThrough(page);
  await useGuides(page, lang);
  await usePlaygrounds(page, lang);
  await askAPI(page);
}

/**
 * Sends a request where the page has a form for one; on a disk it has none.
 * @param {Page} page
 */
async function askAPI(page) {
  const region = page.locator("section.http");
  if (await region.locator("button.primary").count() === 0) return;
  await region.locator("button.primary").click();
  await expect(region.getByRole("status")).toContainText("200");
}
