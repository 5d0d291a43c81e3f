// Direct jumps change nothing but the speed: see scripts/site/pack/toolchain/jumps.go.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { runInThisContext } from "node:vm";

import { dist } from "../support/dist.js";
import { PROBE_RESULTS, compile, inlineProbe } from "../support/probe.js";
import { ciTest, sample } from "../support/tier.js";

const content = new URL("../../content/", import.meta.url);

const scripts = ["scenarios", "incidents"].flatMap((dir) => readdirSync(new URL(dir, content))
  .filter((file) => file.endsWith(".klog")).map((file) => `${dir}/${file}`));

ciTest("each scenario has the same transcript and story without direct jumps", async (t) => {
  const modules = [compile("./wasm/lesson", "on"), compile("./wasm/lesson", "off")];
  // A direct jump is shorter, which saves about 2 % of the module.
  assert.ok(modules[0].length < 0.99 * modules[1].length,
    "the pass no longer recognises most of what this Go compiles");
  const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")).href);
  const [direct, plain] =
    await Promise.all(modules.map((wasm) => loadKlog({ wasm, worker: false })));
  t.after(() => [direct, plain].forEach((klog) => klog.stop()));

  assert.ok(scripts.length > 100);
  for (const name of sample(scripts)) {
    const script = readFileSync(new URL(name, content));
    const resultOf = async (klog) => {
      const { text, steps, story, errors } = await klog.play(script, { story: true });
      assert.ok(text && story.complete, `${name} did not run`);
      return JSON.stringify({ text, steps, story, errors });
    };
    assert.ok(await resultOf(direct) === await resultOf(plain), `${name} differs`);
  }
});

for (const jumps of ["on", "off"]) {
  ciTest(`Go recovers from panics and resumes goroutines with direct jumps ${jumps}`, async () => {
    assert.deepEqual(await runInThisContext(inlineProbe(jumps)), PROBE_RESULTS);
  });
}
