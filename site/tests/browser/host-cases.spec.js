// An author's page whose engine is blocked, and an exercise that is solved with Settings.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { openLesson } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";
import { html } from "../support/server.js";

const forbidden = (answer) => ({ ...html(answer), status: 403 });

for (const [key, fault] of [["blocked", forbidden], ["blocked-html", html]]) {
  test(`a filter's answer for the engine gives error.${key} @ci`, async ({ page, site }) => {
    site.spoil(/\.wasm$/, fault);
    const { alert } = await openLesson({ page, site },
      '<klog-playground preset="retry" loading="eager"></klog-playground>');
    await expect(alert).toHaveText(pattern("en", `error.${key}`));
    await expect(alert).toContainText(text("en", "error.blocked-advice"));
    await expect(alert).not.toContainText("updated");
  });
}

test("an exercise about settings has Settings, and prints them @ci", async ({ page, site }) => {
  const { element, button, status, t } = await openLesson({ page, site }, `
    <klog-playground views="cluster" loading="eager" commands="producer"
      setup="config mode=kafka replicas=3\nproducer checkout acks=1\nload 2/s\nwait 2s"
      goal="isolate A --controller\nwait 20s\nheal A\nwait 40s\nexpect acknowledged-lost=">
      <p slot="task">Lose nothing.</p></klog-playground>`);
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
