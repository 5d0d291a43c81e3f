// The saved course as a reader sees it: the footer's buttons and status lines.

import { expect } from "@playwright/test";

import { built, host, savedOf } from "./deploy.js";
import { test as base } from "./fixture.js";
import { pattern, text } from "./messages.js";

/** @import { Page } from "@playwright/test" */
/** @import { Build, Host } from "./deploy.js" */
/** @import { Lang } from "./fixture.js" */

/**
 * @type {import("@playwright/test").Fixtures<{ server: Host }, {},
 *   import("@playwright/test").PlaywrightTestArgs>}
 */
const fixtures = {
  server: async ({ context: _ }, use) => {
    const server = await host();
    server.deploy("/", built());
    await use(server);
    await server.close();
  },
};

/** The optional parts of the course. */
export const PARTS = ["th", "en", "manual", "inspector", "http"];

export const test = base.extend(fixtures);

/** A file that saving downloads and the pages do not. Hold it to pause a save. */
export const SAVED_ONLY = /\/licenses\.txt$/;

/**
 * The footer of a page.
 * @param {Page} page
 * @param {Lang} lang
 */
export function footOf(page, lang) {
  const foot = page.getByRole("contentinfo");
  const button = (key) => foot.getByRole("button", { name: pattern(lang, key) });
  return {
    button, alert: foot.getByRole("alert"),
    save: button("save.button.none"), stop: button("save.button.saving"),
    menu: button("save.button.saved"), repair: button("save.button.part"),
    remove: button("save.remove"),
    /** Waits until the course is saved, and opens its menu unless that is open. */
    async open() {
      const isOpen = await this.menu.getAttribute("aria-expanded") === "true";
      if (!isOpen) await this.menu.click();
    },
    add: (part) => button(`save.add.${part}`), take: button("update.use"),
    /** The status line that shows a message. */
    status: (key, values) =>
      foot.getByRole("status").filter({ hasText: pattern(lang, key, values) }),
  };
}

/** Checks the second answer of the page's first quiz, and returns its radio button. */
export async function answerQuiz(page, lang) {
  const quiz = page.locator("section.quiz").first();
  const radio = quiz.getByRole("radio").nth(1);
  await radio.check();
  await quiz.getByRole("button", { name: text(lang, "quiz.check") }).click();
  return radio;
}

/**
 * Opens a page, saves the course there, and waits until it is saved.
 * @param {Page} page
 * @param {string} url
 * @param {Lang} lang
 * @param {Build} [build] that is served
 */
export async function save(page, url, lang, build = built()) {
  await page.goto(url);
  const foot = footOf(page, lang);
  await foot.save.click();
  await isSaved(page, lang, build);
  return foot;
}

/**
 * @param {Page} page
 * @param {Lang} lang
 * @param {Build} build
 * @param {string[]} [parts] that the reader wants
 */
export async function isSaved(page, lang, build, parts = [lang]) {
  const foot = footOf(page, lang);
  const { files, bytes } = savedOf(build, parts);
  const size = { files: files.length, bytes };
  await foot.open();
  await foot.status("save.done", size).or(foot.status("save.done-evictable", size)).waitFor();
  await expect(foot.remove).toBeVisible();
}

/**
 * The names of the caches of the page's origin. Poll this, and none of the functions below: they
 * open each cache, which creates it again if it has just been deleted.
 * @param {Page} page
 */
export const cacheNames = (page) => page.evaluate(() => caches.keys());

/**
 * How many entries each cache holds.
 * @param {Page} page
 */
export const entryCounts = (page) => page.evaluate(async () => Promise.all(
  (await caches.keys()).map(async (name) => (await (await caches.open(name)).keys()).length)));

/**
 * How many bytes of files all caches hold together.
 * @param {Page} page
 */
export const keptBytes = (page) => page.evaluate(async () => {
  let sum = 0;
  for (const name of await caches.keys()) {
    if (name.endsWith("standing")) continue;
    const cache = await caches.open(name);
    for (const request of await cache.keys()) {
      if (request.url.endsWith("sw.js?whole")) continue;
      sum += (await (await cache.match(request))?.arrayBuffer())?.byteLength ?? 0;
    }
  }
  return sum;
});

/**
 * The scopes of the service workers of the page's origin.
 * @param {Page} page
 */
export const registrations = (page) => page.evaluate(async () =>
  (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope));
