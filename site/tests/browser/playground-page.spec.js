// The playground page: its first visit, its two modes, and the ways to its examples.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { saveData, test } from "../support/fixture.js";
import { openPlayground, openStepMode, playgroundOf } from "../support/playground.js";
import { STUCK_FOR_A_WEEK } from "../support/scenarios.js";

const SCREENS = { desktop: { width: 1366, height: 768 }, phone: { width: 390, height: 844 } };
const WHOLE = { ratio: 1 };
const urlOf = (site) => `${site.url}en/playground.html`;

/** The sentence that each example ends on. */
const ANSWERS = {
  "leader-killed": /stalled for up to [\d.]+ s after broker A was killed.*no send failed/,
  "acks-1-loss": /45 acknowledged records lost.*acks=1/,
  "rolling-restart": /A, B and C handed over.*Nothing is lost/,
  "growing-lag": /6\/s arrive.*4\/s/,
};

for (const [screen, viewport] of Object.entries(SCREENS)) {
  test(`a first visit fits a ${screen}, and axe is clean in both modes`, async ({ page, site }) => {
    await page.setViewportSize(viewport);
    const play = await openPlayground(page, urlOf(site));
    for (const part of ["[part=picture]", ".sentence", ".timeline"]) {
      await expect(play.element.locator(part)).toBeInViewport(WHOLE);
    }
    await expect(play.button("player.pause")).toBeInViewport(WHOLE);
    await play.button("player.pause").click();
    expect(await violations(page)).toEqual([]);
    await play.button("cluster.window.steps").click();
    await play.script.fill("config replicas=3 partitions=3\nsend tea\n");
    await expect(play.element.locator("[data-partition=orders-2]")).toBeVisible();
    await play.settled();
    expect(await violations(page)).toEqual([]);
  });

  test(`two presses answer each of a newcomer's questions on a ${screen}`, async ({
    page, site,
  }) => {
    await page.setViewportSize(viewport);
    const play = await openPlayground(page, urlOf(site));
    for (const [name, answer] of Object.entries(ANSWERS)) {
      if (screen === "phone") await play.element.locator(".opens-examples").click();
      await expect(play.example(name)).toBeInViewport(WHOLE);
      await play.example(name).click();
      await play.button("player.pause").waitFor();
      await play.settled();
      await play.element.locator(".timeline input").press("End"); // a reader watches instead
      await expect(play.element.locator(".sentence")).toContainText(answer);
      const lost = name === "acks-1-loss" ? 45 : 0;
      await expect(play.element.locator(".totals"))
        .toHaveText(new RegExp(`\\D0\\s*failed\\s*${lost}\\s*lost`));
      await expect(play.element.locator(".totals")).toBeInViewport(WHOLE);
    }
  });
}

test("the page runs on a first visit, and then keeps a script for each mode @ci", async ({
  page, site,
}) => {
  const play = await openPlayground(page, urlOf(site));

  await test.step("a first visit runs, and saves nothing until a press", async () => {
    const saved = () => page.evaluate(() => Object.values(localStorage).join());
    await expect(play.script).toHaveValue(/\nwait (?!2[01]s)\w+\n$/);
    expect(await saved()).not.toContain("wait");
    await play.fault("kill").click();
    await expect(play.script).toHaveValue(/\nkill A\nwait \w+\n$/);
    expect(await saved()).toContain("kill A");
  });

  await test.step("each mode keeps its script, through a typo and a reload", async () => {
    await play.button("cluster.window.steps").click();
    await play.button("play.send").waitFor();
    await play.settled();
    const mine = "config mode=kafka replicas=2\nwait 1s\n";
    await play.press("send");
    await play.script.fill(mine); // the mode follows the script
    await play.button("cluster.window.steps").click();
    await expect(play.script).toHaveValue("send tea\n");
    await play.script.fill("sned rice\n");
    await play.button("cluster.window.kafka").click();
    await page.reload();
    await expect(play.script).toHaveValue(mine);
    await play.button("cluster.window.steps").click();
    await expect(play.script).toHaveValue("sned rice\n");
    await play.button("cluster.window.kafka").click();
    await expect(play.script).toHaveValue(mine);
  });

  await test.step("an emptied cluster stays in its mode, and can be got back", async () => {
    const mine = await play.script.inputValue();
    await play.script.fill("");
    await expect.poll(() => play.element.evaluate(({ result }) => result?.script)).toBe("");
    await expect(play.button("play.send").or(play.fault("crash"))).toBeHidden();
    await expect(play.element.getByText(/^Your other scripts/)).toBeVisible();
    await play.button("play.undo").click();
    await expect(play.script).toHaveValue(mine);
    await play.button("cluster.window.steps").click();
    await expect(play.script).toHaveValue("sned rice\n");
  });

  await test.step("a script heading for a limit gets a warning, and can be stopped", async () => {
    await play.script.fill(STUCK_FOR_A_WEEK);
    await expect(play.status).toHaveText(/^Line 4: at this rate, .* limit on work/);
    await play.button("run.stop").click();
    await expect(play.status).toHaveText(play.t("run.stopped"));
  });
});

