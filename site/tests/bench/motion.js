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

/** @typedef {{ ms: number, changesStage: boolean }} Frame */

/**
 * Runs in the page, until the story pauses or the time is up. The time is not up before the stage
 * has changed, since a short watch on a busy machine might see only a pause for reading.
 * @type {(pause: Element, limitMs: number) => Promise<Frame[]>}
 */
async function watchFrames(pause, limitMs) {
  const root = /** @type {ShadowRoot} */ (pause.getRootNode());
  let changesStage = false;
  const observer = new MutationObserver(() => {
    changesStage = true;
  });
  observer.observe(/** @type {Element} */ (root.querySelector(".player-stage")),
    { subtree: true, childList: true, attributes: true, characterData: true });

  const frames = [];
  const start = await new Promise(requestAnimationFrame);
  let now = start;
  let hasMoved = false;
  while (pause.textContent === "Pause" && (now - start <= limitMs || !hasMoved)) {
    // The player asked for this frame first, so it has drawn by now.
    const hasDrawn = changesStage;
    hasMoved ||= hasDrawn;
    changesStage = false;
    const next = await new Promise(requestAnimationFrame);
    frames.push({ ms: next - now, changesStage: hasDrawn });
    now = next;
  }
  return frames;
}

/** @param {Frame[]} frames */
function percentLate(frames) {
  const due = Math.round(frames.reduce((sum, { ms }) => sum + ms, 0) / FRAME_MS);
  return 100 * (1 - frames.length / due);
}

/**
 * A chapter offers Play only once there is something to replay.
 * @param {Locator} element
 */
async function rewindAfterRun(element) {
  await buttonOf(element, "Run").click();
  await element.locator("[part=status][data-state=same]").waitFor();
  for (const key of ["End", "Home"]) await element.getByRole("slider").press(key);
}

/**
 * Plays a story with the CPU slowed four times. Returns the percentage of the display's frames
 * that were missed: of all, and without the pauses for reading, in which the stage stands still.
 * @param {Locator} element
 * @param {string} name of the button that plays
 * @param {number} ms the longest to watch
 */
export async function lateFrames(element, name, ms) {
  await scrollTo(element);
  if (name === "Play") await rewindAfterRun(element);
  const session = await element.page().context().newCDPSession(element.page());
  await session.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await buttonOf(element, name).click();
  const frames = await buttonOf(element, "Pause").evaluate(watchFrames, ms);
  const moving = frames.filter(({ changesStage }) => changesStage);
  return { all: percentLate(frames), moving: percentLate(moving) };
}
