// The course is saved on request, whole or not at all, and opens and runs without a network.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { expect } from "@playwright/test";

import { PASTE, openAudit } from "../support/audit.js";
import { built, courseOf, savedOf } from "../support/deploy.js";
import { languages, saveData } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import {
  PARTS, SAVED_ONLY, answerQuiz, cacheNames, entryCounts, footOf, isSaved, keptBytes, registrations,
  save, test,
} from "../support/offline.js";
import { pages } from "../support/pages.js";
import { playgroundOf, usePlaygrounds } from "../support/playground.js";
import { gate, html, missing } from "../support/server.js";
import { isExhaustive, isFull } from "../support/tier.js";
import { runDemos } from "../support/use.js";

/** @import { Fault } from "../support/server.js" */

const langs = /** @type {const} */ (["th", "en"]);

const golden = readFileSync(fileURLToPath(
  new URL("../../../engine/demo/golden/recovery.txt", import.meta.url)), "utf8");

const lang = "th";

test("the whole course is saved, and runs without a server @ci", async ({ page, server }) => {
  test.slow();
  const build = built();
  const foot = footOf(page, lang);

  await test.step("the button says the size, the line how it goes, and that it is whole",
    async () => {
      const { bytes, files } = savedOf(build, [lang]);
      const held = gate();
      server.spoil(SAVED_ONLY, held.hold);
      await page.goto(`${server.origin}/${languages[lang].path}`);
      const mb = (bytes / 1e6).toFixed(1);
      await expect(foot.save).toHaveAccessibleDescription(`${mb} MB`);
      await foot.save.click();
      await expect(foot.status("save.progress")).toBeVisible();
      await expect(foot.stop).toBeFocused();
      await expect(foot.status("save.progress", { loaded: "0.0" })).toBeHidden();
      await expect(foot.status("save.progress", { total: mb })).toBeVisible();
      await expect(foot.remove).toBeHidden();
      held.letGo();
      await isSaved(page, lang, build);
      await expect(foot.menu).toBeFocused();
      const asked = new Set(server.requests.map((path) => path.replace(/\/$/, "/index.html")));
      const unsaved = /^\/(sw\.js|assets\/runs\/|assets\/klog\.lzma\.)/;
      expect([...asked].filter((path) => !unsaved.test(path)).sort())
        .toEqual(files.map(([path]) => `/${path}`).sort());
      expect((await entryCounts(page)).sort((a, b) => a - b)).toEqual(
        [2, files.length + 1]);
      expect(await keptBytes(page)).toBe(bytes);
    });

  await test.step("with all parts added, every page and every demo runs without a server",
    async () => {
      for (const part of PARTS.filter((each) => each !== lang)) await foot.add(part).click();
      await isSaved(page, lang, build, PARTS);
      await server.goDown();
      server.requests.length = 0;
      await page.goto(`${server.origin}/en/`);
      await expect(page.locator("h1").first()).toBeVisible();
      await page.goto(`${server.origin}/${languages[lang].path}demos.html`);
      const titleOf = (html) => html.match(/<html lang="\w+"|<title>[^<]*/g);
      const saved = await page.evaluate((paths) => Promise.all(paths.map(async (path) =>
        (await (await fetch(`/${path}`)).text()).slice(0, 2000))), pages.map(({ file }) => file));
      expect(saved.map(titleOf)).toEqual(pages.map(({ html }) => titleOf(html.slice(0, 2000))));
      await runDemos(page, lang);
      await page.goto(`${server.origin}/${languages[lang].path}http.html`);
      expect(await page.evaluate(async () => {
        const { klogFetch } = /** @type {any} */ (globalThis);
        return (await klogFetch("/v1/demos/recovery")).text();
      })).toBe(golden);
      await isSaved(page, lang, build, PARTS);
      expect(server.requests).toEqual([]);
    });
});

