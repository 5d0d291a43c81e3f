// <klog-demo> in an author's page: its attributes, properties, methods, events and parts.

import { expect } from "@playwright/test";

import { FALLBACK, elementOn, fileOf, hear, put, tag, test, watch } from "../support/element.js";
import { strict } from "../support/element-rows.js";
import { DEMO_NAMES, identical } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { gate } from "../support/server.js";

/** @import { DEMO_NAMES, Name } from "../support/fixture.js" */

const names = /** @type {Name[]} */ (DEMO_NAMES);

/** @param {string[]} paths */
const wasmFiles = (paths) => paths.filter((path) => path.endsWith(".wasm"));

const lang = "th";

test("demos run on one engine, and leave their page as it was @ci @firefox", async ({
  page, site, write,
}) => {
  const seen = await watch(page, site.url);
  const heard = await hear(page);
  await page.addInitScript(() => {
    Object.defineProperty(document, "atFirst", { value: Object.getOwnPropertyNames(globalThis) });
  });
  const tags = names.map((name) => tag(`demo="${name}" lang="${lang}"`)).join("");
  await write({ lang, tags: tags + tag('demo="recovery" lang="en"') });

  await test.step("all three are identical, and the author's text stays until then", async () => {
    for (const [at, name] of names.entries()) {
      const { host, run, stop, status, alert } = elementOn(page, at, lang);
      await expect(host.getByText(FALLBACK)).toBeVisible();
      await expect(stop).toBeHidden();
      await run.click();
      await expect(status).toHaveText(identical(lang, name));
      await expect(host.getByText(FALLBACK)).toBeHidden();
      await expect(run).toBeFocused();
      await expect(alert).toBeHidden();
      await expect(host).toContainText("== ");
    }
  });

  await test.step("events, methods and properties: an author runs, waits and reads", async () => {
    const { host, read } = elementOn(page, names.length);
    expect(await read("state")).toBe("idle");
    expect(await read("result")).toBe(null);
    const ran = await host.evaluate(async (own) => {
      const run = own.run();
      const states = [own.state];
      await run;
      const { golden, bytes } = own.result;
      return { states: [...states, own.state], golden, length: bytes.length };
    });
    expect(ran).toMatchObject({ golden: true, length: 1505 });
    expect(ran.states[0]).toMatch(/^(loading|running)$/);
    expect(ran.states[1]).toBe("same");
    const runs = names.length + 1; // one for each element
    expect(await heard("ready")).toHaveLength(runs);
    expect(await heard("run")).toHaveLength(runs);
    expect(await heard("result")).toMatchObject(Array(runs).fill({ golden: true, state: "same" }));
    expect(await heard("error")).toEqual([]);
    const progress = await heard("progress");
    const { total } = progress[0] ?? {};
    expect(progress.at(-1)).toMatchObject({ loaded: total, total });
    for (const [i, { loaded }] of progress.entries()) {
      expect(loaded).toBeGreaterThanOrEqual(progress[i - 1]?.loaded ?? 1);
    }
    await host.evaluate((element) => element.reset());
    expect(await read("result")).toBe(null);
    expect(await read("state")).toBe("idle");
  });

  await test.step("nothing is left on the global object, in the page or in storage", async () => {
    const added = await page.evaluate(() => {
      const first = new Set(Reflect.get(document, "atFirst"));
      return Object.getOwnPropertyNames(globalThis).filter((name) => !first.has(name)
        && !name.startsWith("__pw")); // the test driver's own
    });
    expect(added).toEqual([]);
    expect(await page.locator("head > *, body > script").evaluateAll((all) =>
      all.map((each) => each.outerHTML).filter((each) => !/meta|title|klog-demo\.js/.test(each))))
      .toEqual([]); // what it needed for a while is gone
    const stored = await page.evaluate(async () => [
      ...Object.keys(localStorage), ...Object.keys(window.sessionStorage),
      ...await caches.keys(), ...await navigator.serviceWorker.getRegistrations(),
    ]);
    expect(stored).toEqual([]);
  });

  expect(wasmFiles(site.requests)).toHaveLength(1);
  await expect.poll(() => page.workers()).toHaveLength(1);
  expect(seen).toEqual([]);
});

