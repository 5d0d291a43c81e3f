// Runs the built package's command, kaen-log, as an author does.

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { dist } from "./dist.js";

/** V8 optimizes only the hottest wasm functions, because most runs end before the others pay. */
const V8_FLAG = "--wasm-tiering-budget=500000000";

/**
 * Runs the command to its end.
 * @param {string[]} args
 * @param {{ cwd?: string, input?: string | Buffer }} [options]
 */
export function runCommand(args, options = {}) {
  const { bin } = JSON.parse(readFileSync(join(dist, "embed/package.json"), "utf8"));
  return spawnSync(process.execPath, [V8_FLAG, join(dist, "embed", bin["kaen-log"]), ...args],
    { ...options, encoding: "utf8" });
}
