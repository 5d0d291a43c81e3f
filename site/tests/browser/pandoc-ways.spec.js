// Our examples and the code of "Embed this", through the real Pandoc.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { elementCode } from "../../ui/embed-this/code.js";
import { readIncident } from "../../ui/incident/markup.js";
import { readLesson } from "../../ui/source/lesson.js";
import { replayWith } from "../support/compat.js";
import { exampleIn } from "../support/doc-examples.js";
import { EXAMPLE as INCIDENT } from "../support/incident.js";
import { essenceOf, markupsIn } from "../support/lesson-essence.js";
import { playgroundOf } from "../support/playground.js";
import { copied } from "../support/ways.js";
import { test } from "../support/ways-hosts.js";

const GUIDES = ["content/en/authors.md", "content/th/authors.md", "docs/exercises.md",
  "embed/README.md"];
const SCRIPT = "kaen-log/klog-demo.js";

function examplesIn(guide) {
  const text = readFileSync(new URL(`../../${guide}`, import.meta.url), "utf8");
  return [...text.matchAll(/^```\w*\n([^]*?)^```/gm)].map(([, code]) => code)
    .filter((code) => /^<klog-(playground|demo)/m.test(code) && !/=\{|<script/.test(code));
}

const pandoc = (markdown, ...options) => execFileSync(process.env.PANDOC || "pandoc",
  ["--standalone", "--metadata=title:A", "--metadata=lang:en", ...options],
  { input: `<script defer src="${SCRIPT}"></script>\n\n${markdown}` });

/** Returns a chapter that has a paragraph after each lesson, some without a blank line. */
const chapterOf = (lessons) => lessons.flatMap((code, i) => [
  i % 2 ? "" : `## Part ${i}\n`, code.trim(),
  `${i % 3 ? "\n" : ""}After ${i}.\n`, "    send rice\n",
]).join("\n");

/** Builds the lessons as one page, and expects each to be what it is in plain HTML. */
async function expectSameLessons({ page, author }, lessons, ...options) {
  await page.setContent(lessons.join("\n"));
  const written = await markupsIn(page);
  author.deploy("/", copied().set("index.html", pandoc(chapterOf(lessons), ...options)));
  await page.goto(author.origin);
  const lessonsOf = (markups) => // Pandoc curls apostrophes
    JSON.parse(JSON.stringify(markups.map(essenceOf)).replaceAll("’", "'"));
  expect(lessonsOf(await markupsIn(page))).toEqual(lessonsOf(written));
  for (const i of lessons.keys()) await expect(page.getByText(`After ${i}.`)).toBeVisible();
  await expect(page.locator(":is(klog-playground, klog-demo) :is(h2, pre > code)")).toHaveCount(0);
}

test.describe("Pandoc @generator", () => {
  for (const guide of GUIDES) {
    test(`each example in ${guide} is the same lesson as in HTML`, async ({ page, author }) => {
      const examples = examplesIn(guide);
      expect(examples.length).toBeGreaterThan(0);
      await expectSameLessons({ page, author }, examples);
      await expectSameLessons({ page, author }, examples, "--section-divs"); // as Quarto does
    });
  }

  test("so is the code that “Embed this” writes for each", async ({ page, author }) => {
    await page.setContent(examplesIn(GUIDES[0]).join("\n"));
    const codes = (await markupsIn(page)).map((markup) => elementCode("klog-playground",
      { ...readLesson(markup), incident: readIncident(markup), attributes: {} },
      { script: SCRIPT }));
    await expectSameLessons({ page, author }, codes);
  });

  test("an exercise and an incident are solved in one page", async ({ page, author }) => {
    const lessons = [exampleIn(`site/${GUIDES[0]}`, 'id="duplicate"'), INCIDENT];
    await expectSameLessons({ page, author }, lessons);
    const exercise = playgroundOf(page.locator("#duplicate"));
    await exercise.press("retry");
    await expect(exercise.status).toHaveText(exercise.t("play.solved"));
    const incident = page.locator("#late-receipts");
    await incident.scrollIntoViewIfNeeded();
    await replayWith(incident, [{ label: "Mailers", to: "2" }]);
    await expect(incident).toHaveJSProperty("state", "solved");
  });
});
