// Guided steps beside their player. pages.spec.js presses every step of every guide.

import { expect } from "@playwright/test";

import { startAfresh, test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { pattern } from "../support/messages.js";
import { usePrintStyles } from "../support/print.js";
import { gate } from "../support/server.js";

/** The key under which release 2 saved the script of the preset that this guide has taken over. */
const KEY = "kaen-log playground /08-replication playground-kill-leader";

async function open({ page, site }, id = "playground-kill-leader") {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/08-replication.html#${id}`);
  return guideOf(page, id);
}

const saved = (page) => page.evaluate((key) => localStorage.getItem(key), KEY);

test("the steps follow presses, the scrubber, free play, Undo and Run @ci @firefox",
  async ({ page, site }) => {
    const { list, steps, timeline, status, button, choose, fault, hasStatuses } =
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
    await choose("play.script");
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

test("a guide with a switch works on screen and in print @ci", async ({ page, site }) => {
  await test.step("a switch replays the story, and earlier steps keep it", async () => {
    const { element, steps, timeline, status, button, hasStatuses } =
      await open({ page, site }, "playground-old-truncation");
    const script = () => element.evaluate(({ result }) => result?.script);
    const verified = page.locator('[data-sections="scenario#kip-101-loss"]');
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
    await expect(steps.last()).toBeChecked(); // the what-if has golden output of its own
    await steps.last().uncheck();
    await expect.poll(script).toContain("truncation=high-watermark");
  });

  await test.step("in print the steps are a numbered list", async () => {
    await startAfresh(page);
    const { list, hasStatuses } = await open({ page, site }, "playground-old-truncation");
    await hasStatuses(/^next/);
    await usePrintStyles(page);
    await expect(list).toHaveCSS("list-style-type", "decimal");
    await expect(list.locator(".guide-label").filter({ visible: true })).toHaveCount(5);
    await expect(list.locator(".guide-status, input").filter({ visible: true })).toHaveCount(0);
  });
});

test("a guide can be used while the engine loads @ci", async ({ page, site }) => {
  await test.step("a free press waits, and applies where the recorded step stood", async () => {
    const wasm = gate();
    site.spoil(/\.wasm/, wasm.hold);
    const { steps, fault, hasStatuses } = await open({ page, site });
    await steps.nth(2).click();
    await hasStatuses("done done done next later later");
    await fault("crash").click();
    wasm.letGo();
    await expect.poll(() => saved(page)).toMatch(/send rice --acks 1\ncrash A\n$/);
  });

  await test.step("steps play from the build's run, which is not yet called identical",
    async () => {
      await startAfresh(page);
      site.mend();
      const wasm = gate();
      site.spoil(/\.wasm/, wasm.hold);
      const { element, steps, status, cells, timeline, hasStatuses } = await open({ page, site });
      await steps.first().click();
      await hasStatuses(/^(now later|done next) later/);
      await steps.nth(2).click();
      await hasStatuses("done done done next later later");
      await expect(cells.nth(1)).toHaveAccessibleName(/^rice, offset 1 on A/);
      await expect(element.locator("[part=status]").first())
        .toHaveAttribute("data-state", "loading");
      await expect(element.locator(".step[data-state=same]")).toHaveCount(0);
      const position = await timeline.inputValue();

      wasm.letGo();
      await expect(status).toHaveText(pattern("en", "play.same"));
      await expect(timeline).toHaveValue(position);
    });

  await test.step("without the build's run, a step shows progress and plays with the engine",
    async () => {
      await startAfresh(page);
      site.mend();
      const wasm = gate();
      site.spoil(/\.wasm/, wasm.hold);
      site.spoil(/\/runs\//, (answer) => ({ ...answer, body: Buffer.from("damaged") }));
      const { steps, hasStatuses } = await open({ page, site });
      await steps.first().click();
      await steps.nth(2).click();
      await expect(steps.nth(2)).toHaveAccessibleName(/loading$/);
      wasm.letGo();
      await hasStatuses(/^done done (now later|done next) later later$/);
    });
});

test("a changed guide keeps the reader's saved script @ci", async ({ page, site }) => {
  await test.step("a merged section keeps its anchors and the script that release 2 saved",
    async () => {
      const mine = "config replicas=2\nsend mango\n";
      await page.goto(site.url);
      await page.evaluate((item) => localStorage.setItem(...item), [KEY, mine]);
      const { steps, script, status, button, choose, hasStatuses } = await open({ page, site });
      await expect(page.locator(".part:has(#playground-kill-leader) #golden-leader-failure"))
        .toBeAttached();
      await choose("play.script");
      await expect(script).toHaveValue(mine);
      await hasStatuses("next later later later later later");

      await steps.first().click();
      await expect(status).toHaveText(pattern("en", "play.same"));
      await expect(script).not.toHaveValue(mine);
      expect(await saved(page)).toBe(mine);
      await button("play.undo").click();
      await expect(script).toHaveValue(mine);
    });

  await test.step("a story that has gained golden output restores release 4's script", async () => {
    const mine = "producer till\nsend mango\n";
    const key = "kaen-log playground /primer guide-first-read";
    await page.evaluate(() => localStorage.clear());
    await page.evaluate((items) => Object.assign(localStorage, items),
      { [key]: mine, [`${key} for`]: "5ffcda79 " });
    await page.goto(`${site.url}en/primer.html`);
    const { script, button, choose } = guideOf(page, "guide-first-read");
    await button("play.restore").click();
    await choose("play.script");
    await expect(script).toHaveValue(mine);
  });
});
