// An incident as a reader plays it: the manual's example in an embed, and one of the course's.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { dist } from "../support/dist.js";
import { bytesOf, fileOf, folder, pageOf } from "../support/element.js";
import { test } from "../support/fixture.js";
import { EXAMPLE, testButtonOf } from "../support/incident.js";
import { pages } from "../support/pages.js";
import { openLesson, playgroundOf, serveLesson } from "../support/playground.js";
import { gate } from "../support/server.js";
import { exhaustiveIf } from "../support/tier.js";

const SECRETS = /Lunch brings|second machine|smaller batches|load 5\/s|@lunch|Next one/;
const WITH_ONWARD = EXAMPLE.replace("</div>", '</div><a slot="onward" href="#next">Next one</a>');
const ON_CLICK = EXAMPLE.replace('loading="lazy"', "");
const COURSE_PAGE = "en/on-call-charged-twice.html";

const timeOf = ({ element }) => element.getByRole("slider");
const changeOf = ({ element }, name) => element.getByRole("combobox", { name });
const resultOf = ({ element }) => element.locator(".replay-result");
const lessonOf = ({ element }) => element.evaluate((host) => host.result.lesson);
const expectTime = (play, time) => expect(timeOf(play)).toHaveAttribute("aria-valuetext", time);
const expectSolved = (play) => expect(resultOf(play)).toContainText(play.t("incident.solved"));

/**
 * Opens an author's page with the first of some incidents. `show` puts a new copy of any of them in
 * its place, without saved work. The engine keeps running, since the page is never without one.
 * @param {Record<string, string>} incidents the HTML of each, by name
 */
async function openIncidents({ page, site }, incidents) {
  const [first] = Object.values(incidents);
  const templates = Object.entries(incidents)
    .map(([name, html]) => `<template id="${name}">${html}</template>`);
  const play = await openLesson({ page, site }, first + templates.join(""));
  const show = (name) => play.element.evaluate((host, id) => {
    localStorage.clear();
    host.replaceWith(document.getElementById(id).content.cloneNode(true));
    scrollTo(0, 0);
  }, name);
  return { play, show };
}

async function replayWith(play, change, label) {
  await changeOf(play, change).selectOption({ label });
  await testButtonOf(play.element).click();
}

async function solve(play) {
  await replayWith(play, "Mailers", "2");
  await expectSolved(play);
}

async function expectNoSecrets({ element }) {
  expect(await element.evaluate((host) => host.shadowRoot.innerHTML)).not.toMatch(SECRETS);
  await expect(element.getByText(SECRETS).filter({ visible: true })).toHaveCount(0);
}

