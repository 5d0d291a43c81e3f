// Finds out whether a running klog has a directory open. klog holds flock(2) on it, and Node.js has
// no such call.

import { closeSync, constants, openSync, readFileSync, statSync } from "node:fs";

/** The flag of open(2) that takes the same lock on macOS and the BSDs. */
const O_EXLOCK = 0x20;

/**
 * Reports whether another process has locked a directory. It is false where that cannot be told.
 * @param {string} path
 */
export function isLocked(path) {
  try {
    if (process.platform === "linux") return isListedAsLocked(path);
    if (/darwin|bsd/.test(process.platform)) {
      closeSync(openSync(path, constants.O_RDONLY | constants.O_NONBLOCK | O_EXLOCK));
    }
    return false;
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === "EAGAIN";
  }
}

/**
 * Linux lists each lock in a line such as "1: FLOCK ADVISORY WRITE 6147 fe:00:9994638 0 EOF", with
 * the device's major and minor numbers in hex, and then the inode.
 * @param {string} path
 */
function isListedAsLocked(path) {
  const { dev, ino } = statSync(path, { bigint: true });
  const major = dev >> 8n & 0xfffn;
  const minor = dev & 0xffn | dev >> 12n & 0xfff00n;
  const device = [major, minor].map((part) => part.toString(16).padStart(2, "0")).join(":");
  return readFileSync("/proc/locks", "utf8").split("\n")
    .some((line) => line.includes(" FLOCK ") && line.includes(` ${device}:${ino} `));
}
