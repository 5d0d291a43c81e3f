// Kafka mode in an author's page: the stage, and an exercise that is solved with Settings.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { openLesson, playgroundOf } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";

test("an author's page in Kafka mode has a stage and an exercise @ci", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const play = await openLesson({ page, site }, `
    <klog-playground loading="eager" views="log script"></klog-playground>
    <klog-playground id="exercise" views="cluster" loading="eager" commands="producer"
      setup="config mode=kafka replicas=3\nproducer checkout acks=1\nload 2/s\nwait 2s"
      goal="isolate A --controller\nwait 20s\nheal A\nwait 40s\nexpect acknowledged-lost=">
      <p slot="task">Lose nothing.</p></klog-playground>`);

  await test.step("the stage shows a zombie leader, a kill and no leader", async () => {
    const broker = (name) => play.element.locator(`[data-actor="broker:${name}"]`);
    const script = [];
    const add = async (...lines) => {
      script.push(...lines);
      await play.script.fill(script.join("\n"));
      await play.script.press("ControlOrMeta+Enter");
      await expect.poll(() => play.element.evaluate(({ result }) => result?.steps.length))
        .toBe(script.length);
      await play.toEnd();
    };
    await add("config mode=kafka replicas=3", "producer till acks=1", "send tea", "wait 1s",
      "isolate A --controller", "wait 12s", "send rice", "wait 1s");
    await expect(broker("A")).toContainText(/zombie/);
    await expect(broker("B")).toContainText("leader");
    await add("kill B", "kill C", "wait 12s", "heal", "wait 3s");
    await expect(broker("A")).toContainText("no leader");
    await expect(broker("B")).toContainText("killed");
    await add("restart B", "restart C", "wait 5s");
    await expect(play.element.locator(`[data-actor="producer:till"]`)).toContainText("lost: rice");
    await expect(play.alert).toHaveCount(0);
  });

  await test.step("an exercise about settings has Settings, and prints them", async () => {
    const { element, button, status, t } = playgroundOf(page.locator("#exercise"));
    await element.scrollIntoViewIfNeeded();
    await expect(status).toHaveText(pattern("en", "play.your-move"));
    await expect(button("play.txn-producer")).toHaveCount(0);
    await button("cluster.settings.title").click();
    await element.getByRole("combobox", { name: /^acks/ }).selectOption("all");
    await expect(status).toHaveText(t("play.solved"));
    await button("play.reset").click();
    await expect(status).toHaveText(pattern("en", "play.your-move"));

    await usePrintStyles(page);
    await expect(element.getByText("producer checkout acks=1")).toBeVisible();
    await expect(element.getByText("acknowledged-lost")).toBeHidden();
  });
});
