// The site's benchmark runs rarely, so this keeps it working. It asserts no time.

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { expect, test } from "@playwright/test";

const BENCH = fileURLToPath(new URL("../bench/bench-site.js", import.meta.url));
const LIMIT_MS = 600_000;

test.skip(({ browserName }) => browserName !== "chromium", "the benchmark starts Chromium");

test("each measurement of the site's benchmark yields its figures", async () => {
  test.setTimeout(LIMIT_MS);
  const { stdout } = await promisify(execFile)(process.execPath, [BENCH, "--smallest"],
    { timeout: LIMIT_MS - 10_000 }); // or a measurement that hangs would outlive the test
  const measurements = Object.entries(JSON.parse(stdout));
  expect(measurements).not.toEqual([]);
  for (const [name, rows] of measurements) {
    expect(rows, name).not.toEqual([]);
    for (const { what, values } of rows) {
      expect(values, what).not.toEqual([]);
      expect(values, what).toEqual(values.map(() => expect.any(Number))); // JSON has null for NaN
    }
  }
});
