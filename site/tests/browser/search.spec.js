// The search box and the glossary's terms, on the site and from a disk.

import { expect } from "@playwright/test";

import { listen, quiet, test as fromDisk } from "../support/disk.js";
import { test } from "../support/fixture.js";
import { text } from "../support/messages.js";

const SCRIPT = /\/search\.\w+\.\w+\.js$/;

const searchOn = (page) => ({ box: page.getByRole("searchbox"),
  status: page.getByRole("search").getByRole("status"),
  results: page.getByRole("search").getByRole("listitem").getByRole("link") });

test("the search loads on demand, survives a failure, and works by keyboard @ci @firefox",
  async ({ page, site }) => {
    let requests = 0;
    await page.route(SCRIPT, (route) => requests++ === 0 ? route.fulfill({ body: "" })
      : route.continue());
    await page.goto(`${site.url}en/glossary.html`);
    const { box, status, results } = searchOn(page);
    await expect(box).toBeVisible();
    expect(requests).toBe(0);
    await box.click();
    await expect(status).toHaveText(text("en", "page.search.failed"));

    await page.keyboard.type("xylophone");
    await expect(status).toHaveText(text("en", "page.search.none"));
    await expect(page.getByRole("search").getByRole("link", { name: "Glossary" })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(status).toBeHidden();
    await expect(box).toHaveValue("xylophone");

    await box.fill("How do I set up SASL?");
    await expect(status).toContainText("does not cover security");

    await box.fill("max.poll.interval.ms");
    for (const key of ["Enter", "ArrowDown", "ArrowUp"]) await page.keyboard.press(key);
    await expect(results.first()).toBeFocused();
    await expect(results.first()).toContainText(text("en", "page.search.kind.setting"));
    await page.keyboard.press("Enter");
    await expect(page.locator("#setting-max-poll-interval-ms")).toBeInViewport();
  });

test("a term opens beside its word, within a narrow window", async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  await page.goto(`${site.url}en/reference.html`);
  const term = page.getByRole("link", { name: "record", exact: true });
  const card = page.getByRole("dialog", { name: "record" });
  await term.press("Enter");
  await expect(card).toBeFocused();
  await expect(card).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("Escape");
  await expect(card).toBeHidden();
  await expect(term).toBeFocused();
  await term.click();
  await card.getByRole("link", { name: text("en", "page.inGlossary") }).click();
  await expect(page).toHaveURL(/\/en\/glossary\.html#term-record$/);
});

for (const [name, lang, urlOf] of [
  ["zip", "th", (disk) => disk.urlOf("reference.html")],
  ["single file", "en", (disk) => disk.singleURL("#/en/reference.html")],
]) {
  fromDisk(`the ${name} opens a term, and finds an example`, async ({ page, disk }) => {
    const heard = listen(page);
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(urlOf(disk));
    await page.getByRole("link", { name: "record", exact: true }).click();
    await expect(page.getByRole("dialog", { name: "record" })).toBeVisible();
    const { box, results } = searchOn(page);
    await box.fill(text(lang, "example.billed-twice"));
    await results.filter({ hasText: text(lang, "example.billed-twice.caption") }).click();
    await expect(page.getByRole("button",
      { name: text(lang, "example.billed-twice"), expanded: false })).toBeVisible();
    quiet(heard);
  });
}
