// The one file, opened from a disk: each page is shown in its turn, as if it were a document of its
// own: with its title and language, its place in the history, its keyboard's way.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { demoCardsOn } from "../support/demo-cards.js";
import { listen, oneLetterOff, quiet, test } from "../support/disk.js";
import { misfits } from "../support/fit.js";
import { demoOn, identical, languages } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { pages } from "../support/pages.js";
import { openStepMode, playgroundOf } from "../support/playground.js";
import { clearProgress } from "../support/progress-menu.js";
import { isExhaustive } from "../support/tier.js";
import { settled, useAll } from "../support/use.js";

/** @import { Page } from "@playwright/test" */

/** @type {(page: Page, lang: string, key: string) => import("@playwright/test").Locator} */
const linkOn = (page, lang, key) => page.getByRole("link", { name: text(lang, key), exact: true });

/**
 * Returns a page's title and description.
 * @param {string} html
 */
function headOf(html) {
  const find = (/** @type {RegExp} */ regexp) => (regexp.exec(html)?.[1] ?? "")
    .replace(/&#39;/g, "'").replace(/&#34;/g, '"').replace(/&amp;/g, "&");
  return {
    title: find(/<title>([^<]*)</), description: find(/name="description" content="([^"]*)"/),
  };
}

/**
 * Expects that a page is shown.
 * @param {Page} page
 * @param {typeof pages[number]} what
 */
async function expectPage(page, { lang, html }) {
  const { title, description } = headOf(html);
  await expect(page).toHaveTitle(title);
  await expect(page.locator("html")).toHaveAttribute("lang", lang);
  await expect(page.locator("meta[name=description]")).toHaveAttribute("content", description);
  await expect(page.getByRole("heading", { level: 1 })).toHaveCount(1);
  await expect(page.locator(".no-style")).toBeHidden();
}

/**
 * The site's page of that name.
 * @param {string} file
 */
function sitePage(file) {
  const found = pages.find((each) => each.file === file);
  if (!found) throw new Error(`no page ${file}`);
  return found;
}

/** Opens the file in a new document. Without the blank page, only the fragment would change. */
async function reopen(page, url) {
  await page.goto("about:blank");
  await page.goto(url);
}

const lang = "th";
const { path } = languages[lang];

test("the single file's pages lead to each other @ci", async ({ page, disk, look }) => {
  test.slow();

  await test.step("a reader turns from page to page, in both languages, and back", async () => {
    const heard = listen(page);
    await page.goto(disk.singleURL());
    /** @type {typeof pages} */
    const seen = [];
    for (const lang of /** @type {const} */ (["th", "en"])) {
      for (let left = 3; left > 0; left--) {
        const fragment = await page.evaluate(() => location.hash.split("#")[1]?.slice(1));
        const shown = sitePage(fragment ?? "index.html");
        await expectPage(page, shown);
        expect(shown.lang).toBe(lang);
        seen.push(shown);
        if (left === 1) break;
        await page.locator("a[rel=next]").click();
        await expect(page.locator("html")).toHaveAttribute("lang", lang);
        await expect(page).not.toHaveTitle(headOf(shown.html).title);
        expect(await page.evaluate(() => scrollY)).toBe(0);
      }
      if (lang === "th") {
        await page.getByRole("link", { name: "kaen-log", exact: true }).click();
        await linkOn(page, "th", "page.otherLanguage").click();
        await expect(page.locator("html")).toHaveAttribute("lang", "en");
      }
    }
    expect(new Set(seen).size).toBe(6);
    for (const before of seen.slice(0, -1).reverse().slice(0, 2)) {
      await page.goBack();
      await expectPage(page, before);
    }
    await page.goForward();
    await expectPage(page, seen[seen.length - 2] ?? sitePage("index.html"));
    quiet(heard);
  });

  // Outside `make browsers`, on four pages. The build checks the links of all of them.
  await test.step("every link leads to a page and a place that are there", async () => {
    const broken = [];
    for (const what of pages.filter(({ file }) => isExhaustive || /index|glossary/.test(file))) {
      await page.goto(disk.singleURL(`#/${what.file}`));
      await expect(page).toHaveTitle(headOf(what.html).title);
      await expect(page.locator("html")).toHaveAttribute("lang", what.lang);
      const links = await page.locator("a[href]").evaluateAll((all) =>
        all.map((each) => each.getAttribute("href") ?? ""));
      expect(links.length).toBeGreaterThan(5);
      for (const link of new Set(links)) {
        if (link.startsWith("https:") || link.startsWith("data:")) continue;
        const [, file = "", id] = /^#\/([^#]+)(?:#(.+))?$/.exec(link) ?? [];
        if (file === "licenses.txt") continue;
        const html = pages.find((each) => each.file === file)?.html ?? "";
        if (!html.includes(id ? `id="${id}"` : "<h1")) broken.push(`${what.file}: ${link}`);
      }
    }
    expect(broken).toEqual([]);
  });

  await test.step("the licences of all parts are in it", async () => {
    await page.goto(disk.singleURL(`#/${path}index.html`));
    await linkOn(page, lang, "page.licences").click();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("licenses.txt");
    await expect(page.locator("pre")).toContainText("Apache License");
    await page.getByRole("link", { name: "kaen-log", exact: true }).click();
    await expectPage(page, sitePage("index.html"));
  });

  await test.step("the licences fit a phone", async () => {
    const phone = await look({ width: 320, height: 568, scale: 2 });
    await phone.goto(disk.singleURL("#/licenses.txt"));
    await expect(phone.getByText("Apache License").first()).toBeVisible();
    await settled(phone);
    expect(await phone.evaluate(misfits)).toEqual([]);
  });
});

