// Measurements of the player: how soon a press moves, and how smoothly.

import { scrollTo } from "./probes.js";

/** @import { Locator, Page } from "@playwright/test" */

const FRAME_MS = 1000 / 60;
/** Sends of different outcomes, which the player cannot fold into one. */
const LINES = ["send tea", "send rice --drop ack", "resend", "send soup", "wait 1s"];

/** @type {(element: Locator, name: string) => Locator} */
const buttonOf = (element, name) => element.getByRole("button", { name, exact: true });

/**
 * Presses a button, and times it until the frame in which the longer story begins to play has
 * been painted.
 * @param {Locator} button
 * @returns {Promise<number>}
 */
function timePress(button) {
  return button.evaluate((target) => new Promise((resolve) => {
    const root = /** @type {ShadowRoot} */ (target.getRootNode());
    const scrubber = /** @type {Element} */ (root.querySelector(".scrubber input"));
    const start = performance.now();
    new MutationObserver((_, observer) => {
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start)));
    }).observe(scrubber, { attributeFilter: ["max"] });
    /** @type {HTMLElement} */ (target).click();
  }));
}

/**
 * Times presses of Send on the playground page, each after a script of the given length.
 * @param {Page} page
 * @param {number} lines
 * @param {number} count
 */
export async function pressTimes(page, lines, count) {
  const playground = page.locator("klog-playground");
  await scrollTo(playground);
  const script = Array.from({ length: lines }, (_, i) => LINES[i % LINES.length]).join("\n");
  const times = [];
  while (times.length < count) {
    await playground.getByRole("textbox", { name: "Script", exact: true }).fill(script);
    await page.waitForFunction((steps) => Reflect.get(
      document.querySelector("klog-playground") ?? {}, "result")?.steps.length === steps, lines);
    await page.waitForTimeout(200);
    times.push(await timePress(buttonOf(playground, "Send")));
  }
  return times;
}

/**
 * Plays a story with the CPU slowed four times, and returns the part of the display's frames that
 * got a new picture.
 * @param {Locator} element
 * @param {string} name of the button that plays
 * @param {number} ms the longest to watch
 */
export async function framesOnTime(element, name, ms) {
  await scrollTo(element);
  const session = await element.page().context().newCDPSession(element.page());
  await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await buttonOf(element, name).click();
  /** @type {number[]} */
  const times = await buttonOf(element, "Pause").evaluate((pause, limit) => new Promise((done) => {
    /** @type {number[]} */
    const frames = [];
    requestAnimationFrame(function frame(now) {
      frames.push(now);
      if (pause.textContent !== "Pause" || now - (frames[0] ?? 0) > limit) done(frames);
      else requestAnimationFrame(frame);
    });
  }), ms);
  const due = Math.round(((times.at(-1) ?? 0) - (times[0] ?? 0)) / FRAME_MS);
  return (times.length - 1) / due;
}
