// Servers stall or send the wrong thing, and workers die: the page reports the cause, and Run works
// once it is gone. embed-faults.spec.js and the hosting matrix cover the other faults.

import { gzipSync } from "node:zlib";

import { expect } from "@playwright/test";

import { DEMOS, demoOn, identical, open, saveData, test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { policyWith } from "../support/policy.js";
import {
  begunWith, broken, empty, gate, html, missing, patient, silent, typed, under,
} from "../support/server.js";
import { isExhaustive } from "../support/tier.js";

const WASM = /\.wasm$/;
const WORKER = /\/worker\.[^/]*\.js$/;
/** It also limits the loads that must succeed, which can pause for seconds on a busy machine. */
const STALL_MS = 5000;

// Nothing loads before the click, so the click is what meets the fault.
test.beforeEach(({ page }) => saveData(page));

async function start(given, lang = "en") {
  const demo = await open(given, lang, "recovery");
  await demo.run.click();
  return demo;
}

async function expectRecovery(site, demo, lang = "en") {
  site.mend();
  await demo.run.click();
  await expect(demo.status).toHaveText(identical(lang));
  await expect(demo.alert).toBeHidden();
}

const withHeader = (name, value) => (answer) =>
  ({ ...answer, headers: { ...answer.headers, [name]: value } });
const halfway = (how) => (answer) => ({ ...answer, [how]: answer.body.length >> 1 });

for (const [name, file, fault, errors] of [
  // A browser discards what has arrived if the break comes before the first read.
  ["the connection breaks half-way", WASM, halfway("breaksAt"), ["cut-short", "network"]],
  ["a wrong response may be cached", WASM,
    (answer) => withHeader("cache-control", "max-age=31536000, immutable")(html(answer)),
    ["blocked-html"]],
  ["the module is declared as gzip and is not", WASM, withHeader("content-encoding", "gzip"),
    ["network", "not-wasm"]],
  ["the module never comes", WASM, silent, ["stalled"]],
  ["half of the module comes", WASM, halfway("stallsAt"), ["stalled"]],
  ["the worker dies of its first message @ci", WORKER,
    begunWith("onmessage = () => globalThis.close();"), ["worker-died"]],
]) {
  test(name, async ({ page, site }) => {
    if (errors.includes("stalled")) site.spoil(DEMOS, patient(STALL_MS));
    site.spoil(file, fault);
    const demo = await start({ page, site }, "th");
    await expect(demo.alert).toHaveText(
      new RegExp(errors.map((key) => pattern("th", `error.${key}`).source).join("|")));
    await expect(demo.status).toHaveText(text("th", "run.failed"));
    await expect(demo.run).toBeFocused();
    await expectRecovery(site, demo, "th");
  });
}

test("there is no connection", async ({ page, site }) => {
  await page.route(WASM, (route) => route.abort("connectionreset"));
  const demo = await start({ page, site });
  await expect(demo.alert).toHaveText(pattern("en", "error.network"));
  await page.unroute(WASM);
  await expectRecovery(site, demo);
});

for (const [name, fault] of Object.entries({
  "has a charset in its type": typed("application/wasm; charset=utf-8"),
  "is gzipped by the host": (answer) => withHeader("content-encoding", "gzip")(
    { ...answer, body: gzipSync(answer.body, { level: 1 }) }),
  "takes longer than the stall timeout": (answer) => ({ ...answer, dripMs: 0.35 * STALL_MS }),
})) {
  test(`the module ${name}, and runs`, async ({ page, site }) => {
    site.spoil(DEMOS, patient(STALL_MS));
    site.spoil(WASM, fault);
    await expect((await start({ page, site })).status).toHaveText(identical("en"));
    expect(site.requests.filter((path) => WASM.test(path))).toHaveLength(1);
  });
}

for (const [name, fault, error] of [
  ["missing", missing, "missing"],
  ["empty", empty, "empty"],
  ["HTML with a script's type", (answer) => typed("text/javascript")(html(answer)), "html"],
  ["a server error", broken, "http"],
  ["of the wrong type", typed("text/plain"), "worker-type"],
  ["stalled", silent, "stalled"],
]) {
  test(`the worker's script is ${name}: the main thread runs the engine`,
    async ({ page, site, browserName }) => {
      if (error === "stalled") site.spoil(DEMOS, patient(STALL_MS));
      site.spoil(WORKER, fault);
      const demo = await start({ page, site });
      await expect(demo.status).toHaveText(identical("en"));
      await expect(demo.alert).toHaveText(pattern("en", `error.${error}`));
      await expect(demo.alert).toHaveText(pattern("en", "error.main-thread"));
      if (error !== "missing" && !isExhaustive) return; // each recovery loads the engine again
      await expectRecovery(site, demo);
      // Firefox's driver still lists a worker that was terminated before its script came.
      if (error === "stalled" && browserName === "firefox") return;
      await expect.poll(() => page.workers()).toHaveLength(1);
    });
}

test("a worker's script of the wrong type runs from a blob", async ({ page, site }) => {
  site.spoil(WORKER, typed("text/plain"));
  site.spoil(DEMOS, under(policyWith("worker-src", ["'self'", "blob:"])));
  const demo = await start({ page, site });
  await expect(demo.status).toHaveText(identical("en"));
  await expect(demo.alert).toBeHidden();
  expect(page.workers()[0]?.url()).toMatch(/^blob:/);
});

const mortal = begunWith('new BroadcastChannel("end").onmessage = () => globalThis.close();');
const endWorkers = (page) => page.evaluate(() => new BroadcastChannel("end").postMessage("now"));

test("the worker dies during a run", async ({ page, site }) => {
  site.spoil(WASM, gate().hold);
  site.spoil(WORKER, mortal);
  const demo = await start({ page, site });
  await expect.poll(() => site.requests.some((path) => WASM.test(path))).toBe(true);
  await endWorkers(page);
  await expect(demo.alert).toHaveText(text("en", "error.worker-died"));
  await expectRecovery(site, demo);
});

test("a worker that dies between two runs is replaced silently", async ({ page, site }) => {
  site.spoil(WORKER, mortal);
  await expect((await start({ page, site })).status).toHaveText(identical("en"));
  const closed = new Promise((resolve) => page.workers()[0].once("close", resolve));
  await endWorkers(page);
  await closed;
  await expectRecovery(site, demoOn(page, "en", "dedup"));
});

test("a page whose script is missing says so, and its output can be read",
  async ({ page, site }) => {
    const notice = page.getByText(text("en", "page.notLoaded"));
    site.spoil(/\/page\.[^/]*\.js$/, missing);
    const demo = await open({ page, site }, "en", "recovery");
    await expect(notice).toBeVisible();
    await expect(demo.element.locator("pre").first()).toBeVisible();
    await expect(page.getByRole("button")).toHaveCount(0);
    site.mend();
    await page.reload();
    await expect(demo.run).toBeVisible();
    await expect(notice).toBeHidden();
  });
