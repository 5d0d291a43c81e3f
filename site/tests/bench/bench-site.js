// Measures a learner's waits in Chromium. Prints the rows as JSON for scripts/bench.

import { chromium } from "@playwright/test";

import { chromium as settings } from "../../playwright.config.js";
import { serve } from "../support/server.js";
import { auditTimes } from "./audit.js";
import { addHello } from "./hello.js";
import { phoneHeights, wordCounts } from "./lengths.js";
import { framesOnTime, pressTimes } from "./motion.js";
import { scrollTo, timeClick, withColdPage } from "./probes.js";
import { faultTimes, runningFrames } from "./running.js";
import { firstPress, slowProxy } from "./slow-network.js";

/**
 * As in scripts/bench/results.go.
 * @typedef {{ what: string, unit: string, values: number[], target?: number,
 *   baselines?: { name: string, values: number[], target: number }[] }} Row
 */

const ROUNDS = 15;
const SLOW_ROUNDS = 3;
const WATCH_MS = 10_000;

const site = await serve({ packed: true });
addHello(site);
const browser = await chromium.launch(settings.launchOptions);

/**
 * @template T
 * @param {number} count
 * @param {() => Promise<T>} measure
 */
async function repeat(count, measure) {
  const figures = [];
  while (figures.length < count) figures.push(await measure());
  return figures;
}

/** @returns {Promise<Row[]>} */
async function slowNetwork() {
  const origin = await serve({ packed: false });
  const proxy = await slowProxy(origin.url);
  const rounds = await repeat(SLOW_ROUNDS, () => firstPress(browser, proxy.url));
  proxy.close();
  await origin.close();
  return [
    { what: "slow network: the first step plays", unit: "ms", target: 3000,
      values: rounds.map(({ moves }) => moves) },
    { what: "slow network: the engine is ready", unit: "ms", target: 12_000,
      values: rounds.map(({ ready }) => ready) },
  ];
}

/** @returns {Promise<Row>} */
async function firstRun() {
  const rounds = await repeat(ROUNDS, async () => ({
    hello: await withColdPage(browser, `${site.url}hello/fmt.html`,
      (page) => timeClick(page.locator("button"))),
    demo: await withColdPage(browser, `${site.url}en/03-produce.html`, async (page) => {
      const run = page.locator("klog-demo [part=run]").first();
      await scrollTo(run);
      return timeClick(run);
    }),
  }));
  return { what: "the first Run in chapter 3", unit: "ms", values: rounds.map(({ demo }) => demo),
    baselines: [{ name: "hello-world", values: rounds.map(({ hello }) => hello), target: 1 }] };
}

/** @returns {Promise<Row>} */
async function press() {
  const values = await withColdPage(browser, `${site.url}en/playground.html`,
    (page) => pressTimes(page, 200, ROUNDS));
  return { what: "from Send to its first frame, after 200 lines", unit: "ms", values, target: 100 };
}

/**
 * @param {string} button
 * @returns {Promise<Row>}
 */
async function lateFrames(button) {
  const onTime = await repeat(SLOW_ROUNDS, () =>
    withColdPage(browser, `${site.url}en/08-replication.html`,
      (page) => framesOnTime(page.locator("#playground-kill-leader"), button, WATCH_MS)));
  return { what: `late frames after ${button}`, unit: "%", target: 5,
    values: onTime.map((part) => 100 * (1 - part)) };
}

/** @returns {Promise<Row[]>} */
async function running() {
  const url = `${site.url}en/playground.html`;
  const onTime = await repeat(SLOW_ROUNDS, () =>
    withColdPage(browser, url, (page) => runningFrames(page, WATCH_MS)));
  const rows = [{ what: "late frames while a cluster runs", unit: "%", target: 5,
    values: onTime.map((part) => 100 * (1 - part)) }];
  for (const minutes of [1, 10]) {
    rows.push({ what: `from a fault to its picture, after ${minutes} min`, unit: "ms", target: 100,
      values: await withColdPage(browser, url, (page) => faultTimes(page, minutes, ROUNDS)) });
  }
  return rows;
}

/** @returns {Promise<Row[]>} */
async function audit() {
  const rounds = await repeat(SLOW_ROUNDS,
    () => withColdPage(browser, `${site.url}en/check.html`, auditTimes));
  return [
    { what: "an audit, one fault", unit: "ms", target: 2000, values: rounds.map(({ one }) => one) },
    { what: "an audit, two faults", unit: "ms", target: 30_000,
      values: rounds.map(({ two }) => two) },
  ];
}

/** @returns {Promise<Row[]>} */
async function lengths() {
  return [
    { what: "the longest Thai lesson at 390 px", unit: "px", target: 30_000,
      values: [Math.max(...await phoneHeights(browser, site.url))] },
    { what: "the most English prose before an exercise", unit: "words", target: 1500,
      values: [Math.max(...await wordCounts(browser, site.url))] },
  ];
}

const rows = [...await slowNetwork(), await firstRun(), await press(), await lateFrames("Play"),
  await lateFrames("Run"), ...await running(), ...await audit(), ...await lengths()];
await browser.close();
await site.close();
console.log(JSON.stringify(rows));
