// kaen-log check and --update on the quotes of a scenario.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { chapters, htmlOf, markdownOf, withChangedDigit } from "../support/book.js";
import { runCommand } from "../support/command.js";
import { readDoc } from "../support/doc-examples.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const root = makeFolder();

/** Checks some pages, and returns what was printed, with the pages as they are afterwards. */
function check(pages, ...flags) {
  const cwd = mkdtempSync(join(root, "pages-"));
  for (const [name, text] of Object.entries(pages)) writeFileSync(join(cwd, name), text);
  const { status, stdout, stderr } = runCommand(["check", ".", "--strict", ...flags], { cwd });
  const after = Object.fromEntries(Object.keys(pages)
    .map((name) => [name, readFileSync(join(cwd, name), "utf8")]));
  const reportOn = (name) =>
    stderr.split(/^(?=\S)/m).filter((entry) => entry.startsWith(`${name}:`)).join("");
  return { status, stdout, stderr, after, reportOn };
}

const PLAY = ' run="klog play"';
const fence = (text) => `\`\`\`text\n${text}\n\`\`\`\n\n`;
const quote = (text, attributes = "") => `${fence(text)}<klog-quote${attributes}></klog-quote>\n\n`;
const FETCH = "> fetch 0 --max-wait 500ms";
const PARKS = "  broker    parks the fetch until it has 1 byte to return, for at most 500 ms";
const sent = (offset) => `> send tea\n…\n  broker    APPEND at offset ${offset}\n…`;
const textsOf = (cases) =>
  Object.fromEntries(Object.entries(cases).map(([name, [text]]) => [name, text]));

test("--update fills in a chapter that has only commands, and corrects its numbers", () => {
  const { status, stdout, after } =
    check({ "a.md": quote(`${FETCH} # waits`, PLAY) + quote(sent(9)) }, "--update");
  assert.equal(after["a.md"], quote(`${FETCH} # waits\n${PARKS}`, PLAY) + quote(sent(0)));
  assert.equal(stdout, `a.md:2: filled with the output of ${FETCH.slice(2)} # waits
a.md:10: updated from send tea
  was:   broker    APPEND at offset 9
  now:   broker    APPEND at offset 0
checked 2 quotes: 0 errors, 0 warnings\n`);
  assert.equal(status, 0);
});

