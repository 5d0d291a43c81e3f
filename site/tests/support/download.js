// Files that a page saves.

import { readFileSync } from "node:fs";

import { test } from "@playwright/test";

/** Clicks a button and returns the file that it saves. Skips the test in Firefox. */
export async function download(button) {
  test.skip(test.info().project.name === "firefox",
    "Playwright gets no event when Firefox saves a blob");
  const [file] = await Promise.all([button.page().waitForEvent("download"), button.click()]);
  return { name: file.suggestedFilename(), data: readFileSync(await file.path()) };
}
