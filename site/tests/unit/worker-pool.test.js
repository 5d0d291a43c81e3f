import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";

import { playAuditTask as play } from "../../pages/audit/call.js";
import { WorkerPool } from "../../runtime/worker-pool.js";

const TASKS = [..."abcdefgh"];
const RESULTS = [..."ABCDEFGH"];
const always = () => true;
const fail = () => Promise.reject(new Error("no worker"));

/** An engine whose result is its task in capitals. Its forks get the overrides. */
const fakeEngine = (overrides = {}) => ({
  rung: "url",
  played: [],
  forks: [],
  async start() {},
  stop() {
    this.rung = null;
  },
  fork() {
    this.forks.push({ ...fakeEngine(), ...overrides });
    return this.forks.at(-1);
  },
  async call(_method, [, { play: task }]) {
    this.played.push(task);
    if (task === "a") await setImmediate(); // the first task ends last
    return { json: JSON.stringify({ result: task.toUpperCase() }) };
  },
});

test("four workers at most share the tasks, and the results keep their order", async () => {
  const engine = fakeEngine();
  assert.deepEqual(await new WorkerPool(engine, 16).play(TASKS, play, always), RESULTS);
  assert.deepEqual([engine, ...engine.forks].map(({ played }) => played[0]), [..."abcd"]);
});

for (const [story, engine, size] of [
  ["is not possible", { ...fakeEngine(), fork: () => null }, 1],
  ["cannot start", fakeEngine({ rung: null, start: fail }), 1],
  ["is still starting", fakeEngine({ rung: null, start: () => new Promise(() => {}) }), 2],
  ["dies", fakeEngine({ call: fail }), 1],
]) {
  test(`the page's engine plays every task if an extra worker ${story}`, async () => {
    const pool = new WorkerPool(engine, 2);
    assert.deepEqual(await pool.play(TASKS, play, always), RESULTS);
    assert.deepEqual(engine.played.toSorted(), TASKS);
    assert.equal(pool.size, size);
  });
}

test("a failure of the page's engine is reported", async () => {
  const pool = new WorkerPool({ ...fakeEngine(), call: fail }, 2);
  await assert.rejects(pool.play(TASKS, play, always), /no worker/);
});

test("tasks that are no longer wanted are not played", async () => {
  const engine = fakeEngine();
  const isWanted = () => engine.played.length < 2;
  assert.equal(await new WorkerPool(engine, 1).play(TASKS, play, isWanted), null);
  assert.deepEqual(engine.played, ["a", "b"]);
});

test("idle extra workers end, and the next search starts new ones", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const engine = fakeEngine();
  const pool = new WorkerPool(engine, 2);
  await pool.play(TASKS, play, always);
  pool.release();
  mock.timers.runAll();
  await pool.play(TASKS, play, always);
  assert.deepEqual([engine, ...engine.forks].map(({ rung }) => rung), ["url", null, "url"]);
});
