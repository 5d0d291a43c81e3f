// The guide's recipes, followed from an empty folder: the quick start, mdBook, Starlight, and
// offline use. Each site is served under the sub-path that the guide shows.

import { appendFileSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { expect } from "@playwright/test";

import { EVERYTHING, watch } from "../support/element.js";
import { text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { policyIn } from "../support/policy.js";
import { exhaustiveIf, isExhaustive } from "../support/tier.js";
import { blocksOf, follow, offlineFolders, sectionOf, startingChapters, write }
  from "../support/ways-guide.js";
import { test } from "../support/ways-hosts.js";
import { emptyProject, filesOf, installGenerators, projectOf } from "../support/ways.js";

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
 * @param {{ dir: string, section?: string, assets: string, built: string }} site the last block of
 *   `section` builds it; without one, it is built already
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
    await follow(dir, [...section ? blocksOf("en", section).slice(-1) : [], { text: generate }]);
    host.deploy(BASE, filesOf(join(dir, built)));
  };
}

/**
 * Waits until the browser has downloaded a new version, which then waits for the open page.
 * @param {Page} page
 */
async function expectUpdateWaits(page) {
  await page.evaluate(async () => void await (await navigator.serviceWorker.ready).update());
  await expect.poll(() => page.evaluate(async () =>
    (await navigator.serviceWorker.ready).waiting?.state)).toBe("installed");
}

/**
 * Leaves the site and comes back, until it has the text of its second edition.
 * @param {Page} page
 * @param {string} url
 */
async function expectSecondEdition(page, url) {
  await expect(async () => {
    await page.goto("about:blank");
    await page.goto(url);
    await expect(page.getByText("A second edition.")).toBeVisible({ timeout: 1000 });
  }).toPass();
}

/**
 * Gives each file with a hash in its name another name, as a release of kaen-log does.
 * @param {string} folder
 */
function simulateRelease(folder) {
  let entry = readFileSync(join(folder, "klog-demo.js"), "utf8");
  for (const name of filesOf(folder).keys()) {
    const renamed = name.replace(/\.[0-9a-f]{10}\./, ".0123456789.");
    renameSync(join(folder, name), join(folder, renamed));
    entry = entry.replaceAll(name, renamed);
  }
  write(folder, "klog-demo.js", entry);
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

test("the recipe for offline use survives an upgrade, under the strictest policy @generator",
  async ({ page, author }) => {
    test.setTimeout(5 * MINUTE);
    await installGenerators("ways/workbox/");
    const policy = policyIn("site/content/en/authors.md");
    author.spoil(EVERYTHING, ({ headers, ...answer }) => ({ ...answer,
      headers: { "content-type": headers["content-type"], "content-security-policy": policy } }));

    const dir = emptyProject();
    await follow(dir, blocksOf("en", "start"));
    const chapter = readFileSync(join(dir, "public/chapter.html"), "utf8").replace(/<script.*/,
      (script) => script + script.replace("kaen-log/klog-demo.js", "offline.js"));
    /** Each page's file, and a link to it. */
    const links = { "chapter.html": "chapter.html", "C#.html": "C%23.html",
      "why?.html": "why%3F.html", "100%25.html": "100%2525.html", "C++.html": "C++.html",
      "part:1.html": "part:1.html", "บท 1.html": "บท 1.html" };
    for (const name of Object.keys(links)) write(dir, `public/${name}`, chapter);
    const publish = await prepareOffline(author, { dir, assets: "public", built: "public" });
    const root = author.origin + BASE;
    const url = `${root}chapter.html`;
    const seen = await watch(page, author.origin);

    await test.step("one visit saves every page, whatever its name", async () => {
      await publish();
      await page.goto(url);
      await page.waitForFunction(() => navigator.serviceWorker.controller);
      await author.goDown();
      for (const link of Object.values(links)) {
        await page.goto(root + link);
        await expect(page).toHaveTitle("A lost ack");
      }
      await expectIdentical(page, url, 1);
      await page.goto("about:blank");
    });

    await test.step("a returning reader's page keeps its files after an upgrade", async () => {
      simulateRelease(join(dir, "public/kaen-log"));
      write(dir, "public/chapter.html", `${chapter}<p>A second edition.</p>`);
      await publish();
      await author.comeBack();
      await page.goto(url);
      await expectUpdateWaits(page);
      await runQuote(page.locator("klog-quote"), "en");
      await expectTabsWork(page);
    });

    await test.step("the next visit has the new version, also offline", async () => {
      await author.goDown();
      await expectSecondEdition(page, url);
      await runQuote(page.locator("klog-quote"), "en");
      await expectTabsWork(page);
    });
    expect(seen).toEqual([]);
  });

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
      await prepareOffline(author, { dir, section: "mdbook", ...offlineFolders("mdBook") });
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
    await page.goto(root);
    await expectUpdateWaits(page);
    await expectSecondEdition(page, root);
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
      { dir, section: "starlight", ...offlineFolders("Starlight") });
    await publish();
    await expectWorksOffline(page, author, (i) => `part/${i}/`);
    await expectIdentical(page, `${author.origin}${BASE}part/0`, 2);
    await expect(page).toHaveURL(/\/part\/0\/$/);
  });
});

test.describe("the examples @generator", () => {
  test.skip(!isExhaustive, "they take 500 MB and minutes to install: make browsers has them");

  /**
   * Builds an example with the recipe for offline use, visits it, and then stops the server.
   * @param {Page} page
   * @param {Host} host
   * @param {{ name: string, root?: string, config: string, edit: (code: string) => string }} site
   *   `edit` makes its config load offline.js
   */
  async function saveExample(page, host, { name, root = "", config, edit }) {
    test.setTimeout(30 * MINUTE);
    await installGenerators("ways/large/");
    await installGenerators("ways/workbox/");
    const dir = projectOf(name.toLowerCase(), "ways/large/");
    write(dir, config, edit(readFileSync(join(dir, config), "utf8")));
    const { assets, built } = offlineFolders(name);
    const publish = await prepareOffline(host, { dir, assets: root + assets, built: root + built });
    await follow(dir, [{ text: "npm run build" }]);
    await publish();
    await page.goto(host.origin + BASE);
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    await host.goDown();
  }

  /** @type {(page: Page, url: string) => Promise<void>} */
  async function expectStepsPlay(page, url) {
    await page.goto(url);
    const { element, cells } = playgroundOf(page.locator("klog-playground"));
    await element.getByRole("button", { name: /Retry/ }).click();
    await expect(cells).toHaveCount(2);
  }

  test("Docusaurus runs offline", async ({ page, author }) => {
    const edit = (/** @type {string} */ code) => code.replace(/(?<=scripts: \[)\{.*\}/,
      (script) => `${script}, ${script.replace("kaen-log/klog-demo.js", "offline.js")}`);
    await saveExample(page, author, { name: "Docusaurus", config: "docusaurus.config.js", edit });
    await expectStepsPlay(page, `${author.origin}${BASE}steps`);
  });

  test("VitePress runs offline", async ({ page, author }) => {
    const [, head] = /`(head: .*?)`/.exec(sectionOf("en", "offline"));
    const edit = (/** @type {string} */ code) => code.replace("base:", `${head}, base:`);
    await saveExample(page, author,
      { name: "VitePress", root: "docs/", config: "docs/.vitepress/config.js", edit });
    await expectStepsPlay(page, author.origin + BASE);
  });
});
