// klog.mjs as an author uses it: in a page of their own, from a module, under their policy.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { author, test } from "../support/fixture.js";
import { examples } from "../support/scenarios.js";

const dumps = JSON.parse(readFileSync(new URL("../fixtures/dumps.json", import.meta.url), "utf8"));

test("the module runs a demo, plays scenarios and inspects files @ci", async ({ page, site }) => {
  await test.step("it finds its worker and its wasm module beside itself", async () => {
    await page.goto(author(site, `
      const names = () => Object.getOwnPropertyNames(globalThis)
        .filter((name) => !name.startsWith("__pw")); // the test driver's own
      const before = names().length;
      const sizes = [];
      const onProgress = ({ loaded, total }) => sizes.push(loaded / total);
      const klog = await loadKlog({ onProgress });
      const { golden, bytes } = await klog.dedupDemo({ pid: 1000n, seq: "7..9", resend: true });
      const added = names().length - before;
      window.klog = klog;
      say(klog.rung, golden, bytes.length, added, sizes.at(-1));`));
    await expect(page.getByRole("status")).toHaveText("url true 6263 0 1");
    await expect.poll(() => page.workers()).toHaveLength(1);
  });

  await test.step("play() prints the golden output of every example scenario", async () => {
    expect(examples).not.toHaveLength(0);
    for (const { file, script, lang, golden } of examples) {
      const result = await page.evaluate(async (example) => {
        const { ok, bytes } = await window.klog.play(example.script, { lang: example.lang });
        return { ok, bytes: bytes.join() };
      }, { script, lang });
      expect(result, `${file} in ${lang}`).toEqual({ ok: true, bytes: golden.join() });
    }
  });

  await test.step("inspect() takes a file that is torn, or no segment at all", async () => {
    const { hex } = dumps.find(({ story }) => story === "Kafka's own");
    const reports = await page.evaluate(async (segment) => {
      const bytes = Uint8Array.from(segment);
      const all = [];
      for (const parts of [[bytes.subarray(0, 100)], ["<!doctype html>"], []]) {
        const file = new Blob(parts);
        const { faults, exit, items } = await window.klog.inspect(await file.arrayBuffer());
        all.push({ faults, exit, items: items.length });
      }
      await window.klog.inspect(new Blob([bytes]))
        .catch(({ code, field }) => all.push({ code, field }));
      return all;
    }, [...Buffer.from(hex, "hex")]);
    expect(reports).toEqual([
      { faults: 1, exit: 1, items: 4 },
      { faults: 1, exit: 1, items: 3 },
      { faults: 0, exit: 0, items: 2 },
      { code: "usage", field: "bytes" },
    ]);
  });
});

test("aborting ends the worker, and the next call starts another without a fetch",
  async ({ page, site }) => {
    await page.goto(author(site, `
      const klog = await loadKlog();
      const controller = new AbortController();
      const call = klog.produceDemo({}, { signal: controller.signal });
      setTimeout(() => controller.abort(), 0);
      const error = await call.catch((thrown) => thrown);
      const next = await klog.recoveryDemo();
      say(error.name, next.golden);`));
    await expect(page.getByRole("status")).toHaveText("AbortError true");
    await expect.poll(() => page.workers()).toHaveLength(1);
    expect(site.requests.filter((path) => path.endsWith(".wasm"))).toHaveLength(1);
  });

test("errors cross the worker's border with name, code and field", async ({ page, site }) => {
  await page.goto(author(site, `
    const klog = await loadKlog();
    const errors = [];
    for (const options of [{ acks: 1.5 }, { acks: () => 1 }, { batches: 65 }, { foo: 1 }]) {
      await klog.produceDemo(options).catch((e) => errors.push(e.name, e.code, e.field));
    }
    say(...errors);`));
  await expect(page.getByRole("status")).toHaveText([
    "KlogError invalid-option acks", "KlogError invalid-option acks",
    "KlogError invalid-option batches", "KlogError invalid-option foo"].join(" "));
});

test("worker: false runs in the page itself", async ({ page, site }) => {
  await page.goto(author(site, `
    const klog = await loadKlog({ worker: false });
    say(klog.rung, (await klog.produceDemo({ truncateTail: true })).golden);`));
  await expect(page.getByRole("status")).toHaveText("main true");
  await expect.poll(() => page.workers()).toHaveLength(0);
});

test("a call that takes too long is ended, and says so", async ({ page, site }) => {
  await page.goto(author(site, `
    const klog = await loadKlog();
    const error = await klog.experiment("every-cut", {}, { timeoutMs: 1 })
      .catch((thrown) => thrown);
    say(error.code, (await klog.recoveryDemo()).golden);`));
  await expect(page.getByRole("status")).toHaveText("timeout true");
});
