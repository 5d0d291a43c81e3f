// Multiple-choice questions, and predictions that a run checks.

import { expect } from "@playwright/test";

import { chapterOn, openChapter, unfold } from "../support/chapter.js";
import { demoOf, identical, saveData, test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { pagesWith } from "../support/pages.js";
import { pictureOf } from "../support/pictures.js";
import { gate, missing } from "../support/server.js";

const WRONG = "987654321";
const wrong = (lang) => pattern(lang, "predict.wrong", { guess: "987,654,321" });
const RIGHT = text("th", "quiz.right");
const FEEDBACK = new RegExp(`^(${RIGHT}|${text("th", "quiz.wrong")}).{8}`, "s");

/** Opens each Thai page in turn, and yields its questions of a kind: "quiz" or "predict". */
async function* allQuestions({ page, site }, kind) {
  for (const { path, lang, html } of pagesWith(`<section class="${kind}"`)) {
    if (lang !== "th") continue;
    await page.goto(site.url + path);
    await unfold(page);
    const count = html.split(`<section class="${kind}"`).length - 1;
    for (let i = 0; i < count; i++) yield chapterOn(page, lang)[kind](i);
  }
}

/** Returns a function that counts what a status line has announced since this call. */
async function countAnnouncements(status) {
  await status.evaluate((line) => {
    line.count = 0;
    new MutationObserver(() => line.textContent && line.count++)
      .observe(line, { childList: true, characterData: true, subtree: true });
  });
  return () => status.evaluate((line) => line.count);
}

// The generator checks that every question has feedback for each answer, and one right answer.
test("a question explains each answer, and has one right answer", async ({ page, site }) => {
  const chapter = await openChapter({ page, site }, "th");
  for (const kind of ["quiz", "predict"]) {
    await expect(page.getByRole("region", { name: pattern("th", `page.${kind}`) }))
      .toHaveCount(await page.locator(`section.${kind}`).count());
  }
  for (const { region, radios, check, status } of [chapter.quiz(0), chapter.quiz(1)]) {
    await expect(region.getByRole("group").first()).toHaveAccessibleName(/\S{3}/);
    const results = [];
    for (const radio of await radios.all()) {
      await radio.check();
      await expect(status).toBeEmpty();
      await check.click();
      await expect(status).toHaveText(FEEDBACK);
      results.push(await status.textContent());
    }
    expect(results.length).toBeGreaterThan(1);
    expect(results.filter((result) => result.startsWith(RIGHT))).toHaveLength(1);
  }
});

test("a chapter's question, picture and demo work @ci", async ({ page, site }) => {
  await saveData(page); // only the demo needs the engine
  const chapter = await openChapter({ page, site }, "th");

  await test.step("a question works by keyboard, and announces its result once", async () => {
    const { radios, check, status } = chapter.quiz();
    await check.press("Enter");
    await expect(status).toHaveText(text("th", "quiz.choose"));
    await expect(radios.first()).toBeFocused();
    await page.keyboard.press("Space");
    await expect(radios.first()).toBeChecked();
    await page.keyboard.press("ArrowDown");
    await expect(radios.nth(1)).toBeChecked();
    await page.keyboard.press("Tab");
    const announced = await countAnnouncements(status);
    await page.keyboard.press("Space");
    await expect(status).toHaveText(FEEDBACK);
    await expect(check).toBeFocused();
    expect(await announced()).toBe(1);
  });

  await test.step("the keyboard goes forwards and backwards through a picture", async () => {
    await page.setViewportSize({ width: 1280, height: 1100 });
    const { image, status, counter, next, back, first, last, steps } =
      await pictureOf(page.locator('[data-picture="produce#batch"]'), "th");
    await expect(status).toContainText(counter(1));
    await next.focus();
    // All of it must be in view, or a step would scroll.
    await image.evaluate((svg) => svg.scrollIntoView({ block: "center" }));
    const before = await image.boundingBox();
    for (const [key, step] of [["End", steps], ["ArrowRight", steps], ["ArrowLeft", steps - 1],
      ["Home", 1], ["ArrowLeft", 1], ["ArrowRight", 2], ["Enter", 3], ["End", steps],
      ["Enter", steps]]) {
      await page.keyboard.press(key);
      await expect(status).toContainText(counter(step));
      await expect(next).toBeFocused();
    }
    expect((await image.boundingBox()).y).toBeCloseTo(before.y, 0);
    await expect(next).toHaveAttribute("aria-disabled", "true");
    await page.keyboard.press("Shift+Tab");
    await page.keyboard.press("Space");
    await expect(status).toContainText(counter(steps - 1));
    await first.press("Enter");
    await expect(status).toContainText(counter(1));
    await expect(back).toHaveAttribute("aria-disabled", "true");
    await last.press("Enter");
    await expect(status).toContainText(counter(steps));
  });

  await test.step("the whole demo runs outside the folds", async () => {
    await page.locator("details.fold").evaluateAll((folds) => {
      for (const fold of folds) fold.open = false;
    });
    const { run, status } = demoOf(page.locator("main > .part klog-demo:not([section])"), "th");
    await run.click();
    await expect(status).toHaveText(identical("th", "produce"));
  });
});

test("the engine checks every prediction, and agrees with the page's answer",
  async ({ page, site }) => {
    for await (const { region, guess, run, status } of allQuestions({ page, site }, "predict")) {
      await guess.fill(await region.locator(".predict-value strong").textContent());
      await run.click();
      await expect(status).toHaveText(pattern("th", "predict.right"));
      await expect(run).toBeFocused();
    }
  });

test("only a number is checked, and a wrong one reveals the answer", async ({ page, site }) => {
  const { guess, run, status, answer } = (await openChapter({ page, site }, "th")).predict();
  await run.click();
  await expect(guess).toBeFocused();
  await expect(guess).toHaveAccessibleDescription(text("th", "predict.empty"));
  await guess.fill("abc");
  await guess.press("Enter");
  await expect(guess).toHaveAccessibleDescription(text("th", "predict.number"));
  await expect(answer).toBeHidden();
  await guess.fill(WRONG);
  await expect(guess).toHaveAttribute("aria-invalid", "false");
  await guess.press("Enter");
  await expect(status).toHaveText(wrong("th"));
  await expect(answer).toBeVisible();
});

test("a number may have Thai digits, separators and spaces", async ({ page, site }) => {
  const { region, guess, status } = (await openChapter({ page, site }, "th")).predict();
  await guess.fill("๙๘๗,๖๕๔,๓๒๑");
  await guess.press("Enter");
  await expect(status).toHaveText(wrong("th"));
  const value = await region.locator(".predict-value strong").textContent();
  await guess.fill(` ${value.replace(/\d/g, (digit) => "๐๑๒๓๔๕๖๗๘๙"[digit])} `);
  await guess.press("Enter");
  await expect(status).toHaveText(pattern("th", "predict.right"));
});

test("changing a guess discards its verdict", async ({ page, site }) => {
  const { guess, status, answer } = (await openChapter({ page, site }, "en")).predict();
  await guess.fill(WRONG);
  await guess.press("Enter");
  await expect(status).toHaveText(wrong("en"));
  await guess.press("End");
  await guess.press("Space"); // the same guess
  await expect(status).toHaveText(wrong("en"));
  await guess.press("7");
  await expect(status).toBeEmpty();
  await expect(answer).toBeHidden();
  await page.reload(); // restores the guess that was checked
  await expect(guess).toHaveValue(WRONG);
  await expect(status).toHaveText(wrong("en"));
  await guess.fill("7");
  await expect(status).toBeEmpty();
});

test("a guess that changes while it is checked gets no verdict", async ({ page, site }) => {
  const wasm = gate();
  site.spoil(/\.wasm$/, wasm.hold);
  const chapter = await openChapter({ page, site }, "en");
  const { guess, status } = chapter.predict();
  const announced = await countAnnouncements(status);
  await guess.fill("1234");
  await guess.press("Enter");
  await guess.fill(WRONG);
  const demo = chapter.section("acks");
  await demo.run.click(); // ends after the guess's run
  wasm.letGo();
  await expect(demo.status).toHaveText(identical("en"));
  expect(await announced()).toBe(0);
  await guess.press("Enter");
  await expect(status).toHaveText(wrong("en"));
});

test("the answer can be read if the engine cannot load", async ({ page, site }) => {
  site.spoil(/\.wasm$/, missing);
  const { region, guess, run, answer } = (await openChapter({ page, site }, "en")).predict();
  await expect(region.locator("summary")).toBeHidden();
  await guess.fill("1");
  await run.click();
  await expect(region.getByRole("alert")).toHaveText(pattern("en", "error.missing"));
  await region.locator("summary").click();
  await expect(answer).toBeVisible();
  await guess.fill("2");
  await expect(answer).toBeVisible();
});