test("an author's listeners, attributes, styles and copies take effect @ci", async ({
  page, site, write,
}) => {
  const seen = await watch(page, site.url);
  const heard = await hear(page);
  const style = put(site, "lesson/own.css", `
    klog-demo { --klog-ink: #010203; display: block; outline: 0 solid; }
    klog-demo::part(run) { color: rgb(4, 5, 6); }
    klog-demo::part(output) { border-top: 7px solid rgb(7, 8, 9); }
    klog-demo:state(same) { outline: 3px solid rgb(10, 11, 12); }`);
  const pid = "9223372036854775806";
  const tagOfEachStep = [
    tag('demo="dedup" lang="en" seq="0..1"'),
    tag(`demo="dedup" lang="en" pid="${pid}" seq="0..0"`),
    tag('demo="produce"'),
    tag('demo="produce" lang="en" batches="65"'),
    tag('demo="recovery" lang="en"'),
    `<template>${tag('demo="recovery" lang="en"')}</template>
      <div id=copies><div id=box></div></div>`,
  ];
  await write({ head: `<link rel="stylesheet" href="${style}">`, tags: tagOfEachStep.join("") });

  await test.step("cancelling klog-run prevents the run and its downloads", async () => {
    const { host, run, status, read } = elementOn(page);
    await host.evaluate((element) => {
      element.addEventListener("klog-run", (event) => {
        event.preventDefault();
        const { options } = /** @type {CustomEvent} */ (event).detail;
        element.setAttribute("title", `${event.composed} ${event.bubbles} ${options.seq}`);
      }, { once: true });
    });
    await run.click();
    await expect(host).toHaveAttribute("title", "true true 0..1");
    expect(await read("state")).toBe("idle");
    await expect(host.getByText(FALLBACK)).toBeVisible();
    expect(wasmFiles(site.requests)).toEqual([]);
    await run.click();
    await expect(status).toHaveText(pattern("en", "demo.own"));
  });

  await test.step("attributes set the flags, and Reset restores them", async () => {
    const { host, run, reset, flags, status, flag, output } = elementOn(page, 1);
    await run.click();
    await expect(status).toHaveText(pattern("en", "demo.own"));
    await flags.click();
    await expect(output).toContainText(pid);
    await expect(flag("--seq")).toHaveValue("0..0");
    await flag("--seq").fill("7..9");
    await flag("--pid").fill("1000");
    await flag("--pid").press("Enter");
    await expect(status).toHaveText(identical("en", "dedup"));
    await expect(host).toHaveAttribute("seq", "0..0");
    await reset.click();
    await expect(flag("--seq")).toHaveValue("0..0");
    await expect(flag("--pid")).toHaveValue(pid);
    await expect(host.getByText(FALLBACK)).toBeVisible();
  });

  await test.step("a switch is off for False, 0, no and the property that React sets", async () => {
    const { host, set } = elementOn(page, 2);
    const run = () => host.evaluate(async (element) => {
      const { state, text } = await element.run();
      return [element.truncateTail, state, text.includes("O_APPEND")];
    });
    for (const value of ["False", "0", "no"]) {
      await set({ "truncate-tail": value });
      expect(await run(), value).toEqual([false, "own", false]);
    }
    await set({ "truncate-tail": "" });
    expect(await run()).toEqual([true, "same", true]);
    await host.evaluate((element) => { // React 19 drops {false} unless the property exists
      if ("truncate-tail" in element) element["truncate-tail"] = false;
      else element.removeAttribute("truncate-tail");
    });
    expect(await run()).toEqual([false, "own", false]);
  });

  await test.step("the next run takes changed attributes, and reports invalid ones", async () => {
    const { run, status, flag, alert, read, set } = elementOn(page, 3);
    await run.click();
    await expect(status).toHaveText(text("en", "demo.invalid", { flag: "--batches" }));
    await expect(flag("--batches")).toHaveAttribute("aria-invalid", "true");
    await expect(flag("--batches")).toHaveAccessibleDescription(
      pattern("en", "demo.invalid.int", { value: "65", min: 1, max: 64 }));
    expect(await heard("error")).toMatchObject([{ code: "invalid-option", field: "batches" }]);
    await set({ batches: "5" });
    await run.click();
    await expect(status).toHaveText(pattern("en", "demo.own"));
    await set({ batches: null, demo: "recovery" });
    await run.click();
    await expect(status).toHaveText(identical("en", "recovery"));
    await set({ demo: "none", loading: "soon", theme: "blue", lang: "fr", timeout: "-1",
      section: "no-such", base: "http://[" });
    expect(await Promise.all(["demo", "loading", "theme", "timeout", "base"].map(read)))
      .toEqual(["produce", "click", "auto", 30_000, `${site.url}embed/`]);
    await run.click();
    await expect(alert).toHaveText(pattern("en", "run.unknown",
      { name: "demo", value: "none", allowed: "produce, dedup, recovery" }));
    await set({ demo: "recovery" });
    await run.click();
    await expect(alert).toHaveText(pattern("en", "run.unknown",
      { name: "section", value: "no-such", allowed: "torn-tail, restart" }));
  });

  await test.step("an author's style sheet reaches parts, properties and states", async () => {
    const { host, run, status, flags, tab } = elementOn(page, 4);
    await expect(run).toHaveCSS("color", "rgb(4, 5, 6)");
    await expect(host).toHaveCSS("outline-width", "0px");
    await run.click();
    await expect(status).toHaveText(identical("en", "recovery"));
    await expect(host).toHaveCSS("outline-width", "3px");
    await expect(host.locator("[part~=output]").first()).toHaveCSS("border-top-width", "7px");
    await expect(host.locator("[part~=output]").first()).toHaveCSS("color", "rgb(1, 2, 3)");
    await flags.click();
    for (const part of ["controls", "buttons", "run", "stop", "reset", "status", "alert", "flags",
      "fallback", "output", "bytes"]) {
      await expect(host.locator(`[part~=${part}]`), part).toHaveCount(1);
    }
    await tab("watch").click();
    await expect(host.locator("[part~=picture]")).toHaveCount(1);
  });

  await test.step("cloned, adopted or inside a shadow root, it renders once", async () => {
    await page.evaluate(() => {
      const box = document.querySelector("#box");
      const template = document.querySelector("template");
      if (!box || !template) throw new Error("no box");
      const root = box.attachShadow({ mode: "open" });
      root.append(template.content.cloneNode(true));
      const element = document.createElement("klog-demo");
      element.setAttribute("demo", "recovery");
      box.before(element.cloneNode(true));
      document.createElement("div").append(element);
      document.adoptNode(document.implementation.createHTMLDocument().createElement("klog-demo"));
    });
    const copies = page.locator("#copies");
    await expect(copies.locator("klog-demo")).toHaveCount(2);
    for (const at of [0, 1]) {
      const { host, run, status } = elementOn(copies, at);
      await expect(host.getByRole("button", { name: "Run", exact: true })).toHaveCount(1);
      await run.click();
      await expect(status).toHaveText(identical("en", "recovery"));
    }
  });

  expect(seen).toEqual([]);
});

