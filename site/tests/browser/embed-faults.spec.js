// How <klog-demo> fails: endless runs, changed files, and hosts that send something else.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { expect } from "@playwright/test";

import { EVERYTHING, FALLBACK, bare, bytesOf, elementOn, fileOf, hear, put, shared, tag, test }
  from "../support/element.js";
import { strict } from "../support/element-rows.js";
import { identical } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { openLesson } from "../support/playground.js";
import { broken, edited, empty, gate, half, html, missing } from "../support/server.js";
import { isExhaustive } from "../support/tier.js";

/** @import { Page } from "@playwright/test" */
/** @import { Fault, Site } from "../support/server.js" */

const WASM = /\/klog\.lzma\.[0-9a-f]+\.wasm$/;
const VIEWS = /\/klog-views\.[0-9a-f]+\.js$/;
const WASM_FILE = fileOf("klog.lzma", ".wasm");
const VIEWS_FILE = fileOf("klog-views", ".js");
const IDENTICAL = identical("en", "recovery");

/** What may pass between the press and the end of a run. */
const STOP_MS = 200;

/** @param {string | Buffer} bytes */
const sum = (bytes) => createHash("sha256").update(bytes).digest("hex");

/**
 * Has a server send a program whose runs have no end, and the element take it for its own.
 * @param {Site} site
 */
function sendEndless(site) {
  const root = fileURLToPath(new URL("../../../", import.meta.url));
  const place = mkdtempSync(join(tmpdir(), "kaenlog-endless-"));
  try {
    const out = join(place, "endless.wasm");
    // With the site's compiler flags, so that nearly every package comes from the build cache.
    execFileSync("go", ["build", "-trimpath", "-gcflags=all=-l", "-tags=endless", "-ldflags=-s -w",
      "-o", out, "./wasm/lesson"], { cwd: root, stdio: ["ignore", "inherit", "inherit"],
      env: { ...process.env, GOOS: "js", GOARCH: "wasm", CGO_ENABLED: "0" } });
    const program = readFileSync(out);
    const before = bytesOf(WASM_FILE);
    site.spoil(WASM, (answer) => ({ ...answer, body: program }));
    site.spoil(/\/klog-demo\.js$/, (answer) => {
      const text = answer.body.toString();
      const after = text.replaceAll(sum(before), sum(program))
        .replaceAll(String(before.length), String(program.length));
      if (!text.includes(sum(before)) || !text.includes(String(before.length))) {
        throw new Error("klog-demo.js does not say which program it takes");
      }
      return { ...answer, body: Buffer.from(after) };
    });
  } finally {
    rmSync(place, { recursive: true });
  }
}

/**
 * How long it takes from a press to the state "stopped", in milliseconds.
 * @param {Page} page
 * @param {import("@playwright/test").Locator} button
 */
async function timed(page, button) {
  const took = page.locator("klog-demo").first().evaluate((element) => new Promise((resolve) => {
    element.addEventListener("pointerup", ({ timeStamp }) => {
      const look = () => {
        if (Reflect.get(element, "state") === "stopped") resolve(performance.now() - timeStamp);
        else setTimeout(look, 1);
      };
      look();
    }, { once: true, capture: true });
  }));
  await button.click();
  return /** @type {number} */ (await took);
}

/**
 * The shortest time that Stop took of some tries: what a busy machine adds is no fault of the
 * element's, and who waits for the engine is never at once.
 * @param {Page} page
 * @param {() => Promise<void>} begin begins what is stopped
 * @param {import("@playwright/test").Locator} stop
 */
async function soonest(page, begin, stop) {
  let least = Infinity;
  for (let tries = 0; tries < 5 && least >= STOP_MS; tries++) {
    await begin();
    least = Math.min(least, await timed(page, stop));
  }
  return least;
}

test("an endless run leaves the page responsive, and Stop or the timeout ends it",
  async ({ page, site, write }) => {
    sendEndless(site);
    const heard = await hear(page);
    await write({ sealed: false, tags: tag('demo="recovery" lang="en"')
      + tag('demo="dedup" lang="en" timeout="700"') });
    const { run, stop, status, read } = elementOn(page);
    expect(await soonest(page, async () => {
      await run.click();
      await expect.poll(() => read("state")).toBe("running");
      await expect(run).toBeFocused();
      await page.waitForTimeout(1000); // it does not end by itself
      await expect(stop).toBeVisible();
    }, stop)).toBeLessThan(STOP_MS);
    await expect(status).toHaveText(text("en", "run.stopped"));
    await expect(run).toBeFocused();
    await expect.poll(() => page.workers().length).toBe(0);
    // Another one begins anew, and waits for nobody.
    const second = elementOn(page, 1);
    await second.run.click();
    await expect(second.alert).toHaveText(text("en", "error.timeout", { seconds: 0.7 }));
    expect(await heard("error")).toMatchObject([{ code: "timeout" }]);
    await expect.poll(() => page.workers().length).toBe(0);
  });

