// A <klog-playground> as a reader finds it.

import { expect } from "@playwright/test";

import { text } from "./messages.js";

/** @param {import("@playwright/test").Locator} element */
export function playgroundOf(element, lang = "en") {
  const t = (key, values) => text(lang, key, values);
  const button = (key) => element.getByRole("button", { name: t(key), exact: true });
  const settled = () => expect.poll(() => element.evaluate(({ state }) => state))
    .not.toMatch(/loading|running/);
  return {
    element, t, button, settled,
    script: element.getByRole("textbox", { name: t("play.script"), exact: true }),
    status: element.getByRole("status").first(),
    alert: element.getByRole("alert"),
    /** "window", "cache", "disk" or "lost" */
    lane: (name) => element.getByRole("group", { name: t(`live.${name}`), exact: true }),
    toggle: (name) => element.getByRole("switch", { name: t(`play.${name}`) }),
    open: (key) => element.getByText(t(key), { exact: true }).click(),
    /** Presses the buttons of these controls in turn. */
    async press(...controls) {
      for (const control of controls) {
        await button(`play.${control}`).click();
        await settled();
      }
    },
  };
}

/** Uses every playground of a page: its first button, and its sweep. */
export async function usePlaygrounds(page, lang) {
  for (const element of await page.locator("klog-playground").all()) {
    const { script, settled, alert } = playgroundOf(element, lang);
    const first = element.locator("[part=controls] button.primary");
    if (await first.count() > 0) {
      const before = await script.inputValue();
      await first.click();
      await expect(script).not.toHaveValue(before);
      await settled();
      await expect(element.locator(".caption")).toContainText(">");
    }
    for (const sweep of await element.locator("[part=sweep]").all()) {
      await sweep.getByRole("button").first().click();
      await expect(sweep.locator("[part=status]")).toHaveAttribute("data-state", "own");
    }
    await expect(alert.filter({ hasNotText: /main thread/ })).toHaveCount(0);
  }
}
