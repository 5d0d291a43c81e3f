// Accessibility of <klog-demo>: names and roles, announcements, keyboard, contrast and width.

import { expect } from "@playwright/test";

import { elementOn, put, tag, test } from "../support/element.js";
import { misfits } from "../support/fit.js";
import { identical } from "../support/fixture.js";
import { TEXT, faint } from "../support/inks.js";
import { pattern } from "../support/messages.js";
import { gate } from "../support/server.js";
import { settled } from "../support/use.js";

/** @import { Page } from "@playwright/test" */

test("a run is announced once", async ({ page, write }) => {
  await write();
  await page.locator("klog-demo").evaluate((element) => {
    /** @type {string[]} */
    const spoken = [];
    Object.defineProperty(document, "spoken", { value: spoken });
    const root = element.shadowRoot;
    if (!root) throw new Error("no shadow root");
    new MutationObserver((changes) => {
      /** @type {Set<Element>} */
      const live = new Set();
      for (const { target } of changes) {
        const within = target instanceof Element ? target : target.parentElement;
        if (within?.closest(".sentence")) continue; // the story, which plays after the run
        const region = within?.closest("[role=status], [role=alert], [role=log], [aria-live]");
        if (region && region.getAttribute("aria-live") !== "off") live.add(region);
      }
      for (const region of live) {
        const text = (region.textContent ?? "").trim();
        if (text) spoken.push(text);
      }
    }).observe(root, { subtree: true, childList: true, characterData: true });
  });
  const { run, status } = elementOn(page);
  const spoken = () => page.evaluate(() =>
    /** @type {string[]} */ (Reflect.get(document, "spoken")));
  await run.click();
  await expect(status).toHaveText(identical("en", "recovery"));
  expect(await spoken()).toEqual([expect.stringMatching(identical("en", "recovery"))]);
});

test("the focus moves from Stop to Run when the run ends", async ({ page, site, write }) => {
  const { hold, letGo } = gate();
  site.spoil(/\.wasm$/, hold);
  await write();
  const { run, stop, status } = elementOn(page);
  await run.click();
  await stop.focus();
  letGo();
  await expect(status).toHaveText(identical("en"));
  await expect(run).toBeFocused();
});

test("the keyboard alone is enough, and what has the focus is marked",
  async ({ page, write }) => {
    // After the last field of a page the focus is the browser's own, and may stay there.
    await write({ tags: `${tag('demo="produce" lang="en"')}<button>What comes next</button>` });
    const { host, run, status, flags, flag } = elementOn(page);
    await expect(run).toBeVisible();
    const focused = () => host.evaluate((element) => {
      const at = element.shadowRoot?.activeElement;
      if (!at) return null;
      const { outlineStyle, outlineWidth } = getComputedStyle(at);
      const name = at.textContent?.trim() || at.id || at.tagName;
      return `${name} ${outlineStyle !== "none" && parseFloat(outlineWidth) >= 2}`;
    });
    await page.keyboard.press("Tab");
    for (let i = 0; i < 10 && !(await focused())?.startsWith("Run"); i++) {
      await page.keyboard.press("Tab");
    }
    expect(await focused()).toBe("Run true");
    await page.keyboard.press("Enter");
    await expect(status).toHaveText(identical("en", "produce"));
    expect(await focused()).toBe("Run true");
    /** @type {(string | null)[]} */
    const order = [];
    for (let i = 0; i < 40; i++) {
      await page.keyboard.press("Tab");
      const at = await focused();
      if (at === null) break; // past the element: no trap
      order.push(at);
    }
    expect(await focused()).toBe(null);
    expect(order.filter((each) => each?.endsWith("false"))).toEqual([]);
    await flags.click();
    await flag("--batches").focus();
    await page.keyboard.press("ControlOrMeta+A");
    await page.keyboard.type("4");
    await page.keyboard.press("Enter");
    await expect(status).toHaveText(pattern("en", "demo.own"));
    await expect(flag("--batches")).toBeFocused();
  });

/**
 * Whether the element is light or dark.
 * @param {Page} page
 */
