// play() in an author's page, in a worker.

import { expect } from "@playwright/test";

import { author, test } from "../support/fixture.js";
import { examples } from "../support/scenarios.js";

test("every example scenario prints its golden output @ci", async ({ page, site }) => {
  await page.goto(author(site, "window.klog = await loadKlog(); say(window.klog.rung);"));
  await expect(page.getByRole("status")).toHaveText("url");
  expect(examples).not.toHaveLength(0);
  for (const { file, script, lang, golden } of examples) {
    const result = await page.evaluate(async (example) => {
      const { ok, bytes } = await window.klog.play(example.script, { lang: example.lang });
      return { ok, bytes: bytes.join() };
    }, { script, lang });
    expect(result, `${file} in ${lang}`).toEqual({ ok: true, bytes: golden.join() });
  }
});
