// node bench-play.js SCRIPT DIST…
// Times klog.play() of a script in each built site by turns. Prints each one's times in ms as JSON.

import { join } from "node:path";
import { pathToFileURL } from "node:url";

const WARM_UP = 50, ROUNDS = 100;

const [script, ...sites] = process.argv.slice(2);
const engines = [];
for (const site of sites) {
  const { loadKlog } = await import(pathToFileURL(join(site, "klog.mjs")).href);
  engines.push({ klog: await loadKlog({ worker: false }), times: /** @type {number[]} */ ([]) });
}
for (let i = 0; i < WARM_UP + ROUNDS; i++) {
  for (const { klog, times } of engines) {
    const start = performance.now();
    const { ok, stderr } = await klog.play(script);
    if (!ok) throw new Error(stderr);
    if (i >= WARM_UP) times.push(performance.now() - start);
  }
}
for (const { klog } of engines) klog.stop();
console.log(JSON.stringify(engines.map(({ times }) => times)));
