// Work in an iframe goes into a file and comes back, and the page around the frame is told of it.

import { expect } from "@playwright/test";

import { download } from "../support/download.js";
import { put, test } from "../support/element.js";
import { levelOf, solutionOf } from "../support/level.js";
import { text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { progressButton } from "../support/progress-menu.js";
import { recorded } from "../support/releases.js";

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

const loadInto = (frame, file) => frame.locator("footer input[type=file]")
  .setInputFiles({ name: "work.json", mimeType: "text/plain", buffer: Buffer.from(file) });

/** Solves a frame, and then visits it again: with its storage, and with only its saved file. */
async function expectSavedAndPosted({ page, site, other }, kind) {
  const { path, solve } = FRAMES[kind];
  const frame = await openFrame({ page, site, other }, path);
  const button = (key) => frame.getByRole("button", { name: text("en", key), exact: true });
  const fileButton = kind === "embed" ? button : (key) => progressButton(frame, key);
  await solve(frame);
  await expect(page).toHaveTitle("solved");
  const save = await fileButton("progress.save");
  const { data } = await download(save);

  await page.goto("about:blank"); // so that the frame opens at its top
  await openFrame({ page, site, other }, path);
  await expect(page).toHaveTitle("solved");

  await frame.locator("html").evaluate(() => localStorage.clear());
  await page.reload();
  await expect(await fileButton("progress.load")).toBeVisible();
  await expect(page).toHaveTitle("");
  await loadInto(frame, data);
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

  await test.step("two frames keep their work apart by id, and both show a loaded file",
    () => expectTwoFrames({ page, site, other }));
});

/** Opens a page with some frames, and returns them. */
async function openFrames({ page, site, other }, paths) {
  const frames = paths.map((path) => `<iframe src="${site.url}${path}" width="1200" height="700">`);
  await page.goto(put(other, "frames.html", `${frames.join("</iframe>")}</iframe>`));
  return paths.map((_, index) => page.frameLocator("iframe").nth(index));
}

async function expectTwoFrames({ page, site, other }) {
  const paths = ["a", "b"].map((id) => `embed.html#${EXERCISE}&id=${id}`);
  const frames = await openFrames({ page, site, other }, paths);
  const [a, b] = frames.map((frame) => playgroundOf(frame.locator("klog-playground")));
  const forget = async () => {
    await frames[0].locator("html").evaluate(() => localStorage.clear());
    await page.reload();
    for (const { script } of [a, b]) await expect(script).toHaveValue("");
  };
  await forget();
  await b.script.fill("send mine\n");
  await page.reload();
  await expect(b.element).toHaveJSProperty("state", "solved");
  await expect(a.element).toHaveJSProperty("state", "own");
  const { data } = await download(
    frames[0].getByRole("button", { name: text("en", "progress.save") }));

  await forget();
  await loadInto(frames[0], data);
  await expect(frames[0].locator("footer").getByRole("status"))
    .toHaveText(text("en", "progress.file.loaded", { name: "work.json" }));
  await expect(b.element).toHaveJSProperty("state", "solved");
  await b.press("send");
  await expect(b.script).toHaveValue("send mine\nsend rice\n");

  // A file without ids belongs to the frame that loads it.
  await forget();
  await loadInto(frames[1], JSON.parse(recorded("frame-work.json")[0].text).file);
  await expect(b.element).toHaveJSProperty("state", "solved");
  await expect(a.element).toHaveJSProperty("state", "own");
}

test("a frame whose URL gets another id shows that id's work", async ({ page, site }) => {
  const { script } = playgroundOf(page.locator("klog-playground"));
  const open = (id) => page.goto(`${site.url}embed.html#${EXERCISE}&id=${id}`);
  await open("frame");
  await script.fill("send mine\n");
  await open("another one");
  await expect(script).toHaveValue("");
  await open("frame");
  await expect(script).toHaveValue("send mine\n");
});

test("a framed level shows what another frame has loaded", async ({ page, site, other }) => {
  const { path } = FRAMES.level;
  const [level, lesson] = await openFrames({ page, site, other }, [path, FRAMES.lesson.path]);
  await FRAMES.level.solve(level);
  const { data } = await download(await progressButton(level, "progress.save"));
  await level.locator("html").evaluate(() => localStorage.clear());
  await page.reload();
  await expect(levelOf(level).editor).not.toHaveValue(solutionOf("produce"));

  await progressButton(lesson, "progress.load");
  await loadInto(lesson, data);
  await lesson.getByRole("button", { name: text("en", "progress.file.merge") }).click();
  await expect(levelOf(level).editor).toHaveValue(solutionOf("produce"));
});
