// A page is laid out part by part, and nobody who wants a later part has to wait for it.

import { expect } from "@playwright/test";

import { put } from "./element.js";
import { languages, open, sizes, test } from "./fixture.js";
import { begunWith, gate, missing } from "./server.js";

/** @import { Page } from "@playwright/test" */
/** @import { Given } from "./fixture.js" */

const UNFOLD = /\/unfold\.[^/]*\.js$/;
const CHAPTER = "en/03-produce.html";

/** The script gets one frame, once the HTML is read, and no other: the slowest of all phones. */
const oneFrame = begunWith(`{
  const real = requestAnimationFrame;
  let first;
  window.requestAnimationFrame = (step) => {
    first ??= document.currentScript && step;
    if (step !== first) return real(step);
    document.addEventListener("DOMContentLoaded", step);
  };
}`);

/** @param {Page} page */
const lateHeading = (page) => page.locator("#differences");

/**
 * Opens the chapter, of which no more is laid out than the first frame shows.
 * @param {Given} given
 */
async function begin({ page, site }, fragment = "") {
  site.spoil(UNFOLD, oneFrame);
  await page.goto(site.url + CHAPTER + fragment, { waitUntil: "load" });
}

test("the first frame fills a tall window, and leaves the rest", async ({ page, site }) => {
  await page.setViewportSize({ width: 1280, height: 1600 });
  await begin({ page, site });
  await expect(lateHeading(page)).toBeHidden();
  expect(await page.evaluate(() => document.body.offsetHeight)).toBeGreaterThan(1600);
});

test("the rest comes by itself, though the page's script never does", async ({ page, site }) => {
  const { hold, letGo } = gate();
  site.spoil(/\/page-[^/]*\.js$/, hold);
  await page.goto(site.url + CHAPTER, { waitUntil: "commit" });
  await expect(page.getByRole("contentinfo")).toBeVisible();
  await expect(page.getByText("script-src")).toBeHidden();
  letGo();
});

test("the End key leads to the end", async ({ page, site }) => {
  await begin({ page, site });
  await page.keyboard.press("End");
  await expect(page.getByRole("contentinfo")).toBeInViewport();
});

test("a link of the contents leads to a part that was not there", async ({ page, site }) => {
  await begin({ page, site });
  await page.locator('.toc a[href="#differences"]').click();
  await expect(lateHeading(page)).toBeInViewport();
});

test("so does a fragment that is put into the address", async ({ page, site }) => {
  await begin({ page, site });
  await page.evaluate(() => void (location.hash = "differences"));
  await expect(lateHeading(page)).toBeInViewport();
});

test("who comes with a fragment has all at once", async ({ page, site }) => {
  await begin({ page, site }, "#differences");
  await expect(lateHeading(page)).toBeInViewport();
});

test("who comes back from the glossary is at the same place", async ({ page, site }) => {
  await page.goto(site.url + CHAPTER);
  await lateHeading(page).evaluate((heading) => heading.scrollIntoView({ block: "center" }));
  await page.goto(`${site.url}en/glossary.html`);
  site.spoil(UNFOLD, oneFrame);
  await page.evaluate(() => window.history.back());
  await expect(page.getByRole("button", { name: "Run", exact: true }).first()).toBeEnabled();
  await expect(lateHeading(page)).toBeInViewport();
});

test("a page in an iframe is whole at once", async ({ page, site }) => {
  site.spoil(UNFOLD, oneFrame);
  await page.goto(put(site, "frame.html", `<!doctype html><iframe src="${CHAPTER}"></iframe>`));
  await expect(page.frameLocator("iframe").locator("#differences")).toBeVisible();
});

test("paper has all of it", async ({ page, site, browserName }) => {
  test.skip(browserName === "firefox", "its driver can't show a page as paper");
  await begin({ page, site });
  await page.emulateMedia({ media: "print" });
  await expect(lateHeading(page)).toBeVisible();
});

test("without that script the page is whole, runs, and blames nobody", async ({ page, site }) => {
  site.spoil(UNFOLD, missing);
  const demo = await open({ page, site }, "en", "recovery");
  await demo.run.click();
  await expect(demo.status).toHaveText(languages.en.identical(sizes.recovery));
  await expect(page.getByText("script-src")).toBeHidden();
});