ciTest("a mistake is reported at the author's line, with the engine's advice", () => {
  const cases = {
    "syntax.md": [quote(sent(0), PLAY) + quote("> roll\n…\n> sned tea") + quote(sent(1)),
      /^syntax.md:13: unknown command "sned": did you mean send\?\nsyntax.md:25: Another .*\n$/],
    "impossible.md": [quote("> resend\n…", PLAY) + quote(sent(0)),
      /^impossible.md:2: there is nothing to resend.*\nimpossible.md:15: Another .*\n$/],
    "expect.md": [quote("> expect log=rice\n  FAILED    log: expected rice, got nothing", PLAY) +
      quote(sent(0)), /^expect.md:2: log: expected rice.*\n$/],
    "setup.md": [quote(sent(0), `${PLAY} setup="roll\n  sned"`), /^setup.md:9: unknown command/],
    "file.md": [quote(sent(0), ' run="klog play a.klog"'), /:8: a quote reads no file: write/],
    "flag.md": [quote(sent(0), ' run="klog play --format json"'), /:8: .* --lang if need be/],
    "both.md": [quote(`$ klog play --lang th\n${sent(0)}`, PLAY), /:9: .* different commands/],
    "empty.md": [quote("", PLAY), /:5: A scenario's block must begin with a command/],
    "unfilled.md": [quote(FETCH, PLAY), /:2: this command has no output under it: .* --update/],
    "demo.md": [quote("base_offset   7", ' run="klog idem-demo --resend"') + quote(sent(0)),
      /:14: This quote has no command. Add run="klog play"/],
    "over-demo.md": [quote(sent(0), PLAY) +
      quote("base_offset   7", ' run="klog idem-demo --resend"') + quote(sent(1)), /^$/],
    "second.md": [quote(sent(0), PLAY) + quote("> config replicas=3"),
      /:11: config must come before.*\n.* as a new scenario: add run/],
    "first-tag.md": [fence("> roll") + quote(sent(0)), /:1: warning: this block has commands/],
    "note.md": [quote("> send tea acks=all\n…", PLAY), /:2: warning: .*--acks/],
    "untagged.md": [quote(sent(0), PLAY) + fence("> roll"), /:10: warning: .* no tag/],
    "excerpt.md": [quote(sent(0), PLAY) + fence("  broker    APPEND at offset 7\n…\n" +
      "  ack       success, base offset 7"), /:10: warning: .* no tag/],
    "inside.md": [fence(`${sent(0)}\n<klog-quote${PLAY}></klog-quote>`), /:6: warning: .* inside/],
    "template.md": [quote("> send {{ drink }}", PLAY) + quote(sent(1)),
      /:5: warning: not checked.*\n.*:14: warning: .* continues a quote that is not checked/],
    "other.md": [quote(sent(0), PLAY) + fence("> 1 + 1\n2") + fence("> npm test\n  ok"), /^$/],
  };
  const { reportOn } = check(textsOf(cases));
  for (const [name, [, message]] of Object.entries(cases)) assert.match(reportOn(name), message);
});

ciTest("--update does not turn a quote into another lesson", () => {
  const first = quote(sent(0), PLAY);
  const rows = "> send a b c\n…\n> fetch 0\n…\n    offset  key   value\n         0  null  a";
  const cases = {
    "forgotten-run.md": [first + quote(sent(0)) + quote(sent(1)), /true as a new scenario/],
    "repeated-run.md": [first + quote(sent(1), PLAY) + quote(sent(2)), /true if it continues/],
    "forgotten-tag.md": [first + fence(sent(1)) + quote(sent(2)) + quote(FETCH), /has no tag, so/],
    "language.md": [quote(`${FETCH}\n${PARKS}`, ' run="klog play --lang th"') + quote("> roll"),
      /true with --lang en/],
    "misspelt-setup.md": [quote(sent(1), `${PLAY} set-up="send rice"`) + quote(sent(2)),
      /unknown attribute/],
    "words.md": [quote(`${FETCH}\n${PARKS.replace("parks", "holds")}\n> roll`, PLAY),
      /delete a command's output/],
    "prompt.md": [quote(`${sent(0)}\n>${sent(1).slice(2)}`, PLAY) + quote(sent(2)) + quote(FETCH),
      /begins its line with "> "[^]*Correct the earlier quotes/],
    "rows.md": [quote(rows, PLAY), /prints more after this line/],
    "failed.md": [quote("> send tea\n> expect log=rice", PLAY), /expected rice/],
  };
  const { status, after, reportOn } = check(textsOf(cases), "--update");
  assert.deepEqual([status, after], [1, textsOf(cases)]);
  for (const [name, [, message]] of Object.entries(cases)) assert.match(reportOn(name), message);
});

ciTest("--update says where a repeated run attribute starts a new scenario", () => {
  const { stdout } = check({ "a.md": quote("> roll", PLAY) + quote(FETCH, PLAY) }, "--update");
  assert.match(stdout, /^a.md:2: .*\na.md:8: .*\n {2}Its tag starts a new scenario.\nchecked/);
});

ciTest("--update fills commands in every kind of block", () => {
  const pagesWith = (lines) => {
    const text = lines.join("\n");
    const tag = `<klog-quote${PLAY}></klog-quote>`;
    const indented = (margin, more = text) => more.replace(/^/gm, margin).replace(/ +$/gm, "");
    return {
      "crlf.md": `\ufeff${quote(text, PLAY)}`.replaceAll("\n", "\r\n"),
      "list.md": `1. A step:\n\n${indented("   ", quote(text, PLAY))}`,
      "quotation.md": indented("> ", quote(text, PLAY)),
      "indented.md": `Words:\n\n${indented("    ")}\n\n${tag}`,
      "marker.md": quote(text.replace("500ms", "500ms // [!code highlight]"), PLAY),
      "docs.mdx": quote(text, PLAY),
      "literal.rst": `It prints::\n\n${indented("  ")}\n\n.. raw:: html\n\n  ${tag}\n`,
      "pre.html": `<pre>${text}</pre>${tag}`,
      "code.html": `<pre><code>${text.replaceAll("> ", "&gt; ")}\n</code></pre>${tag}`,
    };
  };
  const commands = ["> config snapshots=off", FETCH, "> expect log-end=0"];
  const { stderr, after } = check(pagesWith(commands), "--update");
  assert.equal(stderr, "");
  assert.deepEqual(after, pagesWith([commands[0], FETCH, PARKS, commands[2], "  ok"]));
});

const bookOf = (change, write = markdownOf, suffix = "md") => Object.fromEntries(chapters.map(
  ({ name, run, blocks }) => [`${name}.${suffix}`, write({ run, blocks: blocks.map(change) })]));
const withoutNotes = (stderr) => stderr.replace(/^\S+ note: .*\n/gm, "");
const QUOTES = chapters.flatMap(({ blocks }) => blocks).length;

ciTest("each scenario of the course is identical as three quotes", () => {
  const same = (block) => block;
  const { stdout, stderr } = check({ ...bookOf(same), ...bookOf(same, htmlOf, "html") });
  assert.ok(chapters.length > 100 && chapters.some(({ isKafkaMode }) => isKafkaMode));
  assert.equal(withoutNotes(stderr) + stdout,
    `checked ${2 * QUOTES} quotes: 0 errors, 0 warnings\n`);
});

ciTest("a changed digit makes each of those quotes stale, at its line", () => {
  const [book, changed] = [bookOf((block) => block), bookOf(withChangedDigit)];
  const expected = Object.entries(changed).flatMap(([name, text]) => {
    const lines = book[name].split("\n");
    return text.split("\n").flatMap((line, i) => line === lines[i] ? [] : `${name}:${i + 1}`);
  });
  const stale = check(changed).stderr.match(/^\S+(?=: the quote is stale)/gm);
  assert.ok(expected.length > 0.9 * QUOTES);
  assert.deepEqual(stale.sort(), expected.sort());
});

ciTest("--update gives each of those scenarios its transcript back", () => {
  const onlyCommands = (block) => block.replace(/\n .*/g, "");
  const { stderr, after } = check(bookOf(onlyCommands), "--update");
  assert.equal(withoutNotes(stderr), "");
  assert.deepEqual(after, bookOf((block) => block));
});

const MANUAL = ["scenario-tutorial.md", "scenario-reference.md", "kafka-mode.md"]
  .map((name) => `site/docs/${name}`);

test("the manual's scenarios run, and print what it shows", () => {
  const cwd = fileURLToPath(new URL("../../../", import.meta.url));
  const manual = runCommand(["check", "--strict", ...MANUAL], { cwd });
  assert.match(manual.stdout, /^checked \d+ scripts, \d+ quotes: 0 errors, 0 w/, manual.stderr);
});

test("each transcript of the manual is a quote of the script above it", () => {
  const shown = /```klog\n(?<script>[^`]*)```\n\n```text\n(?<block>[^`]*)```\n\n(?<rest>[^>]*>)/g;
  const pairs = MANUAL.flatMap((path) => [...readDoc(path).matchAll(shown)]);
  assert.ok(pairs.length >= 8);
  for (const { groups: { script, block, rest } } of pairs) {
    assert.ok(rest.startsWith(`<klog-quote${PLAY}`), block);
    const setup = /setup=(["'])([^]*)\1/.exec(rest)?.[2].split(/\n */) ?? [];
    const commands = [...setup, ...block.match(/(?<=^> ).*/gm)];
    assert.deepEqual(script.split("\n").slice(0, commands.length), commands);
  }
});