test("the single file keeps the reader's focus and place @ci", async ({ page, disk }) => {
  test.slow();

  await test.step("the keyboard alone leads from the first page to a run", async () => {
    await page.goto(disk.singleURL(`#/${path}index.html`));
    await expectPage(page, sitePage(`${path}index.html`));
    const tabTo = async (/** @type {string} */ selector) => {
      for (let presses = 0; presses < 150; presses++) {
        await page.keyboard.press("Tab");
        const isThere = await page.evaluate((wanted) => {
          const outer = document.activeElement;
          return (outer?.shadowRoot?.activeElement ?? outer)?.matches(wanted) ?? false;
        }, selector);
        if (isThere) return;
      }
      throw new Error(`Tab does not come to ${selector}`);
    };
    await tabTo(".skip");
    await page.keyboard.press("Enter");
    await expect(page.locator("main")).toBeFocused();
    await tabTo('main a[href$="/demos.html"], .turn a[href$="/demos.html"], a[href$="demos.html"]');
    await page.keyboard.press("Enter");
    await expectPage(page, sitePage(`${path}demos.html`));
    await expect(page.getByRole("heading", { level: 1 })).toBeFocused();
    await tabTo("[part=run]");
    await page.keyboard.press("Enter");
    const demo = demoOn(page, lang, "produce");
    await expect(demo.status).toHaveText(identical(lang, "produce"));
    await expect(demo.run).toBeFocused();
    await page.goBack();
    await expectPage(page, sitePage(`${path}index.html`));
    await expect(page.locator('a[href$="demos.html"]:focus')).toHaveCount(1);
  });

  await test.step("a link to a place goes there each time, and back leads to where the reader was",
    async () => {
      await page.goto(disk.singleURL("#/en/03-produce.html"));
      await expectPage(page, sitePage("en/03-produce.html"));
      const place = page.locator("#gate");
      const link = page.locator('a[href="#/en/03-produce.html#gate"]:visible').first();
      await link.press("Enter");
      await expect(place).toBeInViewport();
      await page.evaluate(() => scrollTo(0, 0));
      await expect(place).not.toBeInViewport();
      await link.press("Enter");
      await expect(place).toBeInViewport();
      await page.evaluate(() => window.addEventListener("click", () => {
        Reflect.set(window, "leftAt", Math.round(scrollY));
      }, { capture: true, once: true }));
      await linkOn(page, "en", "page.otherLanguage").click();
      await expectPage(page, sitePage("03-produce.html"));
      const [, id] = /#\/03-produce\.html#([\w-]+)$/.exec(page.url()) ?? [];
      await expect(page.locator(`#${id}`)).toBeInViewport();
      await page.goBack();
      await expectPage(page, sitePage("en/03-produce.html"));
      const leftAt = await page.evaluate(() => Reflect.get(window, "leftAt"));
      expect(leftAt).toBeGreaterThan(500);
      // Parts have fractional heights, so each restore can be off by a pixel.
      const drift = async () => Math.abs(await page.evaluate(() => scrollY) - leftAt);
      await expect.poll(drift).toBeLessThan(4);
      await expect(linkOn(page, "en", "page.otherLanguage")).toBeFocused();
      await page.reload();
      await expectPage(page, sitePage("en/03-produce.html"));
      await expect.poll(drift).toBeLessThan(4);
    });

  await test.step("on a phone a link opens its folded section", async () => {
    await page.setViewportSize({ width: 360, height: 640 });
    await reopen(page, disk.singleURL("#/en/03-produce.html#differences"));
    await expect(page.locator(".fold[open] h2")).toHaveId("differences");
    await expect(page.locator(".fold[open] > .part").first()).toBeInViewport();
  });

  await test.step("back leads to the same words where notes above them were open", async () => {
    await reopen(page, disk.singleURL("#/en/03-produce.html"));
    await page.locator("#who-numbers").click();
    await page.locator(".picture-steps summary").nth(1).click();
    const heading = page.locator("#batching");
    await heading.evaluate((each) => each.scrollIntoView({ block: "center" }));
    await page.evaluate(() => void (location.hash = "#/en/glossary.html"));
    await expectPage(page, sitePage("en/glossary.html"));
    await page.goBack();
    await expect(heading).toBeInViewport();
  });
});

