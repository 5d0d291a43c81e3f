// The front page and the header.

import { expect } from "@playwright/test";

import { demoCardsOn } from "../support/demo-cards.js";
import { saveData, test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { pattern, text } from "../support/messages.js";
import { pages } from "../support/pages.js";
import { playgroundOf } from "../support/playground.js";
import { clearProgress } from "../support/progress-menu.js";
import { gate, missing } from "../support/server.js";

const WASM = /\.wasm$/;

const savedScripts = (page) => page.evaluate(() =>
  Object.keys(localStorage).filter((key) => key.startsWith("kaen-log playground")));

/** Leaves the page and empties the site's storage, so that the next visit is a first one. */
async function forgetVisit({ page, site }) {
  await page.goto(`${site.url}licenses.txt`);
  await page.evaluate(() => localStorage.clear());
  site.mend();
  site.requests.length = 0;
}

/** The front page's running cluster. */
function clusterOn(page) {
  const cluster = playgroundOf(page.locator("#playground-kill-a-broker"));
  const name = pattern("en", "showcase.restart");
  return { ...cluster, kill: cluster.button("showcase.kill"),
    sentence: cluster.element.locator(".showcase-foot > p"),
    bringBack: cluster.element.getByRole("button", { name }),
    play: cluster.button("player.play"), pause: cluster.button("player.pause") };
}

test.use({ reducedMotion: "reduce" });

/** Opens the front page, whose first screen must double tea until its switch is on. */
async function expectFirstScreen({ page, site }, path, size) {
  await page.setViewportSize(size);
  await page.goto(`${site.url}${path}index.html`);
  const [player, guide] = [page.locator("#playground-retry"), page.locator("ol.guide")];
  const [retry, idempotent] = [guide.locator(".guide-step").nth(1), guide.getByRole("switch")];
  const teas = player.getByRole("button", { name: /^tea\b/ });
  const endsWith = (count) => expect(async () => {
    await player.getByRole("slider").press("End");
    await expect(teas).toHaveCount(count, { timeout: 500 });
  }).toPass();

  for (const each of [page.locator("h1"), page.locator("a.start"), retry, idempotent]) {
    await expect(each).toBeInViewport({ ratio: 1 });
  }
  await retry.click();
  await guide.locator(".guess-skip").click();
  await endsWith(2);
  await idempotent.check();
  await endsWith(1);
  await expect(teas).toBeInViewport({ ratio: 1 });
}

test("at 390 px the first screen doubles tea, and its switch prevents that",
  ({ page, site }) => expectFirstScreen({ page, site }, "", { width: 390, height: 844 }));

test("the front page's story, on a first visit and later @ci", async ({ page, site }) => {
  const guide = guideOf(page, "playground-retry");

  await test.step("at 1366 px the first screen doubles tea, and its switch prevents that",
    () => expectFirstScreen({ page, site }, "en/", { width: 1366, height: 768 }));

  await test.step("it opens at rest with reduced motion, and with the reader's own script",
    async () => {
      await forgetVisit({ page, site });
      await page.goto(`${site.url}en/index.html`);
      await guide.cells.first().waitFor();
      expect(await guide.button("player.pause").count()).toBe(0);

      await guide.choose("play.script");
      await guide.script.fill("send cake\n");
      await page.emulateMedia({ reducedMotion: "no-preference" });
      await page.reload();
      await expect(guide.cells).toHaveAccessibleName(/^cake/);
      expect(await guide.button("player.pause").count()).toBe(0);
    });

  await test.step("the first orders travel before the engine loads, and a press overtakes them",
    async () => {
      await forgetVisit({ page, site });
      const wasm = gate();
      site.spoil(WASM, wasm.hold);
      await page.emulateMedia({ reducedMotion: "no-preference" });
      await page.goto(`${site.url}en/index.html`);
      await expect(guide.element.getByLabel(guide.t("player.pause"))).toBeAttached();
      await expect(guide.cells.first()).toHaveAccessibleName(/^khao soi/);
      await expect(guide.sentence).toContainText("Press step 1");
      await expect(page.locator(":focus")).toHaveCount(0);
      await guide.hasStatuses("next later later");

      await guide.steps.first().click();
      await guide.hasStatuses("now later later");
      expect(await savedScripts(page)).toEqual([]);
      wasm.letGo();
    });
});

/** Opens the front page with its downloads held, and compares the cluster's pictures. */
async function expectStillPictures({ page, site }, path, width) {
  const downloads = gate();
  site.spoil(/\.wasm$|\.bin$/, downloads.hold);
  await page.setViewportSize({ width, height: 768 });
  await page.goto(`${site.url}${path}index.html`);
  await expect(page.locator("#playground-retry .shop").getByText("khao soi")).toBeVisible();

  const cluster = page.locator("#playground-kill-a-broker");
  const drawing = () => cluster.evaluate((host) => {
    const shop = host.shadowRoot.querySelector(".shop") ?? host.querySelector(".shop");
    const { top, height } = host.getBoundingClientRect();
    const parts = [...shop.querySelectorAll("b, small, span, path")].map((part) => {
      const { x, y } = part.getBoundingClientRect();
      const content = part.getAttribute("d") ?? part.textContent;
      return [content, part.dataset.tint, Math.round(x), Math.round(y - top)];
    });
    return { height, parts };
  });
  const still = await drawing();
  await cluster.scrollIntoViewIfNeeded();
  await cluster.getByRole("button").first().waitFor();
  expect(await drawing()).toEqual(still);
  downloads.letGo();
  await cluster.locator("[part=picture]").waitFor();
  expect(await drawing()).toEqual(still);
  await expect(cluster.getByRole("button").last()).toBeInViewport({ ratio: 1 });
}

test("at 320 px both players have a still picture, and the cluster takes its exact place",
  ({ page, site }) => expectStillPictures({ page, site }, "", 320));

test("the front page's cluster: when it loads, runs and waits @ci", async ({ page, site }) => {
  const { element, sentence, alert, kill, bringBack, play, pause, settled } = clusterOn(page);

  await test.step("both players have a still picture, and the cluster takes its exact place",
    () => expectStillPictures({ page, site }, "en/", 1366));

  await test.step("with reduced motion it waits; its button kills a broker and brings it back",
    async () => {
      await expect(sentence).toContainText("Every broker has a copy");
      await settled();
      await expect(play).toBeVisible();
      await kill.press("Enter");
      await expect(sentence).toContainText("Orders wait at the till");
      await expect(element).not.toContainText(/P0|partition|leader|controller|ISR/i);
      await expect(bringBack).toBeFocused();
      await bringBack.press("Enter");
      await expect(kill).toBeFocused();
      expect(await savedScripts(page)).toEqual([]);
    });

  await test.step("it runs only while it is in view, until the reader pauses it", async () => {
    await forgetVisit({ page, site });
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.goto(`${site.url}en/index.html#cluster`);
    async function leaveAndReturn() {
      await page.locator("h1").scrollIntoViewIfNeeded();
      await expect(element).not.toBeInViewport();
      await expect(play).toBeVisible();
      await element.scrollIntoViewIfNeeded();
      await expect(element).toBeInViewport();
    }
    await pause.waitFor();
    await leaveAndReturn();
    await pause.click();
    await leaveAndReturn();
    await settled();
    await expect(play).toBeVisible();
  });

  await test.step("with Save-Data its button loads the engine, and tries again after a failure",
    async () => {
      await forgetVisit({ page, site });
      await page.emulateMedia({ reducedMotion: "reduce" });
      await saveData(page);
      site.spoil(WASM, missing);
      await page.goto(`${site.url}en/index.html#cluster`);
      await expect(sentence).toHaveText(pattern("en", "run.download"));
      expect(site.requests.filter((path) => WASM.test(path))).toEqual([]);
      await kill.click();
      await expect(alert).toBeVisible();
      site.mend();
      await kill.click();
      await expect(bringBack).toBeVisible();
    });
});

test("the front page's three demos @ci", async ({ page, site }) => {
  const { run, cards, verdicts, status, alert, runAll } = demoCardsOn(page, "en");

  await test.step("one button runs the three whole demos, whose output is a press away",
    async () => {
      await page.goto(`${site.url}en/index.html#resend`);
      await expect(run).toBeEnabled();
      await expect(verdicts).toHaveText(["", "", ""]);
      expect(site.requests.filter((path) => path.includes("part-demo-views."))).toEqual([]);
      await runAll();
      await expect(run).toBeFocused();
      const dedup = cards.nth(1);
      await dedup.getByText("All 64 lines").click();
      await expect(dedup.locator(".line[data-state=same]").last()).toContainText("sending an SMS");
      await dedup.getByRole("button", { name: text("en", "demo.tab.th") }).click();
      await expect(dedup.getByText("คำตัดสิน").first()).toBeVisible();
    });

  await test.step("their cards report a failed download, and one wrong byte", async () => {
    await forgetVisit({ page, site });
    site.spoil(WASM, missing);
    site.spoil(/index\.html$/, (answer) => ({ ...answer,
      body: Buffer.from(answer.body.toString().replaceAll("sending an SMS", "sending an SOS")) }));
    await page.goto(`${site.url}en/index.html#resend`);
    await run.click();
    await expect(verdicts).toHaveText(Array(3).fill(/could not run/));
    await expect(alert).toBeVisible();
    site.mend();
    await run.click();
    await expect(verdicts).toHaveText([/identical/, /different/, /identical/]);
    await expect(status).toHaveText("Identical: 2 of 3 demos.");
    await expect(alert).toBeHidden();
  });
});

test("the header and its menu lead to the pages @ci", async ({ page, site }) => {
  await test.step("the header starts with Demos", async () => {
    await saveData(page); // the header needs no engine
    await page.goto(`${site.url}en/`);
    await page.locator(".masthead > :is(a, details)").first().click();
    await expect(page.locator(".masthead [aria-current=page]:visible")).toHaveText("Demos");
    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator(".course-menu > summary").click();
    await expect(page.locator(".course-menu a").first()).toHaveText("Demos");
  });

  await test.step("the menu of pages closes on Escape and leads to a page", async () => {
    await page.setViewportSize({ width: 320, height: 640 });
    await page.goto(`${site.url}en/glossary.html`);
    const opener = page.getByRole("banner").locator("summary:visible");
    const menu = page.getByRole("navigation", { name: text("en", "page.contents") });
    await expect(opener).toHaveAccessibleName("Menu");
    await opener.press("Enter");
    await menu.getByRole("link").first().press("Escape");
    await expect(menu).toBeHidden();
    await expect(opener).toBeFocused();
    await opener.click();
    await menu.getByRole("link", { name: "Glossary" }).click();
    await page.getByRole("main").getByRole("link", { name: "picture key" }).click();
    const records = page.getByRole("region", { name: text("en", "key.records") });
    await expect(records.locator("svg").first()).toBeVisible();
  });
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("the header's menus reach the lessons and a few more pages, and fit the window @ci",
    async ({ page, site, browserName }) => {
      test.skip(browserName === "firefox", "its driver cannot click without scripts");
      const more = ["index", "demos", "workshop", "on-call", "playground", "questions", "check",
        "glossary", "../docs/index", "downloads"];
      const all = pages.filter(({ lang, html }) => lang === "th" && html.includes('"going-deeper"'))
        .map(({ path }) => path).concat(more.map((name) => `${name}.html`));
      const header = page.getByRole("banner");
      const links = header.locator("a[href$='.html']:not([hreflang]):visible");
      for (const width of [320, 640, 736, 880, 1366]) {
        await page.setViewportSize({ width, height: 768 });
        await page.goto(`${site.url}en/glossary.html`);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
        const reached = new Set();
        for (const opener of await header.locator("summary:visible").all()) {
          await opener.click();
          const menu = await header.getByRole("navigation").boundingBox();
          expect(menu.x + menu.width).toBeLessThanOrEqual(width);
          for (const link of await links.all()) reached.add(await link.getAttribute("href"));
        }
        expect([...reached].sort()).toEqual(all.sort());
      }
    });
});

test("exercises save the reader's progress and work @ci", async ({ page, site }) => {
  await test.step("solving the first lesson marks the route, until progress is cleared",
    async () => {
      const t = (key, values) => text("en", key, values);
      const route = page.getByRole("navigation", { name: t("page.route") });
      const flagged = (key) => route.getByRole("link", { name: t(key) });
      await page.goto(`${site.url}en/index.html`);
      await flagged("route.start").click();
      const exercise = playgroundOf(page.locator("#playground-exercise-log"));
      await exercise.element.scrollIntoViewIfNeeded();
      await exercise.press("replay", "poll", "process");
      await exercise.field("combobox", "member").selectOption("accounts");
      await exercise.press("poll", "process");

      await page.goBack();
      await expect(page.getByText("1 lesson, 0 levels and 0 incidents done")).toBeVisible();
      await expect(flagged("route.solved")).toHaveAttribute("href", "primer.html");
      await expect(flagged("route.continue")).toHaveAttribute("href", "09-partitions.html");
      await expect(page.getByRole("link", { name: `${t("route.resume")} Partitions and keys` }))
        .toHaveAttribute("href", "09-partitions.html");
      await clearProgress(page);
      await expect(flagged("route.solved")).toHaveCount(0);
      await expect(flagged("route.start")).toHaveAttribute("href", "primer.html");
    });

  await test.step("on a phone an exercise shows every button, and says when it has saved work",
    async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto(`${site.url}en/05-offsets.html#playground-exercise-offsets`);
      const exercise = playgroundOf(page.locator("#playground-exercise-offsets"));
      const note = exercise.element.getByText(text("en", "play.resumed-reset"));
      await expect(exercise.button("play.consumer")).toBeVisible();
      await exercise.press("poll", "process", "consumer", "poll", "process");
      await expect(exercise.status).toContainText("Exactly one other order must be lost");
      await expect(note).toBeHidden();
      await page.reload();
      await expect(note).toBeVisible();
      await exercise.button("play.reset").click();
      await expect(note).toBeHidden();
    });
});
