// An author's element on hosts that change its page or its files in harmless ways.
// embed-faults.spec.js has the changes that stop it.

import { expect } from "@playwright/test";

import { elementOn, put, tag, test } from "../support/element.js";
import { identical } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { openLesson } from "../support/playground.js";
import { edited } from "../support/server.js";
import { translatePage } from "../support/translator.js";

const exercise = (setup = "send tea --drop ack") => `<klog-playground id="duplicate"
  loading="eager" commands="resend"><pre slot="setup">\n  ${setup}\n  </pre>
  <pre slot="goal">expect log-end=2</pre></klog-playground>`;

async function expectToRun(page) {
  const { run, status } = elementOn(page);
  await run.click();
  await expect(status).toHaveText(identical("en"));
}

test("saved work stays with its exercise when the host changes the page @ci", async ({
  page, site,
}) => {
  const { press, status, element, t } = await openLesson({ page, site }, exercise());
  await press("retry");
  await expect(status).toHaveText(t("play.solved"));

  await test.step("a theme's copy buttons change neither the exercise nor its work", async () => {
    const addButtons = () => {
      for (const pre of document.querySelectorAll("pre")) {
        pre.append(Object.assign(document.createElement("button"), { textContent: "Copy" }));
      }
    };
    await page.evaluate(addButtons);
    expect(await element.evaluate(({ result }) => result?.state), "no restart").toBe("solved");

    await page.addInitScript(`addEventListener("readystatechange", ${addButtons}, true)`);
    await page.reload();
    await expect(page.locator("pre[slot=setup] > button")).not.toHaveCount(0);
    await expect(status).toHaveText(t("play.solved"));
  });

  await test.step("pages that differ only in their query keep a script each", async () => {
    put(site, "lesson/index.html", `<html lang="en">
      <script src="/embed/klog-demo.js"></script>${exercise("send rice --drop ack")}`);
    await page.goto(`${site.url}lesson/index.html?id=2`);
    await expect(status).toHaveText(pattern("en", "play.your-move"));
    await expect(page.getByText(t("play.earlier-or-other"))).toBeVisible();
  });

  await test.step("a browser's translator changes the task, and no script", async () => {
    const play = await openLesson({ page, site }, `<klog-playground loading="eager">
      <p slot="task">Twice</p><pre slot="setup">producer till</pre><pre>send tea --drop ack</pre>
      <div slot="goal">expect log=tea,tea</div></klog-playground>`);
    await translatePage(page);
    await expect(play.element.locator("[part=task]")).toHaveText("Twiceo");
    await play.press("retry");
    await expect(play.status).toHaveText(t("play.solved"));

    const bare = await openLesson({ page, site }, "<klog-playground>send rice</klog-playground>");
    await translatePage(page);
    await expect(bare.element).toHaveJSProperty("textContent", "send rice");
  });
});

test("scripts whose line ends Git has converted still load @ci @firefox",
  async ({ page, site, write }) => {
    site.spoil(/\/embed\/.*\.js$/, edited(/\n/g, "\r\n"));
    await write({ sealed: false, tags: `${tag('demo="recovery"')}
      <pre>$ klog idem-demo --resend --lang en\nbase_offset     7</pre><klog-quote></klog-quote>
      <klog-playground preset="cluster"></klog-playground>` });
    await expectToRun(page);
    expect(await page.locator("klog-quote").evaluate((quote) => quote.run()))
      .toMatchObject({ state: "same" });
    expect(await page.locator("klog-playground").evaluate((element) => element.run()))
      .toMatchObject({ ok: true });
  });

test("a page that is cross-origin isolated runs files from its own and another origin",
  async ({ page, site, other, write }) => {
    for (const files of ["/embed/", `${other.url}embed/`]) {
      await write({ files });
      site.spoil(/\.html$/, (answer) => ({ ...answer, headers: { ...answer.headers,
        "cross-origin-opener-policy": "same-origin",
        "cross-origin-embedder-policy": "require-corp" } }));
      await page.reload();
      expect(await page.evaluate(() => window.crossOriginIsolated)).toBe(true);
      await expectToRun(page);
      await expect(page.getByRole("alert")).toHaveCount(0);
    }
  });
