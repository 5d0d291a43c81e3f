// The option `files` of the demos and of play, inspect on such a file, and the files of run.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { loadEngine } from "../support/engine.js";
import { nativeKlog } from "../support/native.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const klog = await loadEngine();
after(() => klog.stop());
const folder = makeFolder();

const DEMOS = [
  ["produceDemo", { truncateTail: true }, "produce-demo --truncate-tail"],
  ["produceDemo", { acks: 0, batches: 64 }, "produce-demo --acks 0 --batches 64"],
  ["produceDemo", { acks: 7, lang: "en", story: true }, "produce-demo --acks 7"],
  ["dedupDemo", { resend: true }, "dedup-demo --resend"],
  ["dedupDemo", { pid: 7, seq: "100..120", dir: "a/b" }, "dedup-demo --pid 7 --seq 100..120"],
  ["recoveryDemo", {}, "recovery-demo"],
  ["recoveryDemo", { nowMs: 1, dir: "a/b", story: true }, "recovery-demo --now-ms 1"],
];

const COMPACTED = "config cleanup.policy=compact\nsend a=1 a=2\nroll\nsend a=3\nroll\n";
/** They leave many kinds of file, none of them damaged. */
const SCRIPTS = [
  "send tea\nroll\nsend rice",
  "send tea\nexpect log-end=9",
  "topic orders partitions=2\nsend a=1 b=2 c=3",
  "config replicas=3\nsend tea --acks all\nelect B\nsend rice",
  "producer till --transactional\ntxn begin\nsend tea\ntxn abort",
  ...["cleaned", "swap", "deleted", "done"].map((step) =>
    `${COMPACTED}compact --crash-after ${step}`),
];

/** Returns what the native klog writes with a flag, without a demo's marker. */
function nativeFiles(words, flag, input = "") {
  const dir = mkdtempSync(join(folder, "run-"));
  spawnSync(nativeKlog(), [...words, flag, dir], { input });
  return readdirSync(dir, { recursive: true, encoding: "utf8" }).sort()
    .filter((name) => name !== ".kaen-log-demo" && statSync(join(dir, name)).isFile())
    .map((name) => ({ name, bytes: new Uint8Array(readFileSync(join(dir, name))) }));
}

ciTest("a demo's files are those of klog --dir", async () => {
  for (const [call, options, line] of DEMOS) {
    const { files } = await klog[call]({ ...options, files: true });
    assert.ok(files.length > 0, line);
    assert.deepEqual(files, nativeFiles(line.split(" "), "--dir"), line);
  }
});

ciTest("a scenario's files are those of klog play --export", async () => {
  for (const script of SCRIPTS) {
    const { files } = await klog.play(script, { files: true, story: true, goal: "send more" });
    assert.ok(files?.length, script);
    assert.deepEqual(files, nativeFiles(["play", "-"], "--export", script), script);
  }
});

test("only the option adds files, and each has a buffer of its own", async () => {
  for (const run of [(options) => klog.recoveryDemo(options), (options) =>
    klog.play("send tea", options)]) {
    const { files, ...asked } = await run({ files: true });
    assert.deepEqual({ ...asked, elapsedMs: 0 }, { ...await run({}), elapsedMs: 0 });
    assert.equal("files" in await run({ files: false }), false);
    for (const { bytes } of files) assert.equal(bytes.buffer.byteLength, bytes.length);
    await assert.rejects(run({ files: "some" }), { code: "invalid-option", field: "files" });
  }
  assert.deepEqual((await klog.play("sned tea", { files: true })).files, []);
});

test("inspect takes a file with its name, unless the options have one", async () => {
  const { files = [] } = await klog.play("send tea\nroll\nsend rice", { files: true });
  const file = files.find(({ name }) => name === "00000000000000000001.log");
  assert.ok(file);
  const whole = await klog.inspect(file, { records: true });
  const apart = await klog.inspect(file.bytes, { name: file.name, records: true });
  assert.deepEqual({ ...whole, elapsedMs: 0 }, { ...apart, elapsedMs: 0 });
  assert.match(whole.text, /^00000000000000000001\.log: base offset 1, [^]*"rice"/);
  assert.equal((await klog.inspect(file, { name: "other" })).path, "other");
  assert.equal((await klog.inspect({ ...file, bytes: file.bytes.subarray(0, -1) })).faults, 1);
});

test("inspect refuses a list of files, and what is no file", async () => {
  const run = await klog.produceDemo({ files: true });
  const refuses = (input, message) =>
    assert.rejects(klog.inspect(input), { code: "usage", field: "bytes", message });
  await refuses(run.files, /takes one file, got a list/);
  for (const input of [run, { name: "a.log" }, { name: "a.log", bytes: "text" }, undefined]) {
    await refuses(input, /^bytes must be a typed array/);
  }
});

ciTest("inspect reports no damage in any file of a run", async () => {
  const runs = [];
  for (const [call, options] of DEMOS) runs.push(await klog[call]({ ...options, files: true }));
  for (const script of SCRIPTS) runs.push(await klog.play(script, { files: true }));
  assert.ok(runs.every(({ files }) => files.length > 0));
  for (const file of runs.flatMap(({ files }) => files)) {
    const { faults, exit, text } = await klog.inspect(file, { records: true });
    assert.deepEqual([faults, exit], [0, 0], text);
    assert.ok(text.includes(file.name), file.name);
  }
});

test("run keeps its files until the engine stops", async () => {
  await klog.run("produce-demo --dir kept");
  await klog.play("send tea");
  await klog.produceDemo();
  assert.match((await klog.run("verify kept")).text, /batches 6, records 12/);
  klog.stop();
  assert.match((await klog.run("verify kept")).stderr, /file does not exist/);
});
