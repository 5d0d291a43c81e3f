// Browser tests of a built site (see tests/support/dist.js). docs/contributing.md has the tiers.

import { existsSync } from "node:fs";

import { defineConfig } from "@playwright/test";

import { isExhaustive, isFull, tier } from "./tests/support/tier.js";

/**
 * What a Chromium started for a test leaves out. The last such list given to it is the one that
 * counts, so what Playwright itself leaves out is in it, as far as it is of this browser.
 */
const LEFT_OUT = [
  // Suggestions below the address bar, two documents for each window: two fifths of the time that
  // a test takes.
  "PreloadTopChromeWebUI", "WebUIOmniboxAimPopup", "WebUIOmniboxPopup",
  // Playwright's.
  "AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync",
  "BlockOriginHeaderModificationOnRedirect", "DestroyProfileOnBrowserClose",
  "DialMediaRouteProvider", "GlobalMediaControls", "HttpsUpgrades", "LensOverlay", "MediaRouter",
  "NetworkTimeServiceQuerying", "OptimizationHints", "PaintHolding",
  "ThirdPartyStoragePartitioning", "Translate",
];

const SHELL = "/usr/bin/chromium-headless-shell";

/** Chromium as every test and bench starts it. */
export const chromium = {
  browserName: /** @type {const} */ ("chromium"),
  launchOptions: {
    executablePath: process.env.CHROME || (existsSync(SHELL) ? SHELL : "/usr/bin/chromium"),
    args: ["--disable-gpu", "--disable-quic", "--disable-background-networking",
      `--disable-features=${LEFT_OUT.join(",")}`],
  },
};

/**
 * V8 optimizes only the hottest wasm functions here. A test's page is gone before the others pay
 * for their compilation. The benchmarks keep V8's default.
 */
const chromiumForTests = { ...chromium, launchOptions: { ...chromium.launchOptions,
  args: [...chromium.launchOptions.args, "--js-flags=--wasm-tiering-budget=500000000"],
} };

/** A Firefox as it is shipped: Playwright speaks WebDriver BiDi to it. */
const firefox = {
  browserName: /** @type {const} */ ("firefox"),
  channel: "moz-firefox",
  launchOptions: {
    executablePath: process.env.FIREFOX || "/usr/bin/firefox-esr",
    // Scrollbars take no room, as on a phone and in Playwright's Chromium.
    firefoxUserPrefs: { "ui.useOverlayScrollbars": 1 },
  },
};

/**
 * What Firefox runs outside `make browsers`. A test takes three times as long there, so it has one
 * of each way to deliver and start the engine, the main widgets, and faults that only it shows.
 */
const IN_FIREFOX = [
  /@firefox/,
  /matrix\.spec.*(saved:|from a disk:|the strict CSP, as a header|without `'wasm|Allow-Origin)/,
  /embed-hosts\.spec.*(another origin, under a strict policy|a disk)/,
];

/** @type {Record<string, RegExp[]>} the full tier has every test */
const IN_CHROMIUM = {
  fast: [/@fast/],
  ci: [/@fast/, /@ci/],
};

const chromiumProject = {
  name: "chromium",
  use: chromiumForTests,
  grep: IN_CHROMIUM[tier] ?? /./,
  grepInvert: isExhaustive ? [] : /@exhaustive/,
};

const firefoxProject = {
  name: "firefox",
  use: firefox,
  grep: isExhaustive ? /./ : IN_FIREFOX,
  testIgnore: /ways\.spec/, // these test nothing in which browsers differ
};

export default defineConfig({
  testDir: "tests/browser",
  fullyParallel: true,
  workers: 2,
  timeout: 180_000, // a busy machine is no fault of the page
  expect: { timeout: 45_000 },
  reporter: [["list"], ["./tests/reporters/playwright.js"]],
  forbidOnly: Boolean(process.env.CI),
  projects: isFull ? [chromiumProject, firefoxProject] : [chromiumProject],
});
