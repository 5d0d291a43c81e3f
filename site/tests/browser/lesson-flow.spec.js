// A lesson from its first press to its end: one way forward, notes that stay, and the folds.

import { expect } from "@playwright/test";

import { demoOf, identical, test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { expectUncovered } from "../support/in-view.js";
import { text } from "../support/messages.js";
import { pagesWith } from "../support/pages.js";
import { playgroundOf } from "../support/playground.js";

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 768 };
const WHOLE = { ratio: 0.99 };
const LATER_BASICS = ["09-partitions", "05-offsets", "10-groups", "04-fetch"];

test.use({ reducedMotion: "reduce", viewport: LAPTOP });

async function open({ page, site }, path = "en/primer.html") {
  await page.goto(site.url + path);
  const guide = guideOf(page, await page.locator("ol.guide").first().getAttribute("data-player"));
  await guide.element.locator(".canvas").waitFor();
  return { ...guide, stage: guide.element.locator("[part=picture]") };
}

test("the transport and the slider show in their turn, and move nothing @ci @firefox",
  async ({ page, site }) => {
    const { element, list, steps, sentence, timeline, button, play } = await open({ page, site });
    const [slider, sliderRow] = [list.getByRole("slider"), list.locator(".guide-slider")];
    const answer = page.locator(".answer > summary").first();
    await expect(element.locator(".lesson-prompt")).toHaveText("Press step 1 to begin.");
    await expect(element.locator(".lesson-prompt")).toBeVisible();
    await expect(sentence).toBeHidden();
    for (const later of [timeline, button("player.play"), button("player.next"), slider, answer,
      list.locator(".slider-value")]) await expect(later).toBeHidden();
    const run = await button("run.run").boundingBox();
    const { height } = await sliderRow.boundingBox();

    await steps.first().click();
    await expect(timeline).toBeVisible();
    await expect(answer).toBeVisible();
    expect(await button("run.run").boundingBox()).toEqual(run);
    await expect(slider).toBeHidden();
    await play(2);
    await expect(slider).toBeEnabled();
    expect((await sliderRow.boundingBox()).height).toBeCloseTo(height, 0);

    await timeline.press("Home");
    await expect(slider).toBeHidden(); // its value is not that of this picture
    await expect(timeline).toBeFocused();
  });

/** Presses every step of the open lesson at once, and expects each note and term to show. */
async function readEveryNote(page) {
  for (const each of await page.locator("main > .part ol.guide").all()) {
    const { list, steps, sentence, play } = guideOf(page, await each.getAttribute("data-player"));
    await expect(list.locator(".guide-note").filter({ visible: true })).toHaveCount(0);
    for (const index of (await steps.all()).keys()) await play(index);
    // The last note is under the picture, and the others are in the list.
    const notes = list.locator(".guide-note > p:last-child");
    await expect(sentence).toContainText(await notes.last().textContent());
    const count = await steps.count();
    await expect(notes).toHaveCount(count);
    for (let i = 0; i < count - 1; i++) await expect(notes.nth(i)).toBeVisible();
  }
  const terms = page.locator("main > .has-steps > .words a.term"
    + ":not(.note *, .program *, [data-under-picture] *)");
  await expect(terms.filter({ visible: false })).toHaveText([]);
}

/** Goes to the primer's exercise, and plays its first move by keyboard. */
async function tabIntoExercise({ page, site }, viewport) {
  await page.setViewportSize(viewport);
  await page.goto(`${site.url}en/primer.html#exercise`);
  const { element, button, status } = playgroundOf(page.locator("[goal]"));
  await expect(status).toHaveText(text("en", "play.your-move"));
  await page.locator("main > .part .quiz button").last().focus();
  await button("play.poll").evaluate((poll) => poll.scrollIntoView({ block: "end" }));
  await expectUncovered(button("play.poll"));
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await expect(status).toContainText("Not solved");
  await expect(button("play.poll")).toBeFocused();
  await expectUncovered(button("play.poll"));
  await expect(element.locator("[part=picture]")).toBeInViewport(WHOLE);
}

