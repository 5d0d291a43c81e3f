// The playground's controls for keys, partitions and consumer groups.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { openLesson, openStepMode } from "../support/playground.js";

test("buttons send with a key, and add, freeze and thaw a member", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const play = await openLesson({ page, site }, `<klog-playground loading="eager"
    views="log script" controls="key send add-partition add-member member poll commit
      wait-session freeze thaw cooperative"></klog-playground>`);
  const press = async (...controls) => {
    await play.press(...controls);
    await play.toEnd();
  };
  await play.field("combobox", "key").selectOption("table2");
  await press("add-partition", "send", "add-member");
  await play.field("combobox", "member").selectOption("k1");
  await press("add-member");
  await expect(play.field("combobox", "member")).toHaveValue("k2");
  await play.field("combobox", "member").selectOption("k1");
  await press("poll");
  await play.fault("freeze", "k1").click();
  await play.toEnd();
  await expect(play.button("play.commit")).toBeDisabled();
  await press("wait-session");
  await play.fault("thaw", "k1").click();
  await press("commit");
  await expect(play.sentence).toContainText("The commit of consumer k1 fails");
  await play.toggle("cooperative").click();
  await expect(play.script).toHaveValue([
    "config partition.assignment.strategy=cooperative-sticky", "topic orders partitions=2",
    "send table2=tea", "consumer k1 --group cooks", "rebalance", "consumer k2 --group cooks",
    "rebalance", "poll --from k1", "freeze k1", "wait 46s", "thaw k1", "commit --from k1", "",
  ].join("\n"));
});

test("a group's example brings its buttons out from under More", async ({ page, site }) => {
  const play = await openStepMode(page, `${site.url}en/playground.html`);
  await expect(play.button("play.drop-ack")).toBeVisible();
  await expect(play.button("play.add-member")).toBeHidden();
  await play.allExamples.click();
  await page.getByRole("button", { name: /^An idle member/ }).click();
  await expect(play.button("play.add-member")).toBeVisible();
});
