// Data that the first release stored in a learner's browser still opens.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { built, marked } from "../support/deploy.js";
import { text } from "../support/messages.js";
import { cachesOf, isSaved, save, test } from "../support/offline.js";

const fixture = (name) => readFileSync(new URL(`../fixtures/v1/${name}`, import.meta.url), "utf8");

test("saved answers are still right, and guesses still there @smoke", async ({ page, site }) => {
  const storage = JSON.parse(fixture("local-storage.json"));
  const { answers, guesses } = JSON.parse(storage["kaen-log /"]);
  await page.goto(site.url);
  await page.evaluate((items) => void Object.assign(localStorage, items), storage);
  for (const key of Object.keys({ ...answers, ...guesses }).sort()) {
    const [name, id] = key.split("#");
    if (!page.url().endsWith(`/${name}.html`)) await page.goto(`${site.url}en/${name}.html`);
    if (key in answers) {
      await expect(page.locator(`#quiz-${id}`).getByRole("status"))
        .toContainText(text("en", "quiz.right"));
    } else {
      await expect(page.locator(`#predict-${id}`).getByLabel(text("en", "predict.guess")))
        .toHaveValue(guesses[key].guess);
    }
  }
});

test("a course saved by the released service worker updates", async ({ page, server }) => {
  const old = marked(built(), "old build");
  const [fileList] = String(old.get("sw.js")).split("\n");
  old.set("sw.js", Buffer.from(`${fileList}\n${fixture("sw.js.txt")}`));
  server.deploy("/", old);
  const foot = await save(page, `${server.origin}/en/`, "en", old);
  const countCaches = async () => Object.keys(await cachesOf(page))
    .filter((name) => !name.endsWith("standing")).length;

  server.deploy("/", built());
  await page.reload();
  await expect(foot.take).toBeVisible();
  await expect(page.getByText("old build")).toBeVisible();
  await server.goDown();
  await foot.take.click();
  await expect(page.getByText("old build")).toBeHidden();
  await isSaved(page, "en", built());
  await expect.poll(countCaches).toBe(1);
});