test("an endless run on the main thread ends at its budget, and asks for a worker",
  async ({ page, site, write }) => {
    sendEndless(site);
    const heard = await hear(page);
    await write({ sealed: false, tags: tag('demo="recovery" lang="en" timeout="0"') },
      { policy: strict("own", { "worker-src": "'none'" })("") });
    const { host, run, status, alert } = elementOn(page);
    await run.click();
    await expect(status).toHaveText(text("en", "run.failed"));
    await expect(alert).toHaveText(text("en", "error.budget"));
    await expect(host.getByText(FALLBACK)).toBeVisible();
    expect(await heard("error")).toMatchObject([{ code: "budget" }]);
    await expect.poll(() => page.workers()).toHaveLength(0);
  });

test("Stop ends the loading of the wasm module or the views at once, and Run starts again",
  async ({ page, site, write }) => {
    for (const file of [WASM, VIEWS]) {
      const { hold, letGo } = gate();
      site.spoil(file, hold);
      await write();
      const { host, run, stop, status, read } = elementOn(page);
      expect(await soonest(page, async () => {
        await run.click();
        await expect.poll(() => read("state")).toBe("loading");
      }, stop)).toBeLessThan(STOP_MS);
      await expect(status).toHaveText(text("en", "run.stopped"));
      await expect(host.getByText(FALLBACK)).toBeVisible();
      letGo();
      await run.click();
      await expect(status).toHaveText(IDENTICAL);
    }
  });

/**
 * Changes one byte in the middle.
 * @type {Fault}
 */
const oneByte = (answer) => {
  const body = Buffer.from(answer.body);
  const at = body.length >> 1;
  body[at] = (body[at] ?? 0) ^ 1;
  return { ...answer, body };
};

/**
 * Changes a letter of a script's words: it would run, and nobody would notice.
 * @type {Fault}
 */
