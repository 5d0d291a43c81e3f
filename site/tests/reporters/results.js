// Passes each test's result to scripts/ci, which lists the slowest and the failed tests of a run.

import { appendFileSync } from "node:fs";
import { basename } from "node:path";
import { stripVTControlCharacters } from "node:util";

/**
 * Appends a line to the file that TEST_RESULTS names. Without that variable it does nothing.
 * @param {string} file the test's file
 * @param {string} name the test's name
 * @param {number} ms
 * @param {string | null} failure why the test failed, or null if it passed
 */
export function recordResult(file, name, ms, failure) {
  if (!process.env.TEST_RESULTS) return;
  const result = {
    name: `${basename(file)} ${name.replaceAll(/\s+/g, " ")}`,
    seconds: ms / 1000,
    failed: failure !== null,
    reason: stripVTControlCharacters(failure ?? ""),
  };
  appendFileSync(process.env.TEST_RESULTS, `${JSON.stringify(result)}\n`);
}
