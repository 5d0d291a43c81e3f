// Each way to install prints the golden bytes outside the checkout.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { unzipped } from "../support/disk.js";
import { dist, golden } from "../support/dist.js";
import { makeFolder, npm, repeatedFiles } from "../support/pack.js";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const { version, files } = JSON.parse(readFileSync(join(dist, "embed/package.json"), "utf8"));
const run = (cwd, program, ...args) => execFileSync(program, args, { cwd, stdio: "pipe" });

const demos = Object.entries({
  "produce-demo --truncate-tail": golden("03-produce.txt"),
  "idem-demo --resend": golden("07-idem.txt"),
  "recovery-demo": golden("recovery.txt"),
});

function checkBinary(dir, path) {
  const klog = (line) => run(dir, join(dir, path), ...line.split(" "));
  for (const [line, expected] of demos) assert.deepEqual(klog(line), expected);
  assert.equal(String(klog("version")), `klog ${version}\n`);
}

/** Installs the package in a new project, runs it and returns its file names. */
function checkPackage(source) {
  const project = makeFolder();
  writeFileSync(join(project, "package.json"), "{}");
  npm(project, "install", source);
  writeFileSync(join(project, "main.mjs"), `
    import { accessSync } from "node:fs";
    import { loadKlog } from "kaen-log";
    import "kaen-log/element";
    accessSync(new URL(import.meta.resolve("kaen-log/wasm")));
    process.stdout.write((await (await loadKlog()).run(process.argv[2])).bytes);`);
  for (const [line, expected] of demos) {
    assert.deepEqual(run(project, process.execPath, "main.mjs", line), expected);
  }
  const lesson = (goal) => writeFileSync(join(project, "lesson.md"),
    `<klog-playground setup="send tea" goal="expect ${goal}" solution="resend"></klog-playground>`);
  const check = () => run(project, "npx", "--no-install", "kaen-log", "check", "lesson.md");
  lesson("duplicated=tea");
  assert.match(String(check()), /^checked 1 playground: 0 errors/);
  lesson("log=tea,tea");
  assert.throws(check, /lesson\.md:1: the goal is met by `send tea`/);
  const picture = run(project, "npx", "--no-install", "kaen-log", "render", "lesson.md");
  assert.match(String(picture), /^<svg .*>tea<\/text>.*<\/svg>\n$/s);
  run(project, "npx", "--no-install", "kaen-log", "copy", "public/kaen-log");
  const copied = readdirSync(join(project, "public/kaen-log"))
    .reduce((sum, name) => sum + statSync(join(project, "public/kaen-log", name)).size, 0);
  assert.ok(copied <= 10e6, `an author publishes ${copied} bytes`);
  assert.deepEqual(repeatedFiles(join(project, "node_modules/kaen-log")), []);
  return readdirSync(join(project, "node_modules/kaen-log")).sort();
}

test("make install", () => {
  const dir = makeFolder();
  run(root, "make", "install", `PREFIX=${dir}/my tools`);
  checkBinary(dir, "my tools/bin/klog");
});

test("make package", () => {
  run(root, "make", "package");
  const release = join(root, ".build/release");
  const read = (name) => readFileSync(join(release, name));
  const names = [`kaen-log-${version}.tgz`, "kaen-log-offline.zip",
    ...["darwin-amd64.tar.gz", "darwin-arm64.tar.gz", "linux-amd64.tar.gz", "linux-arm64.tar.gz",
      "windows-amd64.zip"].map((platform) => `klog-${version}-${platform}`), "klog-source.zip"];
  assert.equal(String(read("SHA256SUMS")), names.map((name) =>
    `${createHash("sha256").update(read(name)).digest("hex")}  ${name}\n`).join(""));

  assert.deepEqual(checkPackage(join(release, names[0])), [...files, "package.json"].sort());
  assert.ok(read(names[1]).equals(readFileSync(join(dist, "downloads", names[1]))));
  const exe = unzipped(read(names.at(-2))).get(`klog-${version}-windows-amd64/klog.exe`);
  assert.equal(exe.toString("latin1", 0, 2), "MZ");

  const dir = makeFolder();
  const native = `klog-${version}-${process.platform}-${process.arch.replace("x64", "amd64")}`;
  run(dir, "tar", "xzf", join(release, `${native}.tar.gz`));
  checkBinary(dir, `${native}/klog`);
});

test("make dist RELEASE=1 offers the files of make package", () => {
  const out = join(makeFolder(), "site");
  run(root, "make", "dist", "RELEASE=1", `OUT=${out}`);
  const release = join(root, ".build/release");
  const page = readFileSync(join(out, "en/downloads.html"), "utf8");
  for (const name of readdirSync(release).filter((each) => each !== "manifest.json")) {
    const offered = readFileSync(join(out, "downloads", name));
    assert.ok(offered.equals(readFileSync(join(release, name))), name);
    assert.ok(page.includes(`href="../downloads/${name}"`), name);
  }
});

test("npm install from a git URL", () => {
  // A new repository of the working tree, so that uncommitted changes are tested too.
  const repository = join(makeFolder(), "kaen-log.git");
  mkdirSync(repository);
  run(repository, "git", "init", "--bare");
  const git = (...args) => run(root, "git", `--git-dir=${repository}`, "--work-tree=.",
    "-c", "user.name=test", "-c", "user.email=test@example.org", ...args);
  git("add", "--all");
  git("commit", "--quiet", "--no-gpg-sign", "--message=Snapshot");
  assert.deepEqual(checkPackage(`git+${pathToFileURL(repository)}`),
    [...files, "README.th.md", "package.json"].sort());
});
