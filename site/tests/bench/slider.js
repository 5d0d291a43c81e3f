// How long a slider's new picture takes.

/** @import { Page } from "@playwright/test" */

/**
 * Plays the step before the page's first slider, and then moves the slider to each of its values.
 * Each move is timed until its run has been painted.
 * @param {Page} page a chapter
 * @returns {Promise<number[]>} in milliseconds
 */
export async function sliderTimes(page) {
  const list = page.locator("ol.guide:has(.guide-slider)").first();
  const id = await list.getAttribute("data-player") ?? "";
  const input = list.getByRole("slider");
  const lastStep = list.locator("> li:not(.guide-slider)").last();
  await lastStep.locator("button.guide-step, [role=switch]").click();
  const skip = lastStep.locator(".guess-skip");
  if (await skip.count() > 0) await skip.dispatchEvent("click");
  await input.click();
  await page.waitForFunction((player) =>
    Reflect.get(document.getElementById(player) ?? {}, "result")?.script.includes("# slider"), id);

  const count = Number(await input.getAttribute("max")) + 1;
  const start = Number(await input.inputValue());
  const times = [];
  for (let moves = 1; moves <= count; moves++) {
    times.push(await input.evaluate(timeMove, { id, stop: (start + moves) % count }));
  }
  return times;
}

/**
 * Runs in the page.
 * @param {HTMLInputElement} input
 * @param {{ id: string, stop: number }} move
 */
async function timeMove(input, { id, stop }) {
  const result = new Promise((resolve) => {
    document.getElementById(id)?.addEventListener("klog-result", resolve, { once: true });
  });
  const start = performance.now();
  input.value = String(stop);
  input.dispatchEvent(new Event("input"));
  await result;
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return performance.now() - start;
}
