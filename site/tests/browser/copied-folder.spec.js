// The folder that kaen-log copy writes is all that an author's page needs.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { expect } from "@playwright/test";

import { runCommand } from "../support/command.js";
import { elementOn, pageOf, put, test } from "../support/element.js";
import { text } from "../support/messages.js";
import { makeFolder } from "../support/pack.js";
import { playgroundOf } from "../support/playground.js";

const PAGE = pageOf({ files: "kaen-log/", sealed: false, tags: `
<pre>base_offset     7</pre>
<klog-quote run="klog dedup-demo --resend --lang en"></klog-quote>
<klog-demo demo="recovery" lang="en"></klog-demo>
<klog-playground preset="workbench" loading="lazy"></klog-playground>` });

/** Each way publishes a folder's page, and returns its URL. */
const WAYS = {
  "under a server's sub-path"(root, site) {
    for (const name of readdirSync(join(root, "kaen-log"))) {
      put(site, `course/kaen-log/${name}`, readFileSync(join(root, "kaen-log", name)));
    }
    put(site, "favicon.ico", "");
    return put(site, "course/index.html", PAGE);
  },
  "from a disk"(root) {
    writeFileSync(join(root, "index.html"), PAGE);
    return pathToFileURL(join(root, "index.html")).href;
  },
};

for (const [way, publish] of Object.entries(WAYS)) {
  test(`a copied folder runs every element ${way} @ci`, async ({ page, site }) => {
    test.slow();
    const root = makeFolder();
    expect(runCommand(["copy", "kaen-log"], { cwd: root }).status).toBe(0);
    const missing = [];
    page.on("requestfailed", (request) => missing.push(request.url()));
    page.on("response", (response) => response.status() >= 400 && missing.push(response.url()));
    await page.goto(publish(root, site));

    const quote = page.locator("klog-quote");
    await quote.getByRole("button", { name: text("en", "run.run"), exact: true }).click();
    await expect(quote.getByRole("status").first()).toHaveText(/^Identical/);

    const demo = elementOn(page);
    await demo.run.click();
    await expect(demo.host).toHaveJSProperty("state", "same");

    const playground = playgroundOf(page.locator("klog-playground"), "en");
    await playground.press("send");
    await playground.element.evaluate((host) => host.setAttribute("preset", "leader-killed"));
    await expect(page.getByText("Slowest ack").first()).toBeVisible();

    await expect(page.getByRole("alert")).toHaveCount(0);
    expect(missing).toEqual([]);
  });
}
