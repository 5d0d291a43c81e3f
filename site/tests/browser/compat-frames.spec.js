// A page in an iframe still posts the messages that it posted in a release.
// See site/docs/compatibility.md.

import { expect } from "@playwright/test";

import { replayWith } from "../support/compat.js";
import { test } from "../support/fixture.js";
import { levelOf, solutionOf } from "../support/level.js";
import { playgroundOf } from "../support/playground.js";
import { newItems, record, recorded, recording } from "../support/releases.js";

const EXERCISE = new URLSearchParams({ lang: "en", controls: "send", goal: "expect log-end=1" });

/** Each kind of framed page, with what a reader does there to solve it. */
const FRAMES = {
  level: {
    path: "en/workshop-produce.html",
    async solve(frame) {
      const { editor, judge } = levelOf(frame);
      await frame.getByRole("button", { name: /^Hint/ }).click();
      await judge(await editor.inputValue(), "fails");
      await judge("while True\n", "invalid");
      await judge(solutionOf("produce"), "holds");
    },
  },
  incident: {
    path: "en/on-call-charged-twice.html",
    solve: (frame) => replayWith(frame.locator("klog-playground"),
      [{ label: "max.poll.records (consumer)", to: "10" }]),
  },
  embed: {
    path: `embed.html#${EXERCISE}`,
    solve: (frame) => playgroundOf(frame.locator("klog-playground")).press("send"),
  },
};

/** A page selects messages by these fields, so the record has their values. Others have a type. */
const NAMES = ["state", "page", "id"];

/** Lists the fields of a message, one to a line. */
function fieldsOf(path, value) {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(`${path}[]`, item));
  if (value?.constructor !== Object) return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, field]) => NAMES.includes(key)
    ? [`${path}.${key}: ${JSON.stringify(field)}`] : fieldsOf(`${path}.${key}`, field));
}

/** Solves a page in an iframe, and lists the fields of all the messages that it has posted. */
async function postedBy({ page, site }, kind) {
  const { path, solve } = FRAMES[kind];
  const body = Buffer.from(`<script>
    window.heard = [];
    addEventListener("message", ({ data }) => heard.push(data));
  </script><iframe src="/${path}" width="1200" height="700"></iframe>`);
  site.spoil(new RegExp(`/around-${kind}\\.html$`),
    () => ({ status: 200, body, headers: { "content-type": "text/html" } }));
  await page.goto(`${site.url}around-${kind}.html`);
  await solve(page.frameLocator("iframe"));
  await page.waitForFunction(() => window.heard.some(({ state }) => state === "solved"));
  const messages = await page.evaluate(() => window.heard);
  return messages.flatMap(({ type, ...fields }) => fieldsOf(`${kind} ${type} `, fields));
}

const linesOf = (text) => text.trimEnd().split("\n");

for (const kind of Object.keys(FRAMES)) {
  test(`a framed ${kind} posts every released field @smoke`, async ({ page, site }) => {
    const released = recorded("frame-messages.txt").flatMap(({ text }) => linesOf(text))
      .filter((line) => line.startsWith(`${kind} `));
    expect(released).not.toEqual([]);
    const posted = await postedBy({ page, site }, kind);
    expect(released.filter((line) => !posted.includes(line))).toEqual([]);
  });
}

if (recording) {
  test("@record the messages of framed pages", async ({ context, site }) => {
    const posted = [];
    for (const kind of Object.keys(FRAMES)) {
      posted.push(...await postedBy({ page: await context.newPage(), site }, kind));
    }
    const added = newItems("frame-messages.txt", [...new Set(posted)].sort(), linesOf);
    if (added.length > 0) record("frame-messages.txt", `${added.join("\n")}\n`);
  });
}
