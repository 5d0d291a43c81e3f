// On call in the course: the list, progress, the header, paper, and the offline copies.
// incident.spec.js tests the element.

import { expect } from "@playwright/test";

import { test as fromDisk } from "../support/disk.js";
import { saveData, test } from "../support/fixture.js";
import { expectUncovered, pressInView } from "../support/in-view.js";
import { text } from "../support/messages.js";
import { save, test as withSaving } from "../support/offline.js";
import { clearProgress } from "../support/progress-menu.js";
import { exhaustiveIf } from "../support/tier.js";

const INCIDENT = "en/on-call-charged-twice.html";
/** Its index in the list. */
const PLACE = 3;

const t = (key, values) => text("en", key, values);
const cardsOf = (page, lang = "en") =>
  page.getByRole("navigation", { name: text(lang, "page.on-call.list") }).getByRole("link");
const openList = (page) => page.getByRole("banner").getByRole("link", { name: "On call" }).click();
const lessonLink = (page) => page.getByRole("link", { name: /^Lesson:/ });

/** Solves that incident, whose page is open. */
async function solve(page) {
  await expect(page.getByRole("tabpanel")).toBeVisible();
  await expect(lessonLink(page)).toHaveCount(0);
  await page.getByRole("combobox", { name: "max.poll.records" }).selectOption({ label: "10" });
  await page.getByRole("button", { name: t("incident.test"), exact: true }).click();
  await expect(lessonLink(page)).toBeVisible();
}

test("the header leads to the list, which marks a solved incident @ci", async ({ page, site }) => {
  await test.step("a chapter and the list download nothing of an incident", async () => {
    await page.route(/\.wasm$/, (route) => route.abort());
    await page.goto(`${site.url}en/10-groups.html`, { waitUntil: "networkidle" });
    for (const path of new Set(site.requests)) {
      const response = await page.request.get(new URL(path, site.url).href);
      expect(/charged-twice|billing2/.test(await response.text()), path).toBe(false);
    }
    await openList(page);
    await expect(page.getByText(t("on-call.done", { done: 0, all: 10 }))).toBeVisible();
    expect(site.requests.filter((path) => path.includes("on-call-"))).toEqual([]);
  });

  await test.step("a solved incident is marked in both languages, and is no lesson", async () => {
    await page.unrouteAll();
    await cardsOf(page).nth(PLACE).click();
    await solve(page);
    await page.goto(`${site.url}index.html`);
    await expect(page.getByText("0 บทเรียน 0 ด่าน และ 1 incident")).toBeVisible();
    await openList(page);
    await expect(page.getByText(text("th", "on-call.done", { done: 1, all: 10 }))).toBeVisible();

    await page.getByRole("link", { name: text("th", "page.otherLanguage") }).click();
    await expect(cardsOf(page).nth(PLACE)).toHaveAccessibleName(/ solved$/);
    await expect(cardsOf(page).nth(PLACE + 1)).toHaveAccessibleName(/ min next$/);
    await clearProgress(page);
    await expect(cardsOf(page).nth(0)).toHaveAccessibleName(/ min next$/);
    await cardsOf(page).nth(PLACE).click();
    await expect(page.getByRole("tabpanel")).toBeVisible();
    await expect(lessonLink(page)).toHaveCount(0);
  });

  await test.step("the header fits at the narrowest width of each of its layouts", async () => {
    for (const path of ["on-call.html", "en/on-call.html"]) {
      await page.goto(site.url + path);
      for (const width of [320, 640, 736, 960, 1000, 1120]) {
        await page.setViewportSize({ width, height: 640 });
        const last = await page.getByRole("banner").getByRole("link").last().boundingBox();
        expect(last.x + last.width, `${path} at ${width} px`).toBeLessThan(width);
        const search = await page.getByRole("banner").locator("input").boundingBox();
        expect(search.width, `${path} at ${width} px`)
          .toBeGreaterThanOrEqual(width < 960 ? 44 : 180);
      }
    }
  });
});

/** Opens the incident without the engine, and compares its layout before and after it loads. */
async function expectStableLayout({ page, site }, width) {
  const boxOf = async (locator) => Object.values(await locator.boundingBox()).map(Math.round);
  const places = async () => ({
    title: await boxOf(page.getByRole("heading", { level: 1 })),
    alert: await boxOf(page.getByText(/paged/).filter({ visible: true })),
  });
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  await page.route(/\.wasm$/, () => {});
  await page.route(/\/part-/, (route) => released.then(() => route.continue()));
  await page.setViewportSize({ width, height: 768 });
  await page.goto(site.url + INCIDENT, { waitUntil: "domcontentloaded" });
  const before = await places();
  await expect(page.getByRole("navigation", { name: t("page.pageNavigation") }))
    .not.toBeInViewport();
  release();
  await expect(page.getByRole("tabpanel")).toBeVisible();
  expect(await places()).toEqual(before);
}

