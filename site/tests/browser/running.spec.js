// Run and Pause in a page. unit/running.test.js has the rules.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { openLesson } from "../support/playground.js";

async function open(fixtures, attributes = "") {
  const play = await openLesson(fixtures, `<klog-playground loading="eager" preset="cluster"
    ${attributes}></klog-playground>${"<br>".repeat(100)}<p id="below">Below</p>`);
  const named = (name) => play.element.getByRole("button", { name });
  const axis = play.element.getByRole("slider", { name: play.t("player.clock") });
  await axis.waitFor();
  return { ...play, named, axis, run: play.button("run.run"), pause: play.button("player.pause") };
}

test("a fault acts during Run, and can be undone or moved @fast", async ({ page, site }) => {
  const { element, run, pause, script, named, axis, button, settled } = await open({ page, site },
    `script="config mode=kafka replicas=3\nload 3/s\nwait 6s"`);
  await run.click();
  await named("Kill A").click();
  await expect(script).toHaveValue(/kill A\nwait \d+s\n$/);
  await expect(named("Restart A")).toBeVisible();
  await pause.click();
  await settled();
  await expect(script).toHaveValue(await element.evaluate(({ result }) => result.script));
  await button("play.undo").click();
  await expect(script).toHaveValue(/kill A\n$/);

  await run.click();
  await expect(pause).toBeVisible();
  await axis.fill("4");
  await expect(run).toBeVisible();
  await named("Unplug A").click();
  await expect(script).toHaveValue(/load 3\/s\nwait 4s\ncrash A\n$/);
  await page.reload();
  await expect(named("Plug in A")).toBeVisible();
});

test("it pauses when the reader cannot watch", async ({ page, site }) => {
  const { element, run, pause, script, settled } = await open({ page, site });
  for (const leave of [
    () => script.focus(),
    () => page.locator("#below").scrollIntoViewIfNeeded(),
    () => element.evaluate(async (host) => {
      host.remove();
      await new Promise((resolve) => setTimeout(resolve, 50));
      document.body.prepend(host);
    }),
    () => page.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }),
  ]) {
    await run.click();
    await expect(pause).toBeVisible();
    await leave();
    await expect(run).toBeVisible();
    await settled();
  }
});

test("the count of lost records leads to one of them, and back", async ({ page, site }) => {
  const { sentence, named, button, cells } = await open({ page, site }, `script="
    config mode=kafka replicas=3 partitions=2
    producer till acks=1
    load 1/s
    wait 2s
    isolate A --controller
    wait 12s
    heal
    wait 5s"`);
  await named(/\d lost/).click();
  const name = await sentence.locator("mark").textContent();
  await expect(cells.and(named(new RegExp(`${name},.*lost`)))).toBeVisible();
  await button("cluster.player.overview").click();
  await expect(named("Records of P0")).toBeFocused();
  await expect(sentence.locator("mark")).toHaveCount(0);
});

test("on a low phone a question fits under the tallest pinned player", async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto(`${site.url}en/13-failures.html`);
  const guide = page.locator("ol.guide").first();
  await guide.locator(".guide-step").first().click();
  const question = await guide.locator(".is-asking").boundingBox();
  const player = await page.locator("#golden-leader-killed .player-box").boundingBox();
  expect(player.height + question.height).toBeLessThanOrEqual(700);
});

test("a phone shows all of a long journey", async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  const { element, axis } = await open({ page, site }, `script="config mode=kafka
    producer p acks=1\nload 3/s\nwait 1s\nfault Produce,drop-response,once\nwait 2s"`);
  await axis.press("End");
  await element.locator("[data-total=duplicated] button").click();
  const sentence = element.locator(".sentence");
  await expect(sentence).toContainText("without idempotence");
  expect(await sentence.evaluate((row) => row.querySelector("p").scrollHeight - row.clientHeight))
    .toBeLessThanOrEqual(0);
});
