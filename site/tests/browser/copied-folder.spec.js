// The folder that kaen-log copy writes is all that an author's page needs.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { expect } from "@playwright/test";

import { runCommand } from "../support/command.js";
import { elementOn, pageOf, put, test } from "../support/element.js";
import { pattern } from "../support/messages.js";
import { makeFolder } from "../support/pack.js";
import { playgroundOf } from "../support/playground.js";
import { quoteOn } from "../support/quote.js";

const PAGE = pageOf({ files: "kaen-log/", sealed: false, tags: `
<pre>base_offset     7</pre>
<klog-quote run="klog dedup-demo --resend --lang en"></klog-quote>
<pre>> fetch 0 --max-wait 500ms
  broker    parks the fetch until it has 1 byte to return, for at most 500 ms</pre>
<klog-quote run="klog play"></klog-quote>
<klog-demo demo="recovery" lang="en"></klog-demo>
<klog-playground preset="workbench" loading="lazy"></klog-playground>` });

/** With nothing else on its page, a demo's quote runs on the small module. */
const QUOTE_PAGE = pageOf({ files: "kaen-log/", sealed: false, lang: "th", tags: `
<pre>คำตัดสิน      DUPLICATE · offset เดิม 7..9
base_offset   7</pre>
<klog-quote run="klog idem-demo --resend"></klog-quote>` });

/** Returns a new folder, in which the command has written kaen-log/. */
function copyElements() {
  const root = makeFolder();
  expect(runCommand(["copy", "kaen-log"], { cwd: root }).status).toBe(0);
  return root;
}

async function expectEveryElementToRun(page, url) {
  const missing = [];
  page.on("requestfailed", (request) => missing.push(request.url()));
  page.on("response", (response) => response.status() >= 400 && missing.push(response.url()));
  await page.goto(url);

  const [demoQuote, scenarioQuote] = [quoteOn(page), quoteOn(page, 1)];
  for (const { run, status } of [demoQuote, scenarioQuote]) {
    await run.click();
    await expect(status).toHaveText(/^Identical/);
  }
  await scenarioQuote.watch.click();
  await expect(scenarioQuote.host.locator("[part=picture]")).toContainText("fetch waits");

  const demo = elementOn(page);
  await demo.run.click();
  await expect(demo.host).toHaveJSProperty("state", "same");

  const playground = playgroundOf(page.locator("klog-playground"), "en");
  await playground.press("send");
  await playground.element.evaluate((host) => host.setAttribute("preset", "leader-killed"));
  await expect(page.getByText("Slowest ack").first()).toBeVisible();

  await expect(page.getByRole("alert")).toHaveCount(0);
  expect(missing).toEqual([]);
}

test("a copied folder runs every element under a server's sub-path", async ({ page, site }) => {
  test.slow();
  const folder = join(copyElements(), "kaen-log");
  for (const name of readdirSync(folder)) {
    put(site, `course/kaen-log/${name}`, readFileSync(join(folder, name)));
  }
  put(site, "favicon.ico", "");
  await expectEveryElementToRun(page, put(site, "course/index.html", PAGE));
});

test("a copied folder runs every element from a disk @ci", async ({ page }) => {
  test.slow();
  const root = copyElements();
  const save = (name, html) => {
    writeFileSync(join(root, name), html);
    return pathToFileURL(join(root, name)).href;
  };

  await test.step("a quote alone, in a file with a Thai name", async () => {
    await page.goto(save("บท.html", QUOTE_PAGE));
    const { run, status } = quoteOn(page, 0, "th");
    await run.click();
    await expect(status).toHaveText(pattern("th", "quote.same"));
  });

  await test.step("all elements on one page", async () => {
    await expectEveryElementToRun(page, save("index.html", PAGE));
  });
});
