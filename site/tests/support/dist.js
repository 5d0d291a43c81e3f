// Where the built site is: DIST, or the folder that `make test` writes.

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";

const testSite = fileURLToPath(new URL("../../../.build/test-site", import.meta.url));

export const dist = process.env.DIST ? resolve(process.env.DIST) : testSite;

/**
 * A golden file of the build.
 * @param {string} name
 */
export function golden(name) {
  return readFileSync(resolve(dist, "golden", name));
}