test("the course in one language works without a server @ci", async ({ page, server }) => {
  // The glossary does not load the engine.
  const foot = await save(page, `${server.origin}/en/glossary.html`, "en");
  await server.goDown();

  await test.step("the one saved module serves the demos, the audit and klog.mjs", async () => {
    const modules = savedOf(built(), ["en"]).files.filter(([path]) => path.endsWith(".wasm"));
    expect(modules).toHaveLength(1);
    await page.goto(`${server.origin}/en/demos.html`);
    await runDemos(page, "en");
    expect(await page.evaluate(async () => {
      const { loadKlog } = await import("/klog.mjs");
      return (await (await loadKlog()).run("recovery-demo")).text;
    })).toBe(golden);
    const audit = await openAudit(page, `${server.origin}/en/check.html`);
    await audit.paste.fill(PASTE);
    await expect(audit.fix).toBeVisible();
  });

  await test.step("the playground runs and keeps the reader's script", async () => {
    await page.goto(`${server.origin}/en/playground.html`);
    await usePlaygrounds(page, "en");
    const { script } = playgroundOf(page.locator("klog-playground"));
    const work = await script.inputValue();
    await page.reload();
    await expect(script).toHaveValue(work);
  });

  await test.step("addresses as hosts have them: folders, no ending, queries; a page that is none",
    async () => {
      await page.goto(`${server.origin}/en`);
      expect(page.url()).toBe(`${server.origin}/en/`);
      await page.goto(`${server.origin}/en/03-produce?from=a#crc`);
      await expect(page.locator("html")).toHaveAttribute("data-page", "03-produce");
      await expect(page.locator("html")).toHaveAttribute("lang", "en");
      await page.goto(`${server.origin}/licenses.txt`);
      await expect(page.locator("body")).toContainText("kaen-log");
      const worker = courseOf(built()).files.map(([path]) => path)
        .find((path) => path.includes("/worker."));
      await page.goto(`${server.origin}/en/`);
      expect(await page.evaluate((url) => fetch(url).then(({ status }) => status),
        `/${worker}?again=1`)).toBe(200);
      const headers = await page.evaluate(() =>
        fetch("/en/index.html").then((response) => [...response.headers.keys()]));
      expect(headers).toContain("content-security-policy");
      const none = await page.goto(`${server.origin}/en/no-such-page.html`);
      expect(none?.status()).toBe(404);
      expect(await none?.text()).toBe(String(built().get("404.html")));
    });

  await test.step("what is left out says so offline, and works once it is added", async () => {
    const { hex } = JSON.parse(readFileSync(new URL("../fixtures/dumps.json", import.meta.url)))
      .find(({ story }) => story === "Kafka's own");
    await page.goto(`${server.origin}/inspect.html`);
    await expect(page.getByText(text("th", "page.unsaved.missing.th"))).toBeVisible();
    await page.getByRole("link", { name: text("en", "page.unsaved.read.en") }).click();
    const inspector = page.locator("klog-inspector");
    const [name, buffer] = ["00000000000000000000.log", Buffer.from(hex, "hex")];
    const choose = () => inspector.getByLabel(text("en", "inspect.choose"))
      .setInputFiles({ name, buffer, mimeType: "application/octet-stream" });
    await choose();
    await expect(inspector.getByRole("alert")).toHaveText(text("en", "error.unsaved"));

    await foot.open();
    await foot.add("inspector").click();
    await expect(foot.alert).toHaveText(pattern("en", "save.error.network"));
    await page.reload();
    await isSaved(page, "en", built()); // a part that could not be added is not missed
    await server.comeBack();
    await foot.add("inspector").click();
    await isSaved(page, "en", built(), ["en", "inspector"]);
    await expect(foot.menu).toBeFocused();
    await server.goDown();
    await choose();
    await expect(inspector.getByRole("status")).toHaveText(pattern("en", "inspect.healthy"));
  });
});

/** @type {[string, RegExp, Fault, code: string, values: object][]} */
const faults = [
  ["a page is missing", /\/404\.html$/, missing, "http", { status: 404, path: "404.html" }],
  ["no sw.js", /\/sw\.js$/, missing, "http", { status: 404, path: "sw.js" }],
  ["HTML in place of sw.js", /\/sw\.js$/, html, "html", { path: "sw.js" }],
];

/** Presses Save, and expects that the reason of its failure is shown and nothing is left. */
async function expectFailedSave(page, lang, code, values) {
  const foot = footOf(page, lang);
  await foot.save.click();
  await expect(foot.alert).toHaveText(
    text(lang, "save.failed", { reason: text(lang, `save.error.${code}`, values) }));
  await expect(foot.save).toBeFocused();
  expect((await cacheNames(page)).filter((each) => !each.endsWith("standing"))).toEqual([]);
  expect(await page.evaluate(() => navigator.serviceWorker.controller)).toBeNull();
  expect(await registrations(page)).toEqual([]);
}

