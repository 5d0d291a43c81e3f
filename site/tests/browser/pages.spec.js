// Every page: no request leaves the origin, the console is silent, axe finds nothing, and all of it
// fits a phone. The generator gives both languages the same structure, so each page is tested in
// Thai, and two in English. A few samples have every kind of widget between them. On those,
// everything is used first, and contrast is tested in each colour scheme. `make browsers` uses
// everything on every page.
//
// axe is injected by the driver, so that the pages' policy need not be loosened.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

import { expect } from "@playwright/test";

import { listen, saveData, test } from "../support/fixture.js";
import { misfits } from "../support/fit.js";
import { TEXT, faint } from "../support/inks.js";
import { pattern } from "../support/messages.js";
import { manualPages, pages } from "../support/pages.js";
import { resize } from "../support/resize.js";
import { exhaustiveIf, isExhaustive } from "../support/tier.js";
import { settled, useAll } from "../support/use.js";

/** @import { Page } from "@playwright/test" */

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"),
  "utf8");

/**
 * What axe says against the page as it stands.
 * @param {Page} page
 */
async function violations(page) {
  await settled(page);
  return page.evaluate(async () => {
    const run = Reflect.get(globalThis, "axe").run;
    /** @type {{ violations: { id: string, help: string, nodes: { html: string,
     *   failureSummary: string }[] }[] }} */
    const found = await run(document, { resultTypes: ["violations"] });
    return found.violations.flatMap(({ id, help, nodes }) => nodes.map(({ html, failureSummary }) =>
      `${id}: ${help}\n  ${html.slice(0, 200)}\n  ${failureSummary}`));
  });
}

/** Firefox takes the first alone from its driver: access-modes.spec.js has the others there. */
const looks = /** @type {const} */ ([
  { colorScheme: "light", forcedColors: "none" }, { colorScheme: "light", forcedColors: "active" },
  { colorScheme: "dark", forcedColors: "active" }, { colorScheme: "dark", forcedColors: "none" },
]);

/** Shows the inspector a damaged segment, if the page has one. */
async function useInspector(page, lang) {
  const inspector = page.locator("klog-inspector");
  if (await inspector.count() === 0) return;
  const dumps = JSON.parse(readFileSync(new URL("../fixtures/dumps.json", import.meta.url)));
  const { hex } = dumps.find(({ story }) => story === "Kafka's own");
  await inspector.locator("input[type=file]").first().setInputFiles({ mimeType: "text/plain",
    name: "00000000000000000000.log", buffer: Buffer.from(hex, "hex").subarray(0, -3) });
  await expect(inspector.getByText(pattern(lang, "inspect.damaged"))).toBeVisible();
}

/** Opens every disclosure of the content, and those that appear inside them. */
async function openAll(page) {
  const closed = page.locator("main details:not([open])");
  await expect.poll(() => closed.evaluateAll(async (all) => {
    for (const details of all) details.open = true;
    await new Promise((resolve) => setTimeout(resolve, 100));
    return all.length;
  })).toBe(0);
  await expect(page.locator(".busy")).toHaveCount(0);
}

const SAMPLES = /^(en\/(demos|playground)|primer|recovery|inspect|http|authors)\./;
/** All incidents have one template, so the first stands for the others. */
const LATER_INCIDENTS = /on-call-(?!charged-twice)/;

// Players that were started would otherwise draw every frame of a long test.
test.use({ reducedMotion: "reduce" });

for (const { path, lang } of [...pages, ...manualPages]) {
  const isOfManual = path.startsWith("docs/");
  const isUsed = !isOfManual && (isExhaustive || SAMPLES.test(path));
  const isTranslation = lang !== "th" && !isOfManual && !SAMPLES.test(path);
  test(`/${path}${isUsed ? ", after using everything," : ""} is accessible and fits a phone`,
    exhaustiveIf(isTranslation || LATER_INCIDENTS.test(path)),
    async ({ page, site, browserName }) => {
      test.slow();
      const inAllLooks = browserName === "chromium" && SAMPLES.test(path);
      /** @type {string[]} */
      const foreign = [];
      const logged = listen(page);
      page.context().on("request", (request) => {
        const url = request.url();
        if (!url.startsWith(site.url) && !url.startsWith("data:")) foreign.push(url);
      });

      if (!isUsed) await saveData(page);
      await page.goto(site.url + path);
      if (isUsed) {
        await useAll(page, lang);
        await useInspector(page, lang);
      }
      await openAll(page);
      expect.soft(foreign).toEqual([]);
      expect.soft(logged).toEqual([]);

      await page.evaluate(axe);
      expect.soft(await violations(page), "axe, light").toEqual([]);
      for (const look of inAllLooks ? looks : looks.slice(0, 1)) {
        await page.emulateMedia(look);
        await settled(page);
        expect.soft(await page.evaluate(faint, TEXT), JSON.stringify(look)).toEqual([]);
      }
      if (inAllLooks) expect.soft(await violations(page), "axe, dark").toEqual([]);

      await page.locator(".course-menu > summary").click();
      for (const width of [1280, 320]) {
        await resize(page, { width, height: 640 });
        expect.soft(await page.evaluate(misfits), `${width} px`).toEqual([]);
      }
    });
}
