// An exercise's check on the stage, and the way on from a solved one.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { openLesson, openStepMode, playgroundOf } from "../support/playground.js";

test("the check plays on a button, or by itself once solved, and changes nothing @ci",
  async ({ page, site }) => {
    const play = await openLesson({ page, site }, `<klog-playground commands="send"
      goal="send cake&#10;expect log=tea,rice,cake"></klog-playground>`);
    const label = play.element.getByText(play.t("play.check"));
    await play.press("send");
    await expect(play.button("play.play-check")).toBeVisible();
    const results = await play.element.evaluateHandle((host) => {
      const all = [];
      host.addEventListener("klog-result", ({ detail }) => all.push([detail.state, detail.script]));
      return all;
    });
    await play.button("play.play-check").press("Enter");
    await expect(label).toBeVisible();
    await expect(play.button("play.close-check")).toBeFocused();
    await play.toEnd();
    await play.element.getByRole("button", { name: /^cake, offset 1/ }).click();
    await expect(play.element.locator("[part=bytes]")).toContainText(play.t("play.cannot-flip"));

    await play.press("send");
    await expect(play.status).toHaveText(play.t("play.solved"));
    await expect(label).toBeVisible();
    await play.toEnd();
    await expect(play.cells).toHaveCount(3);
    await play.press("close-check");
    await expect(play.cells).toHaveCount(2);
    await expect(play.script).toHaveValue("send tea\nsend rice\n");
    expect(await results.jsonValue()).toEqual([["solved", "send tea\nsend rice\n"]]);
  });

test("on a phone the check's label stays clear of the note about saved work",
  async ({ page, site }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${site.url}07-idem.html#playground-exercise-idempotence`);
    const play = playgroundOf(page.locator("#playground-exercise-idempotence"), "th");
    await play.press("send");
    await expect(play.button("play.play-check")).toBeVisible();
    await page.reload();
    await play.button("play.play-check").click();
    const label = play.element.getByText(play.t("play.check"));
    const note = await play.element.getByText(play.t("play.resumed-reset")).elementHandle();
    const gap = await label.evaluate((below, above) =>
      below.getBoundingClientRect().top - above.getBoundingClientRect().bottom, note);
    expect(gap).toBeGreaterThanOrEqual(0);
  });

test("feedback waits for the first move, also after Reset, but the result has it",
  async ({ page, site }) => {
    const play = await openLesson({ page, site }, `<klog-playground commands="send" loading="eager"
      goal="send cake&#10;expect log=tea,rice,cake"></klog-playground>`);
    const unsolved = pattern("en", "play.unsolved");
    await expect(play.status).toHaveText(play.t("play.your-move"));
    expect(await play.element.evaluate(({ result }) => result.words)).toMatch(unsolved);
    await play.press("send");
    await expect(play.status).toHaveText(unsolved);
    await play.press("reset");
    await expect(play.status).toHaveText(play.t("play.your-move"));
  });

test("the course says “Solved” once the picture does, but the result does not wait",
  async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.goto(`${site.url}en/04-fetch.html#exercise`);
    const play = playgroundOf(page.locator("#playground-exercise-fetch"));
    await expect(play.status).toHaveText(play.t("play.your-move"));
    await play.field("spinbutton", "min-bytes").fill("200");
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);
    await play.press("fetch-wait");
    await expect(play.element).toHaveJSProperty("state", "solved");
    await expect(play.status).toHaveText(play.t("play.checking"));
    await expect(play.element.locator(".onward")).toBeHidden();
    await play.button("player.pause").click();
    await expect(play.status).toHaveText(play.t("play.checking-paused"));
    await page.clock.resume();
    await play.button("player.play").click();
    await expect(play.status).toHaveText(play.t("play.solved"));
    expect(await play.cells.count()).toBe(3);
  });

test("a solved exercise of the course leads to the next lesson", async ({ page, site }) => {
  await page.goto(`${site.url}en/09-partitions.html#exercise`);
  const play = playgroundOf(page.locator("#playground-exercise-partitions"));
  const next = play.element.getByRole("link", { name: "Next: Committed offsets", exact: true });
  await play.press("poll");
  await expect(next).toBeHidden();
  await play.press("add-partition");
  await next.click();
  await expect(page).toHaveURL(/05-offsets\.html$/);
});

test("a hint that opens below the window comes into view", async ({ page, site }) => {
  await page.goto(`${site.url}en/09-partitions.html#exercise`);
  const { element, status, t } = playgroundOf(page.locator("#playground-exercise-partitions"));
  await expect(status).toHaveText(t("play.your-move"));
  const hint = element.getByRole("button", { name: pattern("en", "play.hint") });
  await hint.evaluate((button) => button.scrollIntoView({ block: "end" }));
  await hint.click();
  await expect(element.locator("[part=help] .words")).toBeInViewport({ ratio: 0.9 });
});

test("with three brokers Replicate is in sight, on a phone too", async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  const play = await openStepMode(page, `${site.url}en/playground.html`);
  await play.toggle("replicas").click();
  await play.press("send");
  await expect(play.button("play.replicate")).toBeInViewport();
  await play.button("play.replicate").click();
  await expect(play.script).toHaveValue(/send tea\nreplicate\n$/);
});
