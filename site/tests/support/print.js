// A page as it is printed.

import { test } from "@playwright/test";

/** Applies the print styles. Skips the rest of the test in Firefox, which would ignore the call. */
export async function usePrintStyles(page) {
  test.skip(test.info().project.name === "firefox", "Playwright cannot emulate print in Firefox");
  await page.emulateMedia({ media: "print" });
}
