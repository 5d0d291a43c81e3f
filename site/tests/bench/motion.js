// Measurements of the player: how soon a press moves, how smoothly, and whether controls stay put.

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
      if (pause.ariaLabel !== "Pause" || now - (frames[0] ?? 0) > limit) done(frames);
      else requestAnimationFrame(frame);
    });
  }), ms);
  const due = Math.round(((times.at(-1) ?? 0) - (times[0] ?? 0)) / FRAME_MS);
  return (times.length - 1) / due;
}

/**
 * Presses the steps of a page's first guide, or else some of the playground's buttons, and returns
 * the farthest that any control of the page moved, in pixels.
 * @param {Page} page
 * @param {number} width of the window
 */
export async function controlDrift(page, width) {
  await page.setViewportSize({ width, height: 800 });
  const playground = page.locator("klog-playground").first();
  await scrollTo(playground);
  const steps = await page.locator("ol.guide").first().locator("button, input").all();
  const send = buttonOf(playground, "Send");
  const power = playground.getByRole("button", { name: /^(Unplug|Restart) / });
  const buttons = steps.length > 0 ? steps
    : [send, send, power, power, buttonOf(playground, "Back"), buttonOf(playground, "Play"), send];
  // The marks on the stage are buttons too, and move by design.
  const controls = page.locator("main").locator("button, input, select")
    .filter({ visible: true }).and(page.locator(":not(.cell)"));
  let farthest = 0;
  for (const button of buttons) {
    await button.scrollIntoViewIfNeeded();
    await controls.evaluateAll((all) => void Reflect.set(window, "places",
      all.map((control) => [control, control.getBoundingClientRect()])));
    await button.dispatchEvent("click");
    await page.waitForTimeout(1500);
    farthest = Math.max(farthest, await page.evaluate(() => Math.max(0,
      .../** @type {[Element, DOMRect][]} */ (Reflect.get(window, "places"))
        .filter(([control]) => control.checkVisibility())
        .map(([control, { x, y }]) => {
          const now = control.getBoundingClientRect();
          return Math.hypot(now.x - x, now.y - y);
        }))));
  }
  return farthest;
}
