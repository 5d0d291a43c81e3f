// The package's command, as the build has made it.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";

import { runCommand } from "../support/command.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const scenario = (name) =>
  readFileSync(new URL(`../../content/scenarios/${name}`, import.meta.url));
const utf16 = (text) => Buffer.from(`\ufeff${text}`.replaceAll("\n", "\r\n"), "utf16le");

function folderOf(files) {
  const folder = makeFolder();
  for (const [name, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), data);
  }
  return folder;
}

const kaenLog = (cwd, line, input = "") => runCommand(line.split(" "), { cwd, input });

test("play prints what klog play prints, with its exit statuses", () => {
  const folder = folderOf({ "a.klog": utf16(scenario("lost-ack.klog")), "b.klog": "sned tea" });
  const played = kaenLog(folder, "play a.klog --lang th");
  assert.deepEqual([played.status, played.stdout], [0, String(scenario("lost-ack.th.txt"))]);
  const piped = kaenLog(folder, "play --check missing.txt", "send tea\nexpect log=rice");
  assert.deepEqual([piped.status, piped.stderr], [1, "<stdin>:2:12: log: expected rice, got tea\n" +
    "klog: play: open missing.txt: no such file or directory\n"]);
  assert.equal(kaenLog(folder, "play b.klog").status, 2);
});

test("a timer of Go's runtime does not keep the command running", () => {
  // Go leaves such a timer only after some long runs, so this sets one in its name at the end.
  const leaveTimer = `const { instantiate } = WebAssembly;
    WebAssembly.instantiate = (module, imports) => {
      process.stderr.write = () => {
        const { setTimeout } = globalThis;
        globalThis.setTimeout = () => setTimeout(() => console.log("fired"));
        imports.gojs["runtime.scheduleTimeoutEvent"](0);
        console.log("set");
      };
      return instantiate(module, imports);
    };`;
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(leaveTimer)}`;
  const { status, stdout } = runCommand(["play", "-"],
    { input: "", env: { ...process.env, NODE_OPTIONS } });
  assert.deepEqual([status, stdout], [0, "set\n"]);
});

ciTest("play has klog's other formats, and takes a goal", () => {
  const play = (flags) => kaenLog(makeFolder(), `play - ${flags}`, "send tea").stdout;
  const { ok, story, goal } = JSON.parse(play("--format json --story --goal roll"));
  assert.deepEqual([ok, story.complete, goal.holds], [true, true, true]);
  assert.match(play("--format mermaid"), /^sequenceDiagram\n/);
});

ciTest("a note on Kafka goes to standard error, and fails nothing", () => {
  const script = "config replicas=2\ncrash A\nwait 1m\n";
  const played = kaenLog(makeFolder(), "play", script);
  assert.match(played.stderr, /^<stdin>:3:1: note: Kafka would .* \[no-failover\]\n$/);
  const checked = kaenLog(folderOf({ "a.klog": script, "a.txt": played.stdout,
    "b.html": `<klog-playground expected="a.txt" script="${script}"></klog-playground>`,
    "c.html": `<klog-playground setup="config replicas=2" goal="expect leader=B log=tea"
      solution="send tea\nreplicate\nelect B --unclean"></klog-playground>` }), "check . --strict");
  assert.deepEqual(checked.stderr.match(/^\S+ \w+/gm),
    ["b.html:3: note", "c.html:4: note", "a.klog:3: note"]);
  assert.deepEqual([played.status, checked.status], [0, 0]);
});

ciTest("check accepts right lessons, and takes nothing else for one", () => {
  const wrong = '<klog-playground script="sned"></klog-playground>';
  const folder = folderOf({
    "public/a.klog": utf16(scenario("lost-ack.klog")),
    "public/a.txt": scenario("lost-ack.txt"),
    "public/a.th.txt": scenario("lost-ack.th.txt"),
    "part.klog": "resend",
    "node_modules/other/index.html": wrong,
    "page.html": utf16(`<html lang="th"><!-- ${wrong} --><script>'${wrong}'</script>
      <a title='${wrong}'></a><KLOG-DEMO demo=dedup seq="7..9"></klog-demo>
      <klog-playground src="/a.klog?v=1" expected="a.th.txt"></klog-playground>
      <klog-playground setup="send &quot;a&lt;b&quot;&#10;wait 1s" src="part.klog">
        <ol><li slot=step data-run=resend data-expect='expect duplicated="a<b",a<b'>Retry
        <li slot=step data-run="fetch 0">Read</ol></klog-playground>
      <klog-playground preset="exercise-produce"></klog-playground>`),
    "page.md": ["Use `<klog-demo>`, or ``a ` <klog-demo>``, or \\<klog-demo>.", "",
      "````md", "```klog", "sned", "```", wrong, "````", `<!--\n\n${wrong} -->`, "",
      "> ```klog", "> send tea", "> ```", "", "1. Then:", "", "   ~~~klog", "   fetch 0", "   ~~~",
    ].join("\n"),
  });
  cpSync(new URL("../../embed/examples/vitepress", import.meta.url), folder, { recursive: true });
  const { status, stdout, stderr } = kaenLog(folder, "check --strict .");
  assert.deepEqual([stderr, status, stdout], ["", 0,
    "checked 3 scripts, 2 golden files, 5 playgrounds, 1 demo: 0 errors, 0 warnings\n"]);
});

