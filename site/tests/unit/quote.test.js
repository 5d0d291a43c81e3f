// The rule that the element and the check share: a quote's block, its command and its verdict.

import assert from "node:assert/strict";
import { test } from "node:test";

import { parsePage } from "../../cli/read/html.js";
import { blockText, findBlock } from "../../ui/quote/block.js";
import { matchQuote } from "../../ui/quote/match.js";
import { readSource } from "../../ui/quote/source.js";
import { judge, judgeOwn, mismatchNote } from "../../ui/quote/verdict.js";
import { text } from "../support/messages.js";

const t = (key, values) => text("en", key, values);
const keyOf = (key) => key;

/** Returns the text of the block that a tag after this HTML would quote. */
const quoted = (html) =>
  blockText(findBlock(keyOf, parsePage(`${html}<klog-quote>`, {}).children.slice(0, -1).reverse()));
const sourceOf = (block, run = "klog recovery-demo", previous = []) =>
  readSource(keyOf, { run, setup: null }, () => block, () => ({ commands: previous }));
const matchOf = (block, output) => matchQuote(sourceOf(block).pieces, output.split("\n"));
const runOf = (output) => ({ lines: output.split("\n"), shape: null });

test("a block has the same lines in every highlighter's markup", () => {
  const line = (words, inner = words) => `<span class="line">${inner}</span>`;
  const lines = ["a  1", "", "b &lt;"];
  for (const html of [
    `<pre>\n${lines.join("\n")}</pre>`,
    `<pre><code>${lines.join("<br>")}<br></code></pre> <!-- a note --> `,
    `<div><button>Copy</button><span class="lang">text</span><pre>${
      lines.map((each) => line(each)).join("\n")}</pre><div aria-hidden="true">1<br>2</div></div>`,
    `<pre>${lines.map((each) =>
      `<span class="token-line">${each || "\n"}<br></span>`).join("")}</pre>`,
    `<figure><figcaption>Output</figcaption><pre>${lines.map((each) =>
      `<div><div class="gutter">1</div><div>${each || "\n"}</div></div>`).join("")}</pre></figure>`,
    `<pre>${lines.map((each) => line(each, `<span class="ln">1</span>${each}\n`)).join("")}</pre>`,
    `<div><div class="code-with-filename-file"><pre>out.txt</pre></div><pre>${
      lines.join("\n")}<span class="copy-to-clipboard">Copy</span></pre></div>`,
    `<pre>${lines[0]}\n<details><summary><div>2 collapsed lines</div></summary>${
      lines.slice(1).map((each) => `<div>${each || "\n"}</div>`).join("")}</details></pre>`,
    `<pre><code>\n \n${lines.join("\n")}\n\n  </code></pre>`,
    `<div class="copy"><pre class="has-copy-button">${lines.join("\n")}</pre></div>`,
    `<table><tr><td class=linenos><pre>1\n2\n3</pre><td><pre>${lines.join("\n")}</pre></table>`,
    `<table><tr><td><pre><span style="user-select: none">1\n</span></pre></td><td><pre>${
      lines.join("\n")}\n</pre></td></tr></table><p></p>`,
  ]) {
    assert.deepEqual(sourceOf(quoted(html)).pieces[0].lines, ["a  1", "", "b <"], html);
  }
});

test("text that a reader sees is quoted, whatever its class or style", () => {
  for (const attribute of ['class="no-copy"', 'class="copy"', 'class="clipboard-skip"',
    'style="user-select: none"', 'aria-hidden="true"']) {
    assert.equal(quoted(`<pre>a\n<span ${attribute}>b 99</span></pre>`), "a\nb 99", attribute);
  }
  assert.equal(quoted('<pre>a <span class="no-copy">99</span></pre>'), "a 99");
  for (const words of ["copying is wrong", "Copy this line", "คัดลอกไม่ได้"]) {
    assert.equal(quoted(`<pre>a <span class="no-copy">${words}</span></pre>`), `a ${words}`);
  }
  for (const label of ["Copy code", "Copied!", "📋 Copy to clipboard", "คัดลอกแล้ว"]) {
    assert.equal(quoted(`<pre>a<span class="copy">${label}</span></pre>`), "a", label);
  }
  assert.equal(quoted('<pre>a<a class="copy"><svg><title>Kopieren</title></svg></a></pre>'), "a");
});

