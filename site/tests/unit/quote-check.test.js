// kaen-log check on quotes, its --update, and the package's demos.

import assert from "node:assert/strict";
import { chmodSync, chownSync, lstatSync, mkdtempSync, readFileSync, readdirSync, statSync,
  symlinkSync, writeFileSync } from "node:fs";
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
const PRODUCE = '<klog-quote run="klog produce-demo"></klog-quote>';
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
    "yaml.md": [`${fence(["---", "dedent: 2", "---", indented(text, "  ")], "{code-block} text")
    }\n\n${TAG}`, 6],
    "eval.md": [fence([".. code-block:: text", "", indented(text, "   "), "", ".. raw:: html", "",
      `   ${TAG}`], "{eval-rst}"), 5],
    "tab.md": [`=== "A"\n\n${indented(`${fence(lines)}\n\n${TAG}`, "    ")}`, 5],
    "marker.md": [`${fence(["// highlight-next-line", `${text} // [!code focus:2]`])}\n\n${TAG}`,
      4],
    "item.md": [`- It prints:\n\n${indented(text, "      ")}\n\n${TAG}`, 4],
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

ciTest("every kind of page is judged", () => {
  const pagesWith = (offset) => ({ ...writablePages(offset), ...otherPages(offset) });
  const fresh = kaenLog(folderOf(textsOf(pagesWith(7))), "check", ".", "--strict");
  assert.equal(fresh.stderr + fresh.stdout, "checked 1 demo, 27 quotes: 0 errors, 0 warnings\n");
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
    "tabs.md": [`${["A", "B"].map((name) => `=== "${name}"\n\n    ${name}\n\n        ${name}\n\n`)
      .join("")}${TAG}`, /more than one/],
    "items.md": [`- \`\`\`\n  a\n  \`\`\`\n- ${TAG}`, /no code block/],
    "heading.md": [`${block}\n\n${TAG}\n---`, /no code block/],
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
    "broken.md": [`${block}\n\n${TAG.replace(">", "\n>")}`, /warning: .* on one line/],
    "invalid.md": [`${block}\n\n${TAG.replace(">", 'lang="th">')}`, /warning: .* as text/],
    "indented.md": [`${block}\n\n    ${TAG}`, /warning: .* indented tag/],
    "in-html.md": [`<div>\n${block}\n\n${TAG}`, /warning: .* put a blank line/],
    "directive.md": [fence([TAG], "{prf:example}"), /warning: .* directive is unknown/],
    "text.rst": [`\`\`${TAG}\`\`\n\n${TAG}`, /:3: warning: .* raw:: html/],
    "include.rst": [`.. literalinclude:: a\n\n.. raw:: html\n\n   ${TAG}`, /warning: not checked/],
    "script.md": [`The <script> element.\n\n${block}\n\n${TAG}`, /warning: .* close each/],
    "textarea.md": [`A <textarea>.\n\n${block}\n\n${TAG}`, /warning: .* close each/],
    "comment.rst": [`.. raw: html\n\n   ${TAG}`, /:3: warning: .* raw:: html/],
    "tab.rst": [`.. tab:: A\n\n   ::\n\n     a\n\n.. raw:: html\n\n   ${TAG}`,
      /warning: not checked/],
    "tab.md": [`:::{tab} A\n${block}\n:::\n\n${TAG}`, /warning: not checked/],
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
  assert.ok(stdout.includes("plain.md:5: updated from klog idem-demo --resend\n" +
    "  was: base_offset   99\n  now: base_offset   7\n"), stdout);
});

