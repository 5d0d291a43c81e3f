// The live picture's model and the buttons' lines, checked against the real engine.

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";

import { FIELDS, MENUS, applies, commands } from "../../ui/playground/commands.js";
import { buildModel, recordsOf, stateOf } from "../../ui/playground/model.js";
import { dist } from "../support/dist.js";

const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")));
const klog = await loadKlog({ worker: false });
after(() => klog.stop());

async function stepsOf(script) {
  const { errors, steps } = await klog.play(script);
  assert.deepEqual(errors, [], script);
  return steps;
}
const play = async (...lines) => buildModel(await stepsOf(lines.join("\n")));
const pick = (items, ...fields) => items.map((item) => fields.map((name) => item[name]));

/** A broker's batches, and then those that it lost, each as its values and its state. */
function logOf(model, name = model.leader.name) {
  const { batches, lost } = model.brokers.get(name);
  return [...batches, ...lost].map((batch) => [recordsOf(model, batch).map(({ value }) => value),
    stateOf(model, batch, lost.includes(batch))].join(" ").trim());
}

function chooser(seed) {
  return (list) => list[(seed = seed * 48271 % 2147483647) % list.length];
}

test("a retry is a second copy only without idempotence", async () => {
  const lines = ["send a --drop ack", "resend"];
  assert.deepEqual(logOf(await play(...lines)), ["a", "a duplicate"]);
  const model = await play("producer p --idempotent", ...lines);
  assert.deepEqual(logOf(model), ["a"]);
  assert.ok(model.leader.batches[0].write.isAcked);
  assert.deepEqual([...model.leader.windows], [[1000, ["0..0"]]]);
});

test("a lost batch remembers whether it was acknowledged", async () => {
  assert.deepEqual(logOf(await play("config fsync=off", "send a", "fsync", "send b",
    "send c --drop ack", "crash", "restart", "resend")), ["a", "c", "b acked-lost", "c lost"]);
});

test("a torn batch stays until recovery, and two flips cancel out", async () => {
  const lines = ["send a", "send b --crash-after page-cache --keep 9", "flip 66"];
  const torn = await play(...lines);
  assert.deepEqual([logOf(torn), torn.leader.batches[1].size], [["a corrupt", "b torn"], 9]);
  assert.deepEqual(logOf(await play(...lines, "flip 66", "restart")), ["a", "b lost"]);
});

test("a cluster is there before its first step", async () => {
  for (const model of [buildModel([], "config replicas=3"), await play("config replicas=3")]) {
    assert.deepEqual([[...model.brokers.keys()], model.cluster.isr], Array(2).fill([..."ABC"]));
  }
});

test("acks=all waits until the followers have the batch", async () => {
  const lines = ["config replicas=3", "send a --acks all"];
  const state = ({ waiting, leader }) => [waiting.length, leader.batches[0].write.isAcked];
  assert.deepEqual(state(await play(...lines, "replicate B")), [1, false]);
  assert.deepEqual(state(await play(...lines, "replicate")), [0, true]);
});

test("an acknowledged batch is lost only if the leader lacks it", async () => {
  const start = ["config replicas=2 fsync=off", "send a", "replicate"];
  assert.deepEqual(logOf(await play(...start, "crash B"), "B"), ["a copy-lost"]);
  assert.deepEqual(logOf(await play(...start, "crash B", "restart B", "replicate"), "B"), ["a"]);
  assert.deepEqual(logOf(await play(...start, "crash A")), ["a copy-lost"]);
  assert.deepEqual(logOf(await play(...start, "crash A", "crash B")), ["a acked-lost"]);

  const failover = [...start, "send b", "isolate A", "elect B", "send c"];
  assert.deepEqual(logOf(await play(...failover), "A"), ["a", "b leader-lost"]);
  assert.deepEqual(logOf(await play(...failover, "heal A", "replicate"), "A"),
    ["a", "c", "b acked-lost"]);
});

