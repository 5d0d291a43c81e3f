// DIST=SITE node bench-workshop.js
// Times the workshop's pages in Chromium, each in a new browser. Prints the rows as JSON for
// scripts/check/bench.

import { chromium } from "@playwright/test";

import { chromium as settings } from "../../playwright.config.js";
import { LEVELS, openLevel, solutionOf } from "../support/level.js";
import { serve } from "../support/server.js";

const ROUNDS = 5;
// A recorded verdict takes one frame or two, so a few rounds say more about chance than about it.
const RECORDED_ROUNDS = 25;
// Keys get faster as a search goes on, so all of them must fall within the shorter search.
const KEYS = 12;
// The median time of one search's keys can be half as long again as the next one's.
const TYPING_ROUNDS = 40;

const site = await serve();

/** Opens a level, and waits until its engine has started but has played nothing. */
async function inLevel(name, measure) {
  const browser = await chromium.launch(settings.launchOptions);
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    const level = await openLevel(page, `${site.url}en/workshop-${name}.html`);
    const start = await level.editor.inputValue();
    await level.judge("(", "invalid");
    return await measure(level, start);
  } finally {
    await browser.close();
  }
}

/** Returns the time from the press to the first frame with the verdict. */
async function timeVerdict({ editor, button }, program) {
  await editor.fill(program);
  return button("workshop.judge").evaluate(async (pressed) => {
    const start = performance.now();
    pressed.click();
    do await new Promise(requestAnimationFrame);
    while (pressed.getRootNode().querySelector(".verdict.is-stale"));
    return performance.now() - start;
  });
}

/** Finds the slowest level for one kind of program, and measures that one again. */
async function slowest(noun, programOf, rounds) {
  const time = (name) =>
    inLevel(name, (level, start) => timeVerdict(level, programOf(name, start)));
  const timed = [];
  for (const name of LEVELS) timed.push({ name, ms: await time(name) });
  const [{ name }] = timed.sort((a, b) => b.ms - a.ms);
  const values = [];
  while (values.length < rounds) values.push(await time(name));
  return { what: `the slowest ${noun} in Chromium (\`${name}\`)`, unit: "ms", values };
}

/** Returns the time from each key to its frame, for the keys that are typed during a search. */
async function timeTyping({ editor, button, searching }) {
  await editor.fill(solutionOf("points"));
  await editor.evaluate((area) => {
    globalThis.keyTimes = [];
    area.addEventListener("keydown", async ({ timeStamp }) => {
      await new Promise(requestAnimationFrame);
      if (!area.getRootNode().querySelector(".searching")) return;
      setTimeout(() => globalThis.keyTimes.push(performance.now() - timeStamp));
    });
  });
  await button("workshop.judge").click();
  await searching.waitFor();
  await editor.pressSequentially("#".repeat(KEYS), { delay: 50 });
  return editor.evaluate(() => globalThis.keyTimes);
}

/** Returns the row for the keys of several searches, each in a new browser. */
async function typing() {
  const values = [];
  for (let round = 0; round < TYPING_ROUNDS; round++) {
    values.push(...await inLevel("points", timeTyping));
  }
  return { what: "from a key to its frame, during a search", unit: "ms", values };
}

console.log(JSON.stringify([
  await slowest("starting program", (_, start) => start, RECORDED_ROUNDS),
  // The page has no recording of this one.
  await slowest("starting program with a comment added", (_, start) => `${start}#\n`, ROUNDS),
  await slowest("solution", solutionOf, ROUNDS),
  await typing(),
]));
await site.close();
