// Times the edge worker beside a hello-world worker in the same runtime. Prints the row as JSON
// for scripts/bench.

import { start } from "../edge/edge.js";

const WARM_UP = 20, ROUNDS = 200;

/**
 * How long a whole request takes, in milliseconds.
 * @param {string} address
 */
async function timed(address) {
  const begun = performance.now();
  const answer = await fetch(address);
  await answer.arrayBuffer();
  if (answer.status !== 200) throw new Error(`${address}: ${answer.status}`);
  return performance.now() - begun;
}

const [edge, bare] = [await start("worker"), await start("bare")];
const ours = [], hello = [];
for (let i = 0; i < WARM_UP + ROUNDS; i++) {
  ours.push(await timed(`${edge.origin}/v1/demos/dedup`));
  hello.push(await timed(`${bare.origin}/hello`));
}
await edge.stop();
await bare.stop();
console.log(JSON.stringify([{
  what: "`/v1/demos/dedup` in local workerd", unit: "ms", values: ours.slice(WARM_UP),
  baselines: [{ name: "hello-world", values: hello.slice(WARM_UP), target: 1.5 }],
}]));
