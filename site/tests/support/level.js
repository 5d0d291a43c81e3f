// A level of the workshop, as a reader finds it.

import { readFileSync, readdirSync } from "node:fs";

import { expect } from "@playwright/test";

import { text } from "./messages.js";

const solutions = new URL("../../content/workshop/", import.meta.url);

export const LEVELS = readdirSync(solutions).map((file) => file.replace(".star", ""));

export const solutionOf = (level) => readFileSync(new URL(`${level}.star`, solutions), "utf8");

/** @param page a page or a frame */
export function levelOf(page, lang = "en") {
  const t = (key, values) => text(lang, key, values);
  const button = (key, values) => page.getByRole("button", { name: t(key, values), exact: true });
  const editor = page.getByRole("textbox", { name: t("workshop.program") });
  const verdict = page.getByRole("region", { name: t("workshop.verdict") });
  const searching = verdict.locator(".searching");

  async function expectVerdict(expected) {
    await expect(verdict).not.toContainClass("is-stale");
    await expect(verdict).toHaveAttribute("data-verdict", expected);
  }

  return {
    t, button, editor, verdict, searching, expectVerdict,
    rows: verdict.getByRole("listitem"),
    async judge(program, expected) {
      await editor.fill(program);
      await button("workshop.judge").click();
      await expectVerdict(expected);
    },
  };
}

export async function openLevel(page, url, lang) {
  await page.goto(url);
  const level = levelOf(page, lang);
  await level.editor.waitFor();
  return level;
}