test("only one block, directly before the tag, is a quote", () => {
  for (const [html, problem] of [
    ["", "no-block"], ["<pre>a</pre><hr>", "no-block"],
    ["<pre>a</pre><klog-quote></klog-quote>", "no-block"],
    ["<pre>a</pre> and", "text"], ["<pre>a</pre><p>คำอธิบาย</p>", "text"],
    ["<div><pre>a</pre><p>A caption</p></div>", "text"], ["<code>a</code>", "text"],
    ['<pre>a</pre><p class="body-copy">A caption</p>', "text"],
    ["<div><pre>a</pre><pre>b</pre></div>", "two-blocks"],
  ]) {
    assert.throws(() => quoted(html), { message: `quote.error.${problem}` }, html);
  }
});

test("the command is the attribute, the first line or the previous quote's", () => {
  assert.deepEqual(sourceOf("a", "x", ["y"]).commands, ["x"]);
  assert.deepEqual(sourceOf("$ z\na", null, ["y"]).commands, ["z"]);
  assert.deepEqual(sourceOf("$ z \\\n  --flag\na", "x").commands, ["x", "z \\\n  --flag"]);
  assert.deepEqual(sourceOf("\n$ z\na", null, ["y"]).commands, ["z"]);
  assert.deepEqual(sourceOf("a", null, ["y"]).commands, ["y"]);
  assert.deepEqual(sourceOf("$ z\r\na\r\n...\r\nb\r\n").pieces,
    [{ start: 1, lines: ["a"] }, { start: 3, lines: ["b"] }]);
});

test("a quote that proves nothing is an error", () => {
  for (const [block, run, problem] of [
    ["", "x", "empty"], [" \n\n", "x", "empty"], ["…\n\n...", "x", "empty"], ["$ x", null, "empty"],
    ["a", null, "no-command"], ["$ x\na\n$ y\nb", null, "second-command"],
    ["a\n$ x", "x", "second-command"],
  ]) {
    assert.equal(sourceOf(block, run).error?.message, `quote.error.${problem}`, block);
  }
});

const OUTPUT = "== one ==\noffset 7\nend 10\n\n== two ==\noffset 8\nend 10\nคำตัดสิน";

test("identical means whole lines, next to each other, in order and without overlap", () => {
  for (const block of ["offset 7", "end 10\n\n== two ==\n", "…\noffset 7\n...\nคำตัดสิน\n…",
    "end 10\n…\nend 10", "offset 7\n…\nend 10"]) {
    assert.deepEqual(matchOf(block, OUTPUT).mismatches, [], block);
  }
  for (const block of ["offset", "ffset 7", " offset 7", "offset 7 ", "offset 7\n\nend 10",
    "== one ==\nend 10", "offset 8\n…\noffset 7", "offset 7\n…\noffset 7", "offset 7\n….\nคำตัดสิน",
    "offset 7\n …\nคำตัดสิน", `${OUTPUT}\nmore`]) {
    assert.notDeepEqual(matchOf(block, OUTPUT).mismatches, [], block);
  }
});

const found = (block, output = OUTPUT) => matchOf(block, output).mismatches
  .map(({ kind, line, printed }) => [kind, line, printed]);

test("a stale piece's place is the only run of lines that differs just in numbers", () => {
  assert.deepEqual(found("== two ==\noffset 99"), [["changed", 2, "offset 8"]]);
  assert.deepEqual(found("$ x\n== one ==\n…\n== two ==\noffset -9\nend 10"),
    [["changed", 5, "offset 8"]]);
  assert.deepEqual(found("offset 99\nend 10"), [["several-places", 1, null]]);
  assert.deepEqual(found("offset 8\n…\noffset 7"), [["out-of-order", 3, null]]);
  assert.deepEqual(found(" n  end\n 9    1", "  n  end\n100    1"),
    [["changed", 1, "  n  end"], ["changed", 2, "100    1"]], "a column has grown");
  for (const [block, output] of [["log-1", "log2"], ["a 1", "a2"], ["a 1", "a 1.5"], ["0a", "0b"],
    ["  a 1", "a 2"], ["a 1 ", "a 2"]]) {
    assert.deepEqual(found(block, output), [["no-place", 1, null]], block);
  }
});

