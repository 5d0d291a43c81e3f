// kaen-log copy: what the built command writes, and what an upgrade does to a folder.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import fs, {
  chmodSync, cpSync, existsSync, linkSync, lstatSync, mkdirSync, mkdtempSync, readFileSync,
  readdirSync, rmSync, symlinkSync, writeFileSync,
} from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { RECORD, applyPlan, planCopy } from "../../cli/copy/copy-folder.js";
import { runCommand } from "../support/command.js";
import { dist } from "../support/dist.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const embed = join(dist, "embed");
const scratch = makeFolder();
const newFolder = () => mkdtempSync(join(scratch, "site-"));
const copy = (cwd, ...args) => runCommand(["copy", ...args], { cwd });
const withoutHash = (name) => name.replace(/\.[0-9a-f]{10}(?=\.\w+$)/, "");

/** Returns what changes when a file of a folder is written, replaced or removed. */
const stamps = (dir) => readdirSync(dir).map((name) => {
  const { ino, mtimeMs } = lstatSync(join(dir, name));
  return { name, ino, mtimeMs };
});

test("it writes what a browser can load, with the licences, and nothing else", () => {
  const cwd = newFolder();
  const { status, stdout, stderr } = copy(cwd, "public/kaen-log");
  assert.deepEqual([status, stderr], [0, ""]);
  assert.match(stdout, /^copied kaen-log [\d.]+ to public\/kaen-log: 14 files, \d+\.\d MB\n$/);
  const dir = join(cwd, "public/kaen-log");
  const names = readdirSync(dir);
  assert.deepEqual(names.map(withoutHash).sort(), [".gitattributes", "LICENSE", RECORD,
    "klog-cluster.js", "klog-demo.js", "klog-demo.mjs", "klog-demos-packed.js",
    "klog-demos.lzma.wasm", "klog-packed.js", "klog-quote.js", "klog-views.js", "klog-worker.js",
    "klog.lzma.wasm", "klog.mjs", "licenses.txt"]);
  for (const name of names.filter((each) => each !== RECORD && each !== ".gitattributes")) {
    const bytes = readFileSync(join(dir, name));
    assert.ok(bytes.equals(readFileSync(join(embed, name))), name);
    const needed = readdirSync(embed).filter((each) => each !== withoutHash(each))
      .filter((each) => bytes.includes(each));
    assert.deepEqual(needed.filter((each) => !names.includes(each)), [], name);
  }

  const before = stamps(dir);
  assert.match(copy(cwd, "public/kaen-log").stdout, /^public\/kaen-log is up to date: 14 files/);
  assert.deepEqual(stamps(dir), before);
});

test("its .gitattributes protects the copied files, and not the author's", () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, "film.mp4"), "");
  assert.match(copy(cwd, ".").stdout, /\nkept 1 other file: film\.mp4\n$/);
  const names = readdirSync(cwd).filter((name) => name.startsWith("klog"));
  execFileSync("git", ["init", "--quiet"], { cwd, stdio: "pipe" });
  const said = execFileSync("git", ["check-attr", "filter", "film.mp4", ...names], { cwd });
  assert.deepEqual(String(said).trim().split("\n"),
    ["film.mp4: filter: unspecified", ...names.map((name) => `${name}: filter: unset`)]);
});

test("it says what it removed, and what is in the way", () => {
  const cwd = newFolder();
  update(join(cwd, "old"), FIRST);
  assert.match(copy(cwd, "old").stdout, /\nremoved 2 old files: entry\.js, views\.1\.js\n$/);

  writeFileSync(join(cwd, "LICENSE"), "mine");
  const { status, stderr } = copy(cwd, ".");
  assert.equal(status, 1);
  assert.equal(stderr, "kaen-log: copy: nothing was changed, because of 1 file in the way:\n" +
    "  LICENSE was not written by kaen-log copy\n" +
    "Move that file away or name another folder, and repeat the command.\n");
  assert.deepEqual(readdirSync(cwd), ["LICENSE", "old"]);
});

test("it leaves a copy of the whole package alone, and says to delete it", () => {
  const dir = newFolder();
  cpSync(embed, dir, { recursive: true });
  const before = stamps(dir);
  const { status, stderr } = copy(scratch, dir);
  assert.equal(status, 1);
  assert.match(stderr, /a copy of the whole package\. If it has no file of yours, delete it/);
  assert.deepEqual(stamps(dir), before);
});

ciTest("it refuses a DIR that cannot be its folder", () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, "file"), "mine");
  symlinkSync(embed, join(cwd, "package"));
  symlinkSync("nowhere", join(cwd, "dangling"));
  for (const [args, status, message] of [
    [[], 2, /missing DIR/], [[""], 2, /missing DIR/], [["a", "b"], 2, /want one DIR, found 2/],
    [["--force", "a"], 2, /Unknown option '--force'/], [["file"], 1, /file is a file/],
    [["file/below"], 1, /cannot update file\/below: not a directory/],
    [["dangling"], 1, /cannot update dangling: /],
    [["package"], 1, /is the package itself/], [[embed], 1, /is the package itself/],
  ]) {
    const result = copy(cwd, ...args);
    assert.equal(result.status, status, args.join(" "));
    assert.match(result.stderr, message);
  }
  assert.match(copy(cwd, "--help").stdout, /^usage: kaen-log copy DIR\n/);
  assert.deepEqual(readdirSync(cwd), ["dangling", "file", "package"]);
});

