// The single file opens in Thai, and offers English to a reader whose browser is not in Thai.

import { expect } from "@playwright/test";

import { test } from "../support/disk.js";
import { text } from "../support/messages.js";

const choiceOf = (page, lang) => page.getByRole("button", { name: text(lang, "page.single.read") });

async function expectLanguage(page, lang) {
  await expect(page.locator("a.lang-switch")).not.toHaveAttribute("hreflang", lang);
  await expect(page.locator("html")).toHaveAttribute("lang", lang);
}

async function reopen(page, url) {
  await page.goto("about:blank");
  await page.goto(url);
}

test.use({ viewport: { width: 390, height: 664 } });

test("English is offered at once, and the file remembers the choice", async ({ page, disk }) => {
  await page.goto(disk.singleURL());
  await expectLanguage(page, "th");
  await expect(choiceOf(page, "en")).toBeInViewport({ ratio: 1 });
  await choiceOf(page, "en").press("Enter");
  await expectLanguage(page, "en");
  await reopen(page, disk.singleURL());
  await expectLanguage(page, "en");

  await page.getByRole("link", { name: text("en", "page.otherLanguage") }).click();
  await reopen(page, disk.singleURL());
  await expectLanguage(page, "th");
  await expect(choiceOf(page, "en")).toHaveCount(0);
});

test("a reader who stays with Thai is not asked again, even without storage",
  async ({ page, disk }) => {
    await page.addInitScript(() => Object.defineProperty(window, "localStorage", {
      get() { throw new DOMException("no storage here", "SecurityError"); },
    }));
    await page.goto(disk.singleURL("#/teach.html"));
    await choiceOf(page, "th").click();
    await expect(page.getByRole("main")).toBeFocused();
    await page.locator("a[rel=next]").click();
    await expect(page.locator("html")).not.toHaveAttribute("data-page", "teach");
    await expect(choiceOf(page, "en")).toHaveCount(0);
  });

test.describe("in a Thai browser", () => {
  test.use({ locale: "th-TH" });

  test("nothing is offered", async ({ page, disk }) => {
    await page.goto(disk.singleURL("#/teach.html"));
    await expectLanguage(page, "th");
    await expect(choiceOf(page, "en")).toHaveCount(0);
  });
});