const oneLetter = (answer) => {
  const text = answer.body.toString();
  const at = text.search(/(?<=["'` ])[a-z]{4,}(?= [a-z])/);
  if (at < 0) throw new Error("no word to change");
  return { ...answer, body: Buffer.from(`${text.slice(0, at)}X${text.slice(at + 1)}`) };
};

async function expectToRun(page) {
  const { run, status } = elementOn(page);
  await run.click();
  await expect(status).toHaveText(IDENTICAL);
}

/** Presses Run, and expects an error with all of these messages and no reload. */
async function expectToFail(page, ...keys) {
  const { run, host } = elementOn(page);
  await run.click();
  for (const key of keys) await expect(host.getByRole("alert")).toHaveText(pattern("en", key));
  await expect(host.getByRole("button", { name: text("en", "run.reload") })).toHaveCount(0);
}

async function expectChangedModuleRefused({ page, other, write }, lang) {
  const heard = await hear(page);
  other.spoil(WASM, oneByte);
  await write({ lang, files: `${other.url}embed/`,
    tags: tag(`demo="recovery" lang="${lang}"`) }, { policy: strict("other")(other.url) });
  const { host, run, status, alert } = elementOn(page, 0, lang);
  await run.click();
  await expect(alert).toContainText(text(lang, "error.integrity", { file: WASM_FILE }));
  await expect(status).toHaveText(text(lang, "run.failed"));
  await expect(host.getByText(FALLBACK)).toBeVisible();
  expect(await heard("error")).toMatchObject([{ code: "integrity" }]);
}

test("a host that changes, moves or blocks a file is named as the cause @ci", async ({
  page, site, other, write,
}) => {
  const restoreHost = () => {
    site.mend();
    site.spoil(EVERYTHING, bare);
  };

  await test.step("a minified script is refused, and no reload is advised", async () => {
    restoreHost();
    site.spoil(/klog-views/, edited(/\n$/, ""));
    await write();
    await expectToFail(page, "error.integrity");
  });

  await test.step("a server that does not know .wasm is named as the cause", async () => {
    restoreHost();
    site.spoil(/\.wasm$/, (answer) => ({ ...answer, status: 404 }));
    await write();
    await expectToFail(page, "error.missing", "error.serve-wasm");
  });

  await test.step("a script that an optimiser has moved names base, which cures it", async () => {
    restoreHost();
    put(site, "cache/min/klog-demo.js", bytesOf("klog-demo.js"));
    await write({ files: "/cache/min/", sealed: false });
    await expectToFail(page, "error.missing", "error.set-base");
    await elementOn(page).set({ base: "/embed/" });
    await expectToRun(page);
  });

  await test.step("files that redirect to storage need CORS, and say so", async () => {
    restoreHost();
    for (const name of [VIEWS_FILE, fileOf("klog-worker", ".js"), WASM_FILE]) {
      const location = put(other, `bucket/${name}`, bytesOf(name));
      site.spoil(new RegExp(name), () => ({ status: 302, headers: { location }, body: "" }));
    }
    await write();
    await expectToFail(page, "error.network");
    await expect(page.getByRole("alert")).toContainText("CORS");
    other.spoil(/^\/bucket\//, shared);
    await expectToRun(page);
  });

  await test.step("a byte of the wasm module changed on another origin is refused", async () => {
    restoreHost();
    await expectChangedModuleRefused({ page, other, write }, "en");
  });

  const forbidden = (answer) => ({ ...html(answer), status: 403 });
  for (const [key, fault] of [["blocked", forbidden], ["blocked-html", html]]) {
    await test.step(`a filter's answer for the engine gives error.${key}`, async () => {
      site.mend();
      site.spoil(WASM, fault);
      const { alert } = await openLesson({ page, site },
        '<klog-playground preset="retry" loading="eager"></klog-playground>');
      await expect(alert).toHaveText(pattern("en", `error.${key}`));
      await expect(alert).toContainText(text("en", "error.blocked-advice"));
      await expect(alert).not.toContainText("updated");
    });
  }
});

test("a byte of the wasm module changed on another origin: refused, and named in Thai",
  ({ page, other, write }) => expectChangedModuleRefused({ page, other, write }, "th"));

test("a byte of the views changed on another origin: refused, and named",
  async ({ page, other, write }) => {
    const heard = await hear(page);
    other.spoil(VIEWS, oneLetter);
    await write({ files: `${other.url}embed/` }, { policy: strict("other")(other.url) });
    const { host, run, alert } = elementOn(page);
    await run.click();
    await expect(alert).toContainText(text("en", "error.integrity", { file: VIEWS_FILE }));
    expect(await heard("error")).toMatchObject([{ code: "integrity" }]);
    await expect(host.getByText(FALLBACK)).toBeVisible();
  });

test("one failed request for the views is not reported as a changed file",
  async ({ page, write }) => {
    await page.route(VIEWS, (route) => route.abort("connectionreset"), { times: 1 });
    await write();
    const { run, status, alert } = elementOn(page);
    await run.click();
    await expect(alert).toHaveText(text("en", "error.network", { file: VIEWS_FILE }));
    await run.click();
    await expect(status).toHaveText(IDENTICAL);
  });

test("a byte of the element's own script changed: the tag's integrity keeps it out",
  async ({ page, other, write }) => {
    other.spoil(/klog-demo\.js$/, oneLetter);
    await write({ files: `${other.url}embed/` });
    await expect(page.getByText(FALLBACK)).toBeVisible();
    expect(await page.evaluate(() => window.customElements.get("klog-demo"))).toBe(undefined);
    expect(other.requests.filter((path) => !path.endsWith("klog-demo.js"))).toEqual([]);
  });

for (const origin of ["its own", "another"]) {
  test(`a file that ${origin} origin lacks is reported as missing, not changed, and Run retries`,
    async ({ page, site, other, write }) => {
      const heard = await hear(page);
      const server = origin === "another" ? other : site;
      /** @type {Fault | null} */
      let current = null;
      let spoiled = WASM;
      for (const file of [WASM, VIEWS]) {
        server.spoil(file, (answer) => file === spoiled && current ? current(answer) : answer);
      }
      const damaged = [[WASM, half, "cut-short"], [WASM, empty, "empty"], [WASM, broken, "http"],
        [VIEWS, empty, "empty"]];
      for (const [file, fault, key, code = key] of [[WASM, missing, "missing", "http"],
        [WASM, html, "blocked-html", "html"], [VIEWS, missing, "missing", "http"],
        [VIEWS, html, "html"],
        ...server === other ? damaged : []]) {
        [spoiled, current] = [file, fault];
        await write({ files: `${server.url}embed/` });
        const { run, status, alert, host } = elementOn(page);
        await run.click();
        await expect(alert).toHaveText(
          pattern("en", `error.${key}`, { file: file === WASM ? WASM_FILE : VIEWS_FILE }));
        expect(await heard("error")).toMatchObject([{ code }]);
        await expect(host.getByText(FALLBACK)).toBeVisible();
        if (fault !== missing && !isExhaustive) continue; // each retry loads the engine
        current = null;
        await run.click();
        await expect(status).toHaveText(IDENTICAL);
        await expect(alert).toBeHidden();
      }
    });
}
