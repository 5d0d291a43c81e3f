// The native klog, for tests that compare the wasm module with it.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { makeFolder } from "./pack.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** @type {string | undefined} */
let binary;

/** Builds klog at the first call, and returns its path. */
export function nativeKlog() {
  if (!binary) {
    const path = join(makeFolder(), "klog");
    execFileSync("go", ["build", "-o", path, "./scripts/klog"], { cwd: root });
    binary = path;
  }
  return binary;
}
