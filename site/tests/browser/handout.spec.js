// An author's lesson on paper, behind a poster, before its views load, and from right to left.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { openLesson } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";
import { gate, missing } from "../support/server.js";

const GUESS = `<p slot="step" data-run="resend"><b>Retry</b>
  <span slot="question">How many?</span><span slot="choice" dir="ltr" lang="fr">Un</span>
  <span slot="choice" data-expect="expect log=tea,tea">Two</span> It looks new.</p>`;
const lesson = (attributes = "", more = "") =>
  `<klog-playground setup="send tea --drop ack" ${attributes}>${GUESS}${more}</klog-playground>`;

test("paper has the whole stage, an unseen lesson's too, and no answer before the guess",
  async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { element, t } = await openLesson({ page, site },
      lesson('id="a" theme="dark"') + "<br>".repeat(300) + lesson('id="b" loading="lazy"'));
    const unseen = page.locator("#b");
    await unseen.evaluate((host) => ["klog-ready", "klog-run", "klog-result"].forEach((type) =>
      host.addEventListener(type, () => host.setAttribute("data-heard", type))));
    const answerOf = (host) => host.locator(".guide-note");
    await usePrintStyles(page);
    await expect(unseen.locator(".player")).toBeHidden();
    await expect(unseen.locator(".stand-in")).toBeVisible();
    await expect(unseen.locator(".stand-in"))
      .toHaveText(`${t("run.unprinted")}send tea --drop ack resend`);
    await page.emulateMedia({ media: "screen" });
    await element.getByRole("button", { name: "Two" }).click();
    await expect(answerOf(element)).toBeVisible();

    await usePrintStyles(page);
    await page.setViewportSize({ width: 500, height: 900 });
    await expect(unseen.locator(".paper-picture")).toContainText("tea");
    for (const picture of [unseen.locator(".paper-picture"), element.locator(".paper-picture"),
      element.locator(".lanes > svg")]) {
      await expect(picture).toHaveAttribute("viewBox", /^0 0 720 /);
      expect((await picture.boundingBox()).width).toBeLessThan(500);
    }
    await expect(element.locator(".player")).toHaveCSS("background-color", "rgb(255, 255, 255)");
    await expect(answerOf(element)).toBeVisible();
    await expect(unseen.locator(".guess")).toBeVisible();
    await expect(answerOf(unseen)).toBeHidden();
    await expect(unseen).not.toHaveAttribute("data-heard");
  });

test("a poster shows from before the views until the engine draws", async ({ page, site }) => {
  const views = gate();
  site.spoil(/klog-views/, views.hold);
  site.spoil(/lesson\/a\.svg$/, () => ({ status: 200, headers: { "content-type": "image/svg+xml" },
    body: Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="800" height="288"/>') }));
  const opened = openLesson({ page, site }, lesson('poster="a.svg"'));
  const element = page.locator("klog-playground");
  const poster = element.locator("img");
  await expect(poster).toHaveJSProperty("naturalWidth", 800);
  await expect(element.locator("[part=fallback] li li")).toHaveText(["Un", "Two"]);
  await expect(element.locator("[slot=step]")).toBeHidden();
  await page.evaluate(() => history.pushState(null, "", "/elsewhere/"));
  views.letGo();
  const { t } = await opened;
  await expect(element.getByText(t("play.press-step"))).toBeVisible();
  await expect(poster).toHaveAttribute("src", `${site.url}lesson/a.svg`);
  expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);

  const setPoster = (url) => element.evaluate((host, value) => host.poster = value, url);
  await setPoster("/lesson/index.html"); // not an image
  await expect(element.locator(".empty")).toHaveText(t("play.press-step"));
  await setPoster("/lesson/a.svg");
  await expect(poster).toBeVisible();
  await element.evaluate((host) => host.run());
  await expect(poster).toHaveCount(0);
  await setPoster(null);
  await expect(element).toHaveJSProperty("state", "own");
});

test("a poster stays if the engine fails, and is printed", async ({ page, site }) => {
  site.spoil(/\.wasm$/, missing);
  await openLesson({ page, site },
    `${lesson('poster="/favicon.svg"')}<klog-demo poster="/favicon.svg"></klog-demo>`);
  expect(await page.locator("[poster]").evaluateAll((hosts) => Promise.all(hosts.map((host) =>
    host.run().then(() => host.state))))).toEqual(["failed", "failed"]);
  await usePrintStyles(page);
  await expect(page.locator("img:visible")).toHaveCount(2);
});

test("an author's words follow the page, and ours stay left to right", async ({ page, site }) => {
  const { element, button } = await openLesson({ page, site }, `<div dir="rtl" lang="ar">${
    lesson('solution="resend"', `<p slot="task">Use <code>resend</code></p>
      <details lang="he"><p slot="hint">Hint</p></details><p slot="explanation">Why</p>`)}</div>`);
  await element.getByRole("button", { name: "Hint 1 of 1" }).click();
  await button("play.show-solution").click();
  for (const [selector, expected] of Object.entries({
    "[slot=task]": "rtl ar", "[slot=hint]": "rtl he", "[slot=explanation]": "rtl ar",
    ".guide-label": "rtl ar", ".guide-note": "rtl ar", ".guess-question": "rtl ar",
    ".guess-choices > *": "ltr fr", ".guess-verdict bdi": "rtl ar", "code": "ltr ar",
    ".guess-verdict": "ltr en", ".guide-status": "ltr en", ".help pre": "ltr en",
    ".player": "ltr en",
  })) {
    expect(await element.locator(`.boxes ${selector}`).first().evaluate((part) =>
      `${getComputedStyle(part).direction} ${part.closest("[lang]").lang}`), selector)
      .toBe(expected);
  }
});
