// Updates a folder that `kaen-log copy` shares with an author. A record in the folder has the hash
// of each copied file, and only a file that matches the record is ever replaced or removed.

import { hash } from "node:crypto";
import {
  existsSync, lstatSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync,
} from "node:fs";
import { join } from "node:path";

/** @typedef {{ name: string, hash: string }} Entry */
/**
 * @typedef {object} Plan
 * @property {string} dir
 * @property {Map<string, Buffer>} files what the folder is to have
 * @property {Entry[]} recorded what earlier copies wrote
 * @property {string[]} outdated the files to write
 * @property {string[]} obsolete the files to remove
 * @property {string[]} others the author's files, which are not in the way
 * @property {{ name: string, reason: string }[]} conflicts the author's files that are in the way
 */

/** It has no leading dot, because some ways of copying a site drop such files. */
export const RECORD = "kaen-log-copy.json";
const TEMPORARY = /^\.kaen-log-copy\.\d+\.tmp$/;

/**
 * Finds out what a copy has to do, and changes nothing.
 *
 * Errors: those of the file system; and the record is damaged.
 * @param {string} dir it need not exist
 * @param {Map<string, Buffer>} files
 * @returns {Plan}
 */
export function planCopy(dir, files) {
  const recorded = readRecord(join(dir, RECORD));
  /** @type {Plan} */
  const plan = { dir, files, recorded, outdated: [], obsolete: [], others: [], conflicts: [] };
  for (const [name, wanted] of files) {
    const found = readRegularFile(join(dir, name));
    const known = [...recorded, entryOf(name, wanted)];
    if (found === null) {
      plan.conflicts.push({ name, reason: "is a link or a folder" });
    } else if (found && !includes(known, entryOf(name, found))) {
      const reason = recorded.some((entry) => entry.name === name)
        ? "has changed since it was copied" : "was not written by kaen-log copy";
      plan.conflicts.push({ name, reason });
    } else if (!found?.equals(wanted)) {
      plan.outdated.push(name);
    }
  }
  // The names come from the folder, so a record cannot lead to a file outside it.
  for (const name of existsSync(dir) ? readdirSync(dir).sort() : []) {
    if (files.has(name) || name === RECORD) continue;
    const found = recorded.some((entry) => entry.name === name) && readRegularFile(join(dir, name));
    const isOurs = found ? includes(recorded, entryOf(name, found)) : TEMPORARY.test(name);
    (isOurs ? plan.obsolete : plan.others).push(name);
  }
  return plan;
}

/**
 * Carries out a plan without conflicts. Until it ends, the record lists the old and the new files,
 * so any later copy can finish an interrupted one.
 *
 * Errors: those of the file system.
 * @param {Plan} plan
 */
export function applyPlan({ dir, files, recorded, outdated, obsolete }) {
  const entries = [...files].map(([name, bytes]) => entryOf(name, bytes));
  mkdirSync(dir, { recursive: true });
  writeRecord(dir, [...entries, ...recorded.filter((entry) => !includes(entries, entry))]);
  for (const [name, bytes] of files) {
    if (outdated.includes(name)) writeAtomically(dir, name, bytes);
  }
  for (const name of obsolete) rmSync(join(dir, name), { force: true });
  writeRecord(dir, entries);
}

/**
 * The hash ignores the kind of line end, so Git's conversion does not count as a change.
 * @type {(name: string, bytes: Buffer) => Entry}
 */
const entryOf = (name, bytes) =>
  ({ name, hash: hash("sha256", bytes.toString("latin1").replace(/\r+\n/g, "\n")) });

/** @type {(entries: Entry[], entry: Entry) => boolean} */
const includes = (entries, entry) =>
  entries.some((each) => each.name === entry.name && each.hash === entry.hash);

/**
 * Returns a file's bytes, undefined if nothing is there, or null for a link or a folder.
 * @param {string} path
 */
function readRegularFile(path) {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats) return undefined;
  return stats.isFile() ? readFileSync(path) : null;
}

/**
 * @param {string} path
 * @returns {Entry[]}
 */
function readRecord(path) {
  const bytes = readRegularFile(path);
  if (bytes === undefined) return [];
  try {
    const { files } = JSON.parse(String(bytes));
    if (files.every(isEntry)) return files;
  } catch { /* reported below */ }
  throw new Error(`nothing was changed, because ${path} is damaged: restore or delete it, and ` +
    "repeat the command");
}

/** @param {Entry} entry */
const isEntry = (entry) => /^\.?\w[\w.-]*$/.test(entry.name) && /^[0-9a-f]{64}$/.test(entry.hash);

/** @type {(dir: string, entries: Entry[]) => void} */
function writeRecord(dir, entries) {
  const record = { about: "The files that kaen-log copy wrote, and may replace.", files: entries };
  const bytes = Buffer.from(`${JSON.stringify(record, null, 2)}\n`);
  if (!readRegularFile(join(dir, RECORD))?.equals(bytes)) writeAtomically(dir, RECORD, bytes);
}

/**
 * A rename leaves no half-written file, and does not change the other names of a hard link.
 * @type {(dir: string, name: string, bytes: Buffer) => void}
 */
function writeAtomically(dir, name, bytes) {
  const temporary = join(dir, `.kaen-log-copy.${process.pid}.tmp`);
  rmSync(temporary, { force: true }); // in a container, an interrupted run had the same process id
  try {
    writeFileSync(temporary, bytes, { flag: "wx", flush: true });
    renameSync(temporary, join(dir, name));
  } finally {
    rmSync(temporary, { force: true });
  }
}