ciTest("--update keeps a byte order mark, the line ends, the mode, the owner and a link", () => {
  const filesWith = (offset) => {
    const text = `\ufeff😀\r\n\n${writablePages(offset)["list.md"][0].replaceAll("\n", "\r\n")}`;
    return { "utf8.md": Buffer.from(text) };
  };
  const folder = folderOf(filesWith(99));
  chmodSync(join(folder, "utf8.md"), 0o750);
  if (process.getuid?.() === 0) chownSync(join(folder, "utf8.md"), 1234, 5678);
  const { uid, gid } = statSync(join(folder, "utf8.md"));
  symlinkSync("utf8.md", join(folder, "link.md"));
  assert.equal(kaenLog(folder, "check", "link.md", "--update").status, 0);
  for (const [name, bytes] of Object.entries(filesWith(7))) {
    assert.deepEqual(readFileSync(join(folder, name)), bytes, name);
  }
  const after = statSync(join(folder, "utf8.md"));
  assert.deepEqual([after.mode & 0o777, after.uid, after.gid], [0o750, uid, gid]);
  assert.ok(lstatSync(join(folder, "link.md")).isSymbolicLink());
  assert.equal(readdirSync(folder).length, 2, "no temporary file is left");
});

ciTest("--update keeps the way in which HTML spells a line", () => {
  const thai = linesWith(7)[0].replace(/\P{ASCII}/gu, (char) => `&#${char.codePointAt(0)};`);
  const pageWith = (number) => `<pre>${thai.replace("7..", `${number}..`)}</pre>${TAG}`;
  const folder = folderOf({ "a.html": pageWith(123) });
  assert.equal(kaenLog(folder, "check", ".", "--update").status, 0);
  assert.deepEqual(contentsOf(folder), { "a.html": pageWith(7) });
});

ciTest("--update corrects a number beside a word with digits, and never the word", () => {
  const thai = (text) => text.replace(/\P{ASCII}/gu, (char) => `&#${char.codePointAt(0)};`);
  const pageWith = (offset, key) => thai(`<pre>&gt; send โต๊ะ3=tea\n...\n&gt; fetch 0\n...\n` +
    `         ${offset}  ${key}  tea</pre><klog-quote run="klog play"></klog-quote>`);
  const folder = folderOf({ "a.html": pageWith(5, "โต๊ะ3"), "b.html": pageWith(0, "โต๊ะ4") });
  assert.equal(kaenLog(folder, "check", ".", "--update").status, 1);
  assert.deepEqual(contentsOf(folder),
    { "a.html": pageWith(0, "โต๊ะ3"), "b.html": pageWith(0, "โต๊ะ4") });
});

ciTest("--update aligns a table whose numbers have grown", () => {
  const command = ["dedup-demo", "--lang", "en", "--seq"];
  const pageWith = (seq) => {
    const table = kaenLog(root, ...command, seq).stdout.match(/^ +seq(.*\n){6}/m)[0].trimEnd();
    return `${fence([`$ klog ${command.join(" ")} 9990..9999`, table])}\n\n${BARE}`;
  };
  const folder = folderOf({ "a.md": pageWith("7..9") });
  assert.equal(kaenLog(folder, "check", ".", "--update").status, 0);
  assert.deepEqual(contentsOf(folder), { "a.md": pageWith("9990..9999") });
});

ciTest("an empty block is an error, until --update fills it with all of the output", () => {
  const pagesWith = (lines) => {
    const block = `${fence(lines)}\n\n${TAG}`;
    const text = lines.join("\n");
    const body = text && `${indented(text, "   ")}\n\n`;
    return {
      "plain.md": block,
      "crlf.md": block.replaceAll("\n", "\r\n"),
      "nested.md": indented(`- A step:\n\n${indented(block, "  ")}`, "> "),
      "prompt.md": `${fence(["$ klog idem-demo --resend", ...lines])}\n\n${BARE}`,
      "myst.md": `${fence([":linenos:", ...lines], "{code-block}")}\n\n${TAG}`,
      "a.rst": `.. code-block:: text\n\n${body}.. raw:: html\n\n   ${TAG}`,
      "a.html": `ไทย<pre><code>${text.replaceAll(">", "&gt;")}</code></pre>${TAG}`,
    };
  };
  const folder = folderOf(pagesWith([]));
  assert.equal(kaenLog(folder, "check", ".").stderr.match(/--update to fill it/g).length, 7);
  const { status, stdout } = kaenLog(folder, "check", ".", "--update");
  assert.equal(status, 0);
  assert.match(stdout, /^plain.md:1: filled with the output of klog idem-demo --resend$/m);
  const output = String(golden("07-idem.txt")).trimEnd().split("\n");
  assert.deepEqual(contentsOf(folder), pagesWith(output));
});

