// One selector can make Chromium restyle a whole player at each tick, which drops frames. The usual
// cause is a :has() on an ancestor of the styled element. To find it, add the trace category
// "disabled-by-default-devtools.timeline.invalidationTracking".

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { playgroundOf } from "../support/playground.js";

/** Returns how many elements each style recalculation visited during an action. */
async function restyleCounts(page, action) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await action();
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  return traceEvents.filter(({ name }) => name === "UpdateLayoutTree")
    .map(({ args }) => args.elementCount ?? 0);
}

test("a running cluster never restyles most of its player @ci", async ({ page, site }) => {
  const browserName = page.context().browser().browserType().name();
  test.skip(browserName !== "chromium", "only Chromium records such a trace");
  await page.goto(`${site.url}en/playground.html`);
  const { element, script, button, t } = playgroundOf(page.locator("klog-playground"), "en");
  const text = "config mode=kafka replicas=3 partitions=3\nload 10/s\nwait 5s\n";
  await script.fill(text);
  await expect.poll(() => element.evaluate(({ result }) => result?.script)).toBe(text);
  const axis = element.getByRole("slider", { name: t("player.clock") });
  const seconds = async () => Number(await axis.inputValue());
  await button("run.run").click();
  await expect.poll(seconds).toBeGreaterThan(6);

  const counts = await restyleCounts(page, async () => {
    const start = await seconds();
    await expect.poll(seconds).toBeGreaterThan(start + 2);
  });
  const elements = await element.locator(".player *").count();
  expect(Math.max(...counts)).toBeGreaterThan(0);
  expect(Math.max(...counts)).toBeLessThan(elements / 2);
});
