// node bench-site.js [MEASUREMENT] [--smallest]
// Measures a learner's waits in Chromium, on the site in DIST. Prints the rows as JSON for
// scripts/check/bench or, without an argument, the names of the measurements. With only --smallest
// (see scale.js), it prints the rows of them all by name.

import { chromium } from "@playwright/test";

import { chromium as settings } from "../../playwright.config.js";
import { serve } from "../support/server.js";
import { auditTimes } from "./audit.js";
import { damageTimes } from "./files.js";
import { firstEvidence, incidentPages, replayTimes } from "./incidents.js";
import { lessonHeights, lessons } from "./lengths.js";
import { lateFrames, pressTimes } from "./motion.js";
import { scrollTo, timeClick, withColdPage } from "./probes.js";
import { firstRunOf } from "./quote.js";
import { faultTimes, runningFrames } from "./running.js";
import { allOrFirst, isSmallest, scaled } from "./scale.js";
import { sliderTimes } from "./slider.js";
import { firstPress, slowProxy } from "./slow-network.js";
import { unaskedBytes } from "./weight.js";

/**
 * As in scripts/check/bench/results.go.
 * @typedef {{ what: string, unit: string, values: number[], goal?: number,
 *   goalRatio?: number }} Row
 */

const ROUNDS = scaled(15, 1);
const SLOW_ROUNDS = scaled(3, 1);
const WATCH_MS = scaled(10_000, 1000);

const site = await serve({ packed: true });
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
    { what: "slow network: the first step plays", unit: "ms",
      values: rounds.map(({ moves }) => moves) },
    { what: "slow network: the engine is ready", unit: "ms",
      values: rounds.map(({ ready }) => ready) },
  ];
}

/** @returns {Promise<Row[]>} */
async function firstRun() {
  const values = await repeat(ROUNDS, () =>
    withColdPage(browser, `${site.url}en/03-produce.html`, async (page) => {
      const run = page.locator("klog-demo [part=run]").first();
      await scrollTo(run);
      return timeClick(run);
    }));
  return [{ what: "the first Run in chapter 3", unit: "ms", values }];
}

/** @returns {Promise<Row[]>} */
async function quote() {
  const rounds = await repeat(SLOW_ROUNDS, async () => ({
    quote: await firstRunOf(browser, site, "quote"), demo: await firstRunOf(browser, site, "demo"),
  }));
  return [
    { what: "all that a demo's quote downloads for its first Run, gzip", unit: "kB", goal: 1100,
      values: rounds.map(({ quote }) => quote.kB) },
    { what: "all that `<klog-demo>` downloads for its first Run, gzip", unit: "kB",
      values: rounds.map(({ demo }) => demo.kB) },
    { what: "slow network: from a quote's Run to its verdict", unit: "ms",
      values: rounds.map(({ quote }) => quote.ms) },
    { what: "that wait, as a share of the wait for `<klog-demo>`", unit: "%", goal: 55,
      values: rounds.map(({ demo, quote }) => 100 * quote.ms / demo.ms) },
  ];
}

/** @returns {Promise<Row[]>} */
async function scenarioQuote() {
  const { kB } = await firstRunOf(browser, site, "scenario");
  return [{ what: "all that a scenario's quote downloads for its first Run, gzip", unit: "kB",
    goal: 2300, values: [kB] }];
}

/** @returns {Promise<Row[]>} */
async function press() {
  const values = await withColdPage(browser, `${site.url}en/playground.html`,
    (page) => pressTimes(page, 100, ROUNDS));
  return [{ what: "from Send to its first frame, after 100 lines", unit: "ms",
    values }];
}

/**
 * @param {string} button
 * @returns {Promise<Row[]>}
 */
async function framesAfter(button) {
  const rounds = await repeat(SLOW_ROUNDS, () =>
    withColdPage(browser, `${site.url}en/08-replication.html`,
      (page) => lateFrames(page.locator("#playground-kill-leader"), button, WATCH_MS)));
  return [
    { what: `late frames after ${button}`, unit: "%", values: rounds.map(({ all }) => all) },
    { what: `late frames after ${button}, while the stage changes`, unit: "%",
      values: rounds.map(({ moving }) => moving) },
  ];
}

/** @returns {Promise<Row[]>} */
async function running() {
  const values = await repeat(SLOW_ROUNDS, () => withColdPage(browser,
    `${site.url}en/playground.html`, (page) => runningFrames(page, WATCH_MS)));
  return [{ what: "late frames while a cluster runs", unit: "%", values }];
}

/**
 * @param {number} minutes that the cluster has run
 * @returns {Promise<Row[]>}
 */
async function faults(minutes) {
  const values = await withColdPage(browser, `${site.url}en/playground.html`,
    (page) => faultTimes(page, minutes, ROUNDS));
  return [{ what: `from a fault to its picture, after ${minutes} min`, unit: "ms", values }];
}

