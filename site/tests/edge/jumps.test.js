import assert from "node:assert/strict";
import { test } from "node:test";

import { Miniflare, convertV4MiniflareOptions } from "miniflare";

import { PROBE_RESULTS, compileProbe, probeExpression } from "../support/probe.js";

test("Go recovers from panics and resumes goroutines in workerd", async (t) => {
  const worker = `import probe from "./probe.wasm";
    export default { fetch: async () => Response.json(await ${probeExpression("probe")}) };`;
  const runtime = new Miniflare(convertV4MiniflareOptions({
    host: "127.0.0.1", port: 0, cf: false,
    modules: [
      { type: "ESModule", path: "worker.js", contents: worker },
      { type: "CompiledWasm", path: "probe.wasm", contents: compileProbe() },
    ],
  }));
  t.after(() => runtime.dispose());
  const response = await fetch(await runtime.ready);
  assert.deepEqual(await response.json(), PROBE_RESULTS);
});