test("the primer shows its folds, its notes and its exercise @ci", async ({ page, site }) => {
  await open({ page, site });

  await test.step("one button opens and closes all folds", async () => {
    const [folds, opened] = [page.locator(".fold"), page.locator(".fold[open]")];
    await expect(opened).toHaveCount(0);
    await page.getByRole("button", { name: "Open all" }).press("Enter");
    await expect(opened).toHaveCount(await folds.count());
    await expect(page.getByRole("button", { name: "Close all" })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(opened).toHaveCount(0);
  });

  await test.step("a reader who presses each step at once can read every note and term",
    async () => {
      await readEveryNote(page);
    });

  await test.step("on a phone, Tab shows an exercise's picture with its controls", async () => {
    await tabIntoExercise({ page, site }, PHONE);
  });
});

for (const name of LATER_BASICS) {
  test(`${name}: a reader who presses each step at once can read every note and term`,
    async ({ page, site }) => {
      await open({ page, site }, `en/${name}.html`);
      await readEveryNote(page);
    });
}

test("at 1366 px, Tab shows an exercise's picture with its controls", async ({ page, site }) => {
  await tabIntoExercise({ page, site }, LAPTOP);
});

test("after a switch, the list says once which notes are older", async ({ page, site }) => {
  const { list, steps, play } = await open({ page, site }, "en/03-produce.html");
  const remark = list.getByText(text("en", "guide.before"));
  for (const index of [0, 1, 2, 3]) await play(index);
  await expect(remark).toHaveCount(0);
  await steps.last().check();
  await expect(remark).toBeVisible();
  await expect(list.locator("[data-switched]")).toHaveCount(4);
  await steps.last().uncheck();
  await expect(remark).toHaveCount(0);
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE });

  test("each next step is in view, and the picture leaves with its steps @ci @firefox",
    async ({ page, site }) => {
      const { list, steps, stage } = await open({ page, site });
      const choice = list.locator(".guess-choices button").first();
      for (const next of [steps.first(), choice, steps.last(), list.getByRole("slider")]) {
        await expect(next).toBeInViewport(WHOLE);
        await expectUncovered(next);
        await expect(stage).toBeInViewport({ ratio: 0.9 });
        await next.click();
      }
      await page.locator(".after").first().evaluate((prose) => prose.scrollIntoView());
      await expect(stage).not.toBeInViewport();
    });

  test("the next step comes into a window too low for the picture to stick",
    async ({ page, site }) => {
      await page.setViewportSize({ width: 320, height: 568 });
      const { steps } = await open({ page, site }, "en/09-partitions.html");
      await steps.first().click();
      await expect(steps.nth(1)).toHaveAttribute("data-status", "next");
      await expect(steps.nth(1)).toBeInViewport(WHOLE);
    });

  test("a question under a tall picture shows all its choices", async ({ page, site }) => {
    await page.goto(`${site.url}en/10-groups.html#growing-lag`);
    const part = page.locator(".part:has(#growing-lag)");
    await part.locator("button.guide-step").first().click();
    await expect(part.locator(".guess-choices")).toBeInViewport(WHOLE);
    await expectUncovered(part.locator(".guess-question"));
  });

  test("every lesson has its first step on the first screen", async ({ page, site }) => {
    for (const { path } of pagesWith('id="going-deeper"')) {
      const { steps } = await open({ page, site }, path);
      await expect(steps.first(), path).toBeInViewport(WHOLE);
      await expectUncovered(steps.first());
    }
  });
});

// questions.spec.js checks the same in 03-produce.
for (const [name, demo] of [["07-idem", "dedup"], ["recovery", "recovery"]]) {
  test(`${name} runs its whole demo outside the folds`, async ({ page, site }) => {
    await page.goto(`${site.url}${name}.html`);
    const { run, status } = demoOf(page.locator("main > .part klog-demo:not([section])"), "th");
    await run.click();
    await expect(status).toHaveText(identical("th", demo));
  });
}
