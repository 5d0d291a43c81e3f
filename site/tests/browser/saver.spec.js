// The course saved from several tabs, and again where the host has another build by now: nobody's
// press does what the button did not say.

import { expect } from "@playwright/test";

import { built, derived } from "../support/deploy.js";
import { SAVED_ONLY, cacheNames, footOf, isSaved, registrations, save, test }
  from "../support/offline.js";
import { gate, missing } from "../support/server.js";

/** @import { Page } from "@playwright/test" */
/** @import { Host } from "../support/deploy.js" */

/**
 * Presses Save on the first page, and waits until the save is under way.
 * @param {Page} page
 * @param {Host} server
 */
async function beginSaving(page, server) {
  await page.goto(`${server.origin}/en/`);
  await footOf(page, "en").save.click();
  await expect.poll(() => server.requests.some((path) => SAVED_ONLY.test(path))).toBe(true);
}

test("save, pressed in a second tab while the first one saves, joins it and removes nothing",
  async ({ page, server, context }) => {
    const held = gate();
    server.spoil(SAVED_ONLY, held.hold);
    const other = await context.newPage();
    await other.goto(`${server.origin}/en/primer.html`);
    await beginSaving(page, server);
    await footOf(other, "en").save.click();
    await expect(footOf(other, "en").stop).toBeVisible();
    held.letGo();
    await isSaved(page, "en", built());
    await isSaved(other, "en", built());
    expect((await cacheNames(page)).length).toBe(2);
  });

test("stop, pressed in the second tab, stops it in both", async ({ page, server, context }) => {
  const held = gate();
  server.spoil(SAVED_ONLY, held.hold);
  await beginSaving(page, server);
  const other = await context.newPage();
  await other.goto(`${server.origin}/en/primer.html`);
  const foot = footOf(other, "en");
  await foot.stop.click();
  await expect(foot.status("save.stopped")).toBeVisible();
  await expect(footOf(page, "en").save).toBeVisible();
  held.letGo();
  expect(await cacheNames(page)).toEqual([]);
  await expect.poll(() => registrations(page)).toEqual([]);
});

test("removed, and saved again from a host that has another build by now: that one is saved",
  async ({ page, server }) => {
    const foot = await save(page, `${server.origin}/en/`, "en");
    const second = derived(built(), (path, bytes) =>
      path.endsWith(".html") ? `${bytes}<!-- another -->` : bytes);
    server.deploy("/", second);
    await foot.remove.click();
    await expect(foot.status("save.removed")).toBeVisible();
    await foot.save.click();
    await isSaved(page, "en", second);
  });

test("who turns the page while it saves sees it go on, and fail", async ({ page, server }) => {
  const held = gate();
  server.spoil(SAVED_ONLY, async (answer) => missing(await held.hold(answer)));
  await beginSaving(page, server);
  await page.goto(`${server.origin}/en/primer.html`);
  const foot = footOf(page, "en");
  await expect(foot.stop).toBeVisible();
  held.letGo();
  await expect(foot.alert).toContainText("404");
});

test("stop, pressed before there is a worker to hear it, stops it", async ({ page, server }) => {
  const [worker, held] = [gate(), gate()];
  server.spoil(/\/sw\.js$/, worker.hold);
  server.spoil(SAVED_ONLY, held.hold);
  await page.goto(`${server.origin}/en/`);
  const foot = footOf(page, "en");
  await foot.save.click();
  await foot.stop.click();
  worker.letGo();
  await expect(foot.status("save.stopped")).toBeVisible();
  held.letGo();
  expect(await cacheNames(page)).toEqual([]);
});

test("remove does not wait for a new version that is on its way", async ({ page, server }) => {
  const foot = await save(page, `${server.origin}/en/`, "en");
  const other = await page.context().newPage();
  await other.goto(`${server.origin}/en/`);
  await isSaved(other, "en", built());
  const slow = gate();
  server.requests.length = 0;
  server.deploy("/", derived(built(), (path, bytes) =>
    path === "en/glossary.html" ? `${bytes}<!-- another -->` : bytes));
  server.spoil(/glossary\.html$/, slow.hold);
  await page.goto(`${server.origin}/en/primer.html`);
  await expect.poll(() => server.requests).toContain("/en/glossary.html");
  await foot.open();
  await foot.remove.click();
  await expect(foot.status("save.removed")).toBeVisible();
  await expect(footOf(other, "en").alert).toBeHidden(); // had it stalled, this tab would say so
  slow.letGo();
  await expect.poll(() => cacheNames(page)).toEqual([]);
});