test("digits after a letter belong to their word", () => {
  for (const word of ["table@", "P@", "cook_@", "โต๊ะ@", "ที่@", "1@a@", "table1@"]) {
    const lineWith = (digit) => `row ${word.replaceAll("@", digit)}`;
    assert.deepEqual(found(lineWith(4), lineWith(3)), [["no-place", 1, null]], word);
    assert.deepEqual(found(`${lineWith(4)} 9`, `${lineWith(4)} 10`),
      [["changed", 1, `${lineWith(4)} 10`]], word);
  }
  assert.deepEqual(found("orders-0 ก-1 5ms", "orders-1 ก-2 7ms"),
    [["changed", 1, "orders-1 ก-2 7ms"]]);
});

test("blank lines beside a gap or after the command do not count", () => {
  for (const block of ["offset 7\n\n…\n\nคำตัดสิน", "offset 7\n \n\n...\nคำตัดสิน",
    "$ x\n\noffset 7", "$ x \\\n  --flag\n\n\n…\n\n…\n\noffset 7\n\n…",
    "end 10\n\n…\n\n== two =="]) {
    assert.deepEqual(matchOf(block, OUTPUT).mismatches, [], block);
  }
  assert.deepEqual(found("$ x\n\n== one ==\n\n…\n\n== two ==\noffset 9"),
    [["changed", 8, "offset 8"]]);
});

test("a demo's quote and a scenario's each inherit from the last of their own kind", () => {
  const page = [];
  const read = (block, run = null) => {
    const source = readSource(keyOf, { run, setup: null }, () => block,
      (isWanted) => page.findLast(isWanted));
    page.push(source);
    return source.error?.message ?? source.commands[0];
  };
  assert.equal(read("> a", "klog play"), "klog play");
  assert.equal(read("  output"), "quote.error.no-prompt");
  assert.equal(read("b", "klog idem-demo"), "klog idem-demo");
  assert.equal(read("> c", "klog play"), "klog play");
  for (const [block, command] of [["d", "klog idem-demo"], ["> e", "klog play"],
    ["…\nf", "klog idem-demo"]]) assert.equal(read(block), command, block);
});

test("without a place, the first line that the output lacks is named", () => {
  assert.deepEqual(found("== one ==\nx\ny"), [["no-place", 2, null]]);
  assert.deepEqual(found("\n== one ==\nend 10\nx"), [["no-place", 4, null]]);
  assert.deepEqual(found("== one ==\noffset 7\n== two =="), [["no-place", 3, null]]);
});

test("a line that is true elsewhere, or is meant as a gap or a command, is not just stale", () => {
  const slipsOf = (block) => matchOf(block, OUTPUT).mismatches.map(({ slip }) => slip);
  assert.deepEqual(slipsOf("== two ==\noffset 8\nคำตัดสิน"), ["moved"]);
  assert.deepEqual(slipsOf("== two ==\noffset 7"), ["moved"], "even at its place");
  for (const gap of ["  ...", "... ", "[…]", "(...)", "...."]) {
    assert.deepEqual(slipsOf(`== one ==\noffset 7\n${gap}`), ["gap"], gap);
  }
  for (const command of ["klog idem-demo", "% ./klog idem-demo", "$npx kaen-log idem-demo", "$"]) {
    assert.deepEqual(slipsOf(`${command}\n== two ==\noffset 8`), ["command"], command);
  }
});

test("a difference that cannot be seen is named", () => {
  for (const [line, cause] of [["offset 7 ", /trailing spaces/], ["offset\t7", /a tab/],
    ["  offset 7", /indentation/], ["offset   7", /Only the spaces/],
    ["offset\u00a07", /U\+00A0/], ["offset 7\u200b", /U\+200B/]]) {
    const [mismatch] = matchOf(`== one ==\n${line}`, OUTPUT).mismatches;
    assert.match(mismatchNote(t, mismatch), cause);
  }
});

test("the verdict counts the quote's lines and bytes, and the lines that are left out", () => {
  const detailOf = (block) => judge(t, sourceOf(block).pieces, runOf(OUTPUT)).detail;
  assert.equal(detailOf("คำตัดสิน"), "1 line, 25 bytes");
  assert.equal(detailOf("…\noffset 7\nend 10\n…"), "2 lines, 16 bytes");
  assert.equal(detailOf("offset 7\n…\noffset 8"), "2 lines, with 3 left out");
});

test("the reader's own flags are never called identical", () => {
  const { pieces } = sourceOf("offset 7");
  const verdictOf = (output) => judgeOwn(t, pieces, runOf(OUTPUT), runOf(output));
  assert.deepEqual([verdictOf("offset 7"), verdictOf("other")].map(({ state, detail }) =>
    [state, detail]), [["own", t("quote.own.same")], ["own", t("quote.own.absent")]]);
});
