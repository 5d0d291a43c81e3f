// inspect.html: the reader's own files.

import { mkdirSync, readFileSync, readdirSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { expect } from "@playwright/test";

import { download } from "../support/download.js";
import { test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";

const NAME = "00000000000000000000.log";
const folder = fileURLToPath(
  new URL("../../../scripts/check/compat/testdata/v1/demo/produce/", import.meta.url));
const segment = readFileSync(join(folder, NAME));
const damaged = Buffer.from(segment);
damaged[600] ^= 1; // in the third batch, which starts at byte 502
const t = (key, values) => text("en", key, values);

async function open({ page, site }) {
  await page.goto(`${site.url}en/inspect.html`);
  const element = page.locator("klog-inspector");
  const input = element.getByLabel(t("inspect.choose"));
  return { element, input, status: element.getByRole("status"),
    choose: (buffer, name = NAME) =>
      input.setInputFiles({ name, buffer, mimeType: "text/plain" }) };
}

test("a reader's damaged or torn segment gets a verdict @ci @firefox", async ({
  page, site, browserName,
}) => {
  const { element, status, choose } = await open({ page, site });

  await test.step("a damaged segment is reported, and never uploaded", async () => {
    expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
    await choose(damaged);
    await expect(status).toHaveText(t("inspect.damaged", { faults: 1, files: 1 }));
    await expect(element.getByRole("button", { name: t("run.stop") })).toBeHidden();
    await element.getByRole("button", { name: /^5\.\.8.*corrupt/ }).click();
    await expect(element).toContainText(t("bytes.position", { pos: 502 }));
    await expect(element.getByRole("listitem").filter({ hasText: /^baseOffset/ }))
      .toContainText("05");
    expect(site.requests.filter((path) => /\.wasm$/.test(path)).join())
      .toMatch(/^[^,]*inspector[^,]*$/);
  });

  await test.step("a torn tail is cut, and intact batches are not", async (step) => {
    step.skip(browserName === "firefox", "Playwright gets no event when Firefox saves a blob");
    const downloadButton = element.getByRole("button", { name: t("inspect.download") });
    await choose(segment.subarray(0, 600));
    expect(await download(downloadButton)).toEqual({ name: NAME, data: segment.subarray(0, 502) });
    await choose(damaged);
    await expect(element).toContainText("klog recover DIR --salvage NEW");
    await expect(downloadButton).toHaveCount(0);
  });
});

test("any choice of files gets a verdict on what was checked", async ({ page, site }) => {
  const { element, input, status } = await open({ page, site });
  const choose = (files) => input.setInputFiles(
    files.map(([name, buffer]) => ({ name, buffer, mimeType: "text/plain" })));
  const [index, timeIndex] = ["index", "timeindex"].map((suffix) => NAME.replace("log", suffix))
    .map((name) => [name, Buffer.alloc(0)]);
  await choose([["good.log", segment], ["torn.log", segment.subarray(0, 600)]]);
  await expect(status).toHaveText(t("inspect.damaged", { faults: 1, files: 2 }));
  await choose([index, timeIndex]);
  await expect(status).toContainText(t("inspect.nothing"));
  await choose([[NAME, segment], [NAME, damaged]]);
  await expect(element.getByRole("alert")).toContainText("one partition at a time");
  await choose([[NAME, segment], ["backup", damaged]]);
  await expect(status).toHaveText(
    `${t("inspect.partly", { files: 1 })} ${t("inspect.unchecked", { names: "backup" })}`);
});

test("a torn sample shows its fault and bytes before the repair", async ({ page, site }) => {
  const { element, status } = await open({ page, site });
  const press = (key) => element.getByRole("button", { name: t(key) }).click();
  await press("inspect.sample.torn");
  await expect(element.getByRole("figure")).toContainText("×".repeat(24));
  await expect(element.getByRole("button", { name: t("inspect.unreadable") })).toBeVisible();
  const top = async (role, key) =>
    (await element.getByRole(role, { name: t(key) }).boundingBox()).y;
  expect(await top("list", "inspect.findings"))
    .toBeLessThan(await top("button", "inspect.download"));
  await press("inspect.sample.sound");
  await expect(status).toHaveText(t("inspect.healthy", { files: 1 }));
  await expect(element.getByRole("figure")).toHaveCount(0);
});

test("a partition's files are checked together, and junk is named", async ({ page, site }) => {
  const { element, input, status, choose } = await open({ page, site });
  const files = readdirSync(folder).filter((name) => name.startsWith("0"));
  await input.setInputFiles(files.map((name) => join(folder, name)));
  await expect(status).toHaveText(t("inspect.healthy", { files: files.length }));
  await element.getByRole("button", { name: /^0\.\.1/ }).click();
  await expect(element.getByRole("table")).toContainText("order-1");

  await choose(Buffer.from("not a log at all, though it is long enough to look at".repeat(3)),
    "<img src=x>.txt");
  await expect(element).toContainText(pattern("en", "inspect.refused"));
  await expect(element).toContainText("<img src=x>.txt");
  await expect(element.getByRole("button", { name: t("inspect.download") })).toHaveCount(0);
});

test("a dropped file is opened, and a long one has pages", async ({ page, site }) => {
  const { element, status } = await open({ page, site });
  const batches = Array.from({ length: 250 }, (_, i) => {
    const batch = Buffer.from(segment.subarray(0, 213));
    batch.writeBigInt64BE(BigInt(2 * i)); // the CRC does not cover the base offset
    return batch;
  });
  const dataTransfer = await page.evaluateHandle(([name, bytes]) => {
    const transfer = new globalThis.DataTransfer();
    transfer.items.add(new globalThis.File([new Uint8Array(bytes)], name));
    return transfer;
  }, [NAME, [...Buffer.concat(batches)]]);
  await page.dispatchEvent("h1", "drop", { dataTransfer });
  await expect(status).toHaveText(t("inspect.healthy", { files: 1 }));
  await element.getByRole("button", { name: t("inspect.next") }).click();
  await expect(element.getByRole("button", { name: /^200\.\.201/ })).toBeVisible();
  await element.getByLabel(t("inspect.from")).selectOption("400");
  await expect(element.getByRole("button", { name: /^498\.\.499/ })).toBeVisible();
  await expect(element.getByRole("button", { name: t("inspect.next") })).toBeDisabled();
});

test("a large file shows progress and can be stopped", async ({ page, site }, info) => {
  const { element, input, status, choose } = await open({ page, site });
  mkdirSync(info.outputDir, { recursive: true });
  const path = info.outputPath(NAME);
  writeFileSync(path, segment);
  truncateSync(path, 16 * 2 ** 30); // sparse, so it takes no space
  await input.setInputFiles(path);
  await expect(element).toContainText(pattern("en", "inspect.progress"));
  await element.getByRole("button", { name: t("run.stop") }).click();
  await expect(status).toHaveText(t("run.stopped"));
  truncateSync(path, 0);
  await choose(segment);
  await expect(status).toHaveText(t("inspect.healthy", { files: 1 }));
});
