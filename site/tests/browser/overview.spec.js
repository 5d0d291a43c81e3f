// The overview's controls in a real page: the pointer, the focus, and what a screen reader needs.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { test } from "../support/fixture.js";

const buttonOf = (page, name) => page.getByRole("button", { name, exact: true });

test("a dragged slider and the focus survive a running cluster", async ({ page, site }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${site.url}en/playground.html`);
  const slider = page.getByRole("slider", { name: "Sends" });
  const lines = page.getByRole("list", { name: "The cluster now" });
  const { x, y, width } = await slider.boundingBox();
  await buttonOf(page, "Pause").waitFor();
  await page.mouse.move(x + width / 2, y + 30);
  await page.mouse.down();
  await page.mouse.move(x + width, y + 30);
  await expect(lines).not.toHaveText(await lines.textContent());
  await expect(slider).toHaveAttribute("aria-valuetext", "10/s");
  await expect(lines).toContainText("till: 3/s");
  await page.mouse.up();
  await expect(lines).toContainText("till: 10/s");

  await buttonOf(page, "Kill B").press("Enter");
  await expect(buttonOf(page, "Restart B")).toBeFocused();
});

test("on a phone a menu of faults gives the focus back", async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${site.url}en/playground.html`);
  const opener = buttonOf(page, "Faults of A");
  const cutOff = page.getByRole("button", { name: "Cut off A" });
  await opener.click();
  expect(await violations(page, "klog-playground")).toEqual([]);
  await cutOff.press("Escape");
  await expect(cutOff).toBeHidden();
  await expect(opener).toBeFocused();
  await opener.click();
  await cutOff.click();
  await expect(page.getByRole("list", { name: "The cluster now" })).toContainText("A: cut off");
  await expect(opener).toBeFocused();
});
