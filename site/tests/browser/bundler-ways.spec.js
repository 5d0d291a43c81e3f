// The packed package in Vite and webpack: one import, with nothing to copy or configure.

import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { expect } from "@playwright/test";

import { dist, golden } from "../support/dist.js";
import { watch } from "../support/element.js";
import { demoOn, identical } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { test } from "../support/ways-hosts.js";
import { filesOf, installGenerators, projectOf, run, tool, withViteDev }
  from "../support/ways.js";

test.describe.configure({ mode: "default" }); // the tools are installed once

const fileOf = (pattern) => readdirSync(join(dist, "embed")).find((name) => pattern.test(name));
const WASM = "/kaen-log/klog.wasm";
const WORKER = `/kaen-log/${fileOf(/^klog-worker\./)}`;

/** With "?copied", it uses a copy of the package's files, as bundlers once had to. */
const SCRIPT = `import "kaen-log/element";
import { loadKlog } from "kaen-log";

const isCopied = location.search === "?copied";
for (const [tag, attributes] of [["klog-demo", { demo: "recovery" }],
  ["klog-playground", { goal: "expect log-end=1" }]]) {
  document.body.append(Object.assign(document.createElement(tag), attributes,
    isCopied && { base: "/kaen-log/" }));
}
document.body.insertAdjacentHTML("beforeend", "<pre>base_offset   7</pre>");
// Frameworks set a property, if the element has one of that name.
document.body.append(Object.assign(document.createElement("klog-quote"),
  { run: "klog idem-demo --resend" }, isCopied && { base: "/kaen-log/" }));
window.runEngine = async () => {
  const klog = await loadKlog(isCopied ? { wasm: "${WASM}", worker: "${WORKER}" } : {});
  return [klog.rung, (await klog.recoveryDemo()).text];
};`;

const pageWith = (script) =>
  `<!doctype html><html lang="en"><meta charset="utf-8"><title>Lesson</title><body>${script}`;

/** Returns the example's folder, with SCRIPT as its page. */
function plainProject() {
  const dir = projectOf("vite-react");
  writeFileSync(join(dir, "src/index.js"), SCRIPT);
  writeFileSync(join(dir, "index.html"),
    pageWith('<script type="module" src="/src/index.js"></script>'));
  return dir;
}

/** Uses the elements and loadKlog. The quote is first, so that it loads its own module. */
async function useAll(page, url, rung) {
  await page.goto(url);
  const quote = page.locator("klog-quote");
  await quote.getByRole("button", { name: "Run" }).click();
  await expect(quote.getByRole("status")).toHaveText(/^Identical/);
  const demo = demoOn(page, "en", "recovery");
  await demo.run.click();
  await expect(demo.status).toHaveText(identical("en"));
  const playground = playgroundOf(page.locator("klog-playground"));
  await playground.press("send");
  await expect(playground.status).toHaveText(playground.t("play.solved"));
  await expect(page.getByRole("alert")).toHaveCount(0); // as there is on the main thread
  await playground.press("reset"); // or the next visit would restore this script
  expect(await page.evaluate("runEngine()")).toEqual([rung, String(golden("recovery.txt"))]);
}

/** Serves a build of SCRIPT from a subfolder, and uses it without and with the copied files. */
async function checkBuild(page, author, build) {
  author.deploy("/course/", build);
  const seen = await watch(page, author.origin);
  await useAll(page, `${author.origin}/course/`, "blob");
  await page.locator("klog-playground").evaluate((element) =>
    Object.assign(element, { goal: null, preset: "cluster", loading: "eager" }));
  await expect(page.locator(".timeline")).toBeVisible();

  author.deploy("/", filesOf(join(dist, "embed"), "kaen-log/"));
  author.requests.length = 0;
  await useAll(page, `${author.origin}/course/?copied`, "url");
  expect(author.requests).toEqual(expect.arrayContaining([WASM, WORKER]));
  expect(author.requests.filter((path) => /packed/.test(path))).toEqual([]);
  expect(seen).toEqual([]);
}

test.describe("bundlers @generator", () => {
  test.beforeAll(async () => {
    test.setTimeout(5 * 60_000);
    await installGenerators("ways/");
  });

  test("Vite's dev server", async ({ page }) => {
    await withViteDev(plainProject(), "/course/",
      (origin) => useAll(page, `${origin}/course/`, "blob"));
  });

  test("Vite's build, for a subfolder", async ({ page, author }) => {
    const dir = plainProject();
    await run(dir, process.execPath, tool("vite/bin/vite.js"), "build", "--base=/course/");
    await checkBuild(page, author, filesOf(join(dir, "dist")));
  });

  test("webpack's production build", async ({ page, author }) => {
    test.slow();
    const dir = plainProject();
    await run(dir, process.execPath, "-e", `
      require("webpack")({ mode: "production", performance: false }, (error, stats) => {
        if (error || stats.hasErrors() || stats.hasWarnings()) throw error ?? stats.toString();
      });`);
    await checkBuild(page, author, filesOf(join(dir, "dist"))
      .set("index.html", Buffer.from(pageWith('<script defer src="main.js"></script>'))));
  });

  test("the React example type-checks, and {false} means off", async ({ page, author }) => {
    const dir = projectOf("vite-react");
    await run(dir, "npm", "run", "build");
    author.deploy("/", filesOf(join(dir, "dist")));
    const seen = await watch(page, author.origin);
    await page.goto(author.origin);
    const playground = playgroundOf(page.locator("klog-playground"));
    await expect(playground.script).toHaveValue("send tea --drop ack\n");
    expect(author.requests.filter((path) => /packed/.test(path))).toEqual([]);
    await playground.press("retry");
    await expect(page.getByText("That is why producers are idempotent.")).toBeVisible();
    for (const [name, section] of [["produce", "torn-tail"], ["dedup", "resend"]]) {
      const { element, run: button, status } = demoOn(page, "en", name);
      await button.click();
      await expect(status).toHaveText(pattern("en", "demo.own"));
      expect(await element.evaluate(({ result }) => result.sections.map(({ id }) => id)))
        .not.toContain(section);
    }
    expect(seen).toEqual([]);
  });

  for (const types of ["react", "react-18"]) {
    test(`JSX refuses wrong attributes with @types/${types}`, async () => {
      const dir = projectOf("vite-react");
      mkdirSync(join(dir, "node_modules/@types"));
      symlinkSync(tool(`@types/${types}`), join(dir, "node_modules/@types/react"));
      writeFileSync(join(dir, "src/main.tsx"), `import "kaen-log/element";
        import { createRef } from "react";
        const ref = createRef<HTMLElementTagNameMap["klog-demo"]>();
        <klog-demo truncate-tail={false} acks={0} ref={ref} key="a" style={{ margin: 0 }} />;
        <klog-playground goal="expect log-end=1" id="a" lang="en"><p /></klog-playground>;
        // @ts-expect-error
        <klog-demo demo="none" />;
        // @ts-expect-error
        <klog-playground gaol="expect log-end=1" />;`);
      await run(dir, process.execPath, tool("typescript/bin/tsc"));
    });
  }
});
