// A new version of the saved course is offered and never forced; no page is of two versions; and
// there is a way out of all of it.

import { expect } from "@playwright/test";

import { isLzma } from "../../runtime/lzma.js";
import { built, courseOf, derived, marked } from "../support/deploy.js";
import { demoOn, identical, languages, saveData } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { answerQuiz, cacheNames, footOf, isSaved, registrations, save, test }
  from "../support/offline.js";
import { html, missing } from "../support/server.js";

/** @import { Page } from "@playwright/test" */
/** @import { Build, Host } from "../support/deploy.js" */
/** @import { Fault } from "../support/server.js" */

/** Each later build's pages say this once more in their footer. */
const MARK = "of the next build";

/** A wasm custom section with no name and no content. */
const EMPTY_SECTION = Buffer.from([0, 1, 0]);

/**
 * Returns the same module in other bytes. A compressed one gets another dictionary size in its
 * header, and an uncompressed one gets an empty section. Neither has any effect.
 * @param {Buffer} bytes
 */
const repacked = (bytes) =>
  isLzma(bytes) ? Buffer.from(bytes).fill(0x40, 4, 5) : Buffer.concat([bytes, EMPTY_SECTION]);

/** The next build: every page, script and style is another one, and the program too. */
const next = (/** @type {Build} */ from) => marked(derived(from, (path, bytes) =>
  /^assets\/.*\.wasm$/.test(path) ? repacked(bytes) : bytes), MARK);

/** @param {Build} build */
const markCount = (build) => String(build.get("index.html")).split(MARK).length - 1;

/**
 * Waits until a page has moved to a later build.
 * @param {Page} page
 * @param {Build} build
 */
const expectMoved = (page, build) =>
  expect(page.getByText(MARK).nth(markCount(build) - 1)).toBeVisible();

/**
 * Holds that a page, and everything that it is made of, is of one build.
 * @param {Page} page
 * @param {Build} build
 */
