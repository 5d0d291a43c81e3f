// kaen-log produce-demo, and the other demos: the engine runs klog's own command line, and this
// gives it the disk for --dir.

import { place } from "./disk.js";

/** @import { Caller } from "../runtime/calls.js" */

export const DEMO_COMMANDS = __KLOG_DEMOS__.flatMap(({ commands }) => commands);

/**
 * @param {Caller} engine
 * @param {string[]} words the demo's command, and its flags
 * @returns {Promise<number>} the exit status
 */
export async function demo(engine, words) {
  const { bytes, stderr = "", exit = 0 } = await engine.call("demoLine", [words, { place }]);
  process.stdout.write(bytes);
  process.stderr.write(stderr);
  return exit;
}