test("a reader tests changes, and solves an author's incident @ci", async ({ page, site }) => {
  const { play, show } = await openIncidents({ page, site },
    { "on-click": ON_CLICK, "example": EXAMPLE, "onward": WITH_ONWARD });

  await test.step("the test button takes a press while the first run is computed", async () => {
    await changeOf(play, "Mailers").selectOption({ label: "2" });
    // The page presses it, because the driver would wait for a disabled button.
    await play.button("incident.test").evaluate((replay) => {
      const root = replay.getRootNode();
      new MutationObserver((_, observer) => {
        if (!root.querySelector(".test-bar progress")) return;
        observer.disconnect();
        replay.click();
      }).observe(root, { subtree: true, childList: true });
    });
    await play.button("play.start").click();
    await expectSolved(play);
    expect(await lessonOf(play)).toMatchObject({ replays: 1 });
  });

  await test.step("the button and the changes stay put when the first run appears", async () => {
    await show("on-click");
    const places = async () => [await play.button("incident.test").boundingBox(),
      await changeOf(play, "Mailers").boundingBox()];
    await expect(page.getByRole("list", { name: "Your goal" })).toContainText("more than 5 s");
    const before = await places();
    await play.button("play.start").click();
    await expectTime(play, "12:00:25");
    expect(await places()).toEqual(before);
  });

  await test.step("a fix that is untested shows no red", async () => {
    await show("example");
    const missed = page.getByRole("img", { name: "Missed" }).first();
    const colourOf = (locator) => locator.evaluate((node) => getComputedStyle(node).color);
    await timeOf(play).press("End");
    const grey = await colourOf(page.getByText("at 12:00:50"));
    expect(await colourOf(missed)).not.toBe(grey);
    await changeOf(play, "Mailers").selectOption({ label: "2" });
    await expect(play.button("player.play")).toBeVisible();
    await expect(play.status).toHaveText(play.t("incident.shown.untested"));
    expect(await colourOf(missed)).toBe(grey);
  });

  await test.step("a wrong change explains nothing, and a fix brings the debrief", async () => {
    await show("onward");
    await expectTime(play, "12:00:25");
    await play.button("incident.test").click();
    await expect(play.status).toHaveText(play.t("incident.unchanged"));

    await replayWith(play, "linger.ms", "0");
    await expect(resultOf(play)).toContainText(play.t("incident.not-solved"));
    await expect(resultOf(play)).toContainText("Slowest ack, at its highest");
    await expect(play.status).toHaveText(play.t("incident.shown.after"));
    await expect(page.getByRole("group", { name: "Playground" })).toHaveCount(0);
    await expect(page.getByText(/in the original|dashed: the original/).first()).toBeVisible();
    await expect(play.element.getByText(/your fix/)).toHaveCount(0);
    await expect(page.getByRole("list", { name: "Your goal" })).toContainText(/\. \(\d+\)/);
    await expectTime(play, "12:00:50");
    await expect(page.getByRole("img", { name: "Missed" })).toHaveCount(2);
    await expectNoSecrets(play);
    expect(await violations(page, "klog-playground")).toEqual([]);
    await play.button("incident.run.original").click();
    await expect(page.getByText("Original, 12:00:50")).toBeVisible();
    await expect(play.status).toHaveText(play.t("incident.shown.before"));
    await timeOf(play).press("Home");
    await expect(page.getByRole("img", { name: "Missed" })).toHaveCount(0);

    await play.button("incident.put-back").click();
    await solve(play);
    await expect(page.locator(".explanation")).toHaveText(/Lunch brings.*second machine\.$/);
    await expect(page.getByRole("link", { name: "Next one" })).toBeVisible();
    expect(await lessonOf(play))
      .toMatchObject({ replays: 2, changes: [{ label: "Mailers", from: "1", to: "2" }] });
    expect(await violations(page, "klog-playground")).toEqual([]);

    await play.button("incident.try-another").click();
    await expectTime(play, "12:00:25");
    await play.button("incident.resume").click();
    await expectSolved(play);
  });

  await test.step("work survives a reload and a new language, until reset()", async () => {
    await show("example");
    await page.getByRole("button", { name: "Hint 1 of 1" }).click();
    await changeOf(play, "Mailers").selectOption({ label: "2" });
    await openLesson({ page, site }, EXAMPLE); // the same address, with this incident in its HTML
    await expect(page.locator("[part=help]")).toContainText("In Charts");
    expect(await play.element.evaluate(async (host) => (await host.run()).state)).toBe("solved");

    await page.reload();
    await expectSolved(play);
    expect(await lessonOf(play)).toMatchObject({ replays: 1, hintsOpened: 1 });
    await play.element.evaluate((host) => host.setAttribute("lang", "th"));
    await expectSolved(playgroundOf(play.element, "th"));

    await play.element.evaluate((host) => host.reset());
    await expectTime(play, "12:00:25");
    await expect(changeOf(play, "Mailers")).toHaveValue("0");
    await expectNoSecrets(play);
  });
});