test("a typo in the page's own script is shown at its line, also after a reload", async ({
  page, site,
}) => {
  const play = await openPlayground(page, urlOf(site));
  await play.button("player.pause").click();
  await play.script.fill((await play.script.inputValue()).replace("partitions", "partition"));
  const error = play.element.getByRole("listitem").filter({ hasText: /^Line 1.*partitions/i });
  await expect(error).toBeVisible();
  await page.reload();
  await expect(error).toBeVisible();
  await expect(play.button("cluster.window.steps")).toBeVisible();
  await expect(play.button("play.send")).toBeHidden();
});

test("a note on Kafka leads to its example, and loses no script", async ({ page, site }) => {
  const mine = "config replicas=2\ncrash A\nwait 1m\n";
  const follow = async ({ script, element, t }) => {
    await script.fill(mine);
    await element.getByRole("link", { name: t("player.kafka-example") }).click();
    await expect(play.script).toHaveValue(/\nwait 5s\ncrash A\n/);
    await expect(play.button("player.pause")).toBeVisible();
  };
  const play = await openStepMode(page, urlOf(site));
  await follow(play);
  await page.goBack();
  await expect(play.script).toHaveValue(mine);
  await follow(play);
  await play.button("cluster.window.steps").click();
  await expect(play.script).toHaveValue(mine);

  await page.goto(`${site.url}en/08-replication.html#playground-kill-leader`);
  const chapter = playgroundOf(page.locator("#playground-kill-leader"));
  await chapter.choose("play.script");
  await follow(chapter);
  await page.goBack();
  await chapter.choose("play.script");
  await expect(chapter.script).toHaveValue(mine);

  await page.goto(`${urlOf(site)}#example=constructor`);
  await expect(play.alert).toHaveText(play.t("play.broken-link"));
  await expect(play.script).toHaveValue(mine);
});

test("a typo at the end of a long script stays in view", async ({ page, site }) => {
  await page.setViewportSize(SCREENS.desktop);
  const play = await openPlayground(page, urlOf(site));
  await play.button("player.pause").waitFor();
  await play.script.fill(`config mode=kafka\n${"wait 1s\n".repeat(30)}kil A`);
  await expect(play.element.locator(".editor .error")).toBeInViewport({ ratio: 0.9 });
});

test("with Save-Data the cluster waits for a press", async ({ page, site }) => {
  await saveData(page);
  const play = await openPlayground(page, urlOf(site));
  await play.button("play.start").waitFor();
  expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
  await play.button("play.start").click();
  await expect(play.element.locator(".timeline")).toBeVisible();
});

test("a saved script, a shared one and reduced motion wait, and a fault plays on", async ({
  page, site,
}) => {
  const expectWaiting = async (script) => {
    await expect(play.element).toHaveJSProperty("state", "own");
    await expect(play.button("run.run")).toBeVisible();
    await expect(play.script).toHaveValue(script);
  };
  await page.emulateMedia({ reducedMotion: "reduce" });
  const play = await openPlayground(page, urlOf(site));
  await expectWaiting(/\nwait 20s\n$/);
  await play.open("play.share");
  const link = await page.getByLabel(play.t("play.link"), { exact: true }).inputValue();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto(link);
  await page.reload();
  await expectWaiting(/\nwait 20s\n$/);

  const mine = "config mode=kafka replicas=3\nload 1/s\nwait 2s\n";
  await play.script.fill(mine);
  await page.reload();
  await expectWaiting(mine);
  await play.fault("kill").click();
  await expect(play.script).toHaveValue(/\nkill A\nwait \w+\n$/);
  await expect(play.button("player.pause")).toBeVisible();
});

test("the tabs are on a laptop's first screen, and each brings up its pane", async ({
  page, site,
}) => {
  await page.setViewportSize(SCREENS.desktop);
  for (const path of ["en/playground.html", "playground.html"]) {
    const { element, button } = await openPlayground(page, site.url + path);
    await button("player.pause").waitFor();
    await expect(element.getByRole("tablist")).toBeInViewport(WHOLE);
    await element.getByRole("tab").last().click();
    await expect(element.getByRole("tabpanel")).toBeInViewport({ ratio: 0.99 });
  }
});

test("a link opens in its mode before the engine has loaded", async ({ page, site }) => {
  await saveData(page);
  for (const [script, other] of [["config mode=kafka\n", "steps"], ["send tea\n", "kafka"]]) {
    const play = await openPlayground(page, urlOf(site));
    await play.script.fill(script);
    await expect.poll(() => play.element.evaluate(({ result }) => result?.script)).toBe(script);
    await play.open("play.share");
    const link = await page.getByLabel(play.t("play.link"), { exact: true }).inputValue();
    await page.evaluate(() => localStorage.clear());
    await page.goto("about:blank");
    await page.goto(link);
    await expect(play.script).toHaveValue(script);
    await expect(play.button("play.start")).toBeVisible();
    await expect(play.button(`cluster.window.${other}`)).toBeVisible();
  }
});
