// "Check my settings" as a reader finds it.

import { expect } from "@playwright/test";

import { text } from "./messages.js";

/** With one broker the search is short. */
export const PASTE = "ssl.key.password=SECRET\nacks=1\nreplication.factor=1";
/** Without a producer or a topic, the search of the remedy is short too. */
export const CONSUMER = "enable.auto.commit=false\nauto.offset.reset=latest";

/**
 * @param {import("@playwright/test").Page} page
 * @param {string} url
 */
export async function openAudit(page, url, lang = "en") {
  await page.goto(url);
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
    remedy: fix.getByRole("group").filter({ has: button("audit.try") }),
    paste: byRole("textbox", "audit.paste"),
    listing: byRole("list", "audit.paste"),
    values: byRole("region", "audit.read"),
    finished: () => expect(verdicts).toHaveAttribute("data-state", "idle", { timeout: 150_000 }),
    async watchLoss() {
      await page.emulateMedia({ reducedMotion: "reduce" });
      await button("audit.watch", fix).first().click();
      await expect(fix.getByText(/^LOST: /).first()).toBeVisible();
    },
  };
}
