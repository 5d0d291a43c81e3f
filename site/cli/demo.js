// kaen-log produce-demo, and the other demos: the engine runs klog's own command line in memory.

import { callCommand } from "../runtime/calls.js";

/** @import { Caller } from "../runtime/calls.js" */

export const DEMO_COMMANDS = __KLOG_DEMOS__.flatMap(({ commands }) => commands);

const NO_DIR = "--dir is not available, because this command writes no files: " +
  "leave it out, or use klog";

/**
 * @param {Caller} engine
 * @param {string[]} words the demo's command, and its flags
 * @returns {Promise<number>} the exit status
 */
export async function demo(engine, words) {
  const { bytes, stderr, exit, flags } = await callCommand(engine, words);
  // The engine has used a directory in memory, and its output would claim that files were written.
  if (flags?.dir) {
    process.stderr.write(`kaen-log: ${words[0]}: ${NO_DIR}\n`);
    return 2;
  }
  process.stdout.write(bytes);
  process.stderr.write(stderr);
  return exit;
}