const groundOf = (page) => elementOn(page).run.evaluate((button) => {
  const group = button.closest("[part~=controls]") ?? button;
  const { color } = getComputedStyle(group);
  const [r = 0, g = 0, b = 0] = (color.match(/\d+/g) ?? []).map(Number);
  return r + g + b < 3 * 128 ? "light" : "dark"; // ink on paper, or the reverse
});

test("every theme has enough contrast on a light and on a dark system",
  async ({ look, site, write }) => {
    const style = put(site, "lesson/scheme.css", `:root { color-scheme: light dark;
      background: light-dark(#ffffff, #101010); color: light-dark(#101010, #f0f0f0) }`);
    for (const [theme, system, is] of /** @type {const} */ ([["light", "dark", "light"],
      ["dark", "light", "dark"], ["auto", "dark", "dark"], ["auto", "light", "light"]])) {
      const page = await look({ dark: system === "dark" });
      await write({ head: `<link rel="stylesheet" href="${style}">`,
        tags: tag(`demo="recovery" lang="en" theme="${theme}"`) }, { on: page });
      const { run, status, flags, flag } = elementOn(page);
      const name = `theme ${theme} on a ${system} system`;
      expect.soft(await groundOf(page), name).toBe(is);
      expect.soft(await page.evaluate(faint, TEXT), name).toEqual([]);
      await run.click();
      await expect(status).toHaveText(identical("en", "recovery"));
      await settled(page);
      expect.soft(await page.evaluate(faint, TEXT), `${name}, after a run`).toEqual([]);
      await flags.click();
      await flag("--now-ms").fill("x");
      await run.click();
      await expect(flag("--now-ms")).toHaveAttribute("aria-invalid", "true");
      expect.soft(await page.evaluate(faint, TEXT), `${name}, refused`).toEqual([]);
    }
  });

test("forced colours keep the text readable and the focus visible",
  async ({ look, write }) => {
    const page = await look({ forced: true });
    await write({ tags: tag('demo="produce" lang="en"') }, { on: page });
    const { run, status } = elementOn(page);
    await run.click();
    await expect(status).toHaveText(identical("en", "produce"));
    expect(await page.evaluate(faint, TEXT)).toEqual([]);
    await run.press("Tab");
    await page.keyboard.press("Shift+Tab");
    await expect(run).toBeFocused();
    expect(await run.evaluate((button) => getComputedStyle(button).outlineStyle)).not.toBe("none");
  });

test("at 320 pixels, in a narrow column, and printed: nothing is cut off",
  async ({ page, site, write, browserName }) => {
    const isPrinted = browserName !== "firefox"; // its driver has no way to ask for it
    const style = put(site, "lesson/column.css", "main { width: 280px }");
    for (const [width, head] of /** @type {const} */ ([[320, ""], [1000,
      `<link rel="stylesheet" href="${style}">`]])) {
      await page.setViewportSize({ width, height: 640 });
      await write({ head, tags: tag('demo="dedup" lang="th"') });
      const { host, run, status, flags, flag } = elementOn(page, 0, "th");
      expect.soft(await page.evaluate(misfits), `${width} px`).toEqual([]);
      await run.click();
      await expect(status).toHaveText(identical("th", "dedup"));
      expect.soft(await page.evaluate(misfits), `${width} px, after a run`).toEqual([]);
      if (isPrinted) {
        await page.emulateMedia({ media: "print" });
        await expect(host).toContainText("== ");
        await expect(run).toBeHidden();
        const faults = await page.evaluate(misfits);
        // Paper is read from near.
        expect.soft(faults.filter((each) => !/texts are small/.test(each)),
          `${width} px, printed`).toEqual([]);
        await page.emulateMedia({ media: "screen" });
      }
      await flags.click();
      await flag("--seq").fill("one or the other, whichever it may be that is meant here");
      await run.click();
      await expect(flag("--seq")).toHaveAttribute("aria-invalid", "true");
      expect.soft(await page.evaluate(misfits), `${width} px, refused`).toEqual([]);
    }
  });
