// Work in an iframe goes into a file and comes back, and the page around the frame is told of it.

import { expect } from "@playwright/test";

import { put, test } from "../support/element.js";
import { levelOf, solutionOf } from "../support/level.js";
import { text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { progressButton } from "../support/progress-menu.js";

const EXERCISE = new URLSearchParams({ lang: "en", controls: "send", goal: "expect log-end=1" });

const FRAMES = {
  level: {
    path: "en/workshop-produce.html",
    solve: (frame) => levelOf(frame).judge(solutionOf("produce"), "holds"),
  },
  lesson: {
    path: "en/04-fetch.html",
    async solve(frame) {
      const exercise = frame.locator("klog-playground[goal]").first();
      await exercise.scrollIntoViewIfNeeded();
      const { script, choose } = playgroundOf(exercise);
      await choose("play.script");
      await script.fill(await exercise.getAttribute("solution"));
    },
  },
  embed: {
    path: `embed.html#${EXERCISE}`,
    solve: (frame) => playgroundOf(frame.locator("klog-playground")).press("send"),
  },
};

/** Opens a page of another origin with a frame in it. */
async function openFrame({ page, site, other }, path) {
  await page.goto(put(other, "around.html", `<script>
    addEventListener("message", ({ data }) => {
      if (data.state === "solved") document.title = "solved";
    });
  </script><iframe src="${site.url}${path}" width="1200" height="700"></iframe>`));
  return page.frameLocator("iframe");
}

/** Solves a frame, and then visits it again: with its storage, and with only its saved file. */
async function expectSavedAndPosted({ page, site, other }, kind) {
  const { path, solve } = FRAMES[kind];
  const frame = await openFrame({ page, site, other }, path);
  const button = (key) => frame.getByRole("button", { name: text("en", key), exact: true });
  const fileButton = kind === "embed" ? button : (key) => progressButton(frame, key);
  await solve(frame);
  await expect(page).toHaveTitle("solved");
  const save = await fileButton("progress.save");
  const [download] = await Promise.all([page.waitForEvent("download"), save.click()]);

  await page.goto("about:blank"); // so that the frame opens at its top
  await openFrame({ page, site, other }, path);
  await expect(page).toHaveTitle("solved");

  await frame.locator("html").evaluate(() => localStorage.clear());
  await page.reload();
  await expect(await fileButton("progress.load")).toBeVisible();
  await expect(page).toHaveTitle("");
  await frame.locator("footer input[type=file]").setInputFiles(await download.path());
  if (kind !== "embed") {
    await button("progress.file.merge").click();
    await button("run.reload").click();
  }
  await expect(page).toHaveTitle("solved");
}

for (const kind of ["level", "lesson"]) {
  test(`a framed ${kind} is saved to a file, and posts that it is solved on each visit @ci`,
    ({ page, site, other }) => expectSavedAndPosted({ page, site, other }, kind));
}

test("a framed embed.html keeps an exercise's work in a file @ci", async ({
  page, site, other,
}) => {
  await test.step("it is saved to a file, and posts that it is solved on each visit", async () => {
    await expectSavedAndPosted({ page, site, other }, "embed");
  });

  await test.step("it explains a wrong file, and has buttons only for an exercise", async () => {
    const frame = page.frameLocator("iframe");
    await frame.locator("footer input")
      .setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("tea") });
    await expect(frame.locator("footer").getByRole("alert"))
      .toHaveText(text("en", "progress.file.error.foreign", { name: "a.txt" }));
    await page.goto(`${site.url}embed.html#preset=retry`);
    await expect(page.locator("klog-playground .boxes")).toBeVisible();
    await expect(page.locator("footer").getByRole("button")).toHaveCount(0);
  });
});
