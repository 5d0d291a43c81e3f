// Progress leaves the browser as a file, and arrives in another copy of the course.

import { expect } from "@playwright/test";

import { formatFile } from "../../ui/saved/file.js";
import { parseProgress } from "../../ui/saved/records.js";
import { violations } from "../support/axe.js";
import { restoreStorage, storageOf } from "../support/compat.js";
import { test } from "../support/disk.js";
import { download } from "../support/download.js";
import { text } from "../support/messages.js";
import { loadProgress, progressButton } from "../support/progress-menu.js";
import { recorded } from "../support/releases.js";
import { serve } from "../support/server.js";

const t = (key, values) => text("en", key, values);
const buttonOf = (page, key) => page.getByRole("button", { name: t(key), exact: true });
const panelOf = (page) => page.getByRole("region", { name: t("progress.file.title") });
const storedBy = (file) => JSON.parse(recorded(file)[0].text).storage;
const save = async (page) => download(await progressButton(page, "progress.save"));

let site;
test.beforeEach(async () => {
  site = await serve({ roots: ["/", "/a/b/"] });
});
test.afterEach(() => site.close());

test("one file carries a solved incident to another path, the zip and the single file",
  async ({ page, disk }) => {
    const incident = "en/on-call-charged-twice.html";
    await restoreStorage({ page, site }, storedBy("on-call.json"));
    await page.goto(`${site.url}en/glossary.html`);
    for (const url of
      [`${site.url}a/b/${incident}`, disk.urlOf(incident), disk.singleURL(`#/${incident}`)]) {
      const { name, data } = await save(page);
      await page.evaluate(() => localStorage.clear());
      await page.goto(url);
      await page.getByRole("tabpanel").waitFor();
      await loadProgress(page, name, data);
      await expect(panelOf(page)).toContainText("10 of 10 incidents solved");
      expect(await storageOf(page)).toEqual({});
      await buttonOf(page, "progress.file.merge").click();
      await buttonOf(page, "run.reload").click();
      await expect(page.locator("klog-playground")).toHaveJSProperty("state", "solved");
    }
  });

test("a file's text stays text, and a bad file changes nothing", async ({ page }) => {
  const markup = "<img src=x><u>tea";
  const file = formatFile({ savedAt: new Date(),
    work: { progress: parseProgress(null), elements: { "primer id": markup }, preferences: {} } });
  await page.goto(`${site.url}en/glossary.html`);
  await loadProgress(page, markup, file);
  await expect(page.getByRole("heading", { name: markup })).toBeFocused();
  await page.getByText(t("progress.file.scripts", { count: 1 })).click();
  await expect(panelOf(page).locator("pre")).toHaveText(markup);
  expect(await violations(page, ".colophon")).toEqual([]);

  await loadProgress(page, markup, file.slice(0, 100));
  await expect(panelOf(page).getByRole("alert"))
    .toHaveText(t("progress.file.error.damaged", { name: markup }));
  await expect(buttonOf(page, "progress.file.merge")).toHaveCount(0);
  await buttonOf(page, "progress.file.close").click();
  await expect(buttonOf(page, "progress.load")).toBeFocused();
  expect(await storageOf(page)).toEqual({});
});

test("a name is saved, and a merge takes it unless the reader has one", async ({ page }) => {
  const learner = "<u>สมชาย</u> ใจดี";
  const nameField = page.getByLabel(t("progress.name"));
  await page.goto(`${site.url}en/teach.html`);
  await progressButton(page, "progress.save");
  await nameField.fill(learner);
  await page.reload();
  const { name, data } = await save(page);
  expect(name).toBe("kaen-log-progress-u-สมชาย-u-ใจดี.json");

  for (const [typed, merged] of [["Ada", "Ada"], ["", learner], [" ", learner]]) {
    await nameField.fill(typed);
    await loadProgress(page, name, data);
    await expect(page.getByRole("heading", { name: learner })).toBeFocused();
    await expect(nameField).toHaveValue(typed);
    await buttonOf(page, "progress.file.merge").click();
    await expect(nameField).toHaveValue(merged);
    await buttonOf(page, "run.reload").click();
    await expect(buttonOf(page, "progress.menu")).toHaveAttribute("aria-expanded", "false");
    expect(JSON.parse((await save(page)).data).learner).toBe(merged);
  }
});
