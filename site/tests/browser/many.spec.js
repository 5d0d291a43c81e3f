// A page that is kept open and used for long: runs leave nothing behind. unit/memory.test.js
// checks the engine's own memory.

import { expect } from "@playwright/test";

import { DEMO_NAMES, demoOn, identical, open, test } from "../support/fixture.js";
import { isExhaustive } from "../support/tier.js";

/** @import { Page } from "@playwright/test" */
/** @import { DEMO_NAMES, Name } from "../support/fixture.js" */

/** The page is measured after WARM runs, and again after RUNS. */
const [WARM, RUNS] = isExhaustive ? [60, 150] : [6, 24];

/**
 * What the page holds, once what nobody needs is gone. Chromium alone tells.
 * @param {Page} page
 * @param {string} browserName
 */
async function held(page, browserName) {
  await expect.poll(() => page.workers()).toHaveLength(1);
  // What a stage has drawn depends on how far it has played.
  for (const timeline of await page.locator("klog-demo").getByRole("slider").all()) {
    await timeline.press("End");
  }
  if (browserName !== "chromium") return { bytes: 0, nodes: 0, listeners: 0 };
  const session = await page.context().newCDPSession(page);
  await session.send("HeapProfiler.collectGarbage");
  const { usedSize } = await session.send("Runtime.getHeapUsage");
  const counters = await session.send("Memory.getDOMCounters");
  await session.detach();
  return { bytes: usedSize, nodes: counters.nodes, listeners: counters.jsEventListeners };
}

test(`${RUNS} runs in one page: one worker, memory stays what it was`,
  async ({ page, site, browserName }) => {
    test.slow();
    await open({ page, site }, "en", "produce");
    const names = /** @type {Name[]} */ (DEMO_NAMES);
    let warm = { bytes: NaN, nodes: NaN, listeners: NaN };
    for (let i = 1; i <= RUNS; i++) {
      const name = names[i % names.length] ?? "produce";
      const { words } = await demoOn(page, "en", name).element.evaluate((demo) => demo.run());
      expect(words).toMatch(identical("en", name));
      if (i === WARM) warm = await held(page, browserName);
    }
    const last = await held(page, browserName);
    expect(last.nodes).toBeLessThanOrEqual(warm.nodes * 1.1);
    expect(last.listeners).toBeLessThanOrEqual(warm.listeners * 1.1);
    expect(last.bytes).toBeLessThanOrEqual(warm.bytes * 1.2);
    expect(site.requests.filter((path) => path.endsWith(".wasm"))).toHaveLength(1);
  });
