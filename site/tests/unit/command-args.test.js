import assert from "node:assert/strict";
import { test } from "node:test";

import { UsageError, readArgs } from "../../cli/args.js";

const read = (...args) => readArgs(args, { strict: { type: "boolean" }, root: { type: "string" } });

test("an option with one hyphen or a long dash gets its spelling", () => {
  for (const [word, typed, name] of [["-strict", "-strict", "strict"], ["–root=a", "–root", "root"],
    ["—strict", "—strict", "strict"], ["––root", "––root", "root"], ["-help", "-help", "help"]]) {
    assert.throws(() => read("a.md", word),
      new UsageError(`unknown option "${typed}", did you mean --${name}?`));
  }
  assert.throws(() => read("--force"), new UsageError("Unknown option '--force'"));
});

test("a file's name may begin with a dash", () => {
  const { values, positionals } = read("-", "–notes.md", "-h", "--strict", "--", "-root");
  assert.deepEqual({ ...values }, { help: true, strict: true });
  assert.deepEqual(positionals, ["-", "–notes.md", "-root"]);
});
