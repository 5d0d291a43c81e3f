// An exercise's feedback and help, its check on the stage, and the way on from a solved one.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { openLesson, openStepMode, playgroundOf } from "../support/playground.js";

test("an author's exercise has feedback, a check and help @ci", async ({ page, site }) => {
  const play = await openLesson({ page, site }, `<klog-playground commands="send" loading="eager"
    goal="send cake&#10;expect log=tea,rice,cake"></klog-playground>`);

  await test.step("feedback waits for the first move, also after Reset, but the result has it",
    async () => {
      const unsolved = pattern("en", "play.unsolved");
      await expect(play.status).toHaveText(play.t("play.your-move"));
      expect(await play.element.evaluate(({ result }) => result.words)).toMatch(unsolved);
      await play.press("send");
      await expect(play.status).toHaveText(unsolved);
      await play.press("reset");
      await expect(play.status).toHaveText(play.t("play.your-move"));
    });

  await test.step("the check plays on a button, or by itself once solved, and changes nothing",
    async () => {
      const label = play.element.getByText(play.t("play.check"));
      await play.press("send");
      await expect(play.button("play.play-check")).toBeVisible();
      const results = await play.element.evaluateHandle((host) => {
        const all = [];
        host.addEventListener("klog-result",
          ({ detail }) => all.push([detail.state, detail.script]));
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

  await test.step("hints and a solution keep the reader's script", async () => {
    await page.evaluate(() => localStorage.clear());
    const play = await openLesson({ page, site }, `
      <klog-playground setup="send tea --drop ack" commands="resend wait" solution="resend"
        goal="expect log=tea,tea # Only one tea so far.">
        <p slot="task">Get tea in twice.</p><p slot="explanation">A retry looks new.</p>
        <details><p slot="hint">First.</p><p slot="hint">Second.</p></details>
      </klog-playground>`);
    const [task, help, setup] = ["task", "help", "setup"]
      .map((part) => play.element.locator(`[part=${part}]`));
    await expect(task).toHaveText("Get tea in twice.");
    await expect(setup).toHaveText("send tea --drop ack");
    await expect(play.element.locator(".ui")).not.toContainText(/log end|expect|First|retry looks/);

    await play.script.fill("send tea\n");
    await expect(play.status).toContainText("Line 2: send is not allowed");
    await play.script.fill("wait 1s\n");
    await expect(play.status).toHaveText("Not solved yet: Only one tea so far.");
    await expect(play.button("play.send")).toHaveCount(0);
    await expect(play.button("play.wait")).toBeEnabled();
    await help.getByRole("button", { name: "Hint 1 of 2" }).click();
    await expect(help).toContainText("First.");
    await expect(help).not.toContainText("Second.");

    await play.button("play.show-solution").click();
    await expect(help).toContainText("A retry looks new.");
    await play.button("play.play-solution").click();
    await expect(play.status).toHaveText(play.t("play.solution-shown"));
    expect(await play.element.evaluate(({ state }) => state)).toBe("own");
    await play.button("play.leave-solution").click();
    await expect(play.script).toHaveValue("wait 1s\n");
    await play.button("play.play-solution").click();
    await page.reload();
    await expect(play.script).toHaveValue("wait 1s\n");
    await play.press("retry");
    await expect(play.status).toHaveText(play.t("play.solved"));
    await expect(help).toContainText("A retry looks new.");
  });

  await test.step("an older batch gets a button once a newer one is sent", async () => {
    const play = await openLesson({ page, site }, `<klog-playground id="older" views="picture"
      loading="eager" setup="send tea" commands="send resend" goal="expect log=tea,rice,tea">
      </klog-playground>`);
    await expect(play.status).toHaveText(pattern("en", "play.your-move"));
    await expect(play.button("play.retry-any")).toHaveCount(0);
    await play.press("send", "retry-any");
    await expect(play.status).toHaveText(play.t("play.solved"));
  });
});

test("a course exercise has hints, a verdict and a next lesson @ci", async ({ page, site }) => {
  await page.goto(`${site.url}en/09-partitions.html#exercise`);

  await test.step("a hint that opens below the window comes into view", async () => {
    const { element, status, t } = playgroundOf(page.locator("#playground-exercise-partitions"));
    await expect(status).toHaveText(t("play.your-move"));
    const hint = element.getByRole("button", { name: pattern("en", "play.hint") });
    await hint.evaluate((button) => button.scrollIntoView({ block: "end" }));
    await hint.click();
    await expect(element.locator("[part=help] .words")).toBeInViewport({ ratio: 0.9 });
  });

  await test.step("a solved exercise of the course leads to the next lesson", async () => {
    const play = playgroundOf(page.locator("#playground-exercise-partitions"));
    const next = play.element.getByRole("link", { name: "Next: Committed offsets", exact: true });
    await play.press("poll");
    await expect(next).toBeHidden();
    await play.press("add-partition");
    await next.click();
    await expect(page).toHaveURL(/05-offsets\.html$/);
  });

  await test.step("“Solved” waits for the picture, but the result does not", async () => {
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
});

test("a playground's labels and buttons fit on a phone @ci", async ({ page, site }) => {
  await test.step("the check's label stays clear of the note about saved work", async () => {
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

  await test.step("with three brokers Replicate is in sight", async () => {
    await page.setViewportSize({ width: 320, height: 640 });
    const play = await openStepMode(page, `${site.url}en/playground.html`);
    await play.toggle("replicas").click();
    await play.press("send");
    await expect(play.button("play.replicate")).toBeInViewport();
    await play.button("play.replicate").click();
    await expect(play.script).toHaveValue(/send tea\nreplicate\n$/);
  });
});