for (const [name, file, fault, code, values] of faults) {
  test(`${name}: it is said, nothing is left, and the next press saves`,
    async ({ page, server }) => {
      for (const lang of isExhaustive ? langs : ["en"]) {
        server.spoil(file, fault);
        await page.goto(`${server.origin}/${languages[lang].path}`);
        await expectFailedSave(page, lang, code, values);
      }
      server.spoil(file, null);
      const foot = footOf(page, "en");
      await foot.save.click();
      await isSaved(page, "en", built());
      await expect(foot.alert).toBeHidden();
    });
}

test("a save that fails says why, and leaves nothing @ci", async ({ page, server, context }) => {
  const glossary = `${server.origin}/en/glossary.html`; // which does not load the engine
  const foot = footOf(page, "en");

  await test.step("where the browser has too little room, that is said before anything is fetched",
    async () => {
      const tab = await context.newPage();
      await tab.addInitScript(() => {
        navigator.storage.estimate = () => Promise.resolve({ quota: 5e6, usage: 4e6 });
      });
      await tab.goto(glossary);
      server.requests.length = 0;
      const tabFoot = footOf(tab, "en");
      await tabFoot.save.click();
      await expect(tabFoot.alert)
        .toContainText(pattern("en", "save.error.no-room", { room: "1.0" }));
      // An icon may come late; it is none of the course.
      expect(server.requests.filter((path) => !/icon|part-(saver|confirmation)/.test(path)))
        .toEqual([]);
      await tab.close();
    });

  await test.step("where the browser has no service workers, the button says why", async () => {
    const tab = await context.newPage();
    await tab.addInitScript(() => {
      const { prototype } = navigator.constructor;
      Object.defineProperty(prototype, "serviceWorker", { get: () => undefined });
    });
    for (const lang of isFull ? langs : ["en"]) {
      await tab.goto(`${server.origin}/${languages[lang].path}`);
      const tabFoot = footOf(tab, lang);
      await tabFoot.save.click();
      await expect(tabFoot.alert).toContainText(text(lang, "save.error.no-worker"));
    }
    await tab.close();
  });

  await test.step("saving is stopped, and nothing is left", async () => {
    const held = gate();
    server.spoil(SAVED_ONLY, held.hold);
    await page.goto(glossary);
    await foot.save.click();
    await expect.poll(() => server.requests.some((path) => SAVED_ONLY.test(path))).toBe(true);
    await foot.stop.click();
    await expect(foot.status("save.stopped")).toBeVisible();
    await expect(foot.save).toBeFocused();
    await expect(foot.alert).toBeHidden();
    expect(await cacheNames(page)).toEqual([]);
    expect(await registrations(page)).toEqual([]);
    held.letGo();
  });

  for (const [name, file, fault, code, values] of faults) {
    await test.step(`${name}: it is said, and nothing is left`, async () => {
      server.spoil(file, fault);
      await expectFailedSave(page, "en", code, values);
      server.spoil(file, null);
    });
  }

  await test.step("the connection goes while the course is saved, and comes back", async () => {
    const held = gate();
    server.spoil(SAVED_ONLY, held.hold);
    server.requests.length = 0;
    await foot.save.click();
    await expect(foot.status("save.progress")).toBeVisible();
    await expect.poll(() => server.requests.some((path) => SAVED_ONLY.test(path))).toBe(true);
    await server.goDown();
    held.letGo();
    await expect(foot.alert).toContainText(new RegExp(["network", "cut-short"]
      .map((code) => pattern("en", `save.error.${code}`).source).join("|")));
    expect(await registrations(page)).toEqual([]);
    await server.comeBack();
    await foot.save.click();
    await isSaved(page, "en", built());
    await expect(foot.alert).toBeHidden();
  });
});

