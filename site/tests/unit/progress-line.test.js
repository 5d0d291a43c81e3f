import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { test } from "node:test";

import { ProgressLine } from "../../cli/progress-line.js";
import { dist } from "../support/dist.js";
import { STUCK_FOR_A_WEEK } from "../support/scenarios.js";
import { ciTest } from "../support/tier.js";

function outputOf(isTTY, timesMs) {
  let output = "";
  let nowMs = 0;
  const line = new ProgressLine({ isTTY, write: (text) => output += text }, () => nowMs);
  for (nowMs of timesMs) line.show({ line: 4, done: 0.25, warning: "too long" });
  line.erase();
  return output;
}

test("a long run warns once, and shows its progress only on a terminal", () => {
  const warning = "kaen-log: warning: line 4: too long\n";
  assert.equal(outputOf(true, [900]), "");
  assert.equal(outputOf(false, [900, 1100, 1300]), warning);
  assert.equal(outputOf(true, [1100]), `${warning}playing line 4 (25 %)\r${" ".repeat(21)}\r`);
});

ciTest("the command warns before a slow refusal", async (t) => {
  const command = spawn(process.execPath, [join(dist, "embed/klog-cli.mjs"), "play"]);
  t.after(() => command.kill());
  command.stdin.end(STUCK_FOR_A_WEEK);
  const [first] = await once(command.stderr, "data");
  assert.match(String(first), /^kaen-log: warning: line 4: at this rate, .* limit on work/);
});
