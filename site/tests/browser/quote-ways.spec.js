// <klog-quote> in the pages of real site generators. Each one builds a chapter that quotes two
// golden files, and a stale copy with one digit changed. The element and `kaen-log check` must
// reach the same verdicts, whatever markup the generator's highlighter writes.

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { expect } from "@playwright/test";

import { dist } from "../support/dist.js";
import { watch } from "../support/element.js";
import { text } from "../support/messages.js";
import { change, firstOfEachCommand, quotes } from "../support/quote-chapter.js";
import { buildDocusaurus, buildHugo, buildMkDocs, buildPandoc, buildStarlight,
  buildVitePress } from "../support/quote-sites.js";
import { isExhaustive } from "../support/tier.js";
import { test } from "../support/ways-hosts.js";
import { filesOf, installGenerators } from "../support/ways.js";

/** @import { Page } from "@playwright/test" */
/** @import { Host } from "../support/deploy.js" */
/** @import { QuoteSite } from "../support/quote-sites.js" */

/** @typedef {"good" | "stale"} PageName */

test.describe.configure({ mode: "default" }); // the generators are installed once

const MINUTE = 60_000;

/**
 * Serves a site. Returns the list that collects console messages and requests to other origins.
 * @param {Page} page
 * @param {Host} host
 * @param {QuoteSite} site
 */
function serve(page, host, site) {
  host.deploy(site.base, filesOf(join(site.dir, site.output)));
  return watch(page, host.origin);
}

/**
 * Opens a page, and checks that it has every tag and a copy button for each block.
 * @param {Page} page
 * @param {Host} host
 * @param {QuoteSite} site
 * @param {PageName} name
 */
async function open(page, host, site, name) {
  const path = site.page.replace("NAME", name).replace(/index\.html$/, "");
  await page.goto(host.origin + site.base + path);
  await expect(page.locator("html")).toHaveAttribute("lang", /^en/);
  await expect(page.locator("klog-quote")).toHaveCount(quotes.length);
  // Docusaurus adds its buttons when it hydrates, so this also waits for that.
  await expect(page.getByRole("button", { name: /^Copy( code)?( to clipboard)?$/i }))
    .toHaveCount(quotes.length);
}

/**
 * Returns the state of each quote.
 * @param {Page} page
 */
const statesOn = (page) => page.locator("klog-quote")
  .evaluateAll((hosts) => hosts.map((host) => Reflect.get(host, "state")));

/**
 * Checks that the open page starts idle, presses Run once for each command, and checks the verdict
 * of every quote.
 * @param {Page} page
 * @param {PageName} name
 */
async function expectVerdicts(page, name) {
  const hosts = page.locator("klog-quote");
  await expect.poll(() => statesOn(page)).toEqual(quotes.map(() => "idle"));
  for (const i of firstOfEachCommand) {
    await hosts.nth(i).getByRole("button", { name: text("en", "run.run"), exact: true }).click();
    await expect(hosts.nth(i)).toHaveJSProperty("state", "same");
  }
  const states = quotes.map((_, i) => name === "stale" && i === change.quote ? "differs" : "same");
  await expect.poll(() => statesOn(page)).toEqual(states);
  const differs = new RegExp(`^Differs at line ${change.line} of the quote`);
  await expect(hosts.getByRole("status"))
    .toHaveText(states.map((state) => state === "same" ? /^Identical/ : differs));
}

/**
 * Checks that `kaen-log check` accepts the good page, and names the changed line of the stale one.
 * @param {QuoteSite} site
 * @param {string} path the pages' path below the site's folder, with NAME for the name
 */
function expectCheckAgrees({ dir, base }, path) {
  const check = (/** @type {string} */ file) => spawnSync(process.execPath,
    [join(dist, "embed", "klog-cli.mjs"), "check", "--strict", "--base-url", base, file],
    { cwd: dir, encoding: "utf8", timeout: MINUTE });

  const good = check(path.replace("NAME", "good"));
  expect(good.stdout, good.stderr)
    .toContain(`checked ${quotes.length} quotes: 0 errors, 0 warnings`);
  expect(good.status).toBe(0);

  const staleFile = path.replace("NAME", "stale");
  const stale = check(staleFile);
  expect(stale.stdout, stale.stderr)
    .toContain(`checked ${quotes.length} quotes: 1 error, 0 warnings`);
  expect(stale.status).toBe(1);
  expect(stale.stderr).toContain(change.text);
  const [, file, line] = /^(\S+):(\d+): /m.exec(stale.stderr) ?? [];
  expect(file, stale.stderr).toBe(staleFile);
  const staleLines = readFileSync(join(dir, staleFile), "utf8").split("\n");
  expect(staleLines[Number(line) - 1]).toContain(change.text);
}