ciTest("check names the line of each mistake", () => {
  // Each line is followed by the beginnings of its messages.
  const pages = {
    "a.html": [
      ['<klog-playground id="x"'], ['  controls="retyr"></klog-playground>', "Unknown controls"],
      ['<klog-playground soluton="a">', 'unknown attribute "soluton"'],
      ['<p slot="hints">', 'unknown slot "hints"'], ["<pre>"], ["  send tea"], [""], ["  send tea"],
      ["  expect log=tea", "log: expected tea, got tea,tea"], ["</pre></klog-playground>"],
      ['<klog-playground setup="send tea --drop ack"'],
      ['  goal="expect log=tea,tea"', "the goal is met by `send tea` alone"],
      ['  solution="resend"></klog-playground>'],
      ['<klog-playground commands="resend" setup="send tea" goal="expect duplicated=tea">'],
      ['<pre slot="solution">'], ["resend"], ["crash", "the solution fails: crash is not allowed"],
      ["</pre></klog-playground>"],
      ['<klog-playground commands="retry"></klog-playground>', 'commands has "retry"'],
      ["<klog-playground>"], ['<p slot="step" data-run="send tea"'],
      ['  data-expect="expect log-end=2">Send', "after step 1: log-end: expected 2, got 1"],
      ['<p slot="step" data-run="show log">Look', "nothing happens on the stage in step 2"],
      ["</klog-playground><klog-playground>"], ['<p slot="step">Send', "Step 1"],
      ["</klog-playground>"],
      ['<klog-playground src="none.klog"></klog-playground>', "there is no file for src"],
      ['<klog-playground script="send a"><pre slot="expected">'],
      ["> send b", "the output differs"], ["</pre></klog-playground>"],
      ['<klog-demo acks="7x"></klog-demo>', "invalid acks"],
      ['<klog-demo section="nope"></klog-demo>', "Unknown section"],
      ["<klog-demo />", "<klog-demo> is not closed"],
    ],
    "e.html": [
      ["<klog-playgroud></klog-playgroud>", "unknown element <klog-playgroud>"],
      ['<klog-playground id="x" theme="Dark"'], ['  loading="lazzy"', 'invalid loading="lazzy"'],
      ['  timeout="5s">', "invalid timeout"], ["<klog-hint></klog-hint>", "unknown element"],
      ['<p slot="step" data-run="send tea" data-v-1a class="a"'],
      ['  data-expct="expect log="', 'warning: a step ignores "data-expct"'],
      ['  expect="log="', 'warning: a step ignores "expect"'],
      ['  data-expect="repeated=0">', "after step 1: not a command: write `expect repeated=0`"],
      ['<p slt="step" data-run="resend">Retry', "data-run works only on a child with slot"],
      ["</klog-playground>"],
      ['<klog-playground id="x" commands="consumer"', 'warning: line 2 has id="x" too'],
      ['  controls="consumer record undo'],
      ['    add-member"', "warning: the control add-member can never work: remove it, or add reb"],
      ['  goal="expect log=tea"></klog-playground>', "warning: nobody has checked"],
      ['<klog-playground solution="send tea"'],
      ['  goal="log=tea">', "not a command: write `expect log=tea`"],
      ["</klog-playground>"],
      ['<klog-demo demo="dedup" resend="flase"></klog-demo>', "invalid resend"],
      ['<klog-demo truncate-tail="Off"></klog-demo>'],
    ],
    "f.html": [
      ['<klog-playground setup="send tea --drop ack" commands="resend wait" controls="wait"'],
      ['  views="picture" goal="expect log=tea,tea">'],
      ['<pre slot="goal">', "the element already has its goal"], ["expect log=</pre>"],
      ['<p solt="hint">Retry.</p>', "warning: this <p> has no slot"],
      ['<pre slot="solution"># Ask again.'],
      ["  resend</pre>", "warning: the solution uses resend, which readers cannot enter"],
      ['<pre slot="solution"></pre>', "the element already has its solution"],
      ["<p>Turn on JavaScript to try this.</p>"],
      ['</klog-playground><klog-playground commands="resend" views="picture" solution="resend"'],
      ['  setup="send tea --drop ack" goal="fetch 0">', "the goal checks nothing"],
      ['</klog-playground><klog-playground solution="send tea">'],
      ["<pre>expect log=tea</pre>", "warning: a <pre> without a slot is the starting script: if " +
        "this one is the goal", "log: expected tea"], ["</klog-playground>"],
    ],
    "g.html": [
      ['<klog-playground><p slot="step" data-run="send tea"'],
      ['  data-key-event="crash"><b>Send</b>', 'step 1 has no event "crash": use start, produce'],
      ['<span slot="question">How many?</span>'],
      ['<span slot="choice" data-on="B">One</span>', 'the stage has no "B": use orders-0, A, app'],
      ['<span slot="choice" data-expect="expect log-end=2">Two</span>',
        "the right choice of step 1: log-end: expected 2, got 1"],
      ['<p slot="step" data-run="resend"><b>Retry</b>'],
      ['<i slot="question">Now?</i><i slot="choice">No</i>'],
      ['<i slot="choice" data-expect="# yes">Yes</i></p>', "the right choice of step 2 checks"],
      ['</klog-playground><klog-playground><p slot="step" data-run="send tea"><b>Send</b><ul>'],
      ['<li slot="choice">A</ul></klog-playground>', 'slot="choice" is outside any step'],
      ['<klog-playground><p slot="step" data-run="send tea">', "a step with a guess needs a label",
        "a guess needs one", "no choice is right"],
      ['<i slot="choice" data-on="A">A</i>'],
      ['<i slot="choice" data-on="A">A</i>', "another choice has the same words", "another choice"],
      ['<i slot="choice" on="A"></i>', 'warning: a choice ignores "on"', "this part of the guess"],
      ["</klog-playground>"],
    ],
    "b.md": [
      ["```klog"], ["send tea acks=all", "warning: "], ["tear 1", "tear needs"], ["```"], [""],
      ['<klog-playground id="a"', "warning: Markdown takes a tag over several lines"],
      ['  controls="retry"><pre>send a</pre></klog-playground>'], [""],
      ["<klog-playground>"], ["<pre>send a"], ["", "warning: a blank line"],
      ["</pre></klog-playground>"], [""], ["Text."],
      ["<klog-playground>", "warning: Markdown continues the paragraph"], ["<pre>send a"],
      ["send b</pre></klog-playground>"], [""],
      ['<klog-playground :script="text" />', "warning: not checked"], [""], ["<klog-playground>"],
      ['<script type="text/klog">send a</script>', "warning: Vue removes"], ["</klog-playground>"],
    ],
    "d.mdx": [
      ["<klog-demo style={{ a: 1 }} onClick={() => go()} />"], ["{/* <klog-demo demo='x' /> */}"],
      ["<klog-playground><pre>{`send ${a}`}</pre></klog-playground>", "warning: not checked"],
    ],
    "c.txt": [["> send tea"], ["  other", "the output differs"]],
    "c.th.txt": [["> send tea\r", "the golden output has CRLF"]],
  };
  const folder = folderOf({ "c.klog": "send tea", ".vitepress/config.js": "",
    ...Object.fromEntries(Object.entries(pages)
      .map(([name, lines]) => [name, lines.map(([line]) => `${line}\n`).join("")])) });
  const want = Object.entries(pages).flatMap(([name, lines]) =>
    lines.flatMap(([, ...messages], i) => messages.map((each) => `${name}:${i + 1}: ${each}`)));
  const { status, stderr } = kaenLog(folder, "check .");
  const got = stderr.trimEnd().split("\n")
    .map((line) => want.find((each) => line.toLowerCase().startsWith(each.toLowerCase())) ?? line);
  assert.deepEqual([status, got.sort()], [1, want.sort()]);
});

