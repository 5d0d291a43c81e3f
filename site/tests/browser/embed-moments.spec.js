// <klog-demo> under awkward timing and in unusual host pages.

import { expect } from "@playwright/test";

import { FALLBACK, elementOn, hear, put, tag, test } from "../support/element.js";
import { identical } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { gate, missing } from "../support/server.js";

const SAME = identical("en", "recovery");

test("run() right after a stop, reset, change or removal starts a new run",
  async ({ page, write }) => {
    const heard = await hear(page);
    for (const moment of /** @type {const} */ (["stop", "reset", "lang", "leave"])) {
      await write({ tags: tag('demo="recovery" lang="en"') });
      const state = await elementOn(page).host.evaluate(async (demo, what) => {
        void demo.run();
        if (what === "lang") demo.lang = "th";
        else if (what === "leave") {
          const { parentElement } = demo;
          demo.remove();
          await null;
          await null;
          parentElement?.append(demo);
        } else demo[what]();
        const result = await demo.run();
        return result?.state ?? "nothing";
      }, moment);
      expect(state, moment).toBe("same");
      expect(await heard("error"), moment).toEqual([]);
    }
  });

test("an eager element still loads if its demo changes at once",
  async ({ page, site, write }) => {
    const heard = await hear(page);
    await write({ tags: "<div id=there></div>" + tag('demo="produce" lang="en"') });
    await page.evaluate(() => {
      const demo = document.createElement("klog-demo");
      demo.loading = "eager";
      document.querySelector("#there")?.append(demo);
      demo.demo = "dedup";
    });
    await expect.poll(() => heard("ready")).toHaveLength(1);
    expect(site.requests.filter((path) => path.endsWith(".wasm"))).toHaveLength(1);
  });

test("a flag that changes while the engine loads is used by that run",
  async ({ page, site, write }) => {
    const { hold, letGo } = gate();
    site.spoil(/\.wasm$/, hold);
    await write({ tags: tag('demo="dedup" seq="0..1"') });
    const { run, status, set } = elementOn(page);
    await run.click();
    await expect.poll(() => site.requests.join()).toContain(".wasm");
    await set({ seq: "7..9" });
    letGo();
    await expect(status).toHaveText(identical("en", "dedup"));
  });

test("a flag that changes while a run waits for its turn stops that run",
  async ({ page, write }) => {
    await write({ tags: tag('demo="produce"') + tag('demo="dedup"') });
    const outcome = await page.evaluate(async () => {
      const [first, second] = document.querySelectorAll("klog-demo");
      await Promise.all([first.run(), second.run()]);
      const runs = [first.run(), second.run()];
      while (first.state !== "running") await null; // the worker cannot answer meanwhile
      second.seq = "0..1";
      return [(await Promise.all(runs)).map((result) => result?.state ?? null), second.state];
    });
    expect(outcome).toEqual([["same", null], "stopped"]);
  });

test("an element that becomes another demo during a run is idle", async ({ page, write }) => {
  await write();
  expect(await elementOn(page).host.evaluate(async (element) => {
    const run = element.run();
    element.demo = "dedup";
    return [await run, element.state];
  })).toEqual([null, "idle"]);
});

test("a klog-error listener can run again", async ({ page, site, write }) => {
  let requests = 0;
  site.spoil(/\.wasm$/, (answer) => requests++ === 0 ? missing(answer) : answer);
  await write();
  const { host, run, status } = elementOn(page);
  await host.evaluate((element) => element.addEventListener("klog-error", () => element.run()));
  await run.click();
  await expect(status).toHaveText(SAME);
  expect(requests).toBe(2);
});

for (const verdict of ["same", "failed"]) {
  test(`a lazy element that a script ran stays "${verdict}" when it scrolls into view`,
    async ({ page, site, write }) => {
      if (verdict === "failed") site.spoil(/\.wasm$/, missing);
      await write({ tags: "<br>".repeat(300) + tag('demo="recovery" loading="lazy"') });
      const state = await elementOn(page).host.evaluate(async (element) => {
        await element.run();
        element.scrollIntoView();
        await new Promise((resolve) => new IntersectionObserver(resolve).observe(element));
        await new Promise((resolve) => setTimeout(resolve));
        return element.state;
      });
      expect(state).toBe(verdict);
    });
}

test("Reset while a preview loads does not lose it", async ({ page, site, write }) => {
  const { hold, letGo } = gate();
  site.spoil(/klog-views/, hold);
  await write({ tags: "" });
  await page.locator("main").evaluate((main, html) => main.insertAdjacentHTML("beforeend", html),
    tag('demo="recovery" preview')); // after the load event, which would wait for the views
  const { reset, output } = elementOn(page);
  await reset.click();
  letGo();
  await expect(output).toContainText("== Broker restart");
});

