// Times klog.play() of the script in the first argument. Prints the median, least and most in ms.

import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { dist } from "../support/dist.js";

const WARM_UP = 50, RUNS = 200;

const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")).href);
const klog = await loadKlog({ worker: false });
const times = [];
for (let i = 0; i < WARM_UP + RUNS; i++) {
  const start = performance.now();
  const { ok, stderr } = await klog.play(process.argv[2]);
  if (!ok) throw new Error(stderr);
  if (i >= WARM_UP) times.push(performance.now() - start);
}
klog.stop();
times.sort((a, b) => a - b);
console.log(times[RUNS / 2], times[0], times.at(-1));
