// kaen-log DEMO --dir does what klog does: the same output, exit status, messages and files.

import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { lstatSync, mkdirSync, readFileSync, readdirSync, readlinkSync, realpathSync,
  rmSync } from "node:fs";
import { join } from "node:path";

import { runCommand } from "../support/command.js";
import { golden } from "../support/dist.js";
import { nativeKlog } from "../support/native.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const CHAPTER = "produce-demo --dir data/orders-0 --acks 1 --batches 3 --now-ms 1700000000000 " +
  "--truncate-tail";
const LOG = "00000000000000000000.log";

const top = join(realpathSync(makeFolder()), "top");
const cwd = join(top, "work");

const native = (words) => spawnSync(nativeKlog(), words, { cwd, encoding: "utf8" });
const packaged = (words) => runCommand(words, { cwd });

/** Starts from an empty working directory, and runs shell commands there. They may call klog. */
function prepare(commands) {
  rmSync(top, { recursive: true, force: true });
  mkdirSync(cwd, { recursive: true });
  execFileSync("sh", ["-ec", `klog() { "$0" "$@" > /dev/null; }\n${commands}`, nativeKlog()],
    { cwd });
}

/** Describes everything below a directory, without following links. */
function contentsOf(dir = Buffer.from(top)) {
  return readdirSync(dir, "buffer").sort(Buffer.compare).map((name) => {
    const path = Buffer.concat([dir, Buffer.from("/"), name]);
    const stats = lstatSync(path);
    const entry = { name: String(name), mode: stats.mode };
    if (stats.isSymbolicLink()) return { ...entry, target: readlinkSync(path) };
    if (stats.isDirectory()) return { ...entry, contents: contentsOf(path) };
    return { ...entry, bytes: stats.isFile() && readFileSync(path, "hex") };
  });
}

function outcomeOf(run, line) {
  const { status, stdout, stderr } = run(line.split(" "));
  return { status, stderr, stdout, contents: contentsOf() };
}

/** Runs a line with both programs from the same start, and returns the start and the outcome. */
function compare(setup, line) {
  prepare(setup);
  const expected = outcomeOf(native, line);
  prepare(setup);
  const before = contentsOf();
  assert.deepEqual(outcomeOf(packaged, line), expected, `${setup}\n${line}`);
  return { before, ...expected };
}

ciTest("the chapter's command can be repeated, by either program, and after another demo", () => {
  prepare("");
  const first = outcomeOf(packaged, CHAPTER);
  assert.deepEqual([first.status, first.stdout], [0, String(golden("03-produce.txt"))]);
  for (const run of [packaged, native, packaged]) assert.deepEqual(outcomeOf(run, CHAPTER), first);
  assert.equal(packaged(["idem-demo", "--dir", "data/orders-0"]).status, 0);
  assert.deepEqual(outcomeOf(native, CHAPTER), first);
});

ciTest("a usable directory gets klog's files", () => {
  for (const [setup, line] of [
    ["", CHAPTER],
    ["mkdir d", "dedup-demo --resend --dir d/ --lang en"],
    ["", "recovery-demo --dir ."],
    ["", `produce-demo --dir ${top}/other/d --format json --story`],
    ["klog dedup-demo --dir d", "recovery-demo --dir=./d --format json"],
    ["klog recovery-demo --dir d; rm d/idem/*.log; touch d/idem/.lock", "produce-demo --dir d"],
    ["", "produce-demo --dir ../missing/../ข้อมูล"],
    ["mkdir ../real; ln -s ../real d; klog recovery-demo --dir d", "produce-demo --dir d"],
    ["mkdir -p ../a/b; ln -s ../a/b link", "produce-demo --dir link/../d"],
  ]) {
    const { status, stderr, before, contents } = compare(setup, line);
    assert.equal(status, 0, stderr);
    assert.notDeepEqual(contents, before, line);
  }
});

ciTest("any other directory is refused in klog's words, and nothing changes", () => {
  const earlier = "klog produce-demo --dir d";
  for (const [setup, dir, words] of [
    ["mkdir d; echo mine > d/notes.txt", "d/", /d\/notes.txt was not written by a demo/],
    ["mkdir -p d/empty", `${cwd}/d`, /work\/d\/empty was not written/],
    ["mkdir d; touch \"$(printf 'd/\\377')\"", "d", /was not written/],
    ["echo mine > notes.txt", ".", /notes.txt was not written/],
    [`${earlier}; echo mine > d/notes.txt`, "../work/d", /notes.txt was not written/],
    [`${earlier}; printf x | dd of=d/${LOG} conv=notrunc 2> /dev/null`, "d", /has changed/],
    [`${earlier}; echo > d/.kaen-log-demo`, "d", /marker file/],
    [`${earlier}; mv d/${LOG} .; ln -s ../${LOG} d`, "d", /neither a file nor a directory/],
    [`${earlier}; touch d/.kaen-log-demo.running`, "d", /is running in this directory, or was/],
    ["echo mine > d", "d", /d is a file/],
    ["echo mine > d", "d/below", /not a directory/],
    ["echo mine > d", "d/../e", /not a directory/],
    ["echo mine > file; ln -s file d", "d", /not a directory/],
    ["ln -s nowhere d", "d", /^klog: /],
    ["ln -s nowhere d", "d/below", /mkdir d: file exists/],
    ["ln -s nowhere d", "d/../e", /does not exist/],
    ["ln -s d d", "d", /too many levels of symbolic links/],
    ["", "x".repeat(300), /file name too long/],
  ]) {
    const { status, stdout, stderr, before, contents } = compare(setup, `dedup-demo --dir ${dir}`);
    assert.deepEqual([status, stdout, contents], [1, "", before], setup);
    assert.match(stderr, words);
  }
});

ciTest("a wrong flag makes no directory", () => {
  for (const line of ["produce-demo --dir d --batches 0", "produce-demo --dir="]) {
    const { status, before, contents } = compare("", line);
    assert.deepEqual([status, contents], [2, before]);
  }
});

ciTest("a directory that another writer has locked is refused", async (t) => {
  if (process.platform !== "linux") return t.skip("needs flock(1)");
  prepare("klog recovery-demo --dir d");
  const before = contentsOf();
  const holder = spawn("flock", ["d/produce", "sh", "-c", "echo locked; cat"], { cwd });
  t.after(() => holder.stdin.end());
  await once(holder.stdout, "data");
  const refused = outcomeOf(packaged, "produce-demo --dir d");
  assert.deepEqual(refused, outcomeOf(native, "produce-demo --dir d"));
  assert.match(refused.stderr, /d\/produce: locked by another writer/);
  assert.deepEqual(refused.contents, before);
  holder.stdin.end();
  await once(holder, "exit");
  assert.equal(packaged(["produce-demo", "--dir", "d"]).status, 0);
});
