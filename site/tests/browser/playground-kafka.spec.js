// A script in Kafka mode on the stage.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { openLesson } from "../support/playground.js";

test("the stage shows a zombie leader, a kill and no leader @ci", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const play = await openLesson({ page, site },
    `<klog-playground loading="eager" views="log script"></klog-playground>`);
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
