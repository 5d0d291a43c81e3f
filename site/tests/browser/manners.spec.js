// A page adds no globals, and fits a phone whatever the reader types. pages.spec.js checks the
// console and the requests of every page.

import { expect } from "@playwright/test";

import { misfits } from "../support/fit.js";
import { identical, open, test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { begunWith } from "../support/server.js";

test("nothing is put on the global object, of the page or of the worker",
  async ({ page, site }) => {
    await page.addInitScript(() => {
      Object.defineProperty(document, "atFirst", { value: Object.getOwnPropertyNames(globalThis) });
    });
    site.spoil(/worker\.[^/]*\.js$/, begunWith(`{
      const first = new Set(Object.getOwnPropertyNames(globalThis));
      const line = new BroadcastChannel("names");
      line.onmessage = () => line.postMessage(
        Object.getOwnPropertyNames(globalThis).filter((name) => !first.has(name)));
    }`));
    const demo = await open({ page, site }, "en", "produce");
    await demo.run.click();
    await expect(demo.status).toHaveText(identical("en"));
    const added = await page.evaluate(() => {
      const first = new Set(Reflect.get(document, "atFirst"));
      return Object.getOwnPropertyNames(globalThis).filter((name) => !first.has(name)
        && !name.startsWith("__pw")); // the test driver's own
    });
    expect(added).toEqual([]);
    const ofWorker = await page.evaluate(() => new Promise((resolve) => {
      const line = new BroadcastChannel("names");
      line.onmessage = ({ data }) => resolve(data);
      line.postMessage("which?");
    }));
    expect(ofWorker).toEqual([]);
  });

test("at 320 px a long output and a long error fit", async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  const demo = await open({ page, site }, "th", "produce");
  await demo.openFlags();
  for (const [flag, value, status] of [["--batches", "64", "demo.own"],
    ["--acks", "x".repeat(80), "demo.invalid"]]) {
    await demo.flag(flag).fill(value);
    await demo.run.click();
    await expect(demo.status).toHaveText(pattern("th", status));
    expect(await page.evaluate(misfits)).toEqual([]);
  }
});