test("an author's incident copes with a slide, a phone, mistakes and extra changes @ci", async ({
  page, site,
}) => {
  const unhidden = WITH_ONWARD.replace("<div hidden>", "<div>");
  const { play, show } = await openIncidents({ page, site }, {
    "slide": WITH_ONWARD.replace('loading="lazy"', 'present views="script transcript"'),
    "incident.bad.no-time": unhidden.replace('data-at="25s"', ""),
    "incident.cannot-open": unhidden.replace("load 5/s", "load 5/s --oops"),
    "invalid-change": EXAMPLE.replace("linger.ms=0", "linger.ms=x"),
    "clash": EXAMPLE.replace("linger.ms=0", "acks=1")
      .replace("data-run=", 'data-set="@till enable.idempotence=true" data-run='),
    "example": EXAMPLE,
    "on-click": ON_CLICK,
    "one-change": EXAMPLE.replace('changes="2"', 'changes="1"'),
  });

  await test.step("a slide and paper give nothing away", async () => {
    await expectTime(play, "12:00:25");
    expect(await play.element.evaluate((host) => host.next())).toBe(false);
    await expectNoSecrets(play);
    await page.emulateMedia({ media: "print" });
    await expect(page.locator(".paper-picture")).toBeVisible();
    await expectNoSecrets(play);
    await page.emulateMedia({ media: "screen" });
  });

  for (const key of ["incident.bad.no-time", "incident.cannot-open"]) {
    await test.step(`the error ${key} gives nothing away`, async () => {
      await show(key);
      await expect(play.alert).toContainText(play.t(key));
      await expectNoSecrets(play);
    });
  }

  await test.step("a change that cannot run can be put back", async () => {
    await show("invalid-change");
    await replayWith(play, "linger.ms", "0");
    await expect(play.alert).toContainText(
      play.t("incident.cannot-replay", { names: "“linger.ms (till): 0”" }));
    await play.button("incident.put-back").click();
    await solve(play);
  });

  await test.step("two changes that clash are named", async () => {
    await show("clash");
    await changeOf(play, "Mailers").selectOption({ label: "2" });
    await replayWith(play, "linger.ms", "0");
    const names = "“linger.ms (till): 0” and “Mailers: 2”";
    await expect(play.alert).toHaveText(play.t("incident.clash", { names }));
  });

  await test.step("the limit shows from the start, and a change too many is kept", async () => {
    await show("one-change");
    await expect(page.getByText(play.t("incident.limit", { max: 1 }))).toBeVisible();
    await expect(changeOf(play, "linger.ms")).toHaveAccessibleDescription(/fill a batch/);
    await changeOf(play, "Mailers").selectOption({ label: "2" });
    await replayWith(play, "linger.ms", "0");
    const exceeded = play.t("incident.limit.exceeded", { count: 2, max: 1, extra: 1 });
    await expect(page.getByText(exceeded)).toBeFocused();
    expect(await violations(page, "klog-playground")).toEqual([]);
    await replayWith(play, "linger.ms", play.t("incident.as-it-was", { value: 5 }));
    await expectSolved(play);
  });

  await test.step("the debrief names a needless change", async () => {
    await show("example");
    await changeOf(play, "linger.ms").selectOption({ label: "0" });
    await solve(play);
    const needless = play.t("incident.needless.all", { names: "“linger.ms (till): 0”" });
    await expect(page.getByText(needless)).toBeVisible();
  });

  await test.step("at 320 px nothing overflows, and the result comes into view", async () => {
    await page.setViewportSize({ width: 320, height: 600 });
    await show("on-click");
    await play.button("play.start").click();
    await expectTime(play, "12:00:25");
    await expect(play.button("incident.test")).toBeInViewport({ ratio: 1 });
    await replayWith(play, "linger.ms", "0");
    await expect(resultOf(play)).toBeFocused();
    await expect(resultOf(play)).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  });
});

for (const by of ["module", "all"]) {
  test(`the ${by} script plays it`, exhaustiveIf(true), async ({ page, site }) => {
    serveLesson(site, { "index.html": pageOf({ by, tags: EXAMPLE }) });
    await page.goto(`${site.url}lesson/index.html`);
    await solve(playgroundOf(page.locator("klog-playground")));
  });
}

