// What the releases stored, one folder each in fixtures/. See scripts/check/compat/README.md.

import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isDeepStrictEqual } from "node:util";

const fixtures = fileURLToPath(new URL("../fixtures/", import.meta.url));

/** The release whose record this run writes, if any. */
export const recording = process.env.RECORD_RELEASE;

/**
 * Returns the items that the release being recorded adds to the older records of a file. It returns
 * none if no release is being recorded.
 * @template T
 * @param {string} name
 * @param {T[]} items
 * @param {(text: string) => T[]} itemsOf lists the items of a record
 */
export function newItems(name, items, itemsOf) {
  if (!recording) return [];
  const older = recorded(name).filter(({ release }) => release !== recording)
    .flatMap(({ text }) => itemsOf(text));
  return items.filter((item) => !older.some((each) => isDeepStrictEqual(each, item)));
}

/** @type {<T>(name: string, item: T, itemsOf: (text: string) => T[]) => boolean} */
export const isNew = (name, item, itemsOf) => newItems(name, [item], itemsOf).length > 0;

/**
 * Writes a file of the release that is being recorded, unless an older record has the same file.
 * It never overwrites.
 * @param {string} name
 * @param {string} text
 */
export function record(name, text) {
  const parse = name.endsWith(".json") ? JSON.parse : String;
  if (!isNew(name, parse(text), (older) => [parse(older)])) return;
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
