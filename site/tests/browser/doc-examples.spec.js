// The docs' examples of elements and iframes work as they are written. authors.spec.js has those
// that show how to deliver the elements' files.

import { readdirSync } from "node:fs";

import { expect } from "@playwright/test";

import { golden } from "../support/dist.js";
import { exampleIn, readDoc } from "../support/doc-examples.js";
import { bytesOf, elementOn, folder, put, test } from "../support/element.js";
import { identical } from "../support/fixture.js";
import { levelOf, solutionOf } from "../support/level.js";
import { pattern } from "../support/messages.js";
import { openLesson, playgroundOf } from "../support/playground.js";

/** @import { Locator, Page } from "@playwright/test" */
/** @import { Site } from "../support/server.js" */

const AUTHORS = "site/content/en/authors.md";

/** @type {(element: Locator) => Promise<string[] | undefined>} */
const commandsOf = (element) =>
  element.evaluate(({ result }) => result?.steps.map(({ command }) => command));

/** @type {(element: Locator, words: string) => Promise<void>} */
const expectShown = (element, words) =>
  expect(element.getByText(words).filter({ visible: true })).not.toHaveCount(0);

/**
 * Opens a page of examples that each load klog-demo.all.js from their own folder. It keeps one of
 * their script tags.
 * @param {{ page: Page, other: Site }} given
 * @param {string[]} examples
 */
async function openWithOneFile({ page, other }, examples) {
  const [scriptTag] = examples[0].split("\n");
  for (const example of examples) expect(example).toContain(scriptTag);
  const body = examples.join("").replaceAll(scriptTag, "");
  put(other, "klog-demo.all.js", bytesOf("klog-demo.all.js"));
  await page.goto(put(other, "lesson.html", `<!doctype html><html lang="en">${scriptTag}${body}`));
}

/**
 * Returns a function that lists the arguments of each console.log so far.
 * @param {Page} page
 */
