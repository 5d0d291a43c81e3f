// Presenting, and the results that a teacher's page gets.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { openLesson } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";

test.use({ reducedMotion: "reduce" });

const STEPS = `<p slot="step" data-run="send tea --drop ack"><b>Send</b> No ack.</p>
  <p slot="step" data-run="resend"><b>Retry</b> <span slot="question">How many?</span>
    <span slot="choice">One</span>
    <span slot="choice" data-expect="expect log=tea,tea">Two</span> It looks new.</p>`;

/** Returns a function that presses keys, and returns those that reached the page. */
async function clickerOn(page) {
  const heard = await page.evaluateHandle(() => {
    const keys = [];
    document.addEventListener("keydown", (event) => {
      keys.push(event.key);
      event.preventDefault();
    });
    return keys;
  });
  return async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
    return heard.evaluate((all) => all.splice(0));
  };
}

const expectShown = (element, words) =>
  expect(element.locator(".slide-step")).toHaveText(words, { useInnerText: true });

test("a clicker walks a presentation, and then reaches the deck @ci",
  async ({ page, site }) => {
    const { element, expectCells } = await openLesson({ page, site }, `
      <klog-playground present>${STEPS}</klog-playground>
      <div hidden><klog-playground present>${STEPS}</klog-playground></div>`);
    const press = await clickerOn(page);
    expect(await press("PageUp", "PageDown")).toEqual(["PageUp"]);
    await expectShown(element, "Send No ack.");
    await press("ArrowRight");
    await expectShown(element, "Retry How many? One Two");
    await element.getByRole("button", { name: "One" }).click();
    await expectShown(element, /You said “One”.* It looks new/);
    expect(await press("PageDown", "ArrowLeft")).toEqual(["PageDown"]);
    await expectCells("tea, offset 0 on A");
    await press("PageDown");
    await expectShown(element, "Retry How many? One Two"); // after the rehearsal
    expect(await press("PageDown", "PageDown")).toEqual(["PageDown"]);
    // At once, and not when the step has played.
    expect(await element.locator(".slide-step").innerText()).toMatch(/The answer: Two. It looks/);
  });

test("a script is presented by its commands, whole in any box", async ({ page, site }) => {
  const { element } = await openLesson({ page, site }, `<main><klog-playground present
    loading="click" setup="config replicas=3\nsend egg" script="send tea\nexpect log-end=2\ncrash A"
    ></klog-playground></main>`);
  await element.evaluate((host) => host.next());
  await expectShown(element, "send tea");
  expect(await element.evaluate((host) => [host.next(), host.next(), host.seek(0), host.back()]))
    .toEqual([true, false, undefined, false]);
  for (const size of [[1200, 680], [640, 300], [320, 600]]) {
    await expect.poll(() => element.evaluate((host, [width, height]) => {
      Object.assign(host.parentElement.style, { width: `${width}px`, height: `${height}px` });
      const [stage, sentence, buttons] = [".scene > svg", ".sentence", ".slide-buttons"]
        .map((each) => host.shadowRoot.querySelector(each).getBoundingClientRect());
      const box = host.parentElement.getBoundingClientRect();
      return Math.max(...[stage.width - width, stage.bottom - sentence.top,
        buttons.bottom - box.bottom].map(Math.abs));
    }, size), String(size)).toBeLessThan(5);
  }
});

test("a presented exercise brings its solution into view, and prints within a slide",
  async ({ page, site }) => {
    await page.setViewportSize({ width: 960, height: 700 });
    const { element, button } = await openLesson({ page, site }, `<klog-playground present
      setup="send tea" goal="expect log=tea,tea" solution="resend">
      <p slot="hint">${"A long hint. ".repeat(40)}</p></klog-playground>
      <klog-playground present>${STEPS.repeat(3)}</klog-playground>`);
    await expect(page.locator(".canvas")).toHaveCount(2);
    await element.getByRole("button", { name: "Hint" }).click();
    await button("play.show-solution").click();
    await expect(button("play.play-solution")).toBeInViewport();
    await usePrintStyles(page);
    expect((await page.locator("[present]").last().boundingBox()).height).toBeLessThan(600);
  });

test("a lesson that cannot run says why, and does not hold up the deck", async ({ page, site }) => {
  const { element, settled } = await openLesson({ page, site },
    `<klog-playground present setup="sned tea">${STEPS}</klog-playground>`);
  const press = await clickerOn(page);
  await expect.poll(() => settled().then(() => press("PageDown"))).toEqual(["PageDown"]);
  await expect(element).toContainText("sned");
});

test("without present, a control keeps only the keys that it uses", async ({ page, site }) => {
  const { element, timeline } = await openLesson({ page, site },
    `<klog-playground>${STEPS}</klog-playground>`);
  const press = await clickerOn(page);
  await element.getByRole("button", { name: "Send" }).click();
  expect(await press("PageDown", "Space", "ArrowRight")).toEqual(["PageDown", "ArrowRight"]);
  await timeline.focus();
  expect(await press("PageDown", "ArrowRight")).toEqual(["PageDown"]);
});

test("a chapter's player goes to full screen, and comes back where it has got to",
  async ({ page, site }) => {
    await page.goto(`${site.url}en/07-idem.html`);
    const id = await page.locator("[data-guide]").first().getAttribute("id");
    const { element, button, choose, hasStatuses } = guideOf(page, id);
    await choose("player.full-screen");
    await expect(button("player.next-step")).toBeFocused();
    const press = await clickerOn(page);
    expect(await press(...Array(10).fill("PageDown"))).toEqual([]);
    await expect(element.getByRole("switch")).toBeChecked();
    await press("PageUp");
    expect(await violations(page, `#${id}`)).toEqual([]);
    await button("player.exit-full-screen").click();
    await expect(button("player.full-screen")).toBeFocused();
    await hasStatuses("done done done next");
  });

test("the events tell of steps, guesses and help", async ({ page, site }) => {
  await page.addInitScript(() => ["klog-result", "klog-lesson"].forEach((type) =>
    window.addEventListener(type, ({ target, detail }) => {
      window[`${target.id} ${type}`] = detail.lesson ?? detail;
    })));
  const last = (name) => expect.poll(() => page.evaluate((key) => window[key], name));
  await openLesson({ page, site }, `<klog-playground id="tour">${STEPS}</klog-playground>
    <klog-playground id="task" setup="send tea --drop ack" commands="resend" solution="resend"
      goal="expect log=tea,tea"><p slot="hint">1</p><p slot="hint">2</p></klog-playground>`);
  const click = (id, name) => page.locator(id).getByRole("button", { name }).click();
  await click("#tour", "Send");
  await last("tour klog-result").toMatchObject({ steps: 2, stepsFinished: 1,
    guesses: [{ step: 2, choice: null, correct: null }] });
  await click("#tour", /^One/);
  await last("tour klog-result").toMatchObject({ stepsFinished: 2,
    guesses: [{ step: 2, choice: 1, correct: false }] });

  await click("#task", "Hint");
  await last("task klog-lesson").toMatchObject({ hints: 2, hintsOpened: 1, solutionShown: false });
  await click("#task", "Show solution");
  await page.reload();
  await click("#task", "Retry");
  await last("task klog-result").toEqual({ steps: 0, stepsFinished: 0, guesses: [], hints: 2,
    hintsOpened: 1, solutionShown: true });
});
