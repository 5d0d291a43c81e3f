// How long a slider's new picture takes.

/** @import { Page } from "@playwright/test" */

/**
 * Opens the page's first slider, which starts the engine, and then moves it to each of its values.
 * Each move is timed until its run has been painted.
 * @param {Page} page a chapter
 * @returns {Promise<number[]>} in milliseconds
 */
export async function sliderTimes(page) {
  const list = page.locator("ol.guide:has(.guide-slider)").first();
  const id = await list.getAttribute("data-player") ?? "";
  const input = list.getByRole("slider");
  await input.scrollIntoViewIfNeeded();
  if (await input.isDisabled()) await list.getByRole("button", { name: "Unlock" }).click();
  else await input.click();
  await page.waitForFunction((player) =>
    Reflect.get(document.getElementById(player) ?? {}, "state") === "own", id);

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
