// kaen-log check on quotes, its --update, and the package's demos.

import assert from "node:assert/strict";
import { chmodSync, lstatSync, mkdtempSync, readFileSync, readdirSync, statSync, symlinkSync,
  writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { runCommand } from "../support/command.js";
import { golden } from "../support/dist.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const kaenLog = (cwd, ...words) => runCommand(words, { cwd });

const root = makeFolder();

function folderOf(files) {
  const folder = mkdtempSync(join(root, "pages-"));
  for (const [name, data] of Object.entries(files)) writeFileSync(join(folder, name), data);
  return folder;
}

const TAG = '<klog-quote run="klog idem-demo --resend"></klog-quote>';
const BARE = "<klog-quote></klog-quote>";
const linesWith = (offset) =>
  ["คำตัดสิน      DUPLICATE · offset เดิม 7..9", `base_offset   ${offset}`];
const fence = (lines, info = "text") => ["```" + info, ...lines, "```"].join("\n");
const indented = (text, margin) => text.replace(/^/gm, margin).replace(/ +$/gm, "");

/** The same quote in each way that --update can rewrite, with the line of its offset. */
function writablePages(offset) {
  const lines = linesWith(offset);
  const text = lines.join("\n");
  return {
    "plain.md": [`# Dedup\n\n${fence(lines)}\n\n${TAG}\n`, 5],
    "tight.md": [`~~~\n${text}\n~~~\n${TAG} Words.`, 3],
    "prompt.md": [`${fence(["$ ./klog dedup-demo --resend", "…", ...lines, "..."])}\n\n${BARE}`, 5],
    "inherits.md": [`${fence(linesWith(7))}\n\n${TAG}\n\n${fence(lines)}\n\n${BARE}`, 10],
    "list.md": [`1. A step:\n\n${indented(`${fence(lines)}\n\n${TAG}`, "   ")}`, 5],
    "quotation.md": [indented(`${fence(lines)}\n\n${TAG}`, "> "), 3],
    "indented.md": [`A \`<script>\`:\n\n${indented(text, "    ")}\n\n${TAG}`, 4],
    "wrapped.md": [`<div>\n\n${fence(lines)}\n\n</div>\n\n<p>${TAG}</p>`, 5],
    "liquid.md": [`{% raw %}\n${fence(lines)}\n{% endraw %}\n\n${TAG}`, 4],
    "pre.md": [`<pre>\n${text}\n</pre>\n\n${TAG}`, 3],
    "myst.md": [`${fence([":linenos:", "", ...lines], "{code-block} text")}\n\n${
      fence([TAG], "{raw} html")}`, 5],
    "pandoc.qmd": [`${fence(lines, "{.text .numberLines}")}\n\n${fence([TAG], "{=html}")}`, 3],
    "docs.mdx": [`${fence(lines, 'text title="Output"')}\n\n${TAG.replace(/>.*/, " />")}`, 3],
    "directive.rst": [`.. code-block:: text\n   :linenos:\n\n${indented(text, "   ")}\n\n` +
      `.. raw:: html\n\n   ${TAG}\n`, 5],
    "literal.rst": [`It prints::\n\n${indented(text, "  ")}\n\n.. raw:: html\n\n  ${TAG}\n`, 4],
    "code.html": [`<main><p>Words\n<pre><code>${text}\n</code></pre>\n<p>${TAG}</main>`, 3],
    "fallback.html": [`<klog-demo><pre>${text}</pre>${TAG}</klog-demo>`, 2],
    "pre.html": [`<pre>\n${text}</pre><!-- live -->${TAG}`, 3],
  };
}

function otherPages(offset) {
  const [first, second] = linesWith(offset);
  return {
    "spans.html": [`<pre><span>${first}</span>\n<span>${second}</span></pre>${TAG}`, 2],
    "breaks.html": [`<pre>${first}<br>${second}</pre>${TAG}`, 1],
    "page.jsx": [`const page = <>\n  <pre>{\`${first}\n${second}\`}</pre>\n  ${TAG}\n</>;`, 3],
  };
}

const textsOf = (pages) =>
  Object.fromEntries(Object.entries(pages).map(([name, [text]]) => [name, text]));
const contentsOf = (folder) => Object.fromEntries(readdirSync(folder)
  .map((name) => [name, readFileSync(join(folder, name), "utf8")]));

test("a stale quote is an error, with its file, its line and both texts", () => {
  const folder = folderOf({ "a.md": writablePages(99)["plain.md"][0] });
  const { status, stdout, stderr } = kaenLog(folder, "check", "a.md");
  assert.equal(stderr, "a.md:5: the quote is stale: correct it, or check with --update\n" +
    "  quoted:  base_offset   99\n  printed: base_offset   7\n");
  assert.deepEqual([status, stdout], [1, "checked 1 quote: 1 error, 0 warnings\n"]);
});

ciTest("every kind of page is judged, and a folder is not lenient", () => {
  const pagesWith = (offset) => ({ ...writablePages(offset), ...otherPages(offset) });
  const fresh = kaenLog(folderOf(textsOf(pagesWith(7))), "check", ".", "--strict");
  assert.equal(fresh.stderr + fresh.stdout, "checked 1 demo, 22 quotes: 0 errors, 0 warnings\n");
  const stale = kaenLog(folderOf(textsOf(pagesWith(99))), "check", ".");
  assert.deepEqual(stale.stderr.match(/^\S+ .*?(?=:)/gm).sort(), Object.entries(pagesWith(99))
    .map(([name, [, line]]) => `${name}:${line}: the quote is stale`).sort());
  assert.equal(stale.status, 1);
});

ciTest("an author's mistake is an error, and what only the built page has is a warning", () => {
  const block = fence(linesWith(7));
  const withRun = (run) => `${block}\n\n<klog-quote run="${run}"></klog-quote>`;
  const pages = {
    "no-block.md": [TAG, /no code block/],
    "text.md": [`${block}\n\nWords.\n\n${TAG}`, /text between/],
    "twice.md": [`${block}\n\n${TAG}\n\n${TAG}`, /no code block/],
    "two.html": [`<div><pre>a</pre><pre>b</pre></div>${TAG}`, /more than one/],
    "no-command.md": [`${block}\n\n${BARE}`, /no command/],
    "empty-run.md": [withRun(""), /missing command/],
    "unknown.md": [withRun("klog idem"), /"idem" is not a demo/],
    "flag.md": [withRun("klog idem-demo --resnd"), /resnd/],
    "pipe.md": [withRun("klog idem-demo | head"), /shell operator \|/],
    "differ.md": [`${fence(["$ klog idem-demo", ...linesWith(7)])}\n\n${TAG}`,
      /different commands/],
    "gaps.md": [`${fence(["…"])}\n\n${TAG}`, /quotes no output/],
    "unclosed.md": [`${block}\n\n${TAG.replace(/>.*/, " />")}`, /not closed/],
    "attribute.md": [`${block}\n\n${TAG.replace(" run", " lnag=th run")}`, /unknown attribute/],
    "misspelt.md": [`${block}\n\n<klog-qoute></klog-qoute>`, /unknown element/],
    "include.md": [`${fence(["{{#include out.txt}}"])}\n\n${TAG}`, /warning: not checked/],
    "shortcode.md": [`{{< output >}}\n\n${TAG}`, /warning: not checked/],
    "component.mdx": [`<CodeBlock>{output}</CodeBlock>\n\n${TAG}`, /warning: not checked/],
    "bound.vue": ['<pre>a</pre><klog-quote :run="line" />', /warning: not checked/],
  };
  const { stderr } = kaenLog(folderOf(textsOf(pages)), "check", ".");
  for (const [name, [, message]] of Object.entries(pages)) {
    const lines = stderr.split("\n").filter((line) => line.startsWith(`${name}:`));
    assert.equal(lines.length, 1, `${name}: ${lines}`);
    assert.match(lines[0], message);
  }
});

ciTest("--update rewrites only the stale lines, and lists them", () => {
  const folder = folderOf(textsOf(writablePages(99)));
  const { status, stdout, stderr } = kaenLog(folder, "check", ".", "--update");
  assert.deepEqual([status, stderr], [0, ""]);
  assert.deepEqual(contentsOf(folder), textsOf(writablePages(7)));
  assert.ok(stdout.includes(
    "plain.md:5: updated\n  was: base_offset   99\n  now: base_offset   7\n"), stdout);
});

ciTest("--update keeps the encoding, the line ends, the mode and a link", () => {
  const filesWith = (offset) => {
    const text = `\ufeff😀\r\n\n${writablePages(offset)["list.md"][0].replaceAll("\n", "\r\n")}`;
    return { "utf8.md": Buffer.from(text), "little.md": Buffer.from(text, "utf16le"),
      "big.md": Buffer.from(text, "utf16le").swap16() };
  };
  const folder = folderOf(filesWith(99));
  chmodSync(join(folder, "utf8.md"), 0o750);
  symlinkSync("utf8.md", join(folder, "link.md"));
  assert.equal(kaenLog(folder, "check", "link.md", "little.md", "big.md", "--update").status, 0);
  for (const [name, bytes] of Object.entries(filesWith(7))) {
    assert.deepEqual(readFileSync(join(folder, name)), bytes, name);
  }
  assert.equal(statSync(join(folder, "utf8.md")).mode & 0o777, 0o750);
  assert.ok(lstatSync(join(folder, "link.md")).isSymbolicLink());
  assert.equal(readdirSync(folder).length, 4, "no temporary file is left");
});

ciTest("--update escapes what it writes into HTML, and keeps an ASCII page ASCII", () => {
  const marks = "With transactions, a log has three marks: LEO &gt;= HW &gt;= LSO.";
  const thai = linesWith(7)[0].replace(/\P{ASCII}/gu, (char) => `&#${char.codePointAt(0)};`);
  const pageWith = (english, other) => `<pre>${english}\n  LEO  the next offset to be written</pre>
    <klog-quote run="klog idem-demo --lang en"></klog-quote>
    <pre>${other}\nbase_offset   7</pre>${TAG}`;
  const folder = folderOf({ "a.html": pageWith("?", "?") });
  assert.equal(kaenLog(folder, "check", ".", "--update").status, 0);
  assert.deepEqual(contentsOf(folder), { "a.html": pageWith(marks, thai) });
});

ciTest("--update leaves what it cannot repair, and then fails", () => {
  const [first] = linesWith(7);
  const files = { ...textsOf(otherPages(99)),
    "no-place.md": `${fence(["base_offset   99"])}\n\n${TAG}`,
    "gap.md": `${fence([...linesWith(7), "... "])}\n\n${TAG}`,
    "shifted.md": `${fence([...linesWith(7), "== ช่องโหว่ · ข้ามไปสามลำดับ =="])}\n\n${TAG}`,
    "half.md": `${fence([...linesWith(99), "…", "nowhere"])}\n\n${TAG}` };
  const latin1 = Buffer.concat([Buffer.from([0xe9]), Buffer.from(`<pre>${first}\n?</pre>${TAG}`)]);
  const folder = folderOf({ ...files, "latin1.html": latin1 });
  const before = contentsOf(folder);
  const { status, stdout, stderr } = kaenLog(folder, "check", ".", "--update");
  assert.deepEqual([status, stdout], [1, "checked 8 quotes: 9 errors, 0 warnings\n"]);
  assert.match(stderr, /^latin1.html:1: cannot be updated: save it as UTF-8 first$/m);
  assert.deepEqual(contentsOf(folder), before);
  assert.deepEqual(readFileSync(join(folder, "latin1.html")), latin1);
});

ciTest("the package's command prints the demos, and writes no files", () => {
  const folder = folderOf({});
  for (const [name, ...words] of [["03-produce.txt", "produce-demo", "--truncate-tail"],
    ["07-idem.txt", "dedup-demo", "--resend"], ["recovery.txt", "recovery-demo"]]) {
    const { status, stdout } = kaenLog(folder, ...words);
    assert.deepEqual([status, stdout], [0, String(golden(name))]);
  }
  const refused = kaenLog(folder, "produce-demo", "--dir=data", "--format", "json");
  assert.deepEqual([refused.status, refused.stdout], [2, ""]);
  assert.match(refused.stderr, /--dir is not available, because this command writes no files/);
  assert.equal(kaenLog(folder, "idem-demo", "--seq", "9..7").status, 2);
  assert.deepEqual(readdirSync(folder), []);
});
