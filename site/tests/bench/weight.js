// What a page downloads by itself, apart from the engine.

import { gzipSync } from "node:zlib";

/** @import { Browser, Response } from "@playwright/test" */

/** The wasm module, its worker and its client. */
const ENGINE = /\.wasm|\/(worker|client|part-client|part-engine)\.\w+\.js/;
const QUIET_MS = 1000;

/**
 * Opens a page on a desktop, and presses nothing. Returns the gzip bytes of each file that it
 * fetches: its HTML, styles and scripts, and the parts and recordings that it asks for.
 * @param {Browser} browser
 * @param {string} url
 */
export async function unaskedBytes(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.route(ENGINE, (route) => route.abort());
  /** @type {Response[]} */
  const responses = [];
  page.on("response", (response) => responses.push(response));
  await page.goto(url);
  // One download may lead to another, and a busy machine is slow to ask for it.
  for (let count = 0; count < responses.length;) {
    count = responses.length;
    await page.evaluate(() => new Promise((resolve) => window.requestIdleCallback(resolve)));
    await page.waitForTimeout(QUIET_MS);
  }

  /** @type {Map<string, number>} */
  const sizes = new Map();
  for (const address of new Set(responses.map((response) => response.url()))) {
    const body = await (await fetch(address)).arrayBuffer();
    sizes.set(address, Math.min(body.byteLength, gzipSync(body, { level: 9 }).length));
  }
  await page.close();
  return sizes;
}
