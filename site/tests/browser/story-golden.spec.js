// Whatever a story's own steps run has golden output, and a chapter offers its demo at once.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { pattern, text } from "../support/messages.js";
import { pagesWith } from "../support/pages.js";

test.use({ reducedMotion: "reduce", viewport: { width: 1366, height: 768 } });

/** The verdict is "Identical", and the golden box has the text of the script that has just run. */
async function expectIdentical({ element, status }, lang, isItsScript, what) {
  const run = () => element.evaluate(({ state, result, shadowRoot }) => ({
    state, script: result?.script ?? "",
    isInBox: shadowRoot.querySelector(".transcript .lines").textContent === result?.text }));
  await expect.poll(async () => {
    const { script, ...rest } = await run();
    return { ...rest, isItsScript: isItsScript(script) };
  }, { message: what, intervals: [20, 50, 100] })
    .toEqual({ state: "same", isInBox: true, isItsScript: true });
  await expect(status, what).toHaveText(pattern(lang, "play.same"));
}

/** Presses each step of a story in order, and then takes its slider through all values. */
async function playStory(page, id, lang) {
  const guide = guideOf(page, id, lang);
  const { steps, tracks, slider } = JSON.parse(await guide.element.getAttribute("data-guide"));
  for (const [i, { track }] of steps.entries()) {
    await guide.play(i);
    await expectIdentical(guide, lang, (script) => script === tracks[track].script,
      `${id}, step ${i + 1}`);
  }
  const values = slider?.values ?? [];
  // The slider does not move to the value at which it stands, so that one comes last.
  for (const value of values.toSorted((a, b) => (a === slider.value) - (b === slider.value))) {
    await guide.list.getByRole("slider").fill(String(values.indexOf(value)));
    await expectIdentical(guide, lang, (script) => script.includes(`# slider = ${value}\n`),
      `${id}, slider ${value}`);
  }
  return guide;
}

for (const { path, lang } of pagesWith('<ol class="guide"')
  .filter(({ html }) => html.includes(" data-scenario="))) {
  test(`${path}: the golden output is identical after each step of each story`,
    async ({ page, site }) => {
      test.slow();
      await page.goto(site.url + path);
      await page.getByRole("button", { name: text(lang, "route.open-all") }).click();
      const ids = await page.locator("[data-guide][data-scenario]")
        .evaluateAll((all) => all.map(({ id }) => id));
      expect(ids).not.toEqual([]);
      for (const id of ids) await playStory(page, id, lang);
    });
}

test("Run repeats the what-if that is in view, and only the reader's own change differs @ci",
  async ({ page, site }) => {
    await page.goto(`${site.url}en/05-offsets.html`);
    const guide = await playStory(page, "playground-restart-kitchen", "en");
    const { element, button, status } = guide;
    const whatIf = await element.evaluate(({ result }) => result.script);
    expect(whatIf).not.toBe(await element.getAttribute("script"));
    await button("run.run").click();
    await expectIdentical(guide, "en", (script) => script === whatIf, "Run");

    await button("lesson.menu").click();
    await button("play.script").click();
    await element.getByRole("textbox").fill(`${whatIf}send pie\n`);
    await expect(status).toHaveText(text("en", "play.changed"));
  });

test("a what-if that prints something else is not called identical", async ({ page, site }) => {
  // The two languages' what-ifs differ, so the Thai ones are wrong for the English page.
  const [thai] = pagesWith("playground-restart-kitchen").filter(({ lang }) => lang === "th");
  const attribute = /data-what-ifs="[^"]*"/;
  await page.route("**/en/05-offsets.html", async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(attribute, attribute.exec(thai.html)[0]);
    await route.fulfill({ response, body });
  });
  await page.goto(`${site.url}en/05-offsets.html`);
  const { steps, play, status } = guideOf(page, "playground-restart-kitchen");
  await play(0);
  await expect(status).toHaveText(pattern("en", "play.same"));
  await play(await steps.count() - 1);
  await expect(status).toHaveText(pattern("en", "play.differs"));
});