async function isOf(page, build) {
  await expect(page.getByRole("contentinfo").getByText(MARK)).toHaveCount(markCount(build));
  const parts = await page.evaluate(() => performance.getEntriesByType("resource")
    .map(({ name }) => new URL(name).pathname.slice(1)).filter((path) => /^assets\//.test(path)));
  expect(parts.length).toBeGreaterThan(1);
  for (const part of parts) expect([...build.keys()], part).toContain(part);
}

/** @param {Page} page */
const savedBuilds = async (page) => (await cacheNames(page))
  .map((name) => name.split(" ")[2]).filter((name) => name !== "standing").sort();

const lang = "th";

test("a new version is offered in all tabs, and taken in all when one takes it @ci",
  async ({ page, server, context }) => {
    const [first, second] = [built(), next(built())];
    const url = `${server.origin}/${languages[lang].path}`;
    const foot = await save(page, `${url}03-produce.html`, lang);
    const radio = await answerQuiz(page, lang);
    const other = await context.newPage();
    await other.goto(`${url}primer.html`);
    await isSaved(other, lang, first);
    server.deploy("/", second);
    server.requests.length = 0;
    await page.reload();
    await expect(foot.status("update.ready")).toBeVisible();
    const beside = footOf(other, lang);
    await expect(beside.take).toBeVisible();
    expect(new Set(server.requests).size).toBeLessThan(courseOf(second).files.length);
    await isOf(page, first);
    await isOf(other, first);
    await other.goto(`${url}recovery.html`); // offered is not taken
    await isOf(other, first);
    await expect(beside.take).toBeVisible();
    expect(await savedBuilds(page)).toEqual(
      [courseOf(first).build, courseOf(second).build].sort());

    await server.goDown();
    await foot.take.click();
    for (const tab of [page, other]) {
      await expectMoved(tab, second);
      await isSaved(tab, lang, second);
      await isOf(tab, second);
      await expect(footOf(tab, lang).take).toBeHidden();
    }
    await expect(radio).toBeChecked();
    await expect.poll(() => savedBuilds(page)).toEqual([courseOf(second).build]);
    await page.goto(`${url}demos.html`);
    const demo = demoOn(page, lang, "recovery");
    await demo.run.click();
    await expect(demo.status).toHaveText(identical(lang, "recovery"));
    await isOf(page, second);
  });

/** A build whose runs wait until the page says "go". */
const held = () => derived(built(), (path, bytes) => /\/worker\./.test(path) ? `
const go = new Promise((resolve) => { new BroadcastChannel("go").onmessage = resolve; });
const add = globalThis.addEventListener.bind(globalThis);
globalThis.addEventListener = (type, listener) =>
  add(type, type === "message" ? (event) => void go.then(() => listener(event)) : listener);
${bytes}` : bytes);

/** @param {Page} page */
const letGo = (page) => page.evaluate(() => new BroadcastChannel("go").postMessage("now"));

/**
 * Deploys a build, and expects the page to offer it.
 * @param {Page} page
 * @param {Host} server
 * @param {Build} build
 */
async function offer(page, server, build) {
  server.deploy("/", build);
  await page.reload();
  await expect(footOf(page, "en").take).toBeVisible();
}

test("a new version never interrupts a run @ci", async ({ page, server, context }) => {
  const first = held();
  const second = next(first);
  const third = next(second);
  server.deploy("/", first);
  await saveData(context); // or the engine's preloading would be held too
  const foot = await save(page, `${server.origin}/en/`, "en", first);
  const other = await context.newPage();
  await other.goto(`${server.origin}/en/demos.html`);
  await isSaved(other, "en", first);
  const beside = footOf(other, "en");
  const demo = demoOn(other, "en", "recovery");

  await test.step("it is not taken while something runs in another tab", async () => {
    await offer(page, server, second);
    await expect(beside.take).toBeVisible();
    await demo.run.click();
    await expect(beside.take).toBeHidden(); // nothing is offered in a run
    await foot.take.click();
    await expect(foot.status("update.busy")).toBeVisible();
    await letGo(page);
    for (const tab of [page, other]) await expectMoved(tab, second);
    await isOf(page, second);
    await isOf(other, second);
  });

  await test.step("a run under way when another tab moves is ended with its own build",
    async () => {
      await isSaved(other, "en", second);
      await expect.poll(() => savedBuilds(page)).toEqual([courseOf(second).build]);
      await offer(page, server, third);
      await server.goDown();
      await demo.run.click();
      await expect(demo.stop).toBeVisible();
      // As a tab does it that does not hear of the run.
      await page.evaluate(async () => {
        const registration = await navigator.serviceWorker.getRegistration();
        registration?.waiting?.postMessage({ type: "take" });
      });
      await expectMoved(page, third);
      await isOf(page, third);
      await letGo(page);
      await expect(demo.status).toHaveText(identical("en", "recovery"));
      await isOf(other, second);
      expect(await savedBuilds(page)).toEqual(
        [courseOf(second).build, courseOf(third).build].sort());
      await expect(beside.status("update.behind")).toBeVisible();
      await beside.button("update.reload").click();
      await expectMoved(other, third);
      await isOf(other, third);
      await expect.poll(() => savedBuilds(page)).toEqual([courseOf(third).build]);
    });
});

/**
 * Serves a fault as sw.js, and expects that the saved course stays. It leaves the server down.
 * @param {Page} page
 * @param {Host} server
 * @param {Fault} fault
 */
async function expectWorkerStays(page, server, fault) {
  server.spoil(/\/sw\.js$/, fault);
  /** @type {Error[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(error));
  server.requests.length = 0;
  await page.reload();
  await expect.poll(() => server.requests).toContain("/sw.js");
  await server.goDown();
  await page.goto(`${server.origin}/en/primer.html`);
  await isSaved(page, "en", built());
  await isOf(page, built());
  await expect(footOf(page, "en").alert).toBeHidden();
  expect(errors).toEqual([]);
  server.spoil(/\/sw\.js$/, null);
}

test("404 in place of sw.js changes nothing @exhaustive", async ({ page, server }) => {
  await save(page, `${server.origin}/en/`, "en");
  server.deploy("/", next(built()));
  await expectWorkerStays(page, server, missing);
});

test("the saved course stays whole while its host changes @ci", async ({ page, server }) => {
  const first = built();
  const second = next(first);
  await saveData(page); // nothing here needs the engine
  const foot = await save(page, `${server.origin}/en/`, "en");
  server.deploy("/", second);

  await test.step("HTML in place of sw.js changes nothing",
    () => expectWorkerStays(page, server, html));

  await test.step("a new version that can't be saved is said, and the saved one stays",
    async () => {
      server.spoil(/\/en\/primer\.html$/, missing);
      await server.comeBack();
      await page.goto(`${server.origin}/en/`);
      await expect(foot.alert).toHaveText(text("en", "save.update-failed",
        { reason: text("en", "save.error.http", { status: 404, path: "en/primer.html" }) }));
      await expect(foot.take).toBeHidden();
      // A browser may try twice, as a page opens and as the page asks for it.
      await expect.poll(() => savedBuilds(page)).toEqual([courseOf(first).build]);
      await server.goDown();
      await page.goto(`${server.origin}/en/primer.html`);
      await isOf(page, first);
      await server.comeBack();
      server.spoil(/\/en\/primer\.html$/, null);
      await page.reload();
      await expect(foot.take).toBeVisible();
    });

  await test.step("a part that is added while a new version waits goes into it", async () => {
    await foot.open();
    await foot.add("th").click();
    await expectMoved(page, second);
    await isSaved(page, "en", second, ["en", "th"]);
  });

  await test.step("a host goes back to the build that is saved", async () => {
    await offer(page, server, next(second));
    server.deploy("/", second);
    server.spoil(/\/en\/primer\.html$/, missing); // what is saved already is not asked for again
    server.requests.length = 0;
    await page.reload();
    await expect.poll(() => server.requests).toContain("/sw.js");
    await expect(foot.take).toBeVisible();
    await server.goDown();
    await page.goto(`${server.origin}/en/primer.html`);
    await isSaved(page, "en", second, ["en", "th"]);
    await isOf(page, second);
  });
});

test("sw-off.js in place of sw.js: caches and worker go, pages and answers stay @ci",
  async ({ page, server }) => {
    const first = built();
    const chapter = `${server.origin}/en/03-produce.html`;
    const foot = await save(page, chapter, "en");
    const radio = await answerQuiz(page, "en");
    await page.evaluate(async () => {
      await (await caches.open("kaen-log /other/ abc")).put("/x", new Response("of another copy"));
    });
    const second = next(first);
    server.deploy("/", new Map([...second, ["sw.js", second.get("sw-off.js") ?? Buffer.alloc(0)]]));
    // A page that loads no engine. A late request can restart the old worker just as Chromium
    // stops it, and the new one then keeps waiting.
    await page.goto(`${server.origin}/en/glossary.html`);
    await isOf(page, first);
    await expect.poll(() => registrations(page)).toEqual([]);
    // WebKitGTK forgets what was put into it a moment before.
    expect(await cacheNames(page)).toEqual(["kaen-log /other/ abc"]);
    await expect(foot.save).toBeVisible();
    await page.goto(chapter);
    await isOf(page, second); // from the network again
    await expect(radio).toBeChecked();
    expect(await page.evaluate(() => navigator.serviceWorker.controller)).toBeNull();
    await foot.save.click();
    await expect(foot.alert).toContainText(text("en", "save.error.off"));
    expect(await registrations(page)).toEqual([]);
  });
