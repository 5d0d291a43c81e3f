// The manual and the downloads: on the site, in the zip and in the saved course.

import { expect } from "@playwright/test";

import { built } from "../support/deploy.js";
import { test as fromDisk } from "../support/disk.js";
import { listen, test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { isSaved, save, test as withHost } from "../support/offline.js";

const sidebarOf = (page) => page.getByRole("navigation", { name: "Manual", exact: true });

/** Searches the manual for a flag, and follows the first result. */
async function lookUpFlag(page) {
  await page.getByRole("searchbox", { name: "Search the manual" }).fill("--advertise");
  await page.getByRole("search").getByRole("listitem").getByRole("link").first().click();
  await expect(page).toHaveURL(/\/docs\/serve\.html#flags$/);
  await expect(page.getByRole("cell", { name: "--advertise" })).toBeInViewport();
}

test("the course leads to the manual and the downloads @ci", async ({ page, site }) => {
  await test.step("the header leads to the manual, which has a sidebar and a search", async () => {
    const logged = listen(page);
    await page.goto(`${site.url}glossary.html`);
    await page.locator("summary", { hasText: text("th", "page.more") }).click();
    await page.getByRole("link", { name: text("th", "page.shortcut.manual") }).click();
    await sidebarOf(page).getByRole("link", { name: "Guide" }).click();
    await expect(page).toHaveURL(/\/en\/authors\.html$/);
    await sidebarOf(page).getByRole("link", { name: "Log repair" }).click();
    await expect(page.getByRole("heading", { level: 1 })).toContainText("Log repair");
    await lookUpFlag(page);
    expect(logged).toEqual([]);
  });

  await test.step("a lesson's program leads to klog's source", async () => {
    await page.goto(`${site.url}en/primer.html#code-readers`);
    await page.getByText(text("en", "page.program.run")).click();
    await expect(page.getByRole("link", { name: text("en", "page.program.ownKafka") }))
      .toBeVisible();
    await page.getByRole("link", { name: text("en", "page.program.getKlog") }).click();
    const download = page.waitForEvent("download");
    await page.getByRole("link", { name: "klog-source.zip" }).click();
    expect(await (await download).failure()).toBeNull();
  });
});

fromDisk("the zip has the manual with its search", async ({ page, disk }) => {
  await page.goto(disk.urlOf("docs/index.html"));
  await lookUpFlag(page);
});

withHost("the saved course offers the manual, which then works without the English pages",
  async ({ page, server }) => {
    const foot = await save(page, `${server.origin}/`, "th");
    await server.goDown();
    await page.goto(`${server.origin}/docs/`);
    await expect(page.getByText(text("en", "page.unsaved.missing.manual"))).toBeVisible();
    await page.getByRole("link", { name: text("th", "page.unsaved.read.course") }).click();
    await server.comeBack();
    await foot.open();
    await foot.add("manual").click();
    await isSaved(page, "th", built(), ["th", "manual"]);
    await server.goDown();
    await page.goto(`${server.origin}/docs/`);
    await lookUpFlag(page);
  });