ciTest("--update leaves all but stale numbers alone, says why, and fails", () => {
  const [first, offset] = linesWith(7);
  const quote = (lines, tag = TAG) => `${fence(lines)}\n\n${tag}\n\n`;
  const withFlags = (flags) => TAG.replace(" --resend", flags);
  const other = quote(["base_offset   3"], withFlags(" --resend --seq 3..4"));
  const rows = kaenLog(root, "produce-demo").stdout.match(/^.*\n(?:[ \d]+\n){3}/m)[0].split("\n");
  const pages = {
    ...Object.fromEntries(Object.entries(otherPages(99)).map(([name, [text]]) =>
      [name, [text, /by hand/]])),
    "word.md": [quote([first, "first_offset   7"]), /:3: [^]*No place/],
    "gap.md": [quote([first, offset, "... "]), /:4: [^]*To leave lines out/],
    "half.md": [quote([...linesWith(99), "…", "nowhere"]), /nowhere/],
    "spaces.md": [quote([first, "base_offset 7"]), /Only the spaces/],
    "indented.md": [quote(linesWith(7).map((line) => ` ${line}`)), /Only the indentation/],
    "several.md": [quote(["log end offset  99 (unchanged)"], withFlags(" --resend --lang en")),
      /Several places/],
    "row.md": [quote([rows[0], rows[1], rows[3]], PRODUCE), /:4: [^]*at another place/],
    "switch.md": [quote([first, offset], withFlags("")), /true with --resend\./],
    "language.md": [quote([first], withFlags(" --resend --lang en")), /true with --lang th\./],
    "both.md": [quote([first], withFlags(" --lang en")), /true with --resend --lang th\./],
    "inherited.md": [quote([first]) + other + quote([offset], BARE),
      /true for another command of this page: klog idem-demo --resend$/m],
    "attribute.md": [quote(linesWith(99), TAG.replace(" run", " lnag=th run")), /by hand/],
    "after-mistake.md": [other + quote(["base_offset   3"], TAG.replace("run", "rnu")) +
      quote([offset], BARE), /by hand/],
    "latin1.html": [Buffer.concat([Buffer.from([0xe9]),
      Buffer.from(`<pre>base_offset   99</pre>${TAG}`)]), /cannot be updated: save it as UTF-8/],
    "utf16.md": [Buffer.from(`\ufeff${quote(linesWith(99))}`, "utf16le"),
      /cannot be updated: save it as UTF-8/],
  };
  const folder = folderOf(textsOf(pages));
  const { status, stdout, stderr } = kaenLog(folder, "check", ".", "--update");
  assert.equal(status, 1);
  assert.match(stdout, /^checked/);
  for (const [name, [text, message]] of Object.entries(pages)) {
    assert.deepEqual(readFileSync(join(folder, name)), Buffer.from(text), name);
    const reports = stderr.split(/^(?=\S)/m).filter((each) => each.startsWith(`${name}:`));
    assert.match(reports.join(""), message, name);
  }
});

