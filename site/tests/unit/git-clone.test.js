// The site and the folder that authors copy keep their bytes in Git, whatever a clone's settings.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { devNull } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";

import { built } from "../support/deploy.js";
import { makeFolder } from "../support/pack.js";

const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: "1" };

/** Commits files, and returns the names of those that differ in a clone made as on Windows. */
function changedByClone(files, rootAttributes) {
  const cwd = makeFolder();
  const git = (...words) => execFileSync("git", words, { cwd, env, stdio: "ignore" });
  for (const [name, data] of files) {
    mkdirSync(dirname(join(cwd, "public", name)), { recursive: true });
    writeFileSync(join(cwd, "public", name), data);
  }
  writeFileSync(join(cwd, ".gitattributes"), rootAttributes);
  git("init");
  git("add", ".");
  git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--message=Add");
  git("clone", "--config=core.autocrlf=true", ".", "clone");
  return files.filter(([name, data]) => !data.equals(readFileSync(join(cwd, "clone/public", name))))
    .map(([name]) => name);
}

const filesLike = (pattern) => [...built()].filter(([name]) => pattern.test(name));

for (const [name, pattern] of [
  ["the element's folder", /^embed\/(\.gitattributes|klog-quote\.\w+\.js|klog-demos.lzma.*)$/],
  ["the site", /^(\.gitattributes|sw\.js|index\.html|assets\/page\..*)$/],
]) {
  test(`${name} survives autocrlf, and a repository that forces CRLF`, () => {
    const files = filesLike(pattern);
    assert.deepEqual(changedByClone(files, ""), []);
    assert.deepEqual(changedByClone(files, "* text eol=crlf\n"), []);
    const unprotected = files.filter(([path]) => !path.endsWith(".gitattributes"));
    assert.notDeepEqual(changedByClone(unprotected, ""), []);
  });
}
