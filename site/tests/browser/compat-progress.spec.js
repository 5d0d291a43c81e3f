// A progress file that a release saved still loads with all of its work, and a learner's name
// stays. See site/docs/compatibility.md.

import { expect } from "@playwright/test";

import { restoreStorage, storageOf, toJSON } from "../support/compat.js";
import { download } from "../support/download.js";
import { startAfresh, test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { loadProgress, progressButton } from "../support/progress-menu.js";
import { isNew, record, recorded, recording } from "../support/releases.js";
import { runDemos } from "../support/use.js";

const PAGE = "en/glossary.html";

const buttonOf = (page, key) => page.getByRole("button", { name: text("en", key), exact: true });

const nameField = (page) => page.getByLabel(text("en", "progress.name"));

const saveFile = async (page) =>
  String((await download(await progressButton(page, "progress.save"))).data);

async function loadFile(page, json) {
  await loadProgress(page, "progress.json", json);
  await expect(buttonOf(page, "progress.file.merge")).toBeVisible();
}

async function merge(page) {
  await buttonOf(page, "progress.file.merge").click();
  await expect(page.getByText(text("en", "progress.file.merged"))).toBeVisible();
  await page.reload();
}

test("the progress files and the name of each release load @ci", async ({ page, site }) => {
  for (const { release, text: json } of recorded("progress-file.json")) {
    await test.step(`a progress file saved by ${release} loads whole`, async () => {
      const { work, learner } = JSON.parse(json);
      await page.goto(site.url + PAGE);
      await loadFile(page, json);
      if (learner) await expect(page.getByRole("heading", { name: learner })).toBeVisible();
      await expect(page.getByText(pattern("en", "progress.file.unknown"))).toHaveCount(0);
      await merge(page);

      // The "verified" marks reset with each build.
      delete work.progress.build;
      delete work.progress.proved;
      expect(JSON.parse(await saveFile(page)).work).toMatchObject(work);
      await startAfresh(page);
    });
  }

  for (const { release, text: json } of recorded("learner.json")) {
    await test.step(`the name typed in ${release} goes into the next file`, async () => {
      const { storage, learner } = JSON.parse(json);
      await restoreStorage({ page, site }, storage);
      await page.goto(site.url + PAGE);
      expect(JSON.parse(await saveFile(page)).learner).toBe(learner);
      await expect(nameField(page)).toHaveValue(learner);
      await startAfresh(page);
    });
  }

  for (const { release, text: json } of recorded("frame-work.json")) {
    await test.step(`a file that embed.html saved in ${release} loads`, async () => {
      const { path, file } = JSON.parse(json);
      await page.goto(site.url + path);
      await page.locator("footer input[type=file]")
        .setInputFiles({ name: "work.json", mimeType: "text/plain", buffer: Buffer.from(file) });
      await expect(page.locator("klog-playground")).toHaveJSProperty("state", "solved");
      await startAfresh(page);
    });
  }
});

for (const { release, text: json } of recorded("frame-work.json")) {
  const { path, storage } = JSON.parse(json);
  test(`an exercise of embed.html solved in ${release} opens as solved`, async ({ page, site }) => {
    await restoreStorage({ page, site }, storage);
    await page.goto(site.url + path);
    await expect(page.locator("klog-playground")).toHaveJSProperty("state", "solved");
  });
}

/** The records of local storage whose work goes into the file. */
const WORK = ["local-storage.json", "guesses.json", "scripts.json", "modes.json", "route.json",
  "on-call.json", "workshop.json"];

/** What those records lack: a preference, and an answer that differs from theirs. */
const OTHER_WORK = {
  "kaen-log speed": "2",
  "kaen-log /": JSON.stringify({ answers: { "primer#primer-closed-kitchen": 0 } }),
};

const LEARNER = "น้ำผึ้ง O'Neil";

if (recording) {
  test("@record a learner's name", async ({ page, site }) => {
    await page.goto(site.url + PAGE);
    await progressButton(page, "progress.save");
    await nameField(page).fill(LEARNER);
    record("learner.json", toJSON({ storage: await storageOf(page), learner: LEARNER }));
  });

  test("@record an exercise solved in embed.html, and its file", async ({ page, site }) => {
    const path = "embed.html#lang=en&controls=send&goal=expect+log-end%3D1&id=first";
    await page.goto(site.url + path);
    const { element, press } = playgroundOf(page.locator("klog-playground"));
    await press("send");
    await expect(element).toHaveJSProperty("state", "solved");
    const file = String((await download(buttonOf(page, "progress.save"))).data);
    const storage = await storageOf(page);
    if (isNew("frame-work.json", storage, (older) => [JSON.parse(older).storage])) {
      record("frame-work.json", toJSON({ path, storage, file }));
    }
  });

  // A file has the time and the build, so it is recorded only if its version or its fields are new.
  test("@record a progress file with each kind of work", async ({ page, site }) => {
    test.slow();
    const storages = WORK.flatMap(recorded).map(({ text: json }) => JSON.parse(json))
      .map((work) => work.storage ?? work);
    const files = [];
    for (const storage of [...storages, OTHER_WORK]) {
      await restoreStorage({ page, site }, storage);
      await page.goto(site.url + PAGE);
      files.push(await saveFile(page));
      await page.evaluate(() => localStorage.clear());
    }

    await page.goto(`${site.url}en/demos.html`);
    await runDemos(page, "en");
    await page.goto(site.url + PAGE);
    for (const file of files) {
      await loadFile(page, file);
      await merge(page);
    }
    await progressButton(page, "progress.save");
    await nameField(page).fill(LEARNER);
    const json = await saveFile(page);
    const formatOf = (file) => [JSON.parse(file).version, ...Object.keys(JSON.parse(file))];
    if (isNew("progress-file.json", formatOf(json), (older) => [formatOf(older)])) {
      record("progress-file.json", json);
    }
  });
}
