// The records of the releases, one folder each in fixtures/. See site/docs/compatibility.md.

import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const fixtures = fileURLToPath(new URL("../fixtures/", import.meta.url));

/** The release whose record this run writes, if any. */
export const recording = process.env.RECORD_RELEASE;

/**
 * Writes a file of the release that is being recorded, if any. It never overwrites.
 * @param {string} name
 * @param {string} text
 */
export function record(name, text) {
  if (!recording) return;
  mkdirSync(join(fixtures, recording), { recursive: true });
  writeFileSync(join(fixtures, recording, name), text, { flag: "wx" });
}

/**
 * Returns a file of every release that has it.
 * @param {string} name
 */
export function recorded(name) {
  const found = readdirSync(fixtures)
    .filter((release) => /^v\d/.test(release) && existsSync(join(fixtures, release, name)))
    .map((release) => ({ release, text: readFileSync(join(fixtures, release, name), "utf8") }));
  if (found.length === 0 && !recording) throw new Error(`no release has ${name}`);
  return found;
}
