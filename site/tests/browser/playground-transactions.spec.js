// The playground's controls for transactions.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { openLesson, openStepMode } from "../support/playground.js";

test("buttons abort an order, and make a zombie try to commit", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const play = await openLesson({ page, site }, `<klog-playground loading="eager" views="log script"
    controls="producer send begin txn-commit txn-abort second-producer fetch-committed txn-v2">
    </klog-playground>`);
  const press = async (...controls) => {
    await play.press(...controls);
    await play.toEnd();
  };
  await press("begin", "send", "txn-abort", "fetch-committed");
  await expect(play.sentence).toContainText("drops the aborted tea");
  await expect(play.button("play.txn-commit")).toBeDisabled();
  await play.button("play.txn-commit").press("Enter");
  await expect(play.sentence).toContainText("txn begin");
  await press("send", "second-producer");
  await expect(play.field("combobox", "producer")).toHaveValue("till2");
  await play.field("combobox", "producer").selectOption("till");
  await press("txn-commit");
  await expect(play.sentence).toContainText("till2 has replaced it");
  await play.toggle("txn-v2").click();
  await expect(play.script).toHaveValue([
    "config transaction.version=1", "producer till --transactional", "txn begin", "send tea",
    "txn abort", "fetch 0 --isolation read_committed", "txn begin", "send rice",
    "producer till2 --transactional --id till", "txn commit --from till", "",
  ].join("\n"));
});

test("the free playground keeps them under their own heading", async ({ page, site }) => {
  const play = await openStepMode(page, `${site.url}en/playground.html`);
  await play.button("play.more").click();
  await expect(play.button("play.add-member")).toBeVisible();
  await expect(play.button("play.begin")).toBeHidden();
  await play.button("play.transactions").click();
  await expect(play.button("play.begin")).toBeVisible();
  await expect(play.button("play.add-member")).toBeHidden();
});
