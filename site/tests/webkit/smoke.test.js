// Each delivery mode prints the golden bytes in WebKitGTK.

import assert from "node:assert/strict";
import { test } from "node:test";

import { built, host } from "../support/deploy.js";
import { makeDisk } from "../support/disk.js";
import { pageOf } from "../support/element.js";
import { DEMO_NAMES, identical } from "../support/fixture.js";
import { solutionOf } from "../support/level.js";
import { pattern } from "../support/messages.js";
import { PROBE_RESULTS, inlineProbe } from "../support/probe.js";
import { startBrowser } from "./webdriver.js";

test("WebKitGTK", async (t) => {
  const server = await host();
  t.after(server.close);
  server.deploy("/", built().set("lesson/index.html", Buffer.from(pageOf())));
  const disk = makeDisk();
  t.after(disk.remove);
  const browser = await startBrowser(t);

  async function run(url, demo, verdict = identical("en", demo)) {
    const scope = `klog-demo[demo=${demo}]`;
    await browser.goto(url);
    await browser.press(scope, pattern("en", "run.run"));
    await browser.expectStatus(scope, verdict);
  }

  await t.test("Go recovers from panics and resumes goroutines", async () => {
    assert.deepEqual(await browser.evaluate(inlineProbe()), PROBE_RESULTS);
  });
  const demos = `${server.origin}/en/demos.html`;
  for (const demo of DEMO_NAMES) await t.test(`runs ${demo}`, () => run(demos, demo));
  await t.test("runs embedded", () => run(`${server.origin}/lesson/`, "recovery"));
  await t.test("runs a playground", async () => {
    await browser.goto(`${server.origin}/en/playground.html`);
    await browser.press("klog-playground", pattern("en", "cluster.window.steps"));
    await browser.press("klog-playground", pattern("en", "play.send"));
    await browser.expectText("klog-playground", ".sentence p", /^Broker A appends/);
  });
  await t.test("solves a level of the workshop", async () => {
    await browser.goto(`${server.origin}/en/workshop-commit.html`);
    const unindented = solutionOf("commit").replace(/^ +/gm, ""); // the editor indents by itself
    await browser.type("klog-workshop", unindented);
    await browser.press("klog-workshop", pattern("en", "workshop.judge"));
    await browser.expectText("klog-workshop", "[data-verdict] h2", /^We could not break it/);
  });
  await t.test("runs offline", async () => {
    await browser.goto(`${server.origin}/en/`);
    await browser.press("footer", pattern("en", "save.button.none"));
    await browser.expectStatus("footer", /^The course is saved/);
    await server.goDown();
    await run(`${server.origin}/en/07-idem.html`, "dedup", identical("en"));
  });
  await t.test("runs from the zip", () => run(disk.urlOf("en/demos.html"), "produce"));
  await t.test("runs from the single file", () => run(disk.singleURL("#/en/demos.html"), "dedup"));
});