test("what retention and compaction remove is not lost", async () => {
  assert.deepEqual(logOf(await play("config retention.ms=1000", "send a", "roll", "wait 2s",
    "send b", "retain")), ["b"]);
  assert.deepEqual(logOf(await play("config cleanup.policy=compact", "send k=1 j=2", "send i=3",
    "delete i", "producer p --idempotent", "send k=4", "producer q", "send k=5", "roll",
    "compact")), ["2 compacted", "tombstone", "emptied", "5"]);
});

test("a consumer keeps what it processed, repeated and lost", async () => {
  const { consumers } = await play("send a b c", "consumer x", "poll", "process 1", "consumer x",
    "poll", "process 2", "commit", "consumer x");
  const { processed, lost, polled, committed } = consumers.get("x");
  assert.deepEqual(pick(processed, "value", "repeated"), [["a", false], ["a", true], ["b", false]]);
  assert.deepEqual([pick(lost, "value"), polled, committed], [[["c"]], [], 3]);
});

/** Checks the model against each "show log" of a run. */
function assertLogs(steps, script) {
  steps.forEach(({ log, command }, i) => {
    if (!log) return;
    const { batches } = buildModel(steps.slice(0, i + 1)).brokers
      .get(/--on (\w)/.exec(command)?.[1] ?? "A");
    assert.deepEqual(pick(batches, "file", "pos", "size"),
      pick(log.batches, "file", "pos", "size"), `step ${i + 1} of\n${script}`);
  });
}

test("after every step of random scripts, the picture has the batches of the log", async () => {
  const lines = ["send a b", "send c --drop ack", "resend 1", "fsync", "roll", "restart",
    "crash --keep 100\nrestart", "crash\ntear 1\nrestart --no-truncate",
    "send d --crash-after page-cache --keep 80\nrestart", "crash --keep 30\nrestart"];
  const choose = chooser(1);
  for (let round = 0; round < 40; round++) {
    const script = ["config fsync=off segment.bytes=300", "send first",
      ...Array.from({ length: 15 }, () => `${choose(lines)}\nshow log`)].join("\n");
    assertLogs((await klog.play(script)).steps, script); // tear may stop it, at an empty segment
  }
});

test("every enabled button works, and the picture follows on every broker", async () => {
  const configs = ["replicas=3 fsync=off", "replicas=2 truncation=high-watermark",
    "cleanup.policy=compact,delete segment.bytes=200", "retention.bytes=200 segment.bytes=200",
    "replicas=2 cleanup.policy=compact,delete segment.bytes=200"];
  const choose = chooser(7);
  for (let round = 0; round < configs.length; round++) {
    let script = `config ${configs[round % configs.length]}\nproducer p --idempotent\n`;
    for (let presses = 0; presses < 25; presses++) {
      const model = buildModel(await stepsOf(script));
      const names = [...model.brokers.keys()];
      const lines = commands(script, model, { ...FIELDS, broker: choose(["", ...names]),
        acks: choose(["", "1"]), duration: choose(MENUS.duration), step: choose(MENUS.step) });
      // A tear can exceed the segment, which only the reader's number decides.
      const enabled = Object.values({ ...lines, tear: false }).filter(Boolean);
      script += `${choose([...enabled, ...Array(8).fill(lines.send), lines.restart])}\n`
        + names.map((name) => `show log --on ${name}\n`).join("");
    }
    assertLogs(await stepsOf(script), script);
  }
});

test("an interrupted swap is known until the restart", async () => {
  const script = "send k=1\nroll\ncompact --crash-after";
  assert.equal((await play(`${script} deleted`)).leader.swapStage, "deleted");
  assert.equal((await play(`${script} done`)).leader.swapStage, "");
  assert.equal((await play(`${script} swap`, "restart")).leader.swapStage, "");
});

test("a button appears only in a script about its subject", () => {
  const shown = (script) =>
    ["send", "elect", "compact", "poll"].filter((name) => applies(name, script, [])).join(" ");
  assert.equal(shown("send a\n"), "send");
  assert.equal(shown("config replicas=2\nconsumer k\n"), "send elect poll");
  assert.equal(shown("config cleanup.policy=compact\n"), "send compact");
});
