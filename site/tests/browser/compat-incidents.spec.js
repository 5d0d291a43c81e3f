// A learner's work on incidents, and a link to one, still open. incident.html is the author's
// incident that some of the work was saved for. See site/docs/compatibility.md.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { recordSolved, replayWith, restoreStorage, storageOf, toJSON } from "../support/compat.js";
import { test } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { openLesson, playgroundOf } from "../support/playground.js";
import { record, recorded, recording } from "../support/releases.js";

/** @import { Locator, Page } from "@playwright/test" */

/** The changes of incident.html, which use each kind of edit. Only the last one is needed. */
const CHANGES = [
  { label: "linger.ms (till)", from: "5", to: "0" },
  { label: "Protocol", from: "classic", to: "consumer" },
  { label: "Sample", from: "yes", to: "no" },
  { label: "Mailers", from: "1", to: "2" },
];

/** @type {(element: Locator, state: string, lesson: object) => Promise<void>} */
const expectResult = (element, state, lesson) => expect
  .poll(() => element.evaluate(({ result }) => ({ state: result?.state, lesson: result?.lesson })))
  .toMatchObject({ state, lesson });

/**
 * Returns the sorted pages of the listed incidents.
 * @param {Page} page
 */
const incidentsOn = (page) =>
  page.getByRole("navigation", { name: text("en", "page.on-call.list") })
    .getByRole("link")
    .evaluateAll((links) => links.map((link) => link.getAttribute("href")).sort());

for (const { release, text: html } of recorded("incident.html")) {
  test(`the incident of ${release} makes each kind of edit`, async ({ page, site }) => {
    const { element } = await openLesson({ page, site }, html);
    const visible = (words) => element.getByText(words).filter({ visible: true });
    const debrief = ["too slow for lunch", "smaller batches", "second machine", "next incident"];
    for (const words of ["12:00:25", "Late receipts", "Receipts arrive late.", "more than 12 s"]) {
      await expect(visible(words)).not.toHaveCount(0);
    }
    const useless = CHANGES.slice(0, 1);
    await replayWith(element, useless);
    await expectResult(element, "own", { replays: 1, changes: useless });
    for (const words of debrief) await expect(visible(words)).toHaveCount(0);

    await replayWith(element, CHANGES);
    await expectResult(element, "solved", { replays: 2, changes: CHANGES });
    for (const words of debrief) await expect(visible(words)).not.toHaveCount(0);
    const commands = await element.evaluate(({ result }) =>
      result.steps.map(({ command }) => command).join("\n"));
    expect(commands).toMatch(/producer till .*linger\.ms=0/);
    expect(commands).toMatch(/consumer mailer2 .*group\.protocol=consumer/);
    expect(commands).not.toMatch(/session\.timeout\.ms|sample/);
  });
}

for (const { release, text: json } of recorded("incident-work.json")) {
  const { markupOf, visits } = JSON.parse(json);
  const { text: html } = recorded("incident.html").find((file) => file.release === markupOf);
  for (const { storage, state, lesson } of visits) {
    const work = state === "solved" ? "fix" : "choice";
    test(`an author's incident has the ${work} saved by ${release}`, async ({ page, site }) => {
      await restoreStorage({ page, site }, storage);
      const { element } = await openLesson({ page, site }, html);
      if (state !== "solved") await replayWith(element, []);
      await expectResult(element, state, lesson);
    });
  }
}

for (const { release, text: json } of recorded("incident-link.json")) {
  test(`an incident that ${release} put into an iframe can be solved`, async ({ page, site }) => {
    const { path, changes } = JSON.parse(json);
    await page.goto(site.url + path);
    const element = page.locator("klog-playground");
    await replayWith(element, changes);
    await expectResult(element, "solved", { changes });
  });
}

// The course's incidents may get other scripts, goals and choices, so only the verdict is checked.
for (const { release, text: json } of recorded("on-call.json")) {
  const { storage, solved } = JSON.parse(json);
  test(`incidents with a fix saved by ${release} open as solved`, async ({ page, site }) => {
    test.slow();
    await restoreStorage({ page, site }, storage);
    for (const name of solved) {
      await page.goto(`${site.url}en/${name}`);
      await expect(page.locator("klog-playground"), name).toHaveJSProperty("state", "solved");
    }
  });
}

