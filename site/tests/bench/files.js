// How long the Files tab takes to say what recovery would keep.

import { scaled } from "./scale.js";

/** @import { Page } from "@playwright/test" */

const MOVES = scaled(20, 1);

/**
 * Opens the first demo's files, and flips bytes and moves the slider in turn. Each change is timed
 * until its sentence has been painted.
 * @param {Page} page the demos page, in English
 * @returns {Promise<number[]>} in milliseconds
 */
export async function damageTimes(page) {
  await page.getByRole("tab", { name: "Files" }).first().click();
  const panel = page.locator(".files-panel").first();
  await panel.getByRole("slider").waitFor();
  const times = [];
  for (let move = 1; move <= MOVES; move++) {
    times.push(await panel.evaluate(timeChange, { share: move / (MOVES + 1) }));
    times.push(await panel.evaluate(timeChange, {}));
    await panel.getByRole("button", { name: "Undo" }).click();
  }
  return times;
}

/**
 * Runs in the page. It cuts the file at a share of its size, or else flips the first byte shown.
 * @param {HTMLElement} panel
 * @param {{ share?: number }} change
 */
async function timeChange(panel, { share }) {
  const sentence = /** @type {HTMLElement} */ (panel.querySelector("[role=status]"));
  const slider = /** @type {HTMLInputElement} */ (panel.querySelector("input"));
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  while (sentence.ariaBusy === "true") await painted();

  const answered = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (sentence.ariaBusy === "false") resolve(observer.disconnect());
    });
    observer.observe(sentence, { attributes: true, characterData: true, subtree: true });
  });
  const start = performance.now();
  if (share === undefined) {
    /** @type {HTMLElement} */ (panel.querySelector("[role=listbox] > *")).click();
  } else {
    slider.valueAsNumber = Math.round(share * Number(slider.max));
    slider.dispatchEvent(new Event("input"));
  }
  await answered;
  await painted();
  return performance.now() - start;
}