/** Shows a page of the file, and uses everything on it. */
async function usePage(page, disk, what) {
  const heard = listen(page);
  await page.goto(disk.singleURL(`#/${what.file}`));
  await expectPage(page, what);
  await useAll(page, what.lang);
  await expect(page.getByRole("alert")).toHaveCount(0); // it ran in a worker
  quiet(heard);
}

test("the single file runs its pages @ci", async ({ page, disk }) => {
  test.slow();

  await test.step("the front page runs its three demos", async () => {
    await page.goto(disk.singleURL(`#/${path}index.html`));
    await demoCardsOn(page, lang).runAll();
    await expect(page.locator(".home-cards").first()).toHaveCSS("display", "grid");
  });

  for (const file of ["en/http.html", "en/recovery.html"]) {
    await test.step(`${file}: all of it works`, () => usePage(page, disk, sitePage(file)));
  }
});

// In the other tiers, the zip runs this page.
test("en/playground.html: all of it works in the one file @exhaustive", async ({ page, disk }) => {
  test.slow();
  await usePage(page, disk, sitePage("en/playground.html"));
});

test("the single file keeps the reader's work @ci", async ({ page, disk }) => {
  test.slow();

  await test.step("the reader's script survives a page turn and a reload", async () => {
    const playground = await openStepMode(page, disk.singleURL("#/en/playground.html"));
    await playground.press("send", "crash");
    const work = await playground.script.inputValue();
    expect(work).toContain("crash");
    await page.locator("a[rel=prev]").click();
    await expect(playground.element).toHaveCount(0);
    await page.locator("a[rel=next]").click();
    await expect(playground.script).toHaveValue(work);
    await page.reload();
    await expect(playground.script).toHaveValue(work);
    await playground.press("restart");
    await expect(playground.script).toHaveValue(`${work}restart\n`);
    await expect(playground.fault("crash")).toBeVisible();
  });

  await test.step("a share link opens", async () => {
    const url = disk.singleURL("#/en/playground.html");
    const playground = playgroundOf(page.locator("#playground-full"));
    const shared = 'send "shared"\n';
    await playground.script.fill(shared);
    await playground.open("play.share");
    const link = await playground.element.getByRole("textbox", { name: playground.t("play.link") })
      .inputValue();
    expect(link).toContain(`${url}#share=`);
    await playground.script.fill('send "mine"\n');

    // In a new document, from another page of the file, and on the page itself.
    for (const from of ["about:blank", disk.singleURL("#/en/glossary.html"), url]) {
      await reopen(page, from);
      if (from === url) await expect(playground.script).toHaveValue('send "mine"\n');
      else if (from !== "about:blank") await expectPage(page, sitePage("en/glossary.html"));
      await page.goto(link);
      await expect(playground.script, from).toHaveValue(shared);
      await playground.element.scrollIntoViewIfNeeded();
      await expect(playground.cells, from).toHaveAccessibleName(/^shared/);
    }

    await playground.press("crash");
    expect(await page.evaluate(() => location.href)).toBe(url);
    const work = await playground.script.inputValue();
    await page.goto(link.slice(0, link.lastIndexOf("&mode=") - 3));
    await expect(playground.alert).toHaveText(playground.t("play.broken-link"));
    await expect(playground.script).toHaveValue(work);
  });

  await test.step("what was done is known on the other pages, where nothing can be stored too",
    async () => {
      for (const isForbidden of [false, true]) {
        if (isForbidden) {
          await page.addInitScript(() => Object.defineProperty(window, "localStorage", {
            get() { throw new DOMException("no storage here", "SecurityError"); },
          }));
        }
        await reopen(page, disk.singleURL("#/en/demos.html"));
        const demo = demoOn(page, "en", "produce");
        const warning = (lang) => page.getByText(text(lang, "progress.not-stored"));
        const marks = page.locator(".verified");
        await expect(warning("en")).toBeVisible({ visible: isForbidden });
        await demo.run.click();
        await expect(demo.status).toHaveText(identical("en", "produce"));
        await page.goto(disk.singleURL("#/03-produce.html"));
        await expectPage(page, sitePage("03-produce.html"));
        await expect(marks.first()).toContainText(text("th", "progress.verified"));
        await expect(warning("th")).toBeVisible({ visible: isForbidden });
        await clearProgress(page, "th");
        await page.goto(disk.singleURL("#/en/03-produce.html"));
        await expectPage(page, sitePage("en/03-produce.html"));
        await expect(marks).toHaveCount(0);
      }
    });
});

