// A guide as a reader finds it: its steps, and the playground that they drive.

import { expect } from "@playwright/test";

import { pattern } from "./messages.js";
import { playgroundOf } from "./playground.js";

/** @import { Page } from "@playwright/test" */

/**
 * @param {Page} page
 * @param {string} id of its playground
 */
export function guideOf(page, id, lang = "en") {
  const list = page.locator(`ol[data-player="${id}"]`);
  const playground = playgroundOf(page.locator(`#${id}`), lang);
  const steps = list.locator("button.guide-step").or(list.getByRole("switch"));
  const statuses = () => list.locator("[data-status]")
    .evaluateAll((all) => all.map(({ dataset }) => dataset.status).join(" "));
  return { ...playground, list, steps,
    /** Plays a step, by the first choice of its guess if that is still open. */
    async play(index) {
      const item = list.locator("> li").nth(index);
      const asks = await item.evaluate((li) =>
        li.matches(":has(> button):has(.guess):not(:has([aria-pressed=true]))"));
      await steps.nth(index).press("Space");
      if (!asks) return;
      // press() does not wait for a hidden button, and the key would go to the step again.
      await item.locator(".guess-choices button").filter({ visible: true }).first().press("Space");
    },
    /** @param {string | RegExp} expected such as "done next later" */
    hasStatuses: (expected) => expect.poll(statuses, { intervals: [20, 50, 100] })
      .toMatch(typeof expected === "string" ? new RegExp(`^${expected}$`) : expected) };
}

/**
 * Called in the page, once a guide's playground has drawn its result: where its controls are, from
 * the top of their box, which may be stuck anywhere in the window.
 * @param {HTMLElement} list
 */
async function places(list) {
  const host = document.getElementById(list.dataset.player);
  do await new Promise(requestAnimationFrame);
  while (["loading", "running"].includes(host.state));
  const from = (origin, controls) => [...controls].filter((each) => each.checkVisibility())
    .map((each) => {
      const [box, { x, y }] = [each.getBoundingClientRect(), origin.getBoundingClientRect()];
      return [box.x - x, box.y - y, box.height].map(Math.round).join(" ");
    });
  const root = host.shadowRoot;
  // On a phone the steps, which grow, stand between these boxes.
  return [[".player-box", ".sentence"], [".lesson-transport", ".transport :is(button, input)"],
    [".transcript", "[part=run]"], ["[part=controls]", "[part=controls] :is(button, input)"]]
    .map(([box, controls]) => from(root.querySelector(box), root.querySelectorAll(controls)));
}

/**
 * Presses every step of every guide in order, without waiting for the animation. Each
 * reproduces its golden output, none fails, and no control of the player moves.
 * @param {Page} page
 */
export async function useGuides(page, lang) {
  const ids = await page.locator("ol.guide")
    .evaluateAll((lists) => lists.map(({ dataset }) => dataset.player));
  for (const id of ids) {
    const { element, list, steps, status, play } = guideOf(page, id, lang);
    await list.scrollIntoViewIfNeeded();
    await element.locator("[part=picture] svg").first().waitFor();
    let before = await list.evaluate(places);
    const { tracks } = JSON.parse(await element.getAttribute("data-guide"));
    for (const i of (await steps.all()).keys()) {
      await play(i);
      const after = await list.evaluate(places);
      // A what-if may have another cast, and so other controls.
      if (i > 0 && tracks.some(({ first }) => first === i)) before = after;
      expect.soft(after, `${id}, step ${i + 1}`).toEqual(before);
      before = after;
      expect(await element.evaluate(({ result }) => result?.errors), id).toEqual([]);
      if (await element.getAttribute("data-scenario")) {
        await expect(status).toHaveText(pattern(lang, "play.same"));
      }
    }
  }
}
