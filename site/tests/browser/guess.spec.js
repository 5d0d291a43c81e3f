// Guesses, in the course and in an author's lesson.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { text } from "../support/messages.js";
import { openLesson } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";
import { clearProgress } from "../support/progress-menu.js";
import { gate } from "../support/server.js";

function guessOn(page) {
  const guide = guideOf(page, "golden-same-key");
  return { ...guide, question: guide.list.getByRole("group"),
    verdict: guide.list.locator(".guess-verdict").last(),
    answer: page.locator(".answer > p").first() };
}

async function open({ page, site }) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/09-partitions.html`);
  return guessOn(page);
}

test("a chapter's guess works with each input, and on paper @ci", async ({ page, site }) => {
  const desktop = page.viewportSize();

  await test.step("a guess made while the engine loads plays only its own step", async () => {
    const wasm = gate();
    site.spoil(/\.wasm/, wasm.hold);
    await open({ page, site });
    const { element, steps, list, hasStatuses } = guideOf(page, "golden-key-moves");
    await hasStatuses(/^next/);
    await steps.nth(2).dispatchEvent("click"); // far below the window, so nothing has preloaded
    await list.getByRole("button", { name: "P0" }).click();
    await element.evaluate((host) => host.addEventListener("klog-result", () => {
      host.dataset.results = `${host.dataset.results ?? ""}x`;
    }));
    wasm.letGo();
    await expect(element).toHaveAttribute("data-results", "xx");
    await hasStatuses("done done done next");
  });

  await test.step("a guess by keyboard plays, says why, and is kept until cleared", async () => {
    const { element, steps, question, verdict, answer, hasStatuses } = guessOn(page);
    await steps.nth(2).press("Enter");
    await hasStatuses("done done next later");
    await expect(question).toHaveAccessibleName(/^Which partition/);
    await expect(verdict).toBeHidden();
    await expect(answer).toBeHidden();
    for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
    await hasStatuses("done done done next");
    await expect(steps.nth(2)).toBeFocused();
    await expect(question).toBeHidden();
    await expect(element.locator(".sentence p"))
      .toContainText(text("en", "lesson.wrong", { answer: "P0" }));
    await expect(element.locator("[data-key-event]").first()).toBeVisible();
    await expect(answer).toBeVisible();

    await page.reload();
    await steps.nth(2).click();
    await hasStatuses("done done done next");
    await expect(verdict).toHaveText(text("en", "guide.other", { said: "P1", answer: "P0" }));
    await expect(verdict).toBeVisible();
    await clearProgress(page);
    await expect(verdict).toBeHidden();
    await expect(answer).toBeHidden();
  });

  await test.step("on a phone, a question that opens below the window comes into view",
    async () => {
      await page.goto("about:blank"); // a reload would keep the scroll position
      await page.setViewportSize({ width: 390, height: 844 });
      const { element, steps, question } = await open({ page, site });
      await steps.nth(1).click();
      await expect(question).toBeInViewport({ ratio: 1 });
      await expect(element.locator(".sentence")).toBeInViewport();
    });

  await test.step("a guess can be pressed on the stage", async () => {
    await page.setViewportSize(desktop);
    const { element, steps, sentence } = guessOn(page);
    await steps.nth(2).click();
    await element.locator("button.target").first().click();
    await expect(sentence).toContainText(text("en", "lesson.right"));
    await expect(element.locator("[data-said]")).toBeVisible();
    await expect(steps.nth(2)).toBeFocused();
  });

  await test.step("paper has the question, its answer and the explanation", async () => {
    await page.evaluate(() => localStorage.clear());
    const { question, verdict, answer, hasStatuses } = await open({ page, site });
    await hasStatuses(/^next/);
    await usePrintStyles(page);
    for (const part of [question, verdict, answer]) await expect(part).toBeVisible();
  });
});

test("an author's guess hides its answer until it is made @ci", async ({ page, site }) => {
  await test.step("it can be skipped, and is remembered once it is made", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { element } = await openLesson({ page, site }, `
      <klog-playground setup="send tea --drop ack">
        <p slot="step" data-run="resend" data-key-event="fsync"><b>Retry</b>
          <span slot="question">How <b>many</b>?</span> <span slot="choice">One</span>
          <span slot="choice" data-expect="expect log=tea,tea">Two</span> It looks new.</p>
      </klog-playground>`);
    const note = element.locator(".guide-note").filter({ visible: true });
    await element.getByRole("button", { name: "Skip" }).click();
    await expect(note).toHaveText("The answer: Two. It looks new.");
    await expect(element.locator(".sentence p")).toContainText("fsync");
    await page.reload();
    await element.getByRole("button", { name: "One", exact: true }).click();
    await page.reload();
    await expect(note).toHaveText(/^How many\?.*You said “One”. The answer: Two.\s+It looks/);
    await element.getByRole("button", { name: "Guess again" }).click();
    await expect(element.getByRole("group", { name: "How many?" })).toBeVisible();
    await expect(note).toHaveCount(0);
  });

  await test.step("paper has no later step's words, and no transcript, before the guess",
    async () => {
      await page.evaluate(() => localStorage.clear());
      const { element } = await openLesson({ page, site }, `
        <klog-playground setup="send tea --drop ack" loading="eager" views="picture transcript">
          <p slot="step" data-run="resend"><b>Retry</b>
            <span slot="question">How many?</span> <span slot="choice">One</span>
            <span slot="choice" data-expect="expect log=tea,tea">Two</span> It looks new.</p>
          <p slot="step" data-run="fetch 0"><b>Fetch</b> Both teas.</p>
        </klog-playground>`);
      await expect(element.locator(".canvas")).toBeVisible();
      const spoilers = [element.locator(".guide-note").last(), element.locator(".card.paper")];
      await usePrintStyles(page);
      for (const spoiler of spoilers) await expect(spoiler).toBeHidden();
      await page.emulateMedia({ media: "screen" });
      await element.getByRole("button", { name: "Two" }).click();
      await usePrintStyles(page);
      for (const spoiler of spoilers) await expect(spoiler).toBeVisible({ timeout: 20_000 });
    });
});
