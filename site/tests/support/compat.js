// What the browser tests of the releases' records share with the tests that write those records.

import { unfold } from "./chapter.js";
import { testButtonOf } from "./incident.js";
import { text } from "./messages.js";
import { pagesWith } from "./pages.js";
import { openLesson, playgroundOf } from "./playground.js";
import { isNew, record } from "./releases.js";

/** @import { Locator, Page } from "@playwright/test" */
/** @import { Given } from "./fixture.js" */

/** @param {unknown} value */
export const toJSON = (value) => `${JSON.stringify(value, null, 2)}\n`;

/** @param {Page} page */
export const storageOf = (page) => page.evaluate(() => ({ ...localStorage }));

/** @type {(given: Given, storage: Record<string, string>) => Promise<void>} */
export async function restoreStorage({ page, site }, storage) {
  await page.goto(site.url);
  await page.evaluate((items) => void Object.assign(localStorage, items), storage);
}

/**
 * Returns the sorted pages of the route's lessons, or of those with a mark.
 * @param {Page} page
 */
export const lessonsOn = (page, mark = "") =>
  page.getByRole("navigation", { name: text("en", "page.route") }).getByRole("link", { name: mark })
    .evaluateAll((links) => links.map((link) => link.getAttribute("href")).sort());

/**
 * Opens the playground that a selector finds on a page of the site, or in an author's HTML.
 * @param {Given} given
 * @param {{ path?: string, html?: string, selector: string }} place
 */
export async function openPlace({ page, site }, { path, html, selector }) {
  if (html) await openLesson({ page, site }, html);
  else await page.goto(site.url + path);
  await unfold(page);
  const element = page.locator(selector);
  await element.scrollIntoViewIfNeeded();
  const play = playgroundOf(element, html || path.startsWith("en/") ? "en" : "th");
  await element.locator(".boxes").waitFor({ state: "attached" });
  const isScriptInMenu = await play.button("lesson.menu").count() > await play.script.count();
  if (isScriptInMenu) await play.choose("play.script");
  return play;
}

/**
 * Returns the guesses of the guides on the open page: where each is, and its right choice.
 * @param {Page} page
 */
export const guessesOn = (page) => page.locator("klog-playground[data-guide]")
  .evaluateAll((players) => players.flatMap((player) => JSON.parse(player.dataset.guide).steps
    .flatMap(({ guess }, step) => guess ? { ...guess, player: player.id, step } : [])));

/** Returns the paths of the English pages that ask for a guess. */
export const pagesWithGuesses = () => pagesWith('class="guess"')
  .filter(({ lang }) => lang === "en").map(({ path }) => path);

/**
 * Returns the link that "Check my settings" offers for the values that it has read.
 * @param {Page} page
 */
export async function settingsLinkOn(page) {
  await page.getByText(text("en", "audit.share")).click();
  return page.getByLabel(text("en", "audit.link"), { exact: true }).inputValue();
}

/**
 * Solves each page, and records the work on those that save something that older records lack.
 * @param {Given} given
 * @param {string} file of the record
 * @param {string[]} names the file names of the pages
 * @param {(name: string) => Promise<void>} solve
 */
export async function recordSolved({ page, site }, file, names, solve) {
  const entriesOf = (json) => Object.entries(JSON.parse(json).storage);
  const solved = [];
  let storage = {};
  for (const name of names) {
    await solve(name);
    const withWork = await storageOf(page);
    const prefix = `kaen-log playground /${name.replace(".html", "")} `;
    const work = Object.entries(withWork).filter(([key]) => key.startsWith(prefix));
    if (work.length === 0) throw new Error(`${name} has saved nothing under "${prefix}"`);
    if (work.some((entry) => isNew(file, entry, entriesOf))) {
      storage = withWork;
      solved.push(name);
    } else {
      await page.evaluate(() => localStorage.clear());
      await restoreStorage({ page, site }, storage);
    }
  }
  if (solved.length > 0) record(file, toJSON({ storage, solved }));
}

/**
 * Selects choices of an incident, and replays it.
 * @param {Locator} element
 * @param {{ label: string, to: string }[]} changes as in the lesson's result
 */
export async function replayWith(element, changes) {
  for (const { label, to } of changes) {
    await element.getByRole("combobox", { name: label, exact: true }).selectOption({ label: to });
  }
  await testButtonOf(element).click();
}
