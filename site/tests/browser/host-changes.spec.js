// An author's element on hosts that change its page, or change, move or redirect its files.

import { expect } from "@playwright/test";

import { bytesOf, elementOn, fileOf, put, shared, tag, test } from "../support/element.js";
import { identical } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { openLesson } from "../support/playground.js";
import { edited } from "../support/server.js";

const exercise = (setup = "send tea --drop ack") => `<klog-playground id="duplicate"
  loading="eager" commands="resend"><pre slot="setup">\n  ${setup}\n  </pre>
  <pre slot="goal">expect log-end=2</pre></klog-playground>`;

async function expectToRun(page) {
  const { run, status } = elementOn(page);
  await run.click();
  await expect(status).toHaveText(identical("en"));
}

/** Presses Run, and expects an error with all of these messages and no reload. */
async function expectToFail(page, ...keys) {
  const { run, host } = elementOn(page);
  await run.click();
  for (const key of keys) await expect(host.getByRole("alert")).toHaveText(pattern("en", key));
  await expect(host.getByRole("button", { name: text("en", "run.reload") })).toHaveCount(0);
}

test("a theme's copy buttons change neither an exercise nor its saved work @ci",
  async ({ page, site }) => {
    const { press, status, element, t } = await openLesson({ page, site }, exercise());
    await press("retry");
    await expect(status).toHaveText(t("play.solved"));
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

test("pages that differ only in their query keep a script each, and say what is true @ci",
  async ({ page, site }) => {
    const first = await openLesson({ page, site }, exercise());
    await first.press("retry");
    await expect(first.status).toHaveText(first.t("play.solved"));
    put(site, "lesson/index.html", `<html lang="en">
      <script src="/embed/klog-demo.js"></script>${exercise("send rice --drop ack")}`);
    await page.goto(`${site.url}lesson/index.html?id=2`);
    await expect(first.status).toHaveText(pattern("en", "play.your-move"));
    await expect(page.getByText(first.t("play.earlier-or-other"))).toBeVisible();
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

test("a script that the host has minified is refused, and no reload is advised @ci",
  async ({ page, site, write }) => {
    site.spoil(/klog-views/, edited(/\n$/, ""));
    await write();
    await expectToFail(page, "error.integrity");
  });

test("a script that an optimiser has moved names base, which cures it @ci",
  async ({ page, site, write }) => {
    put(site, "cache/min/klog-demo.js", bytesOf("klog-demo.js"));
    await write({ files: "/cache/min/", sealed: false });
    await expectToFail(page, "error.missing", "error.set-base");
    await elementOn(page).set({ base: "/embed/" });
    await expectToRun(page);
  });

test("a server that does not know .wasm is named as the cause @ci",
  async ({ page, site, write }) => {
    site.spoil(/\.wasm$/, (answer) => ({ ...answer, status: 404 }));
    await write();
    await expectToFail(page, "error.missing", "error.serve-wasm");
  });

test("files that redirect to storage need CORS, and say so @ci",
  async ({ page, site, other, write }) => {
    for (const name of [fileOf("klog-views", ".js"), fileOf("klog-worker", ".js"),
      fileOf("klog.lzma", ".wasm")]) {
      const location = put(other, `bucket/${name}`, bytesOf(name));
      site.spoil(new RegExp(name), () => ({ status: 302, headers: { location }, body: "" }));
    }
    await write();
    await expectToFail(page, "error.network");
    await expect(page.getByRole("alert")).toContainText("CORS");
    other.spoil(/^\/bucket\//, shared);
    await expectToRun(page);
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

test("a preview of other flags is labelled, and a section that is left out says so @ci",
  async ({ page, write }) => {
    await write({ tags: ["preview", 'preview seq="3..4"', 'resend="false"']
      .map((flags) => tag(`demo="dedup" section="resend" ${flags}`)).join("") });
    const [golden, other, off] = [0, 1, 2].map((at) => elementOn(page, at));
    const label = pattern("en", "demo.preview-of-others", { flags: "--seq=7..9" });
    await expect(other.host.getByText(label)).toBeVisible();
    await expect(golden.host.locator("[part=output]")).toBeVisible();
    await expect(page.getByText(pattern("en", "demo.preview-of-others"))).toHaveCount(1);
    await other.run.click();
    await expect(other.host.locator("[part=output]")).toContainText("3..4");
    await expect(page.getByText(pattern("en", "demo.preview-of-others"))).toHaveCount(0);
    await off.run.click();
    await expect(off.status).toContainText(text("en", "demo.detail.left-out"));
  });
