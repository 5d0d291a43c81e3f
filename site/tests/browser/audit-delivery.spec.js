// "Check my settings" with and without workers, offline, and from a disk.

import { expect } from "@playwright/test";

import { PASTE, TOPIC, openAudit } from "../support/audit.js";
import { test as fromDisk } from "../support/disk.js";
import { test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { save, test as withSaving } from "../support/offline.js";
import { pages } from "../support/pages.js";

/** Called in the page: gives it eight cores, and lets only so many workers start. */
function limitWorkers(limit) {
  Object.defineProperty(navigator, "hardwareConcurrency", { value: 8 });
  let count = 0;
  window.Worker = class extends Worker {
    constructor(...args) {
      count++;
      if (count > limit) throw new Error("too many workers");
      super(...args);
    }
  };
}

test("four workers, one and none give the same answer, from one download",
  async ({ context, site }) => {
    const answers = new Set();
    for (const [limit, expected] of [[8, 4], [1, 1], [0, 0]]) {
      const page = await context.newPage();
      const started = [];
      page.on("worker", (worker) => started.push(worker));
      await page.addInitScript(limitWorkers, limit);
      site.requests.length = 0;
      const { paste, verdicts, finished } = await openAudit(page, `${site.url}en/check.html`);
      await paste.fill(TOPIC);
      await finished();
      answers.add(await verdicts.innerText());
      expect(started).toHaveLength(expected);
      expect(site.requests.filter((path) => path.endsWith(".wasm"))).toHaveLength(1);
      await expect.poll(() => page.workers().length).toBe(Math.min(expected, 1));
      await page.close();
    }
    expect([...answers]).toEqual([expect.stringMatching(/^Yes/)]);
  });

test("no other page but a level of the workshop loads the readers", async ({ page, site }) => {
  // Every page names that module for a saved course, which has no other.
  const loadsThem = ({ html }) => /(?<!data-saved-wasm=")assets\/audit\./.test(html);
  const files = pages.filter(loadsThem).map(({ file }) => file);
  expect(files.filter((file) => !file.includes("workshop-")).sort())
    .toEqual(["check.html", "en/check.html"]);

  await page.goto(`${site.url}en/primer.html`);
  const { state } = await page.locator("klog-playground").first().evaluate((host) => host.run());
  expect([state, site.requests.filter((path) => path.includes("audit"))]).toEqual(["same", []]);
});

withSaving("it works in the saved course", async ({ page, server }) => {
  await save(page, `${server.origin}/en/index.html`, "en");
  await server.goDown();
  const { paste, watchLoss } = await openAudit(page, `${server.origin}/en/check.html`);
  await paste.fill(PASTE);
  await watchLoss();
});

fromDisk("links to values and to lessons work in the zip and the single file",
  async ({ page, disk }) => {
    for (const url of [disk.urlOf("en/check.html"), disk.singleURL("#/en/check.html")]) {
      const { headline, verdicts, watchLoss } =
        await openAudit(page, `${url}#acks=1&enable.auto.commit=false&client=java`);
      await watchLoss();
      await verdicts.getByText(text("en", "audit.careful")).click();
      const [lesson] = await Promise.all([page.waitForEvent("popup"),
        verdicts.getByRole("link", { name: text("en", "audit.lesson") }).first().click()]);
      await expect(lesson.locator("html[lang=en]")).toHaveAttribute("data-page", /^\d\d-/);
      await lesson.close();
      await page.locator("a.lang-switch").click();
      await expect(headline).toContainText("หาย");
      await expect(page.getByRole("list", { name: text("th", "audit.paste") }))
        .toContainText("acks=1");
    }
  });
