// A reader's work in two tabs, in storage that is full, and in an iframe.

import { expect } from "@playwright/test";

import { shareLink } from "../../ui/base/share-link.js";
import { openChapter } from "../support/chapter.js";
import { replayWith, restoreStorage } from "../support/compat.js";
import { test } from "../support/fixture.js";
import { EXAMPLE } from "../support/incident.js";
import { text } from "../support/messages.js";
import { openLesson, openPlayground, playgroundOf } from "../support/playground.js";

const FIX = [{ label: "Mailers", to: "2" }];
const notSavedIn = (root) =>
  root.getByRole("alert").filter({ hasText: text("en", "play.not-saved") });

const fillStorage = (page) => page.addInitScript(() => {
  window.Storage.prototype.setItem = () => {
    throw new DOMException("full", "QuotaExceededError");
  };
});

test("a second tab loses none of the reader's work @ci", async ({ page, site, context }) => {
  await test.step("a solved incident outlives a second tab and a reworded goal", async () => {
    const second = await openLesson({ page: await context.newPage(), site }, EXAMPLE);
    await second.element.getByRole("slider").waitFor();
    const { element } = await openLesson({ page, site }, EXAMPLE);
    await replayWith(element, FIX);
    await expect(element).toHaveJSProperty("state", "solved");
    await second.element.getByRole("button", { name: /^Hint/ }).click();

    await openLesson({ page, site }, EXAMPLE.replace(/(expect.*# )/, "$1Reworded: "));
    await expect(element.getByRole("listitem").filter({ hasText: "Reworded" })).toBeVisible();
    await expect.poll(() => element.evaluate(({ result }) => [result?.state, result?.lesson]))
      .toMatchObject(["solved", { replays: 1, hintsOpened: 1 }]);
    await second.element.page().close();
  });

  await test.step("a link in another tab and an example set the reader's script aside",
    async () => {
      const url = `${site.url}en/playground.html`;
      const [mine, theirs] = [2, 3].map((n) => `config mode=kafka replicas=${n}\nwait 1s\n`);
      const play = await openPlayground(page, url);
      const bringBack = async (count) => {
        await page.reload();
        await page.getByText(text("en", "play.others", { count })).click();
        await play.button("play.others.open").first().click();
        await expect(play.script).toHaveValue(mine);
      };
      await play.script.fill(mine);
      const second = await openPlayground(await context.newPage(), shareLink(url, theirs));
      await second.button("run.run").click();
      await expect(second.script).not.toHaveValue(theirs);
      await second.element.page().close();
      await bringBack(1);
      await play.example("growing-lag").click();
      await expect(play.script).not.toHaveValue(mine);
      await bringBack(2);
    });

  await test.step("a link leads back to the reader's own script", async () => {
    const url = `${site.url}en/playground.html`;
    const [mine, theirs] = ["send mine\n", "send theirs\n"];
    const { element, script, button } = await openPlayground(page, url);
    const note = element.getByText(text("en", "play.linked"));
    const openLink = async () => {
      await page.goto(shareLink(url, theirs));
      await expect(script).toHaveValue(theirs);
      await expect(note).toBeVisible();
    };
    await script.fill(mine);
    const waysBack = [
      () => page.goBack(),
      () => page.reload().then(() => page.goBack()),
      () => script.fill(theirs + theirs).then(() => page.goBack()),
      () => page.reload().then(() => button("play.close-link").click()),
    ];
    for (const goBack of waysBack) {
      await openLink();
      await goBack();
      await expect(script).toHaveValue(mine);
      await expect(note).toBeHidden();
      await expect(page).toHaveURL(url);
    }
  });

  await test.step("an author's page has the same work however its URL is spelled", async () => {
    const body = Buffer.from(`<!doctype html><html lang="en"><title>Lesson</title>
      <script defer src="/embed/klog-demo.js"></script>
      <klog-playground id="first" loading="eager" goal="expect log-end=1"></klog-playground>`);
    const headers = { "content-type": "text/html" };
    site.spoil(/^\/docs\/lesson/, () => ({ status: 200, body, headers }));
    const { element, press } = playgroundOf(page.locator("klog-playground"));
    await page.goto(`${site.url}docs/lesson`);
    await press("send");
    for (const path of ["lesson/", "lesson/index.html", "lesson.html"]) {
      await page.goto(`${site.url}docs/${path}`);
      await expect(element).toHaveJSProperty("state", "solved");
    }
  });
});

test("a link to an author's exercise leads back to the reader's own script", async ({
  page, site,
}) => {
  const { element, script, button } = await openLesson({ page, site },
    '<klog-playground controls="send share" goal="expect log-end=2"></klog-playground>');
  await script.fill("send mine\n");
  await page.goto(shareLink(page.url(), "send theirs\n"));
  await page.reload();
  await expect(script).toHaveValue("send theirs\n");
  await expect(element.getByText(text("en", "play.resumed"))).toBeHidden();
  await button("play.close-link").click();
  await page.reload();
  await expect(script).toHaveValue("send mine\n");
});

test("the script of another tab is offered, and switching keeps both",
  async ({ page, site, context }) => {
    const html = '<klog-playground id="free" script="send tea"></klog-playground>';
    const first = await openLesson({ page, site }, html);
    await first.script.waitFor();
    const second = await openLesson({ page: await context.newPage(), site }, html);
    await second.script.fill("send soup\n");
    await page.waitForFunction(() => localStorage.length > 0);
    await first.script.fill("send rice\n");
    await page.reload();
    const others = page.getByText(text("en", "play.others", { count: 1 }));
    await others.click();
    for (const script of ["send soup\n", "send rice\n"]) {
      await first.button("play.others.open").click();
      await expect(first.script).toHaveValue(script);
    }
    await first.button("play.others.delete").click();
    await first.button("confirm.delete").click();
    await expect(others).toHaveCount(0);
  });

test("switching to a script of the other mode keeps that mode's script", async ({ page, site }) => {
  const key = "kaen-log playground /playground playground-full";
  await restoreStorage({ page, site }, {
    [key]: "send tea\n",
    [`${key} kafka`]: "config mode=kafka\nsend mine\n",
    [`${key} others`]: JSON.stringify(["config mode=kafka\nsend theirs\n"]),
  });
  const { script, button } = await openPlayground(page, `${site.url}en/playground.html`);
  await page.getByText(text("en", "play.others", { count: 1 })).click();
  await button("play.others.open").click();
  await expect(script).toHaveValue(/theirs/);
  await expect(page.locator(".other-scripts pre")).toHaveText([/mine/, /tea/]);
});

test("an incident says once that it was not saved", async ({ page, site }) => {
  await fillStorage(page);
  const { element } = await openLesson({ page, site }, EXAMPLE);
  await element.getByRole("slider").waitFor();
  await expect(notSavedIn(element)).toHaveCount(0);
  await replayWith(element, FIX);
  await expect(element).toHaveJSProperty("state", "solved");
  await expect(notSavedIn(element)).toBeInViewport();
});

test("a failed save is reported at its question or exercise", async ({ page, site }) => {
  await fillStorage(page);
  const chapter = await openChapter({ page, site }, "en");
  await chapter.quiz().radios.first().check();
  await chapter.quiz().check.click();
  await expect(notSavedIn(chapter.quiz().region)).toBeVisible();
  await expect(notSavedIn(page)).toHaveCount(1);
  const { element, press } = playgroundOf(page.locator("#playground-exercise-produce"));
  await press("send");
  await expect(notSavedIn(element)).toBeInViewport();
});

test("a page of the course in an iframe posts its results", async ({ page, site }) => {
  const body = Buffer.from(`<script>
    window.heard = [];
    addEventListener("message", ({ data }) => heard.push(data));
  </script><iframe src="/en/on-call-charged-twice.html" width="1200" height="700"></iframe>`);
  site.spoil(/teacher/, () => ({ status: 200, body, headers: { "content-type": "text/html" } }));
  await page.goto(`${site.url}teacher.html`);
  const frame = page.frameLocator("iframe");
  await frame.getByRole("combobox", { name: "max.poll.records" }).selectOption({ label: "10" });
  await playgroundOf(frame.locator("klog-playground")).button("incident.test").click();
  const about = { page: "on-call-charged-twice", id: "charged-twice",
    lesson: expect.objectContaining({ replays: 1 }) };
  await expect.poll(() => page.evaluate(() => window.heard)).toEqual([
    { type: "klog-lesson", ...about }, { type: "klog-result", state: "solved", ...about }]);
  await expect(frame.getByRole("contentinfo")).toContainText(text("en", "progress.framed"));
});