test("events from the author's content reach the page", async ({ page, write }) => {
  await write({ tags: tag('demo="recovery"', `<button>${FALLBACK}</button>`) });
  await page.evaluate(() => {
    for (const type of ["pointerdown", "keydown"]) {
      document.addEventListener(type, () => document.title += ` ${type}`);
    }
  });
  await page.getByText(FALLBACK).click();
  await page.keyboard.press("Enter");
  await expect(page).toHaveTitle(/ pointerdown keydown$/);
});

test("setting an attribute to its current value keeps the result", async ({ page, write }) => {
  await write({ tags: tag('demo="recovery" now-ms="1700000000000" lang="en"') });
  const { host, run, status } = elementOn(page);
  await run.click();
  await expect(status).toHaveText(SAME);
  await host.evaluate((element) => {
    for (const name of element.getAttributeNames()) {
      element.setAttribute(name, element.getAttribute(name) ?? "");
    }
    element.setAttribute("theme", "dark");
    element.setAttribute("timeout", "9000");
  });
  await expect(status).toHaveText(SAME);
});

test("a run that a script started does not take the focus", async ({ page, write }) => {
  await write({ tags: `<input aria-label="mine">${tag('demo="dedup" seq="x" lang="en"')}` });
  const mine = page.getByRole("textbox", { name: "mine" });
  await mine.focus();
  const { host, status, flag } = elementOn(page);
  await host.evaluate((element) => element.run());
  await expect(status).toHaveText(text("en", "demo.invalid", { flag: "--seq" }));
  await expect(flag("--seq")).toHaveAttribute("aria-invalid", "true");
  await expect(mine).toBeFocused();
});

test("it keeps its styles in another document, and back again", async ({ page, write }) => {
  await write({ tags: `<iframe title="other"></iframe>${tag('demo="recovery" lang="en"')}` });
  const { host } = elementOn(page);
  const heights = await host.evaluate((element) => {
    const height = () => getComputedStyle(/** @type {Element} */ (
      element.shadowRoot?.querySelector("[part=run]"))).minHeight;
    const { contentDocument: other } = /** @type {HTMLIFrameElement} */ (
      document.querySelector("iframe"));
    other?.body.append(element);
    const there = height();
    document.body.append(element);
    return [there, height()];
  });
  expect(heights).toEqual(["44px", "44px"]);
});

test("it stays left-to-right in a right-to-left page",
  async ({ page, site, write }) => {
    const style = put(site, "lesson/right.css", "html { direction: rtl }");
    await write({ head: `<link rel="stylesheet" href="${style}">`,
      tags: tag('demo="produce" section="acks" lang="en"') });
    const { host, run, status } = elementOn(page);
    await run.click();
    await expect(status).toHaveText(identical("en"));
    await host.getByText(text("en", "demo.bytes")).click();
    const turned = await host.evaluate((element) =>
      [...element.shadowRoot?.querySelectorAll(".ui, .ui *") ?? []]
        .filter((each) => getComputedStyle(each).direction !== "ltr").length);
    expect(turned).toBe(0);
    const cells = await host.getByRole("row").filter({ hasText: "base_offset 10" }).first()
      .getByRole("cell").evaluateAll((all) => all.map((each) => each.getBoundingClientRect().x));
    expect(cells).toHaveLength(4);
    expect(cells).toEqual(cells.toSorted((a, b) => a - b));
  });

test("keys that move the playhead do not reach the page", async ({ page, write }) => {
  await write({ tags: tag('demo="produce" section="acks" lang="en"') });
  const { host, tab, status } = elementOn(page);
  await tab("watch").click();
  await expect(status).toHaveText(identical("en"));
  await page.evaluate(() => document.addEventListener("keydown", ({ key }) =>
    document.documentElement.setAttribute("data-heard", key)));
  await host.getByRole("slider").press("ArrowLeft");
  await page.keyboard.press("Escape");
  await expect(page.locator("html")).toHaveAttribute("data-heard", "Escape");
  await page.keyboard.press("ArrowRight");
  await expect(page.locator("html")).toHaveAttribute("data-heard", "Escape");
});

test("embed.html uses the reader's language, unless its URL names one",
  async ({ page, site }) => {
    for (const [hash, lang] of [["demo=dedup", "en"], ["demo=dedup&lang=th", "th"]]) {
      await page.goto("about:blank");
      await page.goto(`${site.url}embed.html#${hash}`);
      await expect(page.getByRole("tab", { name: text(lang, "tab.output") })).toBeVisible();
    }
  });
