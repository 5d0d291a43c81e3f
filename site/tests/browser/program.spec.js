// "In your code": its tabs, the remembered language, and its downloads.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { test } from "../support/disk.js";
import { download } from "../support/download.js";

const boxOn = (page) => page.getByRole("group", { name: /In your|ใน code/ }).first();
const tab = (page, name) => boxOn(page).getByRole("radio", { name });
const excerpt = (page, name) => boxOn(page).getByRole("group", { name, exact: true });

function withoutMarkers(file) {
  const source = new URL(`../../content/programs/${file}`, import.meta.url);
  return readFileSync(source, "utf8").replace(/^ *# lesson:.*\n/gm, "");
}

async function expectDownload(page) {
  await tab(page, "Python").check();
  await boxOn(page).getByText("Run the whole program").click();
  const file = await download(boxOn(page).getByRole("link", { name: "readers.py" }));
  expect(file.name).toBe("readers.py");
  expect(String(file.data)).toBe(withoutMarkers("readers/readers.py"));
}

test("the language is remembered in other lessons, whichever tool is chosen",
  async ({ page, site }) => {
    await page.goto(`${site.url}en/primer.html`);
    await expect(excerpt(page, "Java")).toBeVisible();
    await tab(page, "Java").press("ArrowRight");
    await expect(excerpt(page, "Python")).toBeVisible();
    await expect(excerpt(page, "Java")).toBeHidden();

    await page.goto(`${site.url}en/01-batch.html`);
    await tab(page, "Kafka").check();
    await expect(excerpt(page, "Kafka")).toContainText("kafka-dump-log.sh");

    await page.goto(`${site.url}05-offsets.html`);
    await expect(excerpt(page, "Python").getByRole("mark")).toContainText("commit");
  });

test("the boxes of one lesson change their language together", async ({ page, site }) => {
  await page.goto(`${site.url}en/12-producer.html`);
  await tab(page, "Go").check();
  await expect(page.getByRole("group", { name: "Go", exact: true })).toHaveCount(2);
});

test("on a phone the picture does not cover the code", async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${site.url}en/07-idem.html`);
  const picture = page.locator("klog-playground [part=picture]").first();
  await expect(picture).toBeInViewport();
  await boxOn(page).evaluate((box) => box.scrollIntoView());
  await expect(boxOn(page)).toBeInViewport({ ratio: 0.99 });
  await expect(picture).not.toBeInViewport();
});

test("selected commands have the line breaks of their script @firefox", async ({ page, site }) => {
  await page.goto(`${site.url}en/06-compaction.html`);
  await tab(page, "Kafka").check();
  await excerpt(page, "Kafka").selectText();
  const selected = await page.evaluate(() => String(window.getSelection()));
  expect(selected.trim()).toBe(withoutMarkers("compaction/kafka.sh").trim());
});

test("the whole program downloads, and the open box is accessible", async ({ page, site }) => {
  await page.goto(`${site.url}en/primer.html`);
  await expectDownload(page);
  expect(await violations(page, ".program")).toEqual([]);
});

test("a program downloads from the zip and from the single file", async ({ page, disk }) => {
  for (const url of [disk.urlOf("en/primer.html"), disk.singleURL("#/en/primer.html")]) {
    await page.goto(url);
    await expectDownload(page);
  }
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("the tabs and the download still work", async ({ page, site }) => {
    await page.goto(`${site.url}en/primer.html`);
    await expectDownload(page);
    await expect(excerpt(page, "Java")).toBeHidden();
  });
});
