// A reporter for Node's test runner that records the result of each top-level test.

import { Transform } from "node:stream";

import { recordResult } from "./results.js";

export default new Transform({
  writableObjectMode: true,
  /** @param {import("node:test/reporters").TestEvent} event */
  transform({ type, data }, _encoding, done) {
    const hasEnded = type === "test:pass" || type === "test:fail";
    if (hasEnded && data.nesting === 0 && !data.skip) {
      const failure = type === "test:fail" ? data.details.error.message : null;
      recordResult(data.file ?? "", data.name, data.details.duration_ms, failure);
    }
    done();
  },
});
