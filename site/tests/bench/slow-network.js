// The front page on a slow network: when the first guided message moves, and the engine is ready.

import { connect, createServer } from "node:net";

import { scaled } from "./scale.js";

/** @import { AddressInfo, Socket } from "node:net" */
/** @import { Browser } from "@playwright/test" */

const BYTES_PER_MS = scaled(1.6e6, 1e9) / 8 / 1000;
const ROUND_TRIP_MS = scaled(150, 0);
/** A connection gets the line for this many bytes at a time. */
const SLICE = scaled(4096, 1 << 20);

/** @param {number} time on the clock of performance.now */
const until = (time) =>
  new Promise((resolve) => setTimeout(resolve, Math.max(time - performance.now(), 0)));

/**
 * Starts a TCP proxy whose connections share one slow line. It also slows down a worker's requests,
 * which the throttling of a page does not. A new connection costs one more round trip.
 * @param {string} url of the server
 */
export async function slowProxy(url) {
  let freeAt = 0;
  let sentBytes = 0;
  /** @type {Set<Socket>} */
  const sockets = new Set();
  const proxy = createServer(async (client) => {
    const server = connect(Number(new URL(url).port), "127.0.0.1");
    const openAt = performance.now() + ROUND_TRIP_MS;
    for (const socket of [client, server]) sockets.add(socket.on("error", () => {}));
    client.on("data", (data) => void until(Math.max(openAt, performance.now()) + ROUND_TRIP_MS)
      .then(() => server.write(data)));
    try {
      for await (const data of server) {
        for (let pos = 0; pos < data.length && client.writable; pos += SLICE) {
          const slice = data.subarray(pos, pos + SLICE);
          // A timer that fires a little late must not leave the line idle.
          freeAt = Math.max(freeAt, performance.now() - 10) + slice.length / BYTES_PER_MS;
          await until(freeAt);
          client.write(slice);
          sentBytes += slice.length;
        }
      }
    } catch { /* the proxy was closed */ }
    client.end();
  });
  await new Promise((resolve) => proxy.listen(0, "127.0.0.1", () => resolve(null)));
  return {
    url: `http://127.0.0.1:${/** @type {AddressInfo} */ (proxy.address()).port}/`,
    /** Returns all that the line has carried to the browser, with the headers. */
    sentBytes: () => sentBytes,
    close() {
      for (const socket of sockets) socket.destroy();
      proxy.close();
    },
  };
}

/**
 * Opens a page with an empty cache, and presses its first guided step as soon as there is one.
 * Returns the milliseconds from the navigation until the step plays, and until the engine is ready.
 * @param {Browser} browser
 * @param {string} url
 * @returns {Promise<{ moves: number, ready: number }>}
 */
export async function firstPress(browser, url) {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
  const page = await context.newPage();
  await page.goto(url, { waitUntil: "commit" });
  const times = await page.evaluate(async () => {
    const ready = new Promise((resolve, reject) => {
      document.addEventListener("klog-ready", () => resolve(performance.now()));
      document.addEventListener("klog-error", (event) => reject(Reflect.get(event, "detail")));
    });
    const appears = async (/** @type {string} */ selector) => {
      while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
      return /** @type {HTMLElement} */ (document.querySelector(selector));
    };
    (await appears("button.guide-step")).click();
    await appears(".guide-step[data-status=now]");
    await new Promise(requestAnimationFrame);
    return { moves: performance.now(), ready: await ready };
  });
  await context.close();
  return times;
}