/**
 * Judges both pages of a served site in the browser, and then with `kaen-log check`.
 * @param {Page} page
 * @param {Host} host
 * @param {QuoteSite} site
 */
async function expectQuotesWork(page, host, site) {
  for (const name of /** @type {const} */ (["good", "stale"])) {
    await test.step(`Run on the ${name} page`, async () => {
      await open(page, host, site, name);
      await expectVerdicts(page, name);
    });
  }
  await test.step("check the built pages",
    () => expectCheckAgrees(site, join(site.output, site.page)));
  if (site.hasTagsInSource) {
    await test.step("check the source", () => expectCheckAgrees(site, site.source));
  }
}

/**
 * Checks that no verdict outlives a navigation within a single-page app.
 * @param {Page} page
 * @param {Host} host
 * @param {QuoteSite} site
 */
async function expectNavigationResets(page, host, site) {
  const documentStart = () => page.evaluate(() => performance.timeOrigin);
  await open(page, host, site, "good");
  await expectVerdicts(page, "good");
  const before = await documentStart();
  await page.getByRole("link", { name: "Stale chapter", exact: true }).click();
  await expect(page.locator("pre", { hasText: change.text })).toBeVisible();
  expect(await documentStart(), "the browser loaded no new document").toBe(before);
  await expectVerdicts(page, "stale");
}

test("Hugo, with both styles of line numbers @generator", async ({ page, author }) => {
  test.setTimeout(5 * MINUTE);
  for (const lineNumbers of /** @type {const} */ (["table", "inline"])) {
    await test.step(lineNumbers, async () => {
      const site = await buildHugo(lineNumbers);
      const seen = await serve(page, author, site);
      await expectQuotesWork(page, author, site);
      await expect(page.locator(".highlight table"))
        .toHaveCount(lineNumbers === "table" ? quotes.length : 0);
      expect(seen).toEqual([]);
    });
  }
});

test("Pandoc @generator", async ({ page, author }) => {
  test.setTimeout(5 * MINUTE);
  const site = await buildPandoc();
  const seen = await serve(page, author, site);
  await expectQuotesWork(page, author, site);
  await expect(page.locator("pre.numberLines")).toHaveCount(quotes.length);
  expect(seen).toEqual([]);
});

test("MkDocs Material, and its instant navigation @generator", async ({ page, author }) => {
  test.setTimeout(5 * MINUTE);
  const site = await buildMkDocs(author.origin);
  const seen = await serve(page, author, site);
  await expectQuotesWork(page, author, site);
  await expect(page.locator("td.linenos")).toHaveCount(quotes.length);
  await expectNavigationResets(page, author, site);
  expect(seen).toEqual([]);
});

test.describe("larger generators from npm @generator", () => {
  test.skip(!isExhaustive, "they take 500 MB and minutes to install: make browsers has them");

  test.beforeAll(async () => {
    test.setTimeout(30 * MINUTE);
    await installGenerators("ways/large/");
  });

  test("Starlight", async ({ page, author }) => {
    test.setTimeout(10 * MINUTE);
    const site = await buildStarlight();
    const seen = await serve(page, author, site);
    await expectQuotesWork(page, author, site);
    await expect(page.locator("pre:has(.gutter .ln)")).toHaveCount(quotes.length);
    expect(seen).toEqual([]);
  });

  test("VitePress, and its single-page navigation", async ({ page, author }) => {
    test.setTimeout(10 * MINUTE);
    const site = await buildVitePress();
    const seen = await serve(page, author, site);
    await expectQuotesWork(page, author, site);
    await expect(page.locator(".line-numbers-wrapper")).toHaveCount(quotes.length);
    await expectNavigationResets(page, author, site);
    expect(seen).toEqual([]);
  });

  test("Docusaurus, and its single-page navigation", async ({ page, author }) => {
    test.setTimeout(15 * MINUTE);
    const site = await buildDocusaurus();
    const seen = await serve(page, author, site);
    await expectQuotesWork(page, author, site);
    await expect(page.locator("pre:has([class*=codeLineNumber])")).toHaveCount(quotes.length);
    await expectNavigationResets(page, author, site);
    expect(seen).toEqual([]);
  });
});
