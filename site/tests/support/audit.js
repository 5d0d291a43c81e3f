// "Check my settings" as a reader finds it.

import { expect } from "@playwright/test";

import { text } from "./messages.js";

/** With one broker the search is short. */
export const PASTE = "ssl.key.password=SECRET\nacks=1\nreplication.factor=1";
/** Without a client, fewer problems are searched. */
export const TOPIC = "replication.factor=1";

/**
 * @param {import("@playwright/test").Page} page
 * @param {string} url
 */
export async function openAudit(page, url, lang = "en") {
  await page.goto(url);
  return auditOf(page, lang);
}

/** @param {import("@playwright/test").Page} page which is open */
export function auditOf(page, lang = "en") {
  const byRole = (role, key, within = page) =>
    within.getByRole(role, { name: text(lang, key), exact: true });
  const button = (key, within) => byRole("button", key, within);
  const verdicts = page.locator(".verdicts"); // its name is the headline, which changes
  const fix = byRole("group", "audit.fix");
  return {
    button,
    verdicts,
    fix,
    headline: verdicts.getByRole("heading", { level: 2 }),
    undecided: byRole("group", "audit.undecided"),
    asWritten: byRole("group", "audit.as-written"),
    remedy: fix.getByRole("group").filter({ has: button("audit.try") }),
    paste: byRole("textbox", "audit.paste"),
    listing: byRole("list", "audit.paste"),
    values: byRole("region", "audit.read"),
    // A search lasts as long as the processors take, so only the test's own limit applies.
    finished: () => expect(verdicts).toHaveAttribute("data-state", "idle", { timeout: 0 }),
    async watchLoss() {
      await button("audit.watch", fix).first().click();
      await button("player.pause", fix).click();
      await byRole("slider", "player.timeline", fix).press("End");
      const name = new RegExp(`^[1-9] ${text(lang, "cluster.charts.total.lost")}$`);
      await expect(fix.getByRole("button", { name })).toBeVisible();
    },
  };
}
