// One route: the end of a part, its first level and its first incident lead to each other.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { expectUncovered, pressInView } from "../support/in-view.js";
import { levelOf, solutionOf } from "../support/level.js";
import { text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";

const EARLIER = ["primer", "09-partitions", "05-offsets", "10-groups"];

const t = (key, values) => text("en", key, values);
const linkOf = (page, name) => page.getByRole("main").getByRole("link", { name, exact: true });

test.use({ reducedMotion: "reduce" });

/** Opens the last exercise of Basics, for a reader who has solved some pages, and solves it. */
async function solveLastExercise(page, site, solved) {
  await page.goto(`${site.url}en/glossary.html`);
  await page.evaluate((record) => localStorage.setItem("kaen-log /", record),
    JSON.stringify({ build: "", proved: [], solved, guesses: {}, answers: {} }));
  await page.goto(`${site.url}en/04-fetch.html#exercise`);
  const exercise = playgroundOf(page.locator("klog-playground[goal]"));
  await exercise.element.getByRole("spinbutton", { name: /min bytes/i }).fill("200");
  await exercise.element.getByRole("button", { name: "Fetch and wait" }).click();
  await pressInView(linkOf(page, "What comes next ↓"));
}

for (const [width, height] of [[1366, 768], [390, 664]]) {
  test(`at ${width} px, Basics leads to its first level, and that to its first incident`,
    { tag: width === 390 ? "@ci" : [] }, async ({ page, site }) => {
      await page.setViewportSize({ width, height });
      await solveLastExercise(page, site, EARLIER);
      await expectUncovered(page.getByRole("heading", { name: "You have finished Basics" }));
      await pressInView(linkOf(page, "Write it: Commit only what is done"));

      await levelOf(page).judge(solutionOf("commit"), "holds");
      await pressInView(linkOf(page, "Go on call"));
      await expect(page.getByText("On call · Basics, incident 1 of 6")).toBeVisible();

      await page.getByRole("combobox", { name: "Record key" })
        .selectOption({ label: "app: order number" });
      await pressInView(page.getByRole("button", { name: t("incident.test"), exact: true }));
      await expectUncovered(linkOf(page, "Next incident"));

      await page.goto(`${site.url}en/index.html`);
      const route = page.getByRole("navigation", { name: t("page.route") });
      await expect(page.getByText("5 lessons, 1 level and 1 incident done")).toBeVisible();
      await expect(route.getByText("lessons finished").filter({ visible: true })).toHaveCount(1);
      await expect(route.getByRole("link", { name: "Workshop repair 3 programs 1 of 3 solved" }))
        .toHaveAttribute("href", "workshop-dead-letter.html");
      await expect(page.locator("a.start")).toHaveAttribute("href", "on-call-uncooked-orders.html");
    });
}

test("on a phone, a move brings its picture into view and keeps its button there",
  async ({ page, site }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(`${site.url}en/05-offsets.html#exercise`);
    const { element, button, status } = playgroundOf(page.locator("klog-playground[goal]"));
    await expect(status).toHaveText(t("play.your-move"));
    await button("play.poll").click();
    await expect(element.locator("[part=picture]")).toBeInViewport({ ratio: 0.99 });
    await pressInView(button("play.process"));
  });

test("a part is not called finished while an exercise is open", async ({ page, site }) => {
  await solveLastExercise(page, site, EARLIER.slice(0, 3));
  const card = page.locator(".part-end");
  await expect(card.getByRole("heading")).toHaveText("The end of Basics");
  await expect(card.getByRole("link")).toHaveText(["Consumer groups",
    "Write it: Commit only what is done", "Go on call", "Skip to Guarantees"]);
});

test("a solved exercise offers the next lesson once", async ({ page, site }) => {
  await page.goto(`${site.url}en/09-partitions.html#exercise`);
  const onward = page.getByRole("main").getByRole("link", { name: /^Next.*Committed offsets/ });
  await expect(onward).toHaveCount(1);
  const exercise = playgroundOf(page.locator("klog-playground[goal]"));
  await exercise.press("poll", "add-partition");
  await expect(exercise.element.locator("a.onward")).toBeVisible();
  await expect(onward).toHaveCount(1);
});