test("it works through links to the package and to the folder", () => {
  const cwd = newFolder();
  mkdirSync(join(cwd, "real"));
  symlinkSync("real", join(cwd, "link"));
  symlinkSync(embed, join(cwd, "package"));
  symlinkSync("package/klog-cli.mjs", join(cwd, "kaen-log"));
  execFileSync(process.execPath, ["kaen-log", "copy", "link"], { cwd });
  assert.ok(lstatSync(join(cwd, "real/klog-demo.js")).isFile());
});

test("it writes nothing if the package lacks a file", () => {
  const cwd = newFolder();
  cpSync(join(embed, "klog-cli.mjs"), join(cwd, "klog-cli.mjs"));
  const { status, stderr } = spawnSync(process.execPath, ["klog-cli.mjs", "copy", "out"], { cwd });
  assert.equal(status, 1);
  assert.match(String(stderr), /the package's klog-demo\.js .*: install kaen-log again\n$/);
  assert.ok(!existsSync(join(cwd, "out")));
});

test("it reports a folder that it may not write", { skip: process.getuid?.() === 0 }, () => {
  const dir = newFolder();
  chmodSync(dir, 0o555);
  const { status, stderr } = copy(scratch, dir);
  assert.deepEqual([status, stderr],
    [1, `kaen-log: copy: cannot update ${dir}: permission denied\n`]);
});

// Three releases of a small package.
const [FIRST, SECOND, THIRD] = [1, 2, 3].map((n) =>
  ({ ".gitattributes": "rules\n", "entry.js": `entry\n${n}\n`, [`views.${n}.js`]: "views\n" }));

const plan = (dir, release) => planCopy(dir,
  new Map(Object.entries(release).map(([name, text]) => [name, Buffer.from(text)])));

function update(dir, release) {
  const planned = plan(dir, release);
  assert.deepEqual(planned.conflicts, []);
  applyPlan(planned);
  return dir;
}

const contents = (dir) => Object.fromEntries(readdirSync(dir).filter((name) => name !== RECORD)
  .map((name) => [name, readFileSync(join(dir, name), "utf8")]));

test("an upgrade removes the old files, but none that the author added or changed", () => {
  const dir = update(newFolder(), { ...FIRST, "edited.js": "ours" });
  const own = { "edited.js": "mine", "views.0.js": "views\n" };
  for (const [name, text] of Object.entries(own)) writeFileSync(join(dir, name), text);
  assert.deepEqual(contents(update(dir, SECOND)), { ...SECOND, ...own });
  assert.deepEqual(contents(update(dir, THIRD)), { ...THIRD, ...own });
});

test("a changed file, a link and a folder are in the way", () => {
  const dir = update(newFolder(), FIRST);
  writeFileSync(join(dir, "entry.js"), "mine");
  rmSync(join(dir, ".gitattributes"));
  mkdirSync(join(dir, ".gitattributes"));
  symlinkSync("views.1.js", join(dir, "views.2.js"));
  assert.deepEqual(plan(dir, SECOND).conflicts, [
    { name: ".gitattributes", reason: "is a link or a folder" },
    { name: "entry.js", reason: "has changed since it was copied" },
    { name: "views.2.js", reason: "is a link or a folder" }]);
});

test("an upgrade does not change another name of a hard link", () => {
  const dir = update(newFolder(), FIRST);
  linkSync(join(dir, "entry.js"), join(dir, "mine.js"));
  assert.deepEqual(contents(update(dir, SECOND)), { ...SECOND, "mine.js": FIRST["entry.js"] });
});

test("a checkout with CRLF and without dot files is restored or upgraded", () => {
  for (const release of [FIRST, SECOND]) {
    const dir = update(newFolder(), FIRST);
    rmSync(join(dir, ".gitattributes"));
    for (const file of readdirSync(dir).map((name) => join(dir, name))) {
      writeFileSync(file, readFileSync(file, "utf8").replaceAll("\n", "\r\n"));
    }
    assert.deepEqual(contents(update(dir, release)), release);
  }
});

test("without its record, it accepts only files that are already right", () => {
  const dir = update(newFolder(), FIRST);
  rmSync(join(dir, RECORD));
  assert.deepEqual(plan(dir, SECOND).conflicts,
    [{ name: "entry.js", reason: "was not written by kaen-log copy" }]);
  update(dir, FIRST);
  assert.deepEqual(contents(update(dir, SECOND)), SECOND);
});

test("a record that is damaged, or names a path, is refused", () => {
  const dir = update(newFolder(), FIRST);
  const record = readFileSync(join(dir, RECORD), "utf8");
  const paths = ["../entry.js", "/entry.js", "a/entry.js", "..\\\\entry.js", ".."];
  for (const text of ["", "null", "{}", '{"files":[null]}', '{"files":[{}]}', record.slice(0, 99),
    ...paths.map((path) => record.replace("entry.js", path))]) {
    writeFileSync(join(dir, RECORD), text);
    assert.throws(() => plan(dir, SECOND), /is damaged: restore or delete it/, text);
  }
});

test("any release finishes an upgrade that was interrupted at any write", (t) => {
  const { renameSync } = fs;
  let renamesLeft = Infinity;
  t.mock.method(fs, "renameSync", (from, to) => {
    if (renamesLeft-- === 0) throw new Error("interrupted");
    renameSync(from, to);
  });
  syncBuiltinESMExports();
  for (const release of [FIRST, SECOND, THIRD]) {
    for (const renames of [0, 1, 2, 3]) {
      const dir = update(newFolder(), FIRST);
      renamesLeft = renames;
      assert.throws(() => update(dir, SECOND), /interrupted/);
      writeFileSync(join(dir, ".kaen-log-copy.1.tmp"), "what a killed process leaves");
      assert.deepEqual(contents(update(dir, release)), release);
    }
  }
});
