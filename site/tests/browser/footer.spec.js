// The footer is one row, and its menu deletes nothing without asking.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { restoreStorage, storageOf } from "../support/compat.js";
import { download } from "../support/download.js";
import { test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { loadProgress, progressButton } from "../support/progress-menu.js";
import { recorded } from "../support/releases.js";

const WORK = { "kaen-log /": JSON.stringify({ solved: ["primer"] }) };

const t = (key, values) => text("en", key, values);
const buttonOf = (page, key) => page.getByRole("button", { name: t(key), exact: true });
const recordOf = (file) => JSON.parse(recorded(file)[0].text);

test("the footer is one row, and leads to the page for teachers", async ({ page, site }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${site.url}en/workshop.html`);
  const footer = page.getByRole("contentinfo");
  await expect(footer.getByRole("button")).toHaveText([t("progress.menu"), t("save.button.none")]);
  const middles = await footer.locator(":scope > :is(p, a), button").evaluateAll((items) => items
    .map((item) => item.getBoundingClientRect()).map(({ y, height }) => y + height / 2));
  for (const middle of middles) expect(middle).toBeCloseTo(middles[0], 0);

  await page.goto(`${site.url}docs/hosting.html`);
  await footer.getByRole("link", { name: "Teach a class" }).click();
  await expect(page).toHaveURL(`${site.url}en/teach.html`);
});

test("the menu saves, loads and clears progress @ci", async ({ page, site }) => {
  await test.step("a file's summary knows the right answers", async () => {
    const guesses = JSON.parse(recordOf("guesses.json").storage["kaen-log /"]).answers;
    const quizzes = JSON.parse(recordOf("local-storage.json")["kaen-log /"]);
    const answers = { ...quizzes.answers, ...guesses };
    await restoreStorage({ page, site }, { "kaen-log /": JSON.stringify({ answers }) });
    await page.goto(`${site.url}en/glossary.html`);
    const { data } = await download(await progressButton(page, "progress.save"));
    await loadProgress(page, "mine.json", data);
    const panel = page.getByRole("region", { name: t("progress.file.title") });
    const count = Object.keys(answers).filter((id) => !id.startsWith("guess#")).length;
    await expect(panel).toContainText(t("progress.file.answers", { right: count, count }));
    const matches = [...(await panel.innerText()).matchAll(/(\d+) matched/g)];
    expect(matches.reduce((sum, [, right]) => sum + Number(right), 0))
      .toBe(Object.keys(answers).length - count);
  });

  await test.step("clearing asks first, and offers to save", async () => {
    await page.setViewportSize({ width: 320, height: 664 });
    await restoreStorage({ page, site }, WORK);
    await page.goto(`${site.url}en/teach.html`);
    const clear = await progressButton(page, "progress.clear");
    const question = page.getByText(t("progress.clear.question"));
    await clear.press("Enter");
    await expect(question).toBeFocused();
    await expect(buttonOf(page, "confirm.cancel")).toBeInViewport({ ratio: 1 });
    expect(await violations(page, ".colophon")).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
    await page.keyboard.press("Enter");
    // The page scrolls to the question, so the second click of a double-click can land here.
    await buttonOf(page, "progress.clear.confirm").dispatchEvent("click", { detail: 2 });
    await buttonOf(page, "confirm.cancel").click();
    await expect(question).toBeHidden();
    await expect(clear).toBeFocused();

    await clear.click();
    await page.keyboard.press("Escape");
    await expect(buttonOf(page, "progress.menu")).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(clear).toBeVisible();
    await expect(question).toBeHidden();
    expect(await storageOf(page)).toEqual(WORK);

    await clear.click();
    const { name, data } = await download(buttonOf(page, "progress.clear.save"));
    await buttonOf(page, "progress.clear.confirm").click();
    expect(await storageOf(page)).toEqual({});
    await loadProgress(page, name, data);
    await expect(page.getByText(t("progress.file.lessons", { done: 1, all: 15 }))).toBeVisible();
  });
});

test("a framed level has the menu, and nothing else of the footer", async ({ page, site }) => {
  const body = Buffer.from(`<!DOCTYPE html>
    <iframe src="/en/workshop-produce.html" width="1000" height="600"></iframe>`);
  site.spoil(/teacher/, () => ({ status: 200, body, headers: { "content-type": "text/html" } }));
  await page.goto(`${site.url}teacher.html`);
  const frame = page.frameLocator("iframe");
  const footer = frame.getByRole("contentinfo");
  await expect(footer.getByRole("button").or(footer.getByRole("link")))
    .toHaveText([t("progress.menu")]);
  await expect(footer.getByText(t("progress.framed"))).toBeVisible();
  await expect(await progressButton(frame, "progress.load")).toBeInViewport();
  const { name } = await download(await progressButton(frame, "progress.save"));
  expect(name).toBe("kaen-log-progress.json");
});
