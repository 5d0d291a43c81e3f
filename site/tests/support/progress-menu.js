// The footer's menu "Your progress".

import { text } from "./messages.js";

/** @import { FrameLocator, Page } from "@playwright/test" */

/**
 * Opens the menu unless it is open, and returns one of its buttons.
 * @param {Page | FrameLocator} page
 * @param {string} key of the button's label
 */
export async function progressButton(page, key, lang = "en") {
  const footer = page.getByRole("contentinfo");
  const button = (label) => footer.getByRole("button", { name: text(lang, label), exact: true });
  const isOpen = await button("progress.menu").getAttribute("aria-expanded") === "true";
  if (!isOpen) await button("progress.menu").click();
  return button(key);
}

/** @param {Page} page */
export async function clearProgress(page, lang = "en") {
  for (const key of ["progress.clear", "progress.clear.confirm"]) {
    await (await progressButton(page, key, lang)).click();
  }
}

/**
 * Chooses a file with the menu's button.
 * @param {Page} page
 * @param {string} name
 * @param {string | Buffer} data
 */
export async function loadProgress(page, name, data) {
  const load = await progressButton(page, "progress.load");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), load.click()]);
  await chooser.setFiles({ name, mimeType: "text/plain", buffer: Buffer.from(data) });
}
