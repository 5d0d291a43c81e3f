// A level works in a frame and offline, and does what it can without a worker or without scripts.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { test as diskTest, listen, quiet } from "../support/disk.js";
import { test } from "../support/fixture.js";
import { LEVELS, levelOf, openLevel, solutionOf } from "../support/level.js";
import { save, test as offlineTest } from "../support/offline.js";
import { policyWith } from "../support/policy.js";
import { serve, under } from "../support/server.js";

const PAGE = "en/workshop-commit.html";

async function solve(page, url) {
  const level = await openLevel(page, url);
  await level.judge(solutionOf("commit"), "holds");
}

for (const name of LEVELS) {
  test(`${name}: the starting program fails, and the solution holds`, async ({ page, site }) => {
    const errors = [];
    page.on("pageerror", (error) => errors.push(error));
    const { button, editor, judge, rows } =
      await openLevel(page, `${site.url}en/workshop-${name}.html`);
    await judge(await editor.inputValue(), "fails");
    await rows.last().click();
    await judge(solutionOf(name), "holds");
    await expect(page.locator("a.onward").last()).toBeInViewport({ ratio: 1 });
    await button("workshop.survive").click();
    await expect(page.locator(".history [data-kind=fault]").first()).toBeVisible();
    expect(errors).toEqual([]);
  });
}

offlineTest("a saved course judges an unopened level @ci", async ({ page, server }) => {
  await save(page, `${server.origin}/en/`, "en");
  await server.goDown();
  await solve(page, `${server.origin}/${PAGE}`);
});

diskTest("the zip and the single file judge a level @ci @firefox", async ({ page, disk }) => {
  const heard = listen(page);
  await solve(page, disk.urlOf(PAGE));
  await solve(page, disk.singleURL(`#/${PAGE}`));
  await page.getByRole("link", { name: /^Next: / }).click();
  await expect(levelOf(page).editor).toHaveValue(/orders-dlt/);
  quiet(heard);
});

diskTest("in the single file, a link leads to a debrief's program", async ({ page, disk }) => {
  await page.goto(disk.singleURL("#/en/client-calls.html"));
  await page.getByRole("link", { name: "An idempotent consumer" }).click();
  await expect(page.getByText("In your code")).toBeInViewport();
});

test("the manual's iframe has no header, fits its level and posts each result @ci",
  async ({ page, site }) => {
    const manual = readFileSync(new URL("../../docs/workshop.md", import.meta.url), "utf8");
    const html = /```html\n([^]*?)```/.exec(manual)[1]
      .replace("https://example.org/kaen-log/", site.url);
    const author = await serve();
    author.spoil(/lesson\.html$/,
      () => ({ status: 200, headers: { "content-type": "text/html" }, body: Buffer.from(html) }));
    const logged = [];
    page.on("console", (message) => message.type() === "log" && logged.push(message.text()));
    try {
      await page.goto(`${author.url}lesson.html`);
      const frame = page.frameLocator("iframe");
      const { editor, judge } = levelOf(frame);
      await judge(await editor.inputValue(), "fails");
      await judge(solutionOf("outbox"), "holds");
      await expect.poll(() => logged)
        .toEqual(["workshop-outbox own 0", "workshop-outbox solved 0"]);
      await expect(frame.getByRole("banner")).toBeHidden();
      await expect.poll(() => frame.locator("html")
        .evaluate((root) => root.scrollHeight - window.innerHeight)).toBe(0);
    } finally {
      await author.close();
    }
  });

test("without a worker, the page plays the recorded runs and judges nothing @ci",
  async ({ page, site }) => {
    site.spoil(/\.html$/, under(policyWith("worker-src", ["'none'"])));
    const { button, editor, judge, verdict } = await openLevel(page, site.url + PAGE);
    await judge(await editor.inputValue(), "fails");
    await editor.fill(solutionOf("commit"));
    await button("workshop.judge").click();
    await expect(page.getByRole("alert").filter({ hasText: "worker-src" })).toBeVisible();
    await expect(verdict).toHaveAttribute("data-verdict", "fails");
    await expect(verdict).toContainClass("is-stale");
  });

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("a level shows its program and failure, but no solution", async ({ page, site }) => {
    await page.goto(site.url + PAGE);
    await expect(page.getByRole("group", { name: "The starting program" })).toContainText("poll()");
    await expect(page.getByText("Order 12 is not cooked.", { exact: true })).toBeVisible();
    await expect(page.locator("[data-slot=solution]")).toBeHidden();
  });
});
