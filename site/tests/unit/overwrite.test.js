// How --update writes a page: in place, and without loss if the write fails or is interrupted.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import fs, { linkSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { dirname, join } from "node:path";
import { afterEach, mock, test } from "node:test";

import { overwrite } from "../../cli/check/quote/overwrite.js";
import { filesIn } from "../../cli/read/files.js";
import { makeFolder } from "../support/pack.js";

const BEFORE = "offset 99\nThe author's text.\n";
const LONGER = BEFORE.replace("99", "12345");
const SHORTER = BEFORE.replace("99", "7");
const WRITES = ["writeSync", "ftruncateSync", "fsyncSync"];

function newPage() {
  const page = join(makeFolder(), "page.md");
  writeFileSync(page, BEFORE);
  return page;
}

const update = (page, text) => overwrite(page, Buffer.from(BEFORE), Buffer.from(text));
const read = (file) => readFileSync(file, "utf8");
const namesBeside = (page) => readdirSync(dirname(page));

/** Calls a function before each of some calls of node:fs, with the real call and its arguments. */
function intercept(names, before) {
  for (const name of names) {
    const real = fs[name];
    mock.method(fs, name, (...args) => {
      before(name, real, args);
      return real(...args);
    });
  }
  syncBuiltinESMExports();
}

function stopIntercepting() {
  mock.restoreAll();
  syncBuiltinESMExports();
}

afterEach(stopIntercepting);

/** Fails the calls that `fails` chooses by their number. A write first stores half of its bytes. */
function failWrites(fails) {
  let count = 0;
  intercept(WRITES, (name, real, [descriptor, bytes, offset, length, position]) => {
    if (!fails(count++)) return;
    if (name === "writeSync") real(descriptor, bytes, offset, length >> 1, position);
    throw new Error("ENOSPC: no space left on device, write");
  });
}

test("the page stays the same file, and so keeps its owner, its ACL and its hard links", () => {
  for (const text of [LONGER, SHORTER]) {
    const page = newPage();
    const { ino } = statSync(page);
    linkSync(page, `${page}.link`);
    update(page, text);
    assert.deepEqual([statSync(page).ino, read(page), read(`${page}.link`)], [ino, text, text]);
    assert.deepEqual(namesBeside(page), ["page.md", "page.md.link"]);
  }
});

test("whichever write fails, the page keeps its text and nothing is left", () => {
  for (const text of [LONGER, SHORTER]) {
    let failing = 0;
    for (; ; failing++) {
      const page = newPage();
      failWrites((number) => number === failing);
      try {
        update(page, text);
        assert.equal(read(page), text);
        break;
      } catch (error) {
        assert.match(error.message, /^ENOSPC/);
        assert.deepEqual([read(page), namesBeside(page)], [BEFORE, ["page.md"]], `${failing}`);
      } finally {
        stopIntercepting();
      }
    }
    assert.ok(failing >= WRITES.length);
  }
});

test("if the page cannot be restored, the error names a backup that later checks skip", () => {
  const page = newPage();
  intercept(["ftruncateSync"], () => {
    throw new Error("EIO: i/o error, ftruncate");
  });
  assert.throws(() => update(page, SHORTER), ({ message }) => {
    assert.equal(read(/^i\/o error, .*restore it from (.*)$/.exec(message)[1]), BEFORE);
    return true;
  });
  assert.deepEqual(filesIn(dirname(page)), [page]);
});

test("between any two writes the page is whole, as a kill would leave it", () => {
  for (const text of [LONGER, SHORTER]) {
    const page = newPage();
    const seen = new Set();
    intercept(WRITES, () => seen.add(read(page).trimEnd()));
    update(page, text);
    stopIntercepting();
    assert.deepEqual([...seen], [BEFORE.trimEnd(), text.trimEnd()]);
  }
});

test("a page in a folder that the user may not write is updated too", () => {
  const page = newPage();
  intercept(["mkdtempSync"], (name, real, [prefix]) => {
    if (dirname(prefix) === dirname(page)) throw new Error("EACCES: permission denied, mkdtemp");
  });
  update(page, LONGER);
  assert.equal(read(page), LONGER);
});

test("Ctrl-C during the write ends the command after it, and leaves no file", () => {
  const script = `import fs from "node:fs";
    import { syncBuiltinESMExports } from "node:module";
    import { overwrite, withoutInterruption }
      from "${import.meta.resolve("../../cli/check/quote/overwrite.js")}";
    const [page, signal] = process.argv.slice(1);
    const { ftruncateSync } = fs;
    fs.ftruncateSync = (...args) => process.kill(process.pid, signal) && ftruncateSync(...args);
    syncBuiltinESMExports();
    const before = await fs.promises.readFile(page);
    await withoutInterruption(() => overwrite(page, before, Buffer.from("new")));
    console.log("it went on");`;
  for (const sent of ["SIGINT", "SIGTERM", "SIGHUP"]) {
    const page = newPage();
    const { signal, stdout } = spawnSync(process.execPath,
      ["--input-type=module", "--eval", script, page, sent], { encoding: "utf8" });
    assert.deepEqual([signal, stdout, read(page), namesBeside(page)],
      [sent, "", "new", ["page.md"]]);
  }
});
