// kaen-log play: the engine runs klog's own command line, and this gives it the files.

import { isatty } from "node:tty";

import { readBytes, reasonOf } from "./read/files.js";

/** @import { Caller } from "../runtime/calls.js" */

const DIFFERENCES = "\nkaen-log play is klog play, without the prompt and --export.\n";

/**
 * @param {Caller} engine
 * @param {string[]} words
 * @returns {Promise<number>} the exit status
 */
export async function play(engine, words) {
  const { bytes, stderr = "", exit = 0 } = await engine.call("playLine", [words, read]);
  process.stdout.write(bytes);
  if (words.some((word) => /^(-h|--?help)$/.test(word))) process.stdout.write(DIFFERENCES);
  process.stderr.write(stderr);
  return exit;
}

/**
 * Returns a file's bytes, or else why they cannot be read.
 * @param {string} path
 */
function read(path) {
  if (path === "-" && isatty(0)) return "missing FILE: only the native klog has a prompt";
  try {
    return readBytes(path === "-" ? 0 : path);
  } catch (error) {
    return `open ${path}: ${reasonOf(error)}`;
  }
}
