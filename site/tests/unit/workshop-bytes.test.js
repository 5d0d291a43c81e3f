// The workshop's judge gives the same verdict natively and in the rounds that a page drives.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { makeFolder } from "../support/pack.js";
import { ciTest, sample } from "../support/tier.js";
import { judgesInNode, workshopPrograms } from "../support/workshop.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** Programs whose results could depend on the platform. */
const UNUSUAL = [
  "print(1 << 31, 3 << 70, 0.1 * 3 + 0.2, hash('a long string to hash'), dir(db))",
  "print(set(['a long string to hash', 'another long string', 'ชา']), {2: 1, 1: 2})",
  "n = 0\nwhile True:\n  n += 1\n  if n > 9990: print(n)",
  "x = db is db",
  `print(f"{1 << 600} {2 / 3:.3f} {'ชา':>5}", next((x for x in [db] if x is not None), 0))`,
  "#".repeat(17_000),
  "(".repeat(5000),
].map((source) => ({ level: "points", name: source.slice(0, 30), source }));

ciTest("each program has the native verdict in wasm", async () => {
  const klog = join(makeFolder(), "klog");
  execFileSync("go", ["build", "-o", klog, "./scripts/klog"], { cwd: root });
  const judgeOf = await judgesInNode();
  async function verdictOf(level, lang, source) {
    const judge = judgeOf(level, lang);
    const { report } = await judge.search(source, "", {}, () => {}).finally(() => judge.stop());
    return report;
  }

  const ofLevels = workshopPrograms(klog);
  assert.ok(ofLevels.length > 70);
  const programs = [...sample(ofLevels), ...UNUSUAL];
  for (const [index, { level, name, source }] of programs.entries()) {
    const lang = index % 2 ? "th" : "en";
    const native = spawnSync(klog, ["workshop", level, "-", "--lang", lang, "--format", "json"],
      { input: source, encoding: "utf8" });
    assert.deepEqual(await verdictOf(level, lang, source), JSON.parse(native.stdout),
      `${level} ${name}`);
  }
  await assert.rejects(verdictOf("none", "en", ""), /unknown level/);
});