/** @type {[what: string, change: (text: string) => string][]} */
const faults = [
  ["cut short among its pages", (file) => file.slice(0, file.indexOf('id="pages"') + 100_000)],
  ["changed in one letter among its pages", (file) => {
    const end = file.indexOf("</script>", file.indexOf('id="pages"'));
    return oneLetterOff(file.slice(0, end)) + file.slice(end);
  }],
];

test("a single file that cannot run says why @ci", async ({ page, disk, look }) => {
  const intact = readFileSync(disk.single, "utf8");
  const damage = (change) => disk.spoil(/เดียว\.html$/, () => change(intact));

  await test.step("without scripts it says what it is, what to open instead, and what it has",
    async () => {
      const plain = await look({ noScripts: true });
      await plain.goto(disk.singleURL());
      const { shown, hidden } = await plain.evaluate(() => ({
        shown: document.body.innerText,
        hidden: [...document.querySelectorAll("[role=alert]")]
          .map((each) => each.checkVisibility()),
      }));
      expect(hidden).toEqual([false, false]);
      for (const { lang, html } of pages) {
        const [, heading = ""] = /<h1[^>]*>([^<]*)</.exec(html) ?? [];
        expect(shown, lang).toContain(heading.replace(/&#39;/g, "'"));
      }
      expect(shown.match(/kaen-log-offline\.zip/g)).toHaveLength(2);
      expect(shown).not.toContain(text("en", "page.single.opening"));
    });

  await test.step("its engine is damaged: pages are read, Run says so", async () => {
    damage(oneLetterOff);
    await page.goto(disk.singleURL(`#/${path}demos.html`));
    await expectPage(page, sitePage(`${path}demos.html`));
    const demo = demoOn(page, lang, "produce");
    await demo.run.click();
    await expect(demo.alert).toHaveText(pattern(lang, "error.not-wasm"));
    await expect(demo.alert).toContainText("kaen-log.html");
    await expect(demo.run).toBeEnabled();
  });

  await test.step("cut short in the engine, its pages can be read and Run says so", async () => {
    damage((file) => file.slice(0, -300_000));
    await reopen(page, disk.singleURL("#/en/demos.html"));
    await expectPage(page, sitePage("en/demos.html"));
    const demo = demoOn(page, "en", "produce");
    await demo.run.click();
    await expect(demo.alert).toHaveText(text("en", "error.not-wasm", { file: "kaen-log.html" }));
  });

  for (const [what, change] of faults) {
    await test.step(`${what}, it says so in both languages`, async () => {
      damage(change);
      await reopen(page, disk.singleURL());
      await expect(page.getByRole("alert"))
        .toHaveText(["th", "en"].map((each) => text(each, "page.single.damaged")));
    });
  }
});