test("an element's life cycle: loading, the upgrade, a move and removal @ci", async ({
  page, site, write,
}) => {
  const heard = await hear(page);

  await test.step("loading decides when to fetch: on a click, nearby, or at once", async () => {
    const far = '<div class="far"></div>';
    const style = put(site, "lesson/far.css", ".far { height: 9000px }");
    const head = `<link rel="stylesheet" href="${style}">`;
    const fetched = () => site.requests.filter((path) => /\.wasm$|klog-views/.test(path)).length;
    await write({ tags: tag('demo="recovery" lang="en"') });
    await page.waitForTimeout(500);
    expect(fetched()).toBe(0);
    await write({ head, tags: far + tag('demo="recovery" lang="en" loading="lazy"') });
    await page.waitForTimeout(500);
    expect(fetched()).toBe(0);
    await page.locator("klog-demo").scrollIntoViewIfNeeded();
    await expect.poll(() => wasmFiles(site.requests)).toHaveLength(1);
    await write({ head, tags: far + tag('demo="recovery" lang="en" loading="eager"') });
    await expect.poll(() => wasmFiles(site.requests)).toHaveLength(2);
    const { run, status, read } = elementOn(page);
    await expect.poll(() => read("state")).toBe("idle"); // loaded, but not run
    await run.click();
    await expect(status).toHaveText(identical("en", "recovery"));
    expect(wasmFiles(site.requests)).toHaveLength(2);
  });

  await test.step("properties and children from before the upgrade are kept", async () => {
    const script = gate();
    site.spoil(/klog-demo\.js$/, script.hold);
    const coming = write({
      tags: `${tag('demo="recovery" lang="en"')}<section id=there></section><p id=here></p>`,
    });
    await page.locator("#here").waitFor({ state: "attached" });
    await page.evaluate((text) => {
      const element = document.createElement("klog-demo");
      Object.assign(element, { demo: "dedup", seq: "0..1", lang: "en", resend: false });
      document.querySelector("#here")?.after(element);
      element.textContent = text;
    }, FALLBACK);
    script.letGo();
    await coming;
    const { host, run, status, flags, flag } = elementOn(page, 1);
    await expect(host.getByText(FALLBACK)).toBeVisible();
    expect(await host.evaluate((element) => Object.keys(element))).toEqual([]);
    await expect(host).toHaveAttribute("seq", "0..1");
    await run.click();
    await expect(status).toHaveText(pattern("en", "demo.own"));
    await flags.click();
    await expect(flag("--seq")).toHaveValue("0..1");
    await expect(flag("--resend")).not.toBeChecked();
  });

  await test.step("a move keeps the result and the run; removal stops the run", async () => {
    const { host, run, status, read } = elementOn(page);
    await run.click();
    await expect(status).toHaveText(identical("en", "recovery"));
    await host.evaluate((element) => document.querySelector("#there")?.append(element));
    await expect(status).toHaveText(identical("en", "recovery"));
    expect(await read("state")).toBe("same");
    await expect(host).toContainText("== Broker restart");

    const program = gate();
    site.spoil(/\.wasm$/, program.hold);
    await page.reload();
    await run.click();
    await expect.poll(() => read("state")).toBe("loading");
    // A move is no end: what was under way goes on.
    await host.evaluate((element) => document.querySelector("#there")?.append(element));
    await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 50)));
    expect(await read("state")).toBe("loading");
    const kept = await host.elementHandle();
    await host.evaluate((element) => element.remove());
    await expect.poll(() => kept?.evaluate((element) => element.state)).toBe("stopped");
    program.letGo();
    await expect.poll(() => page.workers().length).toBe(0);
    expect(await heard("result")).toEqual([]);
  });
});