ciTest("check fails if it has nothing to check, and on a warning only with --strict", () => {
  const folder = folderOf({ "a.md": "# Text", "b/b.klog": "send tea acks=all" });
  assert.deepEqual(["a.md", "missing", "--what b", "b", "b --strict"]
    .map((words) => kaenLog(folder, `check ${words}`).status), [1, 2, 2, 0, 1]);
});

ciTest("no command prints the control characters of a file, or of its name", () => {
  const odd = "\x1b[2K\r\x9b\u202e";
  const name = `a${odd}\nforged`;
  const folder = folderOf({
    [`${name}.klog`]: `send tea\nexpect log=rice # ${odd}`, [`${name}.txt`]: odd,
    [`${name}.md`]: `\`\`\`\n> roll # ${odd.replace("\r", "")}\n\`\`\`\n\n` +
      '<klog-quote run="klog play"></klog-quote>',
    "b.html": `<klog-playground script="send tea" icons="${odd}"></klog-playground>`,
    [`site/${name}`]: "",
  });
  for (const args of [["check", "."], ["check", ".", "--update"], ["check", `no${name}`],
    ["check", `--${odd}`], ["copy", "site"], ["copy", `b.html/${odd}`], [odd],
    ["render", `${name}.klog`], ["render", "b.html"], ["play", `${name}.klog`],
    ["produce-demo", "--dir", `b.html/${odd}`]]) {
    const { stdout, stderr } = runCommand(args, { cwd: folder });
    assert.notEqual(stdout + stderr, "");
    assert.doesNotMatch(stdout + stderr, /(?!\n)[\p{Cc}\p{Cf}]|^forged/mu, JSON.stringify(args));
  }
  assert.match(kaenLog(folder, "copy site").stdout, /: a‹U\+001B›\[2K‹U\+000D›.*‹U\+000A›forged$/m);
});
