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

/** Opens the front page, and scrolls to its running cluster. */
async function openCluster({ page, site }) {
  await page.goto(`${site.url}en/index.html#cluster`);
  const cluster = playgroundOf(page.locator("#playground-kill-a-broker"));
  const name = pattern("en", "showcase.restart");
  return { ...cluster, kill: cluster.button("showcase.kill"),
    sentence: cluster.element.locator(".showcase-foot > p"),
    bringBack: cluster.element.getByRole("button", { name }),
    play: cluster.button("player.play"), pause: cluster.button("player.pause") };
}

test.use({ reducedMotion: "reduce" });

for (const [path, width, height] of [["en/", 1366, 768], ["", 390, 844]]) {
  test(`at ${width} px the first screen doubles tea, and its switch prevents that @ci`,
    async ({ page, site }) => {
      await page.setViewportSize({ width, height });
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
    });
}

test("the first orders travel before the engine has loaded, and a press overtakes them",
  async ({ page, site }) => {
    const wasm = gate();
    site.spoil(WASM, wasm.hold);
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.goto(`${site.url}en/index.html`);
    const guide = guideOf(page, "playground-retry");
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

test("the story opens at rest with reduced motion, and with the reader's own script",
  async ({ page, site }) => {
    await page.goto(`${site.url}en/index.html`);
    const guide = guideOf(page, "playground-retry");
    await guide.cells.first().waitFor();
    expect(await guide.button("player.pause").count()).toBe(0);

    await guide.choose("play.script");
    await guide.script.fill("send cake\n");
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.reload();
    await expect(guide.cells).toHaveAccessibleName(/^cake/);
    expect(await guide.button("player.pause").count()).toBe(0);
  });

test("the cluster runs only while it is in view, until the reader pauses it",
  async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    const { element, play, pause, settled } = await openCluster({ page, site });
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

test("with reduced motion the cluster waits; its button kills a broker and brings it back",
  async ({ page, site }) => {
    const { element, kill, bringBack, play, sentence, settled } = await openCluster({ page, site });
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

test("with Save-Data the cluster's button loads the engine, and tries again after a failure",
  async ({ page, site }) => {
    await saveData(page);
    site.spoil(WASM, missing);
    const { sentence, kill, bringBack, alert } = await openCluster({ page, site });
    await expect(sentence).toHaveText(pattern("en", "run.download"));
    expect(site.requests.filter((path) => WASM.test(path))).toEqual([]);
    await kill.click();
    await expect(alert).toBeVisible();
    site.mend();
    await kill.click();
    await expect(bringBack).toBeVisible();
  });

for (const [path, width] of [["en/", 1366], ["", 320]]) {
  test(`at ${width} px both players have a still picture, and the cluster takes its exact place`,
    async ({ page, site }) => {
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
    });
}

test("one button runs the three whole demos, whose output is a press away @ci",
  async ({ page, site }) => {
    await page.goto(`${site.url}en/index.html#resend`);
    const { run, cards, verdicts, runAll } = demoCardsOn(page, "en");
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

test("the demos' cards report a failed download, and one wrong byte", async ({ page, site }) => {
  site.spoil(WASM, missing);
  site.spoil(/index\.html$/, (answer) => ({ ...answer,
    body: Buffer.from(answer.body.toString().replaceAll("sending an SMS", "sending an SOS")) }));
  await page.goto(`${site.url}en/index.html#resend`);
  const { run, verdicts, status, alert } = demoCardsOn(page, "en");
  await run.click();
  await expect(verdicts).toHaveText(Array(3).fill(/could not run/));
  await expect(alert).toBeVisible();
  site.mend();
  await run.click();
  await expect(verdicts).toHaveText([/identical/, /different/, /identical/]);
  await expect(status).toHaveText("Identical: 2 of 3 demos.");
  await expect(alert).toBeHidden();
});

test("the menu of pages closes on Escape and leads to a page", async ({ page, site }) => {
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
  await expect(page.getByRole("region", { name: text("en", "key.records") }).locator("svg").first())
    .toBeVisible();
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("the header's menus reach the lessons and a few more pages, and fit the window",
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

test("solving the first lesson marks the route, until progress is cleared",
  async ({ page, site }) => {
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

test("on a phone an exercise shows every button, and says when it has saved work",
  async ({ page, site }) => {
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
