// Guesses, in the course and in an author's lesson.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { text } from "../support/messages.js";
import { openLesson } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";
import { clearProgress } from "../support/progress-menu.js";
import { gate } from "../support/server.js";

async function open({ page, site }) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/09-partitions.html`);
  const guide = guideOf(page, "golden-same-key");
  return { ...guide, question: guide.list.getByRole("group"),
    verdict: guide.list.locator(".guess-verdict").last(),
    answer: page.locator(".answer > p").first() };
}

test("a guess by keyboard plays its step, says why, and is remembered until cleared @ci",
  async ({ page, site }) => {
    const { element, steps, question, verdict, answer, hasStatuses } = await open({ page, site });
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

test("a guess can be pressed on the stage", async ({ page, site }) => {
  const { element, steps, sentence } = await open({ page, site });
  await steps.nth(2).click();
  await element.locator("button.target").first().click();
  await expect(sentence).toContainText(text("en", "lesson.right"));
  await expect(element.locator("[data-said]")).toBeVisible();
  await expect(steps.nth(2)).toBeFocused();
});

test("on a phone, a question that opens below the window comes into view",
  async ({ page, site }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const { element, steps, question } = await open({ page, site });
    await steps.nth(1).click();
    await expect(question).toBeInViewport({ ratio: 1 });
    await expect(element.locator(".sentence")).toBeInViewport();
  });

test("a guess made while the engine loads plays only its own step", async ({ page, site }) => {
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

test("paper has the question, its answer and the explanation", async ({ page, site }) => {
  const { question, verdict, answer, hasStatuses } = await open({ page, site });
  await hasStatuses(/^next/);
  await usePrintStyles(page);
  for (const part of [question, verdict, answer]) await expect(part).toBeVisible();
});

test("an author's guess can be skipped, and is remembered once it is made",
  async ({ page, site }) => {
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
