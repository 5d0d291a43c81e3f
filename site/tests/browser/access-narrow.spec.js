// A window of 1280 pixels magnified to 400 %: 320 pixels, with a quarter of the height. A phone's
// 320 is in pages.spec.js, which has the Thai pages.

import { expect } from "@playwright/test";

import { unfold } from "../support/chapter.js";
import { misfits } from "../support/fit.js";
import { pages } from "../support/pages.js";
import { test } from "../support/seen.js";
import { exhaustiveIf } from "../support/tier.js";
import { settled } from "../support/use.js";

for (const lang of ["en", "th"]) {
  test(`${lang}: every page fits a window magnified to 400 %`, exhaustiveIf(lang === "th"),
    async ({ look, site }) => {
      const page = await look({ width: 320, height: 256, scale: 4 });
      for (const { path } of pages.filter((each) => each.lang === lang)) {
        await page.goto(site.url + path);
        await unfold(page);
        await settled(page);
        expect.soft(await page.evaluate(misfits), `/${path}`).toEqual([]);
      }
    });
}
