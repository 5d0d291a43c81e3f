// What a page downloads by itself, apart from the engine.

import { gzipSync } from "node:zlib";

/** @import { Browser, Response } from "@playwright/test" */

/** The wasm module, its worker and its client. */
const ENGINE = /\.wasm|\/(worker|client|part-client)\.\w+\.js/;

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
  await page.goto(url, { waitUntil: "networkidle" });

  /** @type {Map<string, number>} */
  const sizes = new Map();
  for (const address of new Set(responses.map((response) => response.url()))) {
    const body = await (await fetch(address)).arrayBuffer();
    sizes.set(address, Math.min(body.byteLength, gzipSync(body, { level: 9 }).length));
  }
  await page.close();
  return sizes;
}
