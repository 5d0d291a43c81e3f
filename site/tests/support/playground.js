// A <klog-playground> as a reader finds it.

import { expect } from "@playwright/test";

import { unfold } from "./chapter.js";
import { pattern, text } from "./messages.js";

/** @param {import("@playwright/test").Locator} element */
export function playgroundOf(element, lang = "en") {
  const t = (key, values) => text(lang, key, values);
  const button = (key) => element.getByRole("button", { name: t(key), exact: true });
  const settled = () => expect.poll(() => element.evaluate(({ state }) => state))
    .not.toMatch(/loading|running/);
  const fault = (control, broker = "A") =>
    element.getByRole("button", { name: `${t(`play.${control}`)} ${broker}`, exact: true });
  const timeline = element.getByRole("slider", { name: t("player.timeline") });
  const cells = element.getByRole("toolbar", { name: t("stage.records") }).getByRole("button");
  return {
    element, t, button, settled, fault, timeline, cells,
    script: element.getByRole("textbox", { name: t("play.script"), exact: true }),
    status: element.locator("[part=status]").getByRole("status").first(),
    alert: element.getByRole("alert"),
    sentence: element.locator(".sentence p"),
    allExamples: element.locator(".examples > .head").getByRole("button"),
    example: (name) => element.getByRole("button", { name: t(`example.${name}.caption`) }),
    field: (role, name) => element.getByRole(role, { name: t(`play.field.${name}`), exact: true }),
    toggle: (name) => element.getByRole("switch", { name: t(`play.${name}`) }),
    open: (key) => element.getByText(t(key), { exact: true }).filter({ visible: true }).click(),
    /** Presses an item of a lesson's menu, such as "play.script". */
    async choose(key) {
      const menu = button("lesson.menu");
      if (await menu.getAttribute("aria-expanded") === "false") await menu.click();
      await button(key).click();
    },
    /** Presses the buttons of these controls in turn. A fault on the stage is broker A's. */
    async press(...controls) {
      for (const control of controls) {
        const target = button(`play.${control}`).or(fault(control));
        const more = button("play.more").and(element.locator("[aria-expanded=false]"));
        await target.or(more).first().waitFor();
        if (!await target.isVisible() && await more.isVisible()) await more.click();
        await target.click();
        await settled();
      }
    },
    /** Skips the animation. */
    async toEnd() {
      await settled();
      await timeline.press("End");
    },
    /** Expects the stage's cells to have these names, such as "tea, offset 1 on A, duplicate". */
    expectCells: (...names) => expect.poll(() => cells.evaluateAll((all) =>
      all.map((cell) => cell.ariaLabel)), { intervals: [50] }).toEqual(names),
  };
}

/** Opens the playground page as a first visit does, in Kafka mode. */
export async function openPlayground(page, url) {
  await page.goto(url);
  return playgroundOf(page.locator("#playground-full"), url.includes("/en/") ? "en" : "th");
}

/** Opens the playground page, and changes to step mode. */
export async function openStepMode(page, url) {
  const play = await openPlayground(page, url);
  await play.button("cluster.window.steps").click();
  await play.button("play.send").waitFor();
  await play.settled();
  return play;
}

/** Uses every playground of a page: runs its golden transcript or a button, and its sweep. */
export async function usePlaygrounds(page, lang) {
  await unfold(page);
  for (const element of await page.locator("klog-playground").all()) {
    const { button, status, alert, script } = playgroundOf(element, lang);
    const first = element.locator(".bar .action button[aria-disabled=false]:visible").first();
    const result = () => element.evaluate(({ result }) => result && [result.script, result.errors]);
    await element.scrollIntoViewIfNeeded();
    if (await element.getAttribute("goal")) await element.locator("[part=controls]").waitFor();
    if (await element.getAttribute("data-layout") === "window") {
      await button("player.pause").or(button("run.run")).waitFor();
      await script.focus(); // which pauses a first visit
      await button("run.run").click();
      await button("player.pause").click();
      await button("cluster.window.steps").click();
      await expect.poll(result, { intervals: [20] }).toEqual(["", []]);
    }
    if (await element.locator("[slot=expected]").count() > 0
      && await element.getAttribute("data-layout") !== "card") {
      await button("run.run").click();
      await expect(status).toHaveText(pattern(lang, "play.same"));
    } else if (await first.count() > 0) {
      const before = await result();
      await first.click();
      await expect.poll(result, { intervals: [20] }).not.toEqual(before);
      await expect.poll(result, { intervals: [20] }).toEqual([expect.any(String), []]);
    }
    for (const sweep of await element.locator("[part=sweep]").all()) {
      await sweep.getByRole("button").first().click();
      await expect(sweep.locator("[part=status]")).toHaveAttribute("data-state", "own");
    }
    await expect(alert.filter({ hasNotText: /main thread/ })).toHaveCount(0);
  }
}

/** Serves files in /lesson/, under the course's CSP unless the page brings its own script. */
export function serveLesson(site, files) {
  for (const [name, body] of Object.entries(files)) {
    site.spoil(new RegExp(`/lesson/${name}$`), ({ headers }) => ({ status: 200,
      body: Buffer.from(body), headers: { ...headers,
        "content-type": `text/${name.endsWith("html") ? "html" : "plain"}; charset=utf-8` } }));
  }
}

/** Opens an author's page, and returns its first playground. */
export async function openLesson({ page, site }, body, files = {}) {
  serveLesson(site, { ...files, "index.html": `<!doctype html><html lang="en"><title>Lesson</title>
    <link rel="icon" href="/favicon.svg">
    <script defer src="/embed/klog-demo.js"></script>${body}` });
  await page.goto(`${site.url}lesson/index.html`);
  return playgroundOf(page.locator("klog-playground").first());
}
