// Changes parts of an author's file, and keeps every other byte.

import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";

import { normalizeLineEndings } from "../../read/files.js";
import { overwrite } from "./overwrite.js";

/** @typedef {{ start: number, end: number, text: string }} Edit */

/**
 * Errors: as for overwrite; and the file is no longer `text`, or is not valid UTF-8.
 * @param {string} file
 * @param {string} text the file as decodePage has read it, which the offsets refer to
 * @param {Edit[]} edits in order, without overlap
 */
export function rewriteFile(file, text, edits) {
  const bytes = readFileSync(file);
  if (!isUtf8(bytes)) throw new Error("save it as UTF-8 first");
  const original = bytes.toString();
  if (normalizeLineEndings(original.replace(/^\ufeff/, "")) !== text) {
    throw new Error("it has changed during the check");
  }

  let changed = original;
  for (const edit of edits.toReversed()) {
    const start = originalOffset(original, edit.start);
    const lineEnd = /\r\n?|\n/.exec(original.slice(start))?.[0] ?? "\n";
    changed = changed.slice(0, start) + edit.text.replaceAll("\n", lineEnd) +
      changed.slice(originalOffset(original, edit.end));
  }
  overwrite(file, bytes, Buffer.from(changed));
}

/**
 * Counts the byte order mark and the carriage returns that decodePage has removed.
 * @type {(original: string, offset: number) => number}
 */
function originalOffset(original, offset) {
  let at = Number(original.startsWith("\ufeff"));
  for (let i = 0; i < offset; i++) at += original.startsWith("\r\n", at) ? 2 : 1;
  return at;
}