test("an author chooses the script, the files' origin and the tag's name @ci", async ({
  page, site, other, write,
}) => {
  const seen = await watch(page, site.url, other.url);

  await test.step("two versions on a page: the first stays, and nothing is thrown", async () => {
    other.spoil(/klog-demo\.mjs$/, ({ body, ...answer }) => ({ ...answer,
      body: Buffer.from(body.toString().replaceAll('"recovery"', '"another"')) }));
    const again = '<script defer src="../embed/klog-demo.js"></script>';
    const second = `<script type="module" src="${other.url}embed/klog-demo.mjs"></script>`;
    await write({ tags: tag('demo="recovery" lang="en"').repeat(2) + again + second }, {
      policy: strict("own", { "script-src": `'self' ${other.url} 'wasm-unsafe-eval'` })("") });
    for (const at of [0, 1]) {
      const { run, status } = elementOn(page, at);
      await run.click();
      await expect(status).toHaveText(identical("en", "recovery"));
    }
    expect(other.requests.filter((path) => !path.endsWith("klog-demo.mjs"))).toEqual([]);
    expect(wasmFiles(site.requests)).toHaveLength(1);
  });

  await test.step("base says where the files are, and worker-url where the worker is", async () => {
    site.requests.length = 0;
    const worker = fileOf("klog-worker", ".js");
    await write({ tags: tag(`demo="recovery" lang="en" base="${other.url}embed"
      worker-url="/embed/${worker}"`) }, { policy: strict("own", {
      "connect-src": other.url, "script-src": `'self' ${other.url} 'wasm-unsafe-eval'`,
      "worker-src": "'self'" })("") });
    const { run, status, alert } = elementOn(page);
    await run.click();
    await expect(status).toHaveText(identical("en", "recovery"));
    await expect(alert).toBeHidden();
    expect(page.workers().map((each) => each.url())).toEqual([`${site.url}embed/${worker}`]);
    expect(wasmFiles(site.requests)).toEqual([]);
    expect(wasmFiles(other.requests)).toHaveLength(1);
  });

  await test.step("define() registers the element under another name", async () => {
    put(site, "lesson/own.js", `import { define, KlogDemoElement } from "../embed/klog-demo.mjs";
      define("my-lesson");
      define("my-lesson");
      const element = document.createElement("my-lesson");
      element.demo = "recovery";
      element.lang = "en";
      document.querySelector("main").append(element);
      await element.run();
      document.title = [element instanceof KlogDemoElement, element.state,
        customElements.get("my-lesson") !== customElements.get("klog-demo")].join(" ");`);
    await write({ by: "module", tags: "", head: '<script type="module" src="own.js"></script>' });
    await expect(page).toHaveTitle("true same true");
  });

  expect(seen).toEqual([]);
});

