// The guide's recipes, followed from an empty folder: the quick start, mdBook, Starlight, and
// offline use. Each site is served under the sub-path that the guide shows.

import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { expect } from "@playwright/test";

import { watch } from "../support/element.js";
import { text } from "../support/messages.js";
import { exhaustiveIf, isExhaustive } from "../support/tier.js";
import { blocksOf, follow, startingChapters, write } from "../support/ways-guide.js";
import { test } from "../support/ways-hosts.js";
import { emptyProject, filesOf, installGenerators } from "../support/ways.js";

/** @import { Locator, Page } from "@playwright/test" */
/** @import { Host } from "../support/deploy.js" */

test.describe.configure({ mode: "default" }); // the tools are installed once

const MINUTE = 60_000;
const BASE = "/course/";
const CHAPTERS = startingChapters("en");
const DEMO_CHAPTER = blocksOf("en", "demo-quote")[0].text;

/** @type {(quote: Locator, lang: string) => Promise<void>} */
async function runQuote(quote, lang) {
  await quote.getByRole("button", { name: text(lang, "run.run"), exact: true }).click();
  await expect(quote).toHaveJSProperty("state", "same");
}

/**
 * Opens a page, runs each quote that has a command, and expects every quote to be identical.
 * @param {Page} page
 * @param {string} url
 * @param {number} count of its quotes
 */
async function expectIdentical(page, url, count, lang = "en") {
  await page.goto(url);
  for (const quote of await page.locator("klog-quote[run]").all()) await runQuote(quote, lang);
  await expect(page.locator("klog-quote:state(same)")).toHaveCount(count);
}

/** @param {Page} page whose first quote has run */
async function expectTabsWork(page) {
  const quote = page.locator("klog-quote").first();
  const open = (/** @type {string} */ name) =>
    quote.getByRole("tab", { name: text("en", `tab.${name}`), exact: true }).click();
  await open("output");
  await expect(quote.locator("[part=output]")).toBeVisible();
  await open("watch");
  await expect(quote.locator("[part=picture] svg").first()).toBeVisible();
  await open("files");
  await expect(quote.getByRole("tabpanel")).toContainText("This file is intact.");
  await expect(quote.getByRole("alert")).toHaveCount(0);
}

/**
 * Writes the guide's starting scripts and its demo's quote as nested chapters, and fills them in.
 * @param {string} dir
 * @param {string} folder
 * @param {(title: string) => string} heading
 */
async function addChapters(dir, folder, heading) {
  for (const [i, chapter] of [...CHAPTERS, DEMO_CHAPTER].entries()) {
    write(dir, `${folder}/part/${i}.md`, `${heading(`Chapter ${i}`)}\n\n${chapter}`);
  }
  await follow(dir, [{ text: `npx --no-install kaen-log check --update ${folder}` }]);
}

/**
 * Follows the recipe for offline use, up to the first build.
 * Returns a function that builds the site and its service worker, and deploys them.
 * @param {Host} host
 * @param {{ dir: string, section: string, assets: string, built: string }} site
 */
async function prepareOffline(host, { dir, section, assets, built }) {
  const [registration, config, commands] = blocksOf("en", "offline");
  const [install, generate] = commands.text.split("\n");
  await follow(dir, [
    { ...registration, file: `${assets}/${registration.file}` },
    { ...config, text: config.text.replace('"book"', `"${built}"`) },
    { text: install },
  ]);
  return async () => {
    await follow(dir, [blocksOf("en", section).at(-1), { text: generate }]);
    host.deploy(BASE, filesOf(join(dir, built)));
  };
}

/**
 * Visits one page, stops the server, and uses every chapter.
 * @param {Page} page
 * @param {Host} host
 * @param {(chapter: number) => string} pathOf
 */
async function expectWorksOffline(page, host, pathOf) {
  const urlOf = (/** @type {number} */ chapter) => host.origin + BASE + pathOf(chapter);
  await page.goto(urlOf(0));
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  expect(host.requests.filter((path) => path.includes("-packed."))).toEqual([]);
  await host.goDown();

  await test.step("the page of the first visit", async () => {
    await runQuote(page.locator("klog-quote").first(), "en");
    await expectTabsWork(page);
  });
  for (let i = CHAPTERS.length - 1; i >= 0; i--) await expectIdentical(page, urlOf(i), 2);
  await expectTabsWork(page);
  await expectIdentical(page, urlOf(CHAPTERS.length), 1);
  await expectTabsWork(page);
  await expectIdentical(page, `${host.origin}${BASE}?utm_source=a&ref=b`, 1);
}

