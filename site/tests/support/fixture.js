// What every browser test starts from: a server of its own, and a demo on a page as a reader
// finds it: by its heading, its buttons' names, its status line.

import { test as base } from "@playwright/test";

import { pattern, text } from "./messages.js";
import { serve } from "./server.js";

/** @import { Page } from "@playwright/test" */
/** @import { Site } from "./server.js" */

/**
 * @type {import("@playwright/test").Fixtures<{ site: Site }, {},
 *   import("@playwright/test").PlaywrightTestArgs>}
 */
const fixtures = {
  site: async ({ context: _ }, use) => {
    const site = await serve();
    await use(site);
    await site.close();
  },
};

/** @typedef {{ page: Page, site: Site }} Given */

export const test = base.extend(fixtures);

/**
 * Gathers what a page writes to its console, and its faults.
 * @param {Page} page
 */
export function listen(page) {
  /** @type {string[]} */
  const said = [];
  page.on("console", (message) => said.push(message.text()));
  page.on("pageerror", (error) => said.push(String(error)));
  return said;
}

/** @typedef {"th" | "en"} Lang */
/** @typedef {"produce" | "dedup" | "recovery"} Name */

/** Each language's folder, and the labels of a demo's buttons. */
export const languages = Object.fromEntries([["th", ""], ["en", "en/"]].map(([lang, path]) =>
  [lang, { path, run: text(lang, "run.run"), stop: text(lang, "run.stop"),
    reset: text(lang, "run.reset") }]));

/** The sizes of the golden files, as the status line prints them. */
const SIZES = {
  th: { produce: "4,664", dedup: "6,263", recovery: "1,505" },
  en: { produce: "2,750", dedup: "3,019", recovery: "815" },
};

/** @type {Name[]} */
export const DEMO_NAMES = ["produce", "dedup", "recovery"];

/**
 * Matches a demo's verdict. The values that are not given match anything.
 * @param {Lang} lang
 * @param {"same" | "own" | "differs"} state
 * @param {object} [values]
 */
export function verdict(lang, state, values) {
  const [headline, detail] = [`demo.${state}`, `demo.detail.${state}`]
    .map((key) => pattern(lang, key, values).source.replaceAll("\\xa0", "\\s"));
  return new RegExp(`${headline} ${detail}`);
}

/**
 * Matches the verdict on a run that is identical to the golden output.
 * @param {Lang} lang
 * @param {Name} [name] of the demo, if all of it is shown
 */
export const identical = (lang, name) => verdict(lang, "same", { bytes: SIZES[lang][name] });

/**
 * A <klog-demo> as a reader finds it.
 * @param {import("@playwright/test").Locator} element
 * @param {Lang} lang
 */
export function demoOf(element, lang) {
  const button = (name) => element.getByRole("button", { name, exact: true });
  return {
    element,
    run: button(languages[lang].run),
    stop: button(languages[lang].stop),
    reset: button(languages[lang].reset),
    status: element.getByRole("status").first(),
    alert: element.getByRole("alert"),
    output: element.locator("[part=output]"),
    /** @param {"output" | "watch" | "files"} name */
    tab: (name) => element.getByRole("tab", { name: text(lang, `tab.${name}`), exact: true }),
    openFlags: () => element.getByText(text(lang, "run.flags"), { exact: true }).click(),
    /** @param {string} flag with dashes; the flags must be open */
    flag: (flag) => element.getByLabel(flag),
  };
}

/**
 * The first element of a demo on a page.
 * @param {Page} page
 * @param {Lang} lang
 * @param {Name} name
 */
export const demoOn = (page, lang, name) =>
  demoOf(page.locator(`klog-demo[demo=${name}]`).first(), lang);

/**
 * Turns Save-Data on, so that the pages load the engine only on a click.
 * @param {Page} page
 */
export const saveData = (page) => page.addInitScript(() =>
  Object.defineProperty(navigator, "connection", { value: { saveData: true } }));

/** Clears the storage and leaves the page, so that the next visit is a first one. */
export async function startAfresh(page) {
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
}

/** The page that shows all three demos whole, as the server is asked for it. */
export const DEMOS = /\/demos\.html$/;

/**
 * Opens the page of all demos in a language and gives one of them.
 * @param {Given} given
 * @param {Lang} lang
 * @param {Name} name
 */
export async function open({ page, site }, lang, name) {
  await page.goto(`${site.url}${languages[lang].path}demos.html`);
  return demoOn(page, lang, name);
}

/**
 * Puts a page and its module on the server; what the module writes is read as its status.
 * @param {Site} site
 * @param {string} source
 */
export function author(site, source) {
  /** @type {(file: RegExp, type: string, text: string) => void} */
  const send = (file, type, text) => site.spoil(file, ({ headers }) => ({
    status: 200, headers: { ...headers, "content-type": type }, body: Buffer.from(text),
  }));
  send(/lesson\/index\.html$/, "text/html; charset=utf-8", "<!doctype html><title>Lesson</title>"
    + "<p role=status>loading</p><script type=module src=lesson.mjs></script>");
  send(/lesson\/lesson\.mjs$/, "text/javascript", `
    import { loadKlog } from "../klog.mjs";
    const say = (...words) => {
      document.querySelector("p").textContent = words.join(" ");
    };
    ${source}`);
  return `${site.url}lesson/index.html`;
}
