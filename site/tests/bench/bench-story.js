// node bench-story.js DIST SCRIPT…
// Times klog.play() of each script with its story, by turns. Prints each one's times in ms as JSON.

import { join } from "node:path";
import { pathToFileURL } from "node:url";

const ROUNDS = 7;

const [site, ...scripts] = process.argv.slice(2);
const { loadKlog } = await import(pathToFileURL(join(site, "klog.mjs")).href);
const klog = await loadKlog({ worker: false });
const times = scripts.map(() => /** @type {number[]} */ ([]));
for (let round = 0; round <= ROUNDS; round++) {
  for (const [i, script] of scripts.entries()) {
    const start = performance.now();
    const { ok, stderr, story } = await klog.play(script, { story: true });
    if (!ok || !story.complete) throw new Error(stderr || "the story is incomplete");
    if (round > 0) times[i].push(performance.now() - start); // the first warms up
  }
}
klog.stop();
console.log(JSON.stringify(times));
