// The elements in pages that work against them: a reveal.js deck, and the HTML of MkDocs.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { demoOf, demoOn, identical } from "../support/fixture.js";
import { playgroundOf } from "../support/playground.js";
import { test } from "../support/ways-hosts.js";
import { copied, installGenerators, pinned, tool } from "../support/ways.js";

const SCRIPT = '<script src="kaen-log/klog-demo.js"></script>';

async function open(page, author, html, files = []) {
  author.deploy("/course/", new Map([...copied(), ...files, ["index.html",
    Buffer.from(`<!doctype html><html lang="en"><meta charset="utf-8">${html}`)]]));
  await page.goto(`${author.origin}/course/`);
}

const mkdocs = readFileSync(`${pinned("ways/")}mkdocs/index.html`, "utf8");

for (const [where, html] of [["after", mkdocs + SCRIPT], ["before", SCRIPT + mkdocs]]) {
  test(`MkDocs, script ${where}: each element has its own content and no other`,
    async ({ page, author }) => {
      await open(page, author, html);
      const playgrounds = await page.locator("klog-playground").all();
      expect(playgrounds).toHaveLength(4);
      for (const element of playgrounds) {
        await expect(playgroundOf(element).script)
          .toHaveValue("# a comment\nsend tea\n\nsend rice --drop ack\n");
        await expect(element.locator("[part=goal] pre")).toHaveText("expect log-end=3");
      }
      await expect(page.locator("klog-demo").first().getByText("Inside.")).toBeVisible();
      const states = await page.locator("klog-demo").evaluateAll((all) =>
        Promise.all(all.map((element) => element.run().then(() => element.state))));
      expect(new Set(states)).toEqual(new Set(["same"]));
      const shown = await page.locator("body").innerText();
      expect(shown).not.toContain("Inside.");
      expect(shown.match(/Outside\./g)).toHaveLength(mkdocs.match(/Outside\./g).length);
    });
}

test("a framework's nodes stay where they are", async ({ page, author }) => {
  await open(page, author,
    `<div><p><klog-demo></klog-demo></p><p>Outside.</p><p></p></div>${SCRIPT}`);
  await expect(demoOf(page.locator("klog-demo"), "en").run).toBeVisible();
  await expect(page.locator("body > div > p")).toHaveCount(3);
});

test.describe("reveal.js @generator", () => {
  test.beforeAll(async () => {
    test.setTimeout(5 * 60_000);
    await installGenerators("ways/");
  });

  const openDeck = (page, author, tag) => open(page, author, `
    <link rel="stylesheet" href="reveal.css"><link rel="stylesheet" href="theme/serif.css">
    <div class="reveal"><div class="slides">
      ${"<section>Before</section>".repeat(4)}
      <section><h2>Try it</h2>${tag}</section>
      <section>After</section>
    </div></div>
    ${SCRIPT}<script src="reveal.js"></script><script>Reveal.initialize()</script>`,
  ["reveal.css", "reveal.js", "theme/serif.css"]
    .map((name) => [name, readFileSync(tool(`reveal.js/dist/${name}`))]));

  const slide = (page) => page.evaluate("Reveal.getIndices().h");

  async function turnToElement(page) {
    await expect(page.locator(".reveal.ready")).toBeVisible();
    for (let i = 0; i < 4; i++) await page.keyboard.press("Space");
    expect(await slide(page)).toBe(4);
  }

  /** The element ends inside the window, and the wheel reaches the end of its content. */
  async function expectReachable(page, element, last) {
    await expect(element).toBeInViewport({ ratio: 0.99 });
    await element.hover();
    await expect(async () => {
      await page.mouse.wheel(0, 10_000);
      await expect(last).toBeInViewport({ timeout: 300 });
    }).toPass();
    expect((await element.boundingBox()).height).toBeGreaterThan(page.viewportSize().height / 2);
  }

  test("Space runs a demo and turns no slide, and all output can be reached",
    async ({ page, author }) => {
      await openDeck(page, author, '<klog-demo demo="dedup"><p>Inside.</p></klog-demo>');
      await turnToElement(page);
      const { element, run, status } = demoOn(page, "en", "dedup");
      await run.press("Space");
      await expect(status).toHaveText(identical("en"));
      await expect(element.getByText("Inside.")).toBeHidden();
      await page.keyboard.press("Space"); // the focus is still on Run
      expect(await slide(page)).toBe(4);
      await expectReachable(page, element, element.locator("[part=bytes]"));
      await page.getByRole("heading", { name: "Try it" }).click();
      await page.keyboard.press("Space");
      expect(await slide(page)).toBe(5);
    });

  test("Page Down alone goes through a presented lesson, however fast it is pressed",
    async ({ page, author }) => {
      await openDeck(page, author, `<klog-playground present>
        <p slot="step" data-run="send tea">Tea</p><p slot="step" data-run="send rice">Rice</p>
      </klog-playground>`);
      await expect(page.locator(".reveal.ready .slide-step")).toBeAttached();
      const slides = [];
      for (const key of [...Array(7).fill("PageDown"), ...Array(4).fill("PageUp")]) {
        await page.keyboard.press(key);
        slides.push(await slide(page));
      }
      expect(slides).toEqual([1, 2, 3, 4, 4, 4, 5, 4, 4, 4, 3]);
      for (const key of ["PageDown", "Escape", "ArrowRight"]) await page.keyboard.press(key);
      expect(await slide(page), "in the overview").toBe(5);
    });

  test("keys in the speaker window play the steps for the audience", async ({ page, author }) => {
    await open(page, author, `<link rel="stylesheet" href="reveal.css">
      <div class="reveal"><div class="slides"><section><klog-playground present>
        <p slot="step" data-run="send tea">Tea</p><p slot="step" data-run="send rice">Rice</p>
      </klog-playground></section><section>After</section></div></div>
      ${SCRIPT}<script src="reveal.js"></script><script src="plugin/notes.js"></script>
      <script>Reveal.initialize({ plugins: [RevealNotes] })</script>`,
    ["reveal.css", "reveal.js", "plugin/notes.js"]
      .map((name) => [name, readFileSync(tool(`reveal.js/dist/${name}`))]));
    await expect(page.locator(".reveal.ready .slide-step")).toBeAttached();
    const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("s")]);
    const preview = speaker.frameLocator("#current-slide iframe");
    await expect(preview.locator(".reveal.ready .slide-step")).toBeVisible();
    for (const [key, step] of [["PageDown", 1], ["Space", 2], ["PageUp", 1], ["ArrowRight", 2]]) {
      await speaker.keyboard.press(key);
      for (const deck of [page, preview]) await expect(deck.getByText(`${step} / 2`)).toBeVisible();
    }
    await speaker.keyboard.press("PageDown");
    await expect.poll(() => slide(page)).toBe(1);
  });

  test("a playground fits a slide that was hidden, and typing turns no slide",
    async ({ page, author }) => {
      await openDeck(page, author, '<klog-playground preset="full"></klog-playground>');
      const { element, script, button, t } = playgroundOf(page.locator("klog-playground"));
      await expect(element.locator("textarea")).toBeAttached();
      await turnToElement(page);
      await expectReachable(page, element, element.getByText(t("embed.title")));
      await script.pressSequentially("send noodles\n"); // "n", "l" and Space are shortcuts
      await button("play.send").press("Space");
      await expect(script).toHaveValue("send noodles\nsend rice\n");
      expect(await slide(page)).toBe(4);
    });
});
