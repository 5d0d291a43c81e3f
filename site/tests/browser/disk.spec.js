// The zip, unpacked and opened from a disk: every page works there as on the site, and says which
// file to open where it can't.

import { existsSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

import { expect } from "@playwright/test";

import { listen, oneLetterOff, quiet, test } from "../support/disk.js";
import { dist } from "../support/dist.js";
import { demoOn, languages } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { pages, pagesWith } from "../support/pages.js";
import { sample } from "../support/tier.js";
import { useAll } from "../support/use.js";

/** @import { Change } from "../support/disk.js" */

/** Expects that every link of every page leads to a file, and a place, in the folder. */
function expectLinks(disk) {
  const fileOf = (/** @type {string} */ url) => fileURLToPath(url.replace(/#.*$/, ""));
  /** @type {Map<string, Set<string>>} the ids in the files that links lead to */
  const idsIn = new Map();
  const broken = [];
  for (const { file, lang } of pages) {
    const html = readFileSync(fileOf(disk.urlOf(file)), "utf8");
    expect(html, file).toContain(`<html lang="${lang}"`);
    const links = [...html.matchAll(/<(?:a|link|script)\b[^>]* (?:href|src)="([^"]*)"/g)]
      .map(([, link]) => new URL(link, disk.urlOf(file)).href);
    expect(links.length, file).toBeGreaterThan(5);
    for (const link of new Set(links)) {
      if (link.startsWith("https:") || link.startsWith("data:")) continue;
      const target = fileOf(link);
      const isOutside = relative(disk.folder, target).split(sep)[0] === "..";
      const ids = idsIn.get(target) ?? new Set(existsSync(target)
        ? readFileSync(target, "utf8").match(/(?<= id=")[^"]*/g) ?? [""] : []);
      idsIn.set(target, ids);
      const { hash } = new URL(link);
      const exists = hash ? ids.has(decodeURIComponent(hash.slice(1))) : ids.size > 0;
      if (isOutside || !exists) broken.push(`${file}: ${link}`);
    }
  }
  expect(broken).toEqual([]);
}

/** Opens a page of the folder, and uses everything on it. */
async function usePage(page, url, lang) {
  const heard = listen(page);
  await page.goto(url);
  await useAll(page, lang);
  await expect(page.getByRole("alert")).toHaveCount(0); // it ran in a worker
  quiet(heard);
}

test("the unpacked course works from a disk @ci", async ({ page, disk }) => {
  test.slow();

  await test.step("every page's links and files are there", () => expectLinks(disk));

  await test.step("the way to the next pages, and to the other language at the same place",
    async () => {
      const heard = listen(page);
      await page.goto(disk.urlOf("en/index.html"));
      const next = page.locator("a[rel=next]");
      for (let left = 2; left > 0; left--) {
        const before = await page.title();
        await next.click();
        await expect(page).not.toHaveTitle(before);
        await expect(page.locator(".no-style")).toBeHidden();
        await expect(page.locator("html")).toHaveAttribute("data-scripts", "allowed");
      }
      await page.goto(`${disk.urlOf("en/03-produce.html")}#produce-acks`);
      await page.getByRole("link", { name: text("en", "page.otherLanguage"), exact: true }).click();
      await expect(page.locator("html")).toHaveAttribute("lang", "th");
      const { hash, href } = new URL(page.url());
      expect(href).toBe(disk.urlOf("03-produce.html") + hash);
      expect(hash).toMatch(/^#[\w-]+$/);
      await expect(page.locator(hash)).toBeInViewport();
      quiet(heard);
    });

  // The site has the same script, so these only need to reach the engine in every way.
  for (const [file, lang] of [["index.html", "th"], ["en/playground.html", "en"]]) {
    await test.step(`${file}: all of it works`, () => usePage(page, disk.urlOf(file), lang));
  }
});

// In the other tiers, the single file runs this chapter.
test("recovery.html: all of it works from a disk @exhaustive", async ({ page, disk }) => {
  test.slow();
  await usePage(page, disk.urlOf("recovery.html"), "th");
});

/** @type {[what: string, change: Change, key: string][]} each is worse than the one before */
const faults = [
  ["changed in one letter of the program", oneLetterOff, "not-wasm"],
  ["cut in half", (script) => script.slice(0, script.length >> 1), "disk"],
  ["missing", () => null, "disk"],
];

const lang = "th";

test("a page on a disk that cannot run says why @ci", async ({ page, disk }) => {
  const demo = demoOn(page, lang, "produce");

  await test.step("a page taken out of its folder can be read, and says which file to open",
    async () => {
      for (const { file, lang } of sample(pagesWith("<klog-demo "))) {
        await page.goto(disk.alone(file, `desk/${file}`));
        await expect(page.getByText(text(lang, "page.noStyle.zip"))).toBeVisible();
        await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
        await expect(page.locator("klog-demo pre").first()).toContainText("== ");
        await expect(page.getByRole("button", { disabled: false })).toHaveCount(0);
      }
    });

  for (const [what, change, key] of faults) {
    await test.step(`the engine's file is ${what}: Run says so`, async () => {
      disk.spoil(/assets\/engine\./, change);
      await page.goto(disk.urlOf(`${languages[lang].path}demos.html`));
      await demo.run.click();
      await expect(demo.alert).toHaveText(pattern(lang, `error.${key}`));
      await expect(demo.alert).toContainText(/engine\.\w+\.js/);
      await expect(demo.run).toBeEnabled();
    });
  }

  await test.step("a page of the hosted site says which files run from a disk", async () => {
    await page.goto(pathToFileURL(join(dist, languages[lang].path, "demos.html")).href);
    await demo.run.click();
    await expect(demo.alert).toHaveText(pattern(lang, "error.disk"));
    await expect(demo.run).toBeEnabled();
  });
});
