// A progress file that a release saved still loads with all of its work.
// See site/docs/compatibility.md.

import { expect } from "@playwright/test";

import { restoreStorage } from "../support/compat.js";
import { download } from "../support/download.js";
import { test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { loadProgress, progressButton } from "../support/progress-menu.js";
import { isNew, record, recorded, recording } from "../support/releases.js";
import { runDemos } from "../support/use.js";

const PAGE = "en/glossary.html";

const buttonOf = (page, key) => page.getByRole("button", { name: text("en", key), exact: true });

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

for (const { release, text: json } of recorded("progress-file.json")) {
  test(`a progress file saved by ${release} loads whole @smoke`, async ({ page, site }) => {
    await page.goto(site.url + PAGE);
    await loadFile(page, json);
    await expect(page.getByText(pattern("en", "progress.file.unknown"))).toHaveCount(0);
    await merge(page);

    const { work } = JSON.parse(json);
    // The "verified" marks reset with each build.
    delete work.progress.build;
    delete work.progress.proved;
    expect(JSON.parse(await saveFile(page)).work).toMatchObject(work);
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

if (recording) {
  // A file has the time and the build, so it is recorded once for each version of its format.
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
    const json = await saveFile(page);
    const versionOf = (file) => JSON.parse(file).version;
    if (isNew("progress-file.json", versionOf(json), (older) => [versionOf(older)])) {
      record("progress-file.json", json);
    }
  });
}