ciTest("a block with a demo's output and no working tag is a warning, unless it is meant", () => {
  const start = `${fence(linesWith(7))}\n\n${TAG}\n\n`;
  const stale = linesWith(99);
  const ignore = "<span data-klog-ignore></span>";
  const warned = {
    "fence.md": start + fence(stale),
    "indented.md": start + indented(stale.join("\n"), "    "),
    "gap.md": start + fence([stale[0], "…", stale[1]]),
    "session.md": fence(["$ npx kaen-log recovery-demo | head -1", "anything"]),
    "inside.md": start + fence([stale[1], BARE]),
    "unclosed.md": `\`\`\`\n${stale[1]}\n\n${TAG}\n\nText.`,
    "words.md": `\`\`\`\n${stale[1]}\n\nText.\n\n${TAG}`,
    "inside.rst": `::\n\n  ${stale[1]}\n\n  .. raw:: html\n\n     ${TAG}`,
    "escaped.md": `${start}${fence(stale)}\n\n\\${BARE}`,
    "far.md": `${start}${fence(stale)}\n\nText. ${ignore}`,
    "a.html": `<pre>${stale.join("\n")}</pre><hr><pre>${linesWith(7)[1]}</pre>${TAG}`,
    "a.rst": "It prints::\n\n  $ klog recovery-demo\n  anything\n",
  };
  const silent = {
    "meant.md": `${start}${fence(stale)}\n\n${ignore}`,
    "meant.html": `<pre>$ klog recovery-demo\nanything</pre><p>${ignore}</p>`,
    "one-line.md": start + fence([stale[1]]),
    "other.md": start + fence(["other 1", "words 2"]),
    "commands.md": fence(["$ klog recovery-demo \\", "  --lang en", "$ klog idem-demo"]),
    "example.md": `${start}\`${fence([fence(stale), "", TAG], "md")}\``,
    "fallback.md": `${start}<klog-demo>\n<pre>${stale.join("\n")}</pre>\n</klog-demo>`,
  };
  const { status, stderr } = kaenLog(folderOf({ ...warned, ...silent }), "check", ".", "--strict");
  assert.deepEqual(stderr.replace(/:\d+: warning: .*/g, "").trimEnd().split("\n"),
    Object.keys(warned).sort());
  assert.equal(status, 1);
});

ciTest("a linked folder with a tag is a warning, unless its files are checked anyway", () => {
  const page = writablePages(7)["plain.md"][0];
  const [folder, tagged] = [folderOf({ "a.md": page }), folderOf({ "b.md": page })];
  symlinkSync(tagged, join(folder, "tagged"));
  symlinkSync(folderOf({ "c.md": "No tag." }), join(folder, "untagged"));
  symlinkSync(".", join(tagged, "loop"));
  const { status, stderr } = kaenLog(folder, "check", ".", "--strict");
  assert.match(stderr, /^tagged.b.md:1: warning: not checked, because tagged is a link[^\n]*\n$/);
  assert.equal(status, 1);
  assert.equal(kaenLog(folder, "check", ".", "tagged", "--strict").status, 0);
});

ciTest("the package's command prints the demos, and writes no files without --dir", () => {
  const folder = folderOf({});
  for (const [name, ...words] of [["03-produce.txt", "produce-demo", "--truncate-tail"],
    ["07-idem.txt", "dedup-demo", "--resend"], ["recovery.txt", "recovery-demo"]]) {
    const { status, stdout } = kaenLog(folder, ...words);
    assert.deepEqual([status, stdout], [0, String(golden(name))]);
  }
  assert.equal(kaenLog(folder, "idem-demo", "--seq", "9..7").status, 2);
  assert.deepEqual(readdirSync(folder), []);
});

ciTest("check runs a quote in memory, even if its command has --dir", () => {
  const quote = (dir) => `${fence(linesWith(7))}\n\n${TAG.replace("--resend", `$& --dir ${dir}`)}`;
  const folder = folderOf({ "a.md": quote("data"), "b.md": quote(".") });
  for (const flags of [[], ["--update"]]) {
    const { status, stdout, stderr } = kaenLog(folder, "check", ".", ...flags);
    assert.equal(status, 0, stderr);
    assert.match(stdout, /checked 2 quotes/);
  }
  assert.deepEqual(readdirSync(folder), ["a.md", "b.md"]);
});