/** @returns {Promise<Row[]>} */
async function audit() {
  const rounds = await repeat(SLOW_ROUNDS,
    () => withColdPage(browser, `${site.url}en/check.html`, auditTimes));
  return [
    { what: "an audit, one fault", unit: "ms", values: rounds.map(({ one }) => one) },
    { what: "an audit, two faults", unit: "ms", values: rounds.map(({ two }) => two) },
  ];
}

/** @returns {Promise<Row[]>} */
async function lessonHeight() {
  const onPhone = await lessonHeights(browser, site.url, { width: 390, height: 844 });
  const onLaptop = await lessonHeights(browser, site.url, { width: 1366, height: 768 });
  return [
    { what: "the longest Thai lesson at 390 px", unit: "px", values: [Math.max(...onPhone)] },
    { what: "the longest Thai lesson at 1366 px", unit: "px", values: [Math.max(...onLaptop)] },
  ];
}

/** @returns {Promise<Row[]>} */
async function weight() {
  const chapters = [];
  for (const name of lessons) {
    const sizes = await unaskedBytes(browser, `${site.url}${name}.html`);
    chapters.push({ name, kB: [...sizes.values()].reduce((sum, size) => sum + size) / 1000 });
  }
  const largest = chapters.reduce((a, b) => b.kB > a.kB ? b : a);
  return [
    { what: `the largest chapter (\`${largest.name}.html\`) before the engine, gzip`, unit: "kB",
      goal: 245, values: [largest.kB] },
    { what: "the median chapter", unit: "kB", values: chapters.map(({ kB }) => kB) },
  ];
}

/**
 * @param {string} mode
 * @param {string} chapter whose first slider is in that mode
 * @returns {Promise<Row[]>}
 */
async function slider(mode, chapter) {
  // A move takes one frame or two, and a slider has few values, so one page says too little.
  const rounds = await repeat(ROUNDS,
    () => withColdPage(browser, `${site.url}en/${chapter}.html`, sliderTimes));
  return [{ what: `from a slider to its picture, in ${mode}`, unit: "ms", values: rounds.flat() }];
}

/** @returns {Promise<Row[]>} */
async function files() {
  const values = await withColdPage(browser, `${site.url}en/demos.html`, damageTimes);
  return [{ what: "Files: from a flip or a drag to its sentence", unit: "ms", goal: 50, values }];
}

/** @returns {Promise<Row[]>} */
async function incidentEvidence() {
  const [first] = await incidentPages(site.url);
  const origin = await serve({ packed: false });
  const proxy = await slowProxy(origin.url);
  const rounds = await repeat(SLOW_ROUNDS, () => firstEvidence(browser, proxy.url + first));
  proxy.close();
  await origin.close();
  return [
    { what: "slow network: an incident shows its evidence", unit: "ms",
      values: rounds.map(({ shows }) => shows) },
    { what: "that wait, as a share of the wait for the engine", unit: "%",
      values: rounds.map(({ shows, ready }) => 100 * shows / ready) },
  ];
}

/** @returns {Promise<Row[]>} */
async function incidentReplay() {
  const replays = [];
  for (const file of allOrFirst(await incidentPages(site.url))) {
    const times = await withColdPage(browser, `${site.url}en/${file}`, replayTimes);
    replays.push(...times.map((ms) => ({ file, ms })));
  }
  const slowest = replays.reduce((a, b) => b.ms > a.ms ? b : a);
  return [
    { what: `the slowest replay of an incident (\`${slowest.file}\`)`, unit: "ms",
      values: [slowest.ms] },
    { what: "the median replay", unit: "ms", values: replays.map(({ ms }) => ms) },
  ];
}

/** @type {Record<string, () => Promise<Row[]>>} */
const MEASUREMENTS = {
  weight,
  slowNetwork,
  firstRun,
  quote,
  scenarioQuote,
  press,
  stepSlider: () => slider("step mode", "09-partitions"),
  kafkaSlider: () => slider("Kafka mode", "13-failures"),
  files,
  framesAfterPlay: () => framesAfter("Play"),
  framesAfterRun: () => framesAfter("Run"),
  running,
  earlyFaults: () => faults(1),
  lateFaults: () => faults(scaled(10, 1)),
  audit,
  incidentEvidence,
  incidentReplay,
  lessonHeight,
};

async function measureAll() {
  /** @type {Record<string, Row[]>} */
  const rows = {};
  for (const [name, measure] of Object.entries(MEASUREMENTS)) rows[name] = await measure();
  return rows;
}

const measure = MEASUREMENTS[process.argv[2] ?? ""] ?? (isSmallest && measureAll);
const result = measure ? await measure() : Object.keys(MEASUREMENTS);
await browser.close();
await site.close();
console.log(JSON.stringify(result));