test("two incidents share an engine on a page from a disk @ci", async ({ page }, info) => {
  const file = info.outputPath("lesson.html");
  const second = EXAMPLE.replace("late-receipts", "second").replace("wait 40s", "wait 41s");
  const tags = (EXAMPLE + second).replaceAll('"lazy"', '"eager"');
  writeFileSync(file, pageOf({ files: `${pathToFileURL(folder)}/`, sealed: false, tags }));
  await page.goto(pathToFileURL(file).href);
  await solve(playgroundOf(page.locator("#second")));
  await expectTime(playgroundOf(page.locator("#late-receipts")), "12:00:25");
});

test("the course's incident is played, solved, resumed and embedded @ci", async ({
  page, site,
}) => {
  const engine = gate();
  site.spoil(/\.wasm$/, engine.hold);
  await page.goto(site.url + COURSE_PAGE);
  const play = playgroundOf(page.locator("klog-playground"));

  await test.step("it plays before the engine has loaded", async () => {
    const name = await page.getByRole("heading", { level: 1 }).textContent();
    await expect(page.getByRole("group", { name })).toBeVisible();
    await page.getByRole("tab", { name: "Groups" }).click();
    await expect(page.getByRole("tabpanel")).toContainText("billing");
    await page.getByRole("combobox", { name: play.t("player.speed") }).selectOption("30");
    await play.button("player.play").click();
    await expect(timeOf(play)).toHaveValue(await timeOf(play).getAttribute("max"));
    await expect(play.button("player.play")).toBeVisible();
    expect(await violations(page)).toEqual([]);
  });

  await test.step("after a reload, it replays the saved fix and says so", async () => {
    engine.letGo();
    await replayWith(play, "max.poll.records", "10");
    await expectSolved(play);

    await page.route(/\.wasm$/, async (route) => {
      await expect(page.getByText(play.t("incident.resuming"))).toBeVisible();
      await route.continue();
    });
    await page.reload();
    await expectSolved(play);
    await page.unroute(/\.wasm$/);
  });

  await test.step("the iframe from Embed this reports its result to its page", async () => {
    await play.open("embed.title");
    const code = await page.getByRole("textbox", { name: play.t("embed.frame") }).inputValue();

    site.spoil(/teacher\.html$/, () =>
      ({ status: 200, body: Buffer.from(code), headers: { "content-type": "text/html" } }));
    await page.goto(`${site.url}teacher.html`);
    const message = page.evaluate(() => new Promise((resolve) => {
      window.addEventListener("message", ({ data }) => {
        if (data.type === "klog-result") resolve(data);
      });
    }));
    const framed = playgroundOf(page.frameLocator("iframe").locator("klog-playground"));
    await replayWith(framed, "max.poll.records", "10");
    expect(await message)
      .toMatchObject({ state: "solved", lesson: { replays: 1, changes: [{ to: "10" }] } });
  });
});

test("a lesson with a cluster and the entry scripts lack its code @ci", async ({ page, site }) => {
  const hasIncident = (code) => /["`](incident|evidence)\.[a-z]|\.run-bar|\.evidence-/.test(code);
  const { file } = pages.find((each) => /^en\/(?!index|authors|playground)/.test(each.file)
    && /<klog-playground [^>]*views="cluster/.test(each.html));
  await page.goto(site.url + file);
  await page.locator("klog-playground[views^=cluster]").first().scrollIntoViewIfNeeded();
  await page.locator("klog-playground .timed").first().waitFor();
  for (const path of site.requests.filter((each) => /\.(js|html)$/.test(each))) {
    expect(hasIncident(readFileSync(join(dist, path), "utf8")), path).toBe(false);
  }
  for (const name of ["klog-demo.js", fileOf("klog-views", ".js")]) {
    expect(hasIncident(bytesOf(name)), name).toBe(false);
  }
  expect(hasIncident(bytesOf(fileOf("klog-cluster", ".js")))).toBe(true);
});