for (const lang of ["en", "th"]) {
  test(`the quick start runs from disk, at the root and under a sub-path (${lang})`,
    { tag: lang === "en" ? "@ci" : [] },
    async ({ page, author }) => {
      test.slow(); // it packs and installs the package
      const dir = emptyProject();
      await follow(dir, blocksOf(lang, "start"));
      await expectIdentical(page, pathToFileURL(join(dir, "public/chapter.html")).href, 1, lang);
      const seen = await watch(page, author.origin);
      for (const base of [BASE, "/"]) {
        author.deploy(base, filesOf(join(dir, "public")));
        await expectIdentical(page, `${author.origin}${base}chapter.html`, 1, lang);
      }
      expect(seen).toEqual([]);
    });
}

test.describe("mdBook @generator", () => {
  /** @param {string} lang */
  async function startBook(lang) {
    const dir = emptyProject();
    await follow(dir, [...blocksOf(lang, "start").slice(0, 3), ...blocksOf(lang, "mdbook")]);
    return dir;
  }

  for (const lang of ["en", "th"]) {
    test(`the recipe works (${lang})`, exhaustiveIf(lang === "th"), async ({ page, author }) => {
      author.deploy(BASE, filesOf(join(await startBook(lang), "book")));
      await expectIdentical(page, author.origin + BASE, 1, lang);
    });
  }

  test("a book runs offline, and takes a new version", async ({ page, author }) => {
    test.setTimeout(10 * MINUTE);
    await installGenerators("ways/workbox/");
    const dir = await startBook("en");
    await addChapters(dir, "src", (title) => `# ${title}`);
    for (let i = 0; i <= CHAPTERS.length; i++) {
      appendFileSync(join(dir, "src/SUMMARY.md"), `- [Chapter ${i}](part/${i}.md)\n`);
    }
    const head = readFileSync(join(dir, "theme/head.hbs"), "utf8");
    write(dir, "theme/head.hbs", head + head.replace("kaen-log/klog-demo.js", "offline.js"));
    const publish =
      await prepareOffline(author, { dir, section: "mdbook", assets: "src", built: "book" });
    await publish();

    const root = author.origin + BASE;
    await expectWorksOffline(page, author, (i) => `part/${i}.html`);
    await expectIdentical(page, `${root}part/0`, 2);
    await page.addInitScript(() => Reflect.set(window, "print", () => {}));
    await expectIdentical(page, `${root}print.html`, 2 * CHAPTERS.length + 2);

    appendFileSync(join(dir, "src/chapter_1.md"), "\nA second edition.\n");
    await publish();
    await author.comeBack();
    author.requests.length = 0;
    await expect(async () => {
      await page.goto(root);
      await expect(page.getByText("A second edition.")).toBeVisible({ timeout: 5000 });
    }).toPass();
    expect(author.requests.filter((path) => path.includes("/kaen-log/"))).toEqual([]);
    await author.goDown();
    await expectIdentical(page, root, 1);
    await expect(page.getByText("A second edition.")).toBeVisible();
  });
});

test.describe("Starlight @generator", () => {
  test.skip(!isExhaustive, "it takes 500 MB and minutes to install: make browsers has it");

  test.beforeAll(async () => {
    test.setTimeout(30 * MINUTE);
    await installGenerators("ways/large/");
    await installGenerators("ways/workbox/");
  });

  /** @param {string} lang */
  async function startSite(lang) {
    test.setTimeout(10 * MINUTE);
    const dir = emptyProject("ways/large/");
    await follow(dir, blocksOf(lang, "starlight"));
    return dir;
  }

  test("the Thai recipe works", async ({ page, author }) => {
    author.deploy(BASE, filesOf(join(await startSite("th"), "dist")));
    await expectIdentical(page, author.origin + BASE, 1, "th");
  });

  test("a site runs offline, with and without a final slash", async ({ page, author }) => {
    const dir = await startSite("en");
    await addChapters(dir, "src/content/docs", (title) => `---\ntitle: ${title}\n---`);
    const config = readFileSync(join(dir, "astro.config.mjs"), "utf8");
    write(dir, "astro.config.mjs", config.replace("head: [",
      'head: [{ tag: "script", attrs: { src: base + "offline.js", defer: true } }, '));
    const publish = await prepareOffline(author,
      { dir, section: "starlight", assets: "public", built: "dist" });
    await publish();
    await expectWorksOffline(page, author, (i) => `part/${i}/`);
    await expectIdentical(page, `${author.origin}${BASE}part/0`, 2);
    await expect(page).toHaveURL(/\/part\/0\/$/);
  });
});
