// What `make serve` shows while it builds. This runs the real builder, with a go command that
// compiles nothing until the test lets it. Below the full tier, it builds a course of three pages.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { test as base, expect } from "@playwright/test";

import { demoOn, identical } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { makeSmallCourse, repository } from "../support/small-course.js";
import { isFull } from "../support/tier.js";

const BUILDER = join(repository, ".build/site");
const BUILD_MS = 600_000;

/** A build waits for a file with the name of its last package, and fails if the test has ended. */
const GATED_GO = `#!/bin/sh
dir=$(dirname "$0")
for last; do :; done
while [ "$1" = build ] && [ ! -e "$dir/$(basename "$last")" ]; do
  [ -d "$dir" ] || exit 1
  sleep 0.2
done
PATH=\${PATH#*:}
exec go "$@"
`;

const test = base.extend({
  builder: async ({ context: _ }, use) => {
    const dir = mkdtempSync(join(tmpdir(), "kaenlog-serve-"));
    const out = join(dir, "dist");
    writeFileSync(join(dir, "go"), GATED_GO, { mode: 0o755 });
    const cwd = isFull ? repository : join(dir, "repository");
    if (!isFull) makeSmallCourse(cwd);
    const child = spawn(BUILDER, ["serve", "-port=0", `-out=${out}`], { cwd, timeout: BUILD_MS,
      env: { ...process.env, PATH: `${dir}:${process.env.PATH}` },
      stdio: ["ignore", "pipe", "inherit"] });
    const exited = once(child, "exit");
    const url = new Promise((resolve, reject) => {
      createInterface(child.stdout).on("line", (line) => line.startsWith("http") && resolve(line));
      exited.then(() => reject(new Error("the builder printed no address")), reject);
    });
    await use({ url, out, allow: (program) => writeFileSync(join(dir, program), "") });
    child.kill();
    await exited;
    rmSync(dir, { recursive: true });
  },
});

const expectNotice = (page, state) =>
  expect(page.getByText(text("en", `page.preview.${state}`))).toBeVisible({ timeout: BUILD_MS });

test("a page that opens before its engine waits, and runs @ci", async ({
  page, context, builder,
}) => {
  test.setTimeout(BUILD_MS);
  const url = await builder.url;
  const expectIdentical = (name) =>
    expect(demoOn(page, "en", name).status).toHaveText(identical("en", name));
  const auditPage = await context.newPage();
  await auditPage.goto(`${url}en/check.html`);
  await page.goto(`${url}en/demos.html`);
  await page.bringToFront();
  await demoOn(page, "en", "produce").run.click();
  await expectNotice(page, "compiling");

  builder.allow("lesson");
  await expectNotice(page, "building");
  await expectIdentical("produce");
  await demoOn(page, "en", "dedup").run.click();
  await expectIdentical("dedup");
  await expectNotice(auditPage, "compiling");
  expect(existsSync(builder.out)).toBe(false);

  builder.allow("inspector");
  await expectNotice(auditPage, "building"); // no page waits for the quotes' module

  builder.allow("demos");
  await expectNotice(page, "finished");
  await demoOn(page, "en", "recovery").run.click();
  await expectIdentical("recovery");
  expect(existsSync(join(builder.out, "sw.js"))).toBe(true);
  expect(existsSync(join(builder.out, "preview"))).toBe(false);

  await page.reload();
  await expect(page.locator("html")).toHaveAttribute("data-wasm", /\.[0-9a-f]{10}\.wasm$/);
  await expect(page.getByText(text("en", "page.preview.finished"))).toHaveCount(0);
});
