// A reporter for Playwright that records the result of each test.

import { basename } from "node:path";

import { recordResult } from "./results.js";

/** @param {import("@playwright/test/reporter").TestError} error */
const describe = ({ location, message = "" }) =>
  location ? `${basename(location.file)}:${location.line}: ${message}` : message;

export default class ResultsReporter {
  /**
   * @param {import("@playwright/test/reporter").TestCase} test
   * @param {import("@playwright/test/reporter").TestResult} result
   */
  onTestEnd(test, result) {
    if (result.status === "skipped") return;
    const failure = test.ok() ? null : result.errors.map(describe).join("\n");
    recordResult(test.location.file, test.title, result.duration, failure);
  }

  printsToStdio() {
    return false;
  }
}
