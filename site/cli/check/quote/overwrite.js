// Replaces the contents of an author's file. It writes in place, because a new file would lose the
// owner, the ACL and the hard links of the old one.

import {
  closeSync, fsyncSync, ftruncateSync, mkdtempSync, openSync, rmSync, writeFileSync, writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";

import { reasonOf } from "../../read/files.js";

/** The check skips a name that begins with a dot. */
const BACKUP_FOLDER = ".kaen-log-backup-";
/** @type {NodeJS.Signals[]} */
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"];

/**
 * Errors: those of the file system. The file then has its old bytes, or else the message names a
 * backup that has them.
 *
 * Durability: after a kill or a power cut during the call, that backup is left behind.
 * @param {string} file
 * @param {Buffer} before its contents
 * @param {Buffer} after
 */
export function overwrite(file, before, after) {
  const descriptor = openSync(file, "r+");
  try {
    const backup = backUp(file, before);
    try {
      writeOver(descriptor, before.length, after);
    } catch (error) {
      restore(descriptor, before, backup);
      removeBackup(backup);
      throw error;
    }
    removeBackup(backup);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * The file first grows by blank lines, so that a full disk shows before a byte has changed. It
 * shrinks last. So it is a whole page between any two of these calls.
 * @type {(descriptor: number, size: number, bytes: Buffer) => void}
 */
function writeOver(descriptor, size, bytes) {
  const padded = Buffer.alloc(Math.max(size, bytes.length), "\n");
  writeAt(descriptor, padded.subarray(size), size);
  bytes.copy(padded);
  writeAt(descriptor, padded, 0);
  ftruncateSync(descriptor, bytes.length);
  fsyncSync(descriptor);
}

/** @type {(descriptor: number, bytes: Buffer, position: number) => void} */
function writeAt(descriptor, bytes, position) {
  for (let done = 0; done < bytes.length;) {
    done += writeSync(descriptor, bytes, done, bytes.length - done, position + done);
  }
}

/** @type {(descriptor: number, bytes: Buffer, backup: string) => void} */
function restore(descriptor, bytes, backup) {
  try {
    writeOver(descriptor, bytes.length, bytes);
  } catch (error) {
    throw new Error(`${reasonOf(error)}, and it may be damaged: restore it from ${backup}`,
      { cause: error });
  }
}

/**
 * Returns the path of a copy, in a new folder that only the user can read.
 * @type {(file: string, bytes: Buffer) => string}
 */
function backUp(file, bytes) {
  const backup = join(makeBackupFolder(dirname(file)), basename(file));
  try {
    writeFileSync(backup, bytes, { flush: true });
  } catch (error) {
    removeBackup(backup);
    throw error;
  }
  return backup;
}

/**
 * It prefers the page's folder, because a restart may empty the temporary one.
 * @param {string} parent
 */
function makeBackupFolder(parent) {
  try {
    return mkdtempSync(join(parent, BACKUP_FOLDER));
  } catch { // the user may write the page, but not its folder
    return mkdtempSync(join(tmpdir(), BACKUP_FOLDER));
  }
}

/** @param {string} backup */
const removeBackup = (backup) => rmSync(dirname(backup), { recursive: true, force: true });

/**
 * Runs a function to its end. Ctrl-C, or another request to stop, takes effect only then.
 * @param {() => void} action
 */
export async function withoutInterruption(action) {
  /** @type {NodeJS.Signals | undefined} */
  let received;
  const remember = (/** @type {NodeJS.Signals} */ signal) => void (received = signal);
  for (const signal of SIGNALS) process.on(signal, remember);
  try {
    action();
  } finally {
    // Node reads signals once in each turn of its event loop, and this turn may be past that point.
    await setImmediate();
    await setImmediate();
    for (const signal of SIGNALS) process.off(signal, remember);
    if (received) process.kill(process.pid, received);
  }
}