// This fix has three changes, so it is an earlier fix whether or not its script has changed.
for (const [reason, rename] of [
  ["over the limit", (json) => json],
  ["for another script", (json) => json.replaceAll(/ incident \w+/g, " incident 0")],
]) {
  test(`a saved fix ${reason} shows as text, also after a new fix`, async ({ page, site }) => {
    const { storage } = JSON.parse(rename(recorded("on-call.json")[0].text));
    await restoreStorage({ page, site }, storage);
    await page.goto(`${site.url}en/on-call-charged-twice.html`);
    const { element, button, t } = playgroundOf(page.locator("klog-playground"));
    const fixes = page.getByText(t("incident.earlier-fixes")).locator("..");
    const oldFix = /idempotence.*true.*max\.poll\.records.*10.*retention.*10080/;
    await expectResult(element, "solved", { replays: 1, changes: [] });
    await expect(fixes).toHaveText(oldFix);
    await button("incident.try-another").click();
    await button("incident.resume").click();
    await expect(page.getByRole("link", { name: /^Lesson:/ })).toBeVisible();

    await button("incident.try-another").click();
    await replayWith(element, [{ label: "max.poll.records (consumer)", to: "10" }]);
    await expectResult(element, "solved", { replays: 2 });
    await page.reload();
    await expectResult(element, "solved", { changes: [{ to: "10" }] });
    await expect(fixes).toHaveText(oldFix);
  });
}

/** With these, one recorded fix has several changes. */
const NEEDLESS_CHOICES = {
  "on-call-charged-twice.html": ["enable.idempotence=true"],
};

/** @param {string} name of a file of the course's incidents */
const readContent = (name) =>
  JSON.parse(readFileSync(new URL(`../../content/incidents/${name}.json`, import.meta.url)));

/**
 * Solves the open incident of the course with the fix that is confirmed on Kafka.
 * @param {Page} page
 * @param {string[]} others more choices to select, each as CHANGE=CHOICE
 */
async function solveCourseIncident(page, others = []) {
  const { changes, kafka } = readContent(/on-call-(.+)\.html/.exec(page.url())[1]);
  const element = page.locator("klog-playground");
  const menus = element.getByRole("list", { name: text("en", "incident.changes") })
    .getByRole("combobox");
  for (const each of [kafka.fixes[0], ...others]) {
    const [change, choice] = each.split("=");
    const row = changes.findIndex(({ name }) => name === change);
    const choices = readContent("changes")[change].choices
      .filter(({ name }) => !changes[row].without?.includes(name));
    await menus.nth(row).selectOption({ index: choices.findIndex(({ name }) => name === choice) });
  }
  await replayWith(element, []);
  await expect(element, page.url()).toHaveJSProperty("state", "solved");
}

if (recording) {
  test("@record a choice, a hint and a fix in an author's incident", async ({ page, site }) => {
    const { release, text: html } = recorded("incident.html").at(-1);
    const { element } = await openLesson({ page, site }, html);
    const useless = CHANGES.slice(0, 1);
    await page.getByRole("button", { name: "Hint" }).click();
    await replayWith(element, useless);
    await expectResult(element, "own", { replays: 1 });
    // On the next visit, the test replays the saved choice.
    const unsolved = { storage: await storageOf(page), state: "own",
      lesson: { replays: 2, hintsOpened: 1, changes: useless } };

    await replayWith(element, CHANGES);
    await expectResult(element, "solved", { replays: 2 });
    const solved = { storage: await storageOf(page), state: "solved",
      lesson: { replays: 2, hintsOpened: 1, changes: CHANGES } };
    record("incident-work.json", toJSON({ markupOf: release, visits: [unsolved, solved] }));
  });

  test("@record the iframe of an incident", async ({ page, site }) => {
    await page.goto(`${site.url}en/on-call-charged-twice.html`);
    await solveCourseIncident(page);
    const { element, open, t } = playgroundOf(page.locator("klog-playground"));
    await open("embed.title");
    const code = await page.getByRole("textbox", { name: t("embed.frame") }).inputValue();
    const path = /embed\.html[^"]+/.exec(code)[0].replaceAll("&amp;", "&");
    const changes = await element.evaluate(({ result }) => result.lesson.changes);
    record("incident-link.json", toJSON({ path, changes }));
  });

  test("@record a fix for each new or changed incident", async ({ page, site }) => {
    test.slow();
    await page.goto(`${site.url}en/on-call.html`);
    await recordSolved({ page, site }, "on-call.json", await incidentsOn(page), async (name) => {
      await page.goto(`${site.url}en/${name}`);
      await solveCourseIncident(page, NEEDLESS_CHOICES[name]);
    });
  });
}
