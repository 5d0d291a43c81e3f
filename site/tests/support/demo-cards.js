// The front page's three demos.

import { expect } from "@playwright/test";

import { text } from "./messages.js";

export function demoCardsOn(page, lang) {
  const bar = page.locator(".demos-bar");
  const run = bar.getByRole("button", { name: text(lang, "page.demos.run") });
  const cards = page.locator(".demo-card");
  const verdicts = cards.locator("header .status");
  return { run, cards, verdicts, status: bar.getByRole("status"), alert: bar.getByRole("alert"),
    async runAll() {
      await run.click();
      await expect(verdicts).toHaveText(Array(3).fill(text(lang, "demo-cards.verdict.same")));
    } };
}
