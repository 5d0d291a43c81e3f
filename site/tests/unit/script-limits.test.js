// The page refuses a link for its size only if the engine would refuse its script.

import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { exceedsScriptLimits } from "../../ui/playground/limits.js";
import { dist } from "../support/dist.js";
import { ciTest } from "../support/tier.js";

ciTest("the smallest script that the page refuses exceeds an engine limit", async (context) => {
  const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")).href);
  const klog = await loadKlog({ worker: false });
  context.after(() => klog.stop());
  const mostCommands = "send tea\n# a comment\n\n".repeat(10_000);
  const mostBytes = `#${"ก".repeat((2 ** 20 - 1) / 3)}`;
  for (const script of [mostCommands, mostBytes]) {
    assert.equal(exceedsScriptLimits(script), false);
    assert.equal(exceedsScriptLimits(`${script}wait 0`), true);
    assert.equal((await klog.play(`${script}wait 0`)).errors[0].code, "limit");
  }
});