test("the course is saved only on request, removed and repaired @ci", async ({ page, server }) => {
  const foot = footOf(page, "en");
  /** @type {string[]} */
  const elsewhere = [];
  page.context().on("request", (request) => {
    const { origin, protocol } = new URL(request.url());
    if (origin !== server.origin && protocol.startsWith("http")) elsewhere.push(request.url());
  });

  await test.step("someone else's page with klog.mjs registers nothing", async () => {
    const build = built();
    server.deploy("/", new Map([...build,
      ["lesson.html", Buffer.from("<!doctype html><title>L</title><p role=status>…</p>"
        + "<script type=module src=lesson.mjs></script>")],
      ["lesson.mjs", Buffer.from('import { loadKlog } from "./klog.mjs";\n'
        + "const klog = await loadKlog();\n"
        + "const run = await klog.produceDemo({ acks: 1, batches: 3, truncateTail: true });\n"
        + 'document.querySelector("p").textContent = `${run.bytes.length} bytes`;')]]));
    await page.goto(`${server.origin}/lesson.html`);
    await expect(page.getByRole("status")).toHaveText("4664 bytes");
    expect(await registrations(page)).toEqual([]);
    expect(await cacheNames(page)).toEqual([]);
    expect(server.requests.filter((path) => /sw|offline/.test(path))).toEqual([]);
  });

  await test.step("pages alone register nothing and ask for nothing", async () => {
    await page.goto(`${server.origin}/en/demos.html`);
    await runDemos(page, "en");
    expect(await registrations(page)).toEqual([]);
    // A manifest and its icons are fetched when the site is put on a home screen.
    expect(server.requests.filter((path) => /sw|offline|manifest|icon-/.test(path))).toEqual([]);
  });

  await test.step("what was saved is removed again, answers stay, and pages go on with the network",
    async () => {
      await page.goto(`${server.origin}/en/03-produce.html`);
      const radio = await answerQuiz(page, "en");
      await save(page, `${server.origin}/en/03-produce.html`, "en");
      await foot.remove.click();
      await expect(foot.status("save.removed")).toBeVisible();
      await expect(foot.save).toBeFocused();
      expect(await cacheNames(page)).toEqual([]);
      expect(await registrations(page)).toEqual([]);
      await page.reload();
      expect(await page.evaluate(() => navigator.serviceWorker.controller)).toBeNull();
      await expect(radio).toBeChecked();
      await expect(foot.save).toBeVisible();
      await save(page, `${server.origin}/en/`, "en");
    });

  await test.step("what the browser dropped is said, and fetched again", async () => {
    await page.evaluate(async () => {
      for (const name of await caches.keys()) {
        const cache = await caches.open(name);
        for (const request of await cache.keys()) {
          if (/primer\.html$/.test(request.url)) await cache.delete(request);
        }
      }
    });
    await page.reload();
    const dropped = foot.status("save.part");
    await expect(dropped).toBeVisible();
    const before = await keptBytes(page);
    server.spoil(/primer\.html$/, missing);
    await foot.repair.click();
    await expect(foot.alert).toHaveText(pattern("en", "save.error.http", { status: 404 }));
    await expect(dropped).toBeVisible();
    expect(await keptBytes(page)).toBeGreaterThanOrEqual(before); // what is there stays
    server.spoil(/primer\.html$/, null);
    await foot.repair.click();
    await isSaved(page, "en", built());
  });

  expect(elsewhere, "requests to other origins").toEqual([]);
});

test("two copies on one origin share nothing, not even where one lies in the other @ci",
  async ({ page, server }) => {
    await saveData(page); // nothing here needs the engine
    for (const path of ["/a/", "/b/", "/a/b/"]) server.deploy(path, built());
    for (const path of ["/a/", "/a/b/", "/b/"]) await save(page, server.origin + path, "th");
    expect((await registrations(page)).map((url) => new URL(url).pathname).sort())
      .toEqual(["/a/", "/a/b/", "/b/"]);
    expect((await cacheNames(page)).filter((name) => !name.endsWith("standing"))
      .map((name) => name.split(" ")[1]).sort()).toEqual(["/a/", "/a/b/", "/b/"]);
    await page.goto(`${server.origin}/a/`);
    const foot = footOf(page, "th");
    await expect(foot.menu).toHaveAttribute("aria-expanded", "false");
    await foot.open();
    await foot.remove.click();
    await expect(foot.status("save.removed")).toBeVisible();
    expect((await registrations(page)).map((url) => new URL(url).pathname).sort())
      .toEqual(["/a/b/", "/b/"]);
    await server.goDown();
    for (const path of ["/a/b/", "/b/"]) {
      await page.goto(server.origin + path);
      await isSaved(page, "th", built());
    }
    await expect(page.goto(`${server.origin}/a/`)).rejects.toThrow();
    await expect(page.goto(`${server.origin}/`)).rejects.toThrow();
  });