/** Opens the incident, and solves it without scrolling. */
async function solveInView({ page, site }, width, height) {
  const button = (key, values) => page.getByRole("button", { name: t(key, values), exact: true });
  const menu = page.getByRole("combobox", { name: "max.poll.records" });
  const goals = page.getByRole("list", { name: t("incident.goals") });
  await page.setViewportSize({ width, height });
  await page.goto(site.url + INCIDENT);
  await page.getByRole("tabpanel").waitFor();
  await expectUncovered(button("incident.test"));
  if (width < 900) await pressInView(button("incident.to-evidence"));
  await expectUncovered(page.getByRole("tab").first());
  await pressInView(button("incident.limit", { max: 2 }));
  await expectUncovered(menu);
  await menu.selectOption({ label: "10" });
  await expectUncovered(page.getByText(t("incident.shown.untested")));
  await pressInView(button("incident.test"));

  await expectUncovered(page.getByText(t("incident.solved"), { exact: true }));
  await expectUncovered(goals.getByRole("listitem").last());
  await expect(goals.getByRole("img", { name: t("incident.goal.met"), exact: true }))
    .toHaveCount(4);
  await expect(page.getByText(t("incident.alert"), { exact: true })).toHaveCount(0);
  await expectUncovered(page.locator("klog-playground a.onward"));
}

test("an incident's layout works on a phone and on paper @ci", async ({ page, site }) => {
  const desktop = page.viewportSize();

  await test.step("nothing moves while an incident loads", async () => {
    await expectStableLayout({ page, site }, 390);
  });

  await test.step("the bar never covers what the keyboard has reached", async () => {
    await page.setViewportSize({ width: 390, height: 664 });
    await expectUncovered(page.getByRole("button", { name: t("incident.test"), exact: true }));
    await page.getByRole("tabpanel").focus();
    await page.keyboard.press("Tab"); // the table of values
    await page.keyboard.press("Tab"); // the hint
    for (const menu of await page.locator(".changes select").all()) {
      await page.keyboard.press("Tab");
      await expect(menu).toBeFocused();
      await expectUncovered(menu);
    }
  });

  await test.step("what is in view leads to the next incident", async () => {
    await page.goto("about:blank"); // a reload would keep the scroll position
    await page.unrouteAll();
    await solveInView({ page, site }, 390, 664);
  });

  await test.step("paper has the evidence, and no hint or cause", async () => {
    await page.evaluate(() => localStorage.clear());
    await page.setViewportSize(desktop);
    await saveData(page);
    await page.goto(site.url + INCIDENT);
    const groups = page.getByRole("group", { name: t("page.on-call.groups") });
    await expect(groups).toBeHidden();
    await page.emulateMedia({ media: "print" });
    await page.evaluate(() => window.dispatchEvent(new Event("beforeprint")));
    await expect(groups).toContainText("billing");
    await expect(page.getByText(t("incident.limit", { max: 2 }))).toBeVisible();
    await expect(page.getByText(t("incident.test"))).toBeHidden();
    await expect(page.locator(".spoiler:not([open])")).toHaveCount(3);
    await expect(lessonLink(page)).toHaveCount(0);
  });
});

test("at 1366 px nothing moves while an incident loads", async ({ page, site }) => {
  await expectStableLayout({ page, site }, 1366);
});

for (const [width, height] of [[1366, 768], [320, 568]]) {
  test(`at ${width} px, what is in view leads to the next incident`, async ({ page, site }) => {
    await solveInView({ page, site }, width, height);
  });
}

withSaving("an incident works in the saved course", exhaustiveIf(true),
  async ({ page, server }) => {
    await save(page, `${server.origin}/en/on-call.html`, "en");
    await server.goDown();
    await cardsOf(page).nth(PLACE).click();
    await solve(page);
  });

for (const copy of ["the zip", "the single file"]) {
  const isZip = copy === "the zip";
  const tag = isZip ? "@exhaustive" : "@ci";
  fromDisk(`an incident works in ${copy}`, { tag }, async ({ page, disk }) => {
    await page.goto(isZip ? disk.urlOf(INCIDENT) : disk.singleURL(`#/${INCIDENT}`));
    await solve(page);
    await page.getByRole("link", { name: t("page.on-call.next-incident") }).click();
    await expect(page.getByText("On call · Basics, incident 5 of 6")).toBeVisible();
    await expect(page.getByRole("tabpanel")).toBeVisible();
  });
}
