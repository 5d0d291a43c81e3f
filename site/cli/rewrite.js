// Changes parts of an author's file, and keeps every other byte.

import {
  accessSync, closeSync, constants, fchmodSync, fchownSync, fsyncSync, openSync, readFileSync,
  realpathSync, renameSync, rmSync, statSync, writeFileSync,
} from "node:fs";

import { decodeText, encodingOf } from "./files.js";

/** @typedef {{ start: number, end: number, text: string }} Edit */

/**
 * Errors: those of the file system; and the file is no longer `text`, or is not valid Unicode.
 * @param {string} file
 * @param {string} text the file as decodeText has read it, which the offsets refer to
 * @param {Edit[]} edits in order, without overlap
 */
export function rewriteFile(file, text, edits) {
  const bytes = readFileSync(file);
  if (decodeText(bytes) !== text) throw new Error("it has changed during the check");
  const encoding = encodingOf(bytes);
  const original = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
  if (!encode(original, encoding).equals(bytes)) throw new Error("save it as UTF-8 first");

  let changed = original;
  for (const edit of edits.toReversed()) {
    const start = originalOffset(original, edit.start);
    const lineEnd = /\r\n?|\n/.exec(original.slice(start))?.[0] ?? "\n";
    changed = changed.slice(0, start) + edit.text.replaceAll("\n", lineEnd) +
      changed.slice(originalOffset(original, edit.end));
  }
  replaceAtomically(realpathSync(file), encode(changed, encoding));
}

/**
 * Counts the byte order mark and the carriage returns that decodeText has removed.
 * @type {(original: string, offset: number) => number}
 */
function originalOffset(original, offset) {
  let at = Number(original.startsWith("\ufeff"));
  for (let i = 0; i < offset; i++) at += original.startsWith("\r\n", at) ? 2 : 1;
  return at;
}

/** @type {(text: string, encoding: string) => Buffer} */
function encode(text, encoding) {
  const bytes = Buffer.from(text, encoding === "utf-8" ? "utf8" : "utf16le");
  return encoding === "utf-16be" ? bytes.swap16() : bytes;
}

/** @type {(file: string, bytes: Buffer) => void} */
function replaceAtomically(file, bytes) {
  accessSync(file, constants.W_OK); // a rename would replace a read-only file too
  const { mode, uid, gid } = statSync(file);
  const temporary = `${file}.${process.pid}.tmp`;
  const copy = openSync(temporary, "wx", mode & 0o700);
  try {
    try {
      keepOwner(copy, uid, gid);
      fchmodSync(copy, mode);
      writeFileSync(copy, bytes);
      fsyncSync(copy);
    } finally {
      closeSync(copy);
    }
    renameSync(temporary, file);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/** @type {(descriptor: number, uid: number, gid: number) => void} */
function keepOwner(descriptor, uid, gid) {
  try {
    fchownSync(descriptor, uid, gid);
  } catch (error) {
    throw new Error("it would get another owner: run the check as its owner", { cause: error });
  }
}
