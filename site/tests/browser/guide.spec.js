// Guided steps beside their player. pages.spec.js presses every step of every guide.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { pattern } from "../support/messages.js";
import { gate } from "../support/server.js";

/** The key under which release 2 saved the script of the preset that this guide has taken over. */
const KEY = "kaen-log playground /08-replication playground-kill-leader";

async function open({ page, site }, id = "playground-kill-leader") {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/08-replication.html#${id}`);
  return guideOf(page, id);
}

const saved = (page) => page.evaluate((key) => localStorage.getItem(key), KEY);

test("the steps follow presses, the scrubber, free play, Undo and Run @smoke",
  async ({ page, site }) => {
    const { list, steps, timeline, status, button, fault, hasStatuses } =
      await open({ page, site });
    await hasStatuses("next later later later later later");
    await steps.nth(2).click(); // out of order
    await hasStatuses(/^done done (now later|done next) later later$/);
    await expect(status).toHaveText(pattern("en", "play.same"));
    await hasStatuses("done done done next later later");
    await expect(list.locator("[aria-current=step]")).toHaveAccessibleName(/next$/);

    await fault("crash").click();
    await expect.poll(() => saved(page)).toMatch(/send rice --acks 1\ncrash A\n$/);
    await hasStatuses("done done done next later later");
    await button("play.script").click();
    await button("play.undo").click();
    await expect.poll(() => saved(page)).toBeNull();
    await expect(status).toHaveText(pattern("en", "play.same")); // the guide's story is back

    await timeline.press("End");
    await hasStatuses("done done done done done done");
    await timeline.press("ArrowLeft");
    await hasStatuses("done done done done done now");
    await button("run.run").click();
    await hasStatuses(/^(now|done now) later/);
  });

test("a switch replays the story, and earlier steps keep it", async ({ page, site }) => {
  const { element, steps, timeline, status, button, hasStatuses } =
    await open({ page, site }, "playground-old-truncation");
  const script = () => element.evaluate(({ result }) => result?.script);
  const verified = page.locator('.toc [data-sections="scenario#kip-101-loss"]');
  await steps.first().click();
  await expect(verified).toContainText("✓");
  await steps.last().check();
  await expect.poll(script).not.toContain("truncation=high-watermark");
  await timeline.press("End");
  await hasStatuses("done done done done done");
  await steps.nth(1).click();
  await hasStatuses(/^done (now|done next) later/);
  await expect(steps.last()).toBeChecked();
  await expect(verified).toContainText("✓"); // another script does not take the mark away

  await button("run.run").click();
  await expect(status).toHaveText(pattern("en", "play.same"));
  await expect(steps.last()).not.toBeChecked();
});

test("a press before the engine has loaded shows progress, and then plays",
  async ({ page, site }) => {
    const wasm = gate();
    site.spoil(/\.wasm$/, wasm.hold);
    const { steps, hasStatuses } = await open({ page, site });
    await steps.first().click();
    await steps.nth(2).click();
    await expect(steps.nth(2)).toHaveAccessibleName(/loading$/);
    wasm.letGo();
    await hasStatuses(/^done done (now later|done next) later later$/);
  });

test("a merged section keeps its anchors and the script that release 2 saved",
  async ({ page, site }) => {
    const mine = "config replicas=2\nsend mango\n";
    await page.goto(site.url);
    await page.evaluate((item) => localStorage.setItem(...item), [KEY, mine]);
    const { steps, script, status, button, hasStatuses } = await open({ page, site });
    await expect(page.locator(".part:has(#playground-kill-leader) #golden-leader-failure"))
      .toBeAttached();
    await button("play.script").click();
    await expect(script).toHaveValue(mine);
    await hasStatuses("next later later later later later");

    await steps.first().click();
    await expect(status).toHaveText(pattern("en", "play.same"));
    await expect(script).not.toHaveValue(mine);
    expect(await saved(page)).toBe(mine);
    await button("play.undo").click();
    await expect(script).toHaveValue(mine);
  });

test("in print the steps are a numbered list", async ({ page, site }) => {
  const { list, hasStatuses } = await open({ page, site }, "playground-old-truncation");
  await hasStatuses(/^next/);
  await page.emulateMedia({ media: "print" });
  await expect(list).toHaveCSS("list-style-type", "decimal");
  await expect(list.locator(".guide-label").filter({ visible: true })).toHaveCount(5);
  await expect(list.locator(".guide-status, input").filter({ visible: true })).toHaveCount(0);
});