function logOf(page) {
  const messages = [];
  page.on("console", (message) => message.type() === "log" && messages.push(message));
  return () => Promise.all(messages.map((message) =>
    Promise.all(message.args().map((argument) => argument.jsonValue()))));
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("the first examples of the README and the manual work @ci", async ({ page, site, other }) => {
  await test.step("the README's exercise is solved, and its demo runs", async () => {
    const { element, press } =
      await openLesson({ page, site }, exampleIn("README.md", "<klog-playground"));
    await press("retry");
    await expect(element).toHaveJSProperty("state", "solved");
    const { run, status } = elementOn(page);
    await run.click();
    await expect(status).toHaveText(identical("en"));
  });

  await openWithOneFile({ page, other }, [
    exampleIn("site/docs/slides.md", "<section>"),
    exampleIn("site/docs/exercises.md", 'id="power-cut"'),
  ]);

  await test.step("the manual's slide goes forward and back", async () => {
    const element = page.locator("section klog-playground");
    await element.evaluate((host) => host.next());
    await expectShown(element, "The ack is lost.");
    await page.keyboard.press("PageDown");
    await expectShown(element, "The same order is written again.");
    expect(await element.evaluate((host) => [host.next(), host.back()])).toEqual([false, true]);
    await expectShown(element, "The ack is lost.");
  });

  await test.step("the manual's exercise gives feedback, and is solved", async () => {
    const { element, press, status } = playgroundOf(page.locator("#power-cut"));
    await press("send");
    await expect(status).toContainText("The tea was only in the page cache.");
    await press("fsync");
    await expect(element).toHaveJSProperty("state", "solved");
    await expectShown(element, "Only fsync moves the record");
  });
});

test("the guide's guess is marked, and its step plays", async ({ page, site }) => {
  const { element } = await openLesson({ page, site }, exampleIn(AUTHORS, 'slot="question"'));
  await element.getByRole("button", { name: /^Two/ }).click();
  await expect.poll(() => element.evaluate(({ result }) => result?.lesson))
    .toMatchObject({ stepsFinished: 1, guesses: [{ step: 1, choice: 2, correct: true }] });
});

test("the guide's slider plays its values, with their notes", async ({ page, site }) => {
  const { element } = await openLesson({ page, site }, exampleIn(AUTHORS, 'slot="slider"'));
  await element.getByRole("slider", { name: "Kitchens" }).press("End");
  await expect.poll(() => commandsOf(element)).toContain("consumer kitchen4 --group cooks");
  await expectShown(element, "one has nothing to do.");
});

test("the guide's cluster plays its steps, also with <strong> labels", async ({ page, site }) => {
  const html = exampleIn(AUTHORS, 'views="cluster"').replaceAll("b>", "strong>");
  const { element } = await openLesson({ page, site }, html);
  await element.getByRole("listitem").getByRole("button", { name: /Wait$/ }).click();
  await expect.poll(async () => (await commandsOf(element))?.slice(-3))
    .toEqual(["kill A", "wait 4s", "wait 10s"]);
});

test("the guide's script from a file prints its expected transcript", async ({ page, site }) => {
  const { button, status } = await openLesson({ page, site }, exampleIn(AUTHORS, "expected="), {
    "lesson.klog": readDoc("site/content/scenarios/lost-ack.klog"),
    "lesson.txt": readDoc("site/content/scenarios/lost-ack.txt"),
  });
  await button("run.run").click();
  await expect(status).toHaveText(pattern("en", "play.same"));
});

test("the guide's icons apply, and every preset that it lists runs", async ({ page, site }) => {
  const { element } = await openLesson({ page, site }, exampleIn(AUTHORS, "icons="));
  const errorsWith = (properties) => element.evaluate(async (host, given) =>
    (await Object.assign(host, given).run())?.errors.filter(({ code }) => code !== "expect"),
  properties);
  expect(await errorsWith({})).toEqual([]);
  const table = readDoc(AUTHORS).split("{#presets}")[1].split("\n#")[0];
  for (const preset of table.match(/^\| `[^|]+/gm).join().match(/[\w-]+/g)) {
    const errors = await errorsWith({ preset, icons: "", controls: "none", views: "none" });
    expect.soft(errors, preset).toEqual([]);
  }
});

test("the manual's module shows a demo in a page without a bundler", async ({ page, other }) => {
  for (const name of readdirSync(folder)) put(other, `kaen-log/${name}`, bytesOf(name));
  put(other, "demo.js", exampleIn("site/docs/elements.md", "// demo.js"));
  await page.goto(put(other, "index.html",
    '<!doctype html><pre></pre><script type="module" src="demo.js"></script>'));
  await expect.poll(() => page.locator("pre").textContent()).toBe(String(golden("recovery.txt")));
});

test("the guide's listener sizes its iframe, and logs a result", async ({ page, site, other }) => {
  const logged = logOf(page);
  const path = "embed.html#lang=en&controls=send&goal=expect+log-end%3D1";
  await page.goto(put(other, "around.html", `<iframe src="${site.url}${path}" width="900"></iframe>
    <script>${exampleIn(AUTHORS, '"klog-height"')}</script>`));
  await playgroundOf(page.frameLocator("iframe").locator("klog-playground")).press("send");
  await expect.poll(logged).toContainEqual(["solved"]);
  await expect(page.locator("iframe")).toHaveAttribute("height", /^\d{3}/);
});

test("a framed level posts its hints and verdicts, and the manual's listener logs it as solved",
  async ({ page, site, other }) => {
    const logged = logOf(page);
    await page.goto(put(other, "around.html", `<script>
      window.heard = [];
      addEventListener("message", ({ data }) => data.type !== "klog-height" && heard.push(data));
      ${exampleIn("site/docs/hosting.md", '"message"')}
    </script>
    <iframe src="${site.url}en/workshop-produce.html" width="1200" height="700"></iframe>`));
    const frame = page.frameLocator("iframe");
    const { judge } = levelOf(frame);
    await frame.getByRole("button", { name: /^Hint/ }).click();
    await judge("while True\n", "invalid");
    await judge(solutionOf("produce"), "holds");

    const lesson = expect.objectContaining({ hintsOpened: 1, solutionShown: false });
    await expect.poll(logged).toEqual([["workshop-produce", lesson]]);
    const about = { page: "workshop-produce", id: "program", lesson };
    expect(await page.evaluate(() => window.heard)).toEqual([
      { type: "klog-lesson", ...about },
      { type: "klog-result", state: "failed", ...about },
      { type: "klog-result", state: "solved", ...about },
    ]);
  });
