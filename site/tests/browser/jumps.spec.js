import { expect, test } from "@playwright/test";

import { PROBE_RESULTS, inlineProbe } from "../support/probe.js";

test("Go recovers from panics and resumes goroutines", { tag: "@firefox" }, async ({ page }) => {
  expect(await page.evaluate(inlineProbe())).toEqual(PROBE_RESULTS);
});
