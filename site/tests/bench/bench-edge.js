// node bench-edge.js demo|slowest
// Times the edge worker that was built in EDGE. Prints the row as JSON for scripts/check/bench.

import { fetchUnpooled, start } from "../edge/edge.js";

const WARM_UP = 20, ROUNDS = 200;

/** The slowest script that we know. Only the limit on work ends it: see docs/limits.md. */
const SLOWEST_SCRIPT = [
  "config mode=kafka partitions=12",
  ...Array.from({ length: 24 }, (_, i) => `consumer cook${i}`),
  ...Array(2000).fill("wait 20s\nheal"),
].join("\n");

/**
 * How long a whole request takes, in milliseconds.
 * @param {() => Promise<Response>} request
 * @param {number} status that the response must have
 */
async function timed(request, status) {
  const begun = performance.now();
  const answer = await request();
  await answer.arrayBuffer();
  if (answer.status !== status) throw new Error(`${answer.url}: ${answer.status}`);
  return performance.now() - begun;
}

/** @param {string} origin */
async function demo(origin) {
  const times = [];
  for (let i = 0; i < WARM_UP + ROUNDS; i++) {
    times.push(await timed(() => fetch(`${origin}/v1/demos/dedup`), 200));
  }
  return { what: "`/v1/demos/dedup` in local workerd", unit: "ms", values: times.slice(WARM_UP) };
}

/**
 * A request has one thread and waits for nothing, so on an idle machine this is its CPU time.
 * @param {string} origin
 */
async function slowest(origin) {
  const ms = await timed(
    () => fetchUnpooled(`${origin}/v1/play`, { method: "POST", body: SLOWEST_SCRIPT }), 413);
  return { what: "the slowest known request in local workerd", unit: "s", goal: 10,
    values: [ms / 1000] };
}

const edge = await start("worker");
try {
  const measure = process.argv[2] === "slowest" ? slowest : demo;
  console.log(JSON.stringify([await measure(edge.origin)]));
} finally {
  await edge.stop();
}
