// What kaen-log check finds with the buttons, and in each kind of file.

import assert from "node:assert/strict";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { runCommand } from "../support/command.js";
import { makeFolder } from "../support/pack.js";
import { ciTest, sample } from "../support/tier.js";

/** Checks a folder. Each file is its text, and then a pattern for each message about it. */
function check(files, ...options) {
  const cwd = makeFolder();
  for (const [name, [text]] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const run = runCommand(["check", ".", "--strict", ...options], { cwd });
  const lines = run.stderr.split("\n").filter((line) => !line.endsWith("]")); // notes on Kafka
  const wrong = Object.entries(files).flatMap(([name, [, ...want]]) => {
    const got = lines.filter((line) => line.startsWith(`${name}:`));
    return got.length === want.length && want.every((each, i) => each.test(got[i])) ? []
      : { name, got, want };
  });
  assert.deepEqual(wrong, []);
  return run;
}

const tag = (props, content = "") => `<klog-playground${Object.entries(props)
  .map(([name, value]) => ` ${name}='${value}'`).join("")}>${content}</klog-playground>`;
const exercise = (setup, commands, goal, solution, more) =>
  tag({ views: "picture", setup, commands, goal: `expect ${goal}`, solution, ...more });
const GROUP = "consumer ann --group g\nconsumer bob --group g\nrebalance";
const LEAVE = [GROUP, "leave rebalance", "members=bob group-state=Stable", "leave ann\nrebalance"];
const HANDOVER = [
  `config partitions=2\nsend a --partition 0\nsend b --partition 1\n${GROUP}\n` +
    "poll --from ann\nprocess --from ann",
  "poll process commit leave rebalance", "--group g members=bob lag=0 processed=b,a --any-order",
  "commit --from ann\nleave ann\nrebalance\npoll --from bob\nprocess --from bob\ncommit"];
const OLDER_BATCH = ["send tea --drop ack\nsend rice", "send resend",
  "log=tea,rice,tea duplicated=tea", "resend 1"];
const ONE_FOLLOWER = ["config replicas=3\nsend a --acks 1", "send replicate",
  "--on C log=a\nexpect --on B log-end=0", "replicate C"];
const WRONG = tag({ script: "sned" });

ciTest("an exercise passes if its buttons solve it, by the solution's lines or by others", () => {
  const { status } = check({
    "member.html": [exercise(...LEAVE)],
    "handover.html": [exercise(...HANDOVER)],
    "topic.html": [exercise("topic t", "send", "--topic t log=a", "send a --topic t")],
    "producer.html": [exercise("producer p --transactional\ntxn begin\nsend a\nproducer q", "txn",
      "aborted=a", "txn abort --from p")],
    "broker.html": [exercise("config replicas=3", "elect", "leader=C", "elect C",
      { views: "transcript" })],
    "batch.html": [exercise("", "send", 'log=a,"b c",ชา,a,e,f', 'send a "b c" k=ชา a e f')],
    "older.html": [exercise(...OLDER_BATCH)],
    "own.html": [exercise("", "send resend", "log=a,b,a duplicated=a", "send a\nsend b\nresend 1")],
    "follower.html": [exercise(...ONE_FOLLOWER)],
    "wait.html": [exercise(GROUP, "freeze wait", "members=bob", "freeze ann\nwait 46s")],
    "other.html": [exercise("send a\nconsumer c\npoll\nprocess", "seek consumer poll process",
      "repeated=1", "seek 0\npoll 1\nprocess 1", { controls: "consumer poll process" })],
    "switch.html": [exercise("", "producer send resend", "verdict=DUPLICATE",
      "producer p --idempotent\nsend a\nresend",
      { script: "send a\nresend", controls: "idempotent" })],
    "editor.html": [exercise(...LEAVE, { controls: "none", views: "script" })],
  });
  assert.equal(status, 0);
});

ciTest("check names the line that no button writes, and what to add", () => {
  check({
    "member.html": [exercise(...LEAVE, { controls: "leave rebalance" }),
      /:3: warning: the solution uses `leave ann`, .*: add member to controls/],
    "handover.html": [exercise(...HANDOVER, { controls: HANDOVER[1] }),
      /warning: the solution uses `commit --from ann`, .*: add member to controls/],
    "option.html": [exercise("send a\nconsumer c", "poll process", "sms=a", "poll\nprocess --sms"),
      /:3: warning: .*`process --sms`.*: set controls="poll process play undo reset process-sms"/],
    "count.html": [exercise("send a b\nconsumer c", "poll", "position=1", "poll 1"),
      /warning: .*`poll 1`.*: no control writes it, so add script to views/],
    "endless.html": [exercise("", "send", "error=LOST", "send a --drop request"),
      /warning: .*`send a --drop request`.* drop-request"/],
    "batch.html": [exercise(...OLDER_BATCH, { controls: "record send retry" }),
      /warning: .*`resend 1`.*: add retry-any to controls/],
    "follower.html": [exercise(...ONE_FOLLOWER, { controls: "replicate" }),
      /warning: .*`replicate C`.*: add replicate-one and broker to controls/],
  });
});

ciTest("the course's exercises can be solved with their buttons", () => {
  const folder = new URL("../../content/presets/", import.meta.url);
  const presets = readdirSync(folder)
    .flatMap((file) => Object.entries(JSON.parse(readFileSync(new URL(file, folder)))));
  const others = { "exercise-segments": /`config index.interval.bytes=250`/, // typed
    "exercise-recovery": /note: .* flips/, "exercise-one-bit": /note: .* flips/ };
  const exercises = sample(presets.filter(([, { solution }]) => solution));
  check(Object.fromEntries(exercises.map(([name, preset]) => {
    const props = Object.fromEntries(["setup", "script", "goal", "solution", "commands", "controls"]
      .map((part) => [part, [preset[part] ?? []].flat().join("\n")]));
    const views = preset.views.replace("script", "");
    return [`${name}.html`, [tag({ ...props, views })].concat(others[name] ?? [])];
  })));
});

ciTest("check reads raw blocks, nested Markdown and components", () => {
  const on = (line) => new RegExp(`:${line}: unknown command "sned"`);
  check({
    "myst.md": [["```{raw} html", WRONG, "```", ":::{raw} html", "<klog-playground", "", ">sned",
      "</klog-playground>", ":::", "````{note}", "```{raw} html", WRONG, "```", "````",
      "```{code-block} html", WRONG, "```"].join("\n"), on(2), on(7), on(12)],
    "a.qmd": [["```{=html}", WRONG, "```", "```html", WRONG, "```"].join("\n"), on(2)],
    "a.Rmd": [WRONG, on(1)],
    "a.markdown": [WRONG, on(1)],
    "a.htm": [WRONG, on(1)],
    "a.vue": [WRONG, on(1)],
    "a.rst": [`.. raw:: html\n\n   <hr>\n\n   ${WRONG}\n\n.. code:: html\n\n   ${WRONG}`, on(5)],
    "a.mdx": ['<klog-playground script={"send \\"}\\"\\n\\u0073ned"} />', on(1)],
    "a.tsx": ["<p>It's http://a <klog-playground>\n<pre>{`send <b>\nsned`}</pre>{/* x */}" +
      "</klog-playground></p>", on(3)],
    "a.astro": [`---\nconst a = 1;\n---\n${WRONG}`, on(4)],
    "a.svelte": [WRONG, on(1)],
    "quote.md": ['> <klog-playground>\n> <pre slot="setup">\n> sned\n> </pre>\n' +
      "> </klog-playground>", on(3)],
    "tab.md": [`???+ tip\n\n    === "A"\n\n        ${WRONG}`, on(5)],
    "marks.md": ["!!! tip\n\n    <klog-playground>\n    <pre>send a_b_c # `x`\n    # Next\n" +
      "    send *a*</pre>\n    </klog-playground>", /:5: warning: .* heading/, /:6: .* \*a\*/],
  });
});

test("each kind of file in a folder is checked as strictly as a named one", () => {
  const { status } = check({
    "a.jsx": [`// ${WRONG}\n/* ${WRONG} */\n<KlogLesson /><klog-playground script="send a" />`],
    "b.jsx": ["<klog-playground script={`send ${a}`} />\n" +
      "<klog-playground>{lines}</klog-playground>", /warning: not checked/, /warning: not checked/],
    "c.jsx": [`const code = "${WRONG}";`, /note: not checked, because it is in a string/],
    "d.jsx": [tag({}, "<pre>send a\nsend b</pre>"), /warning: JSX joins/],
    "a.svelte": [tag({ script: "{command} a" }), /warning: not checked/],
    "a.qmd": [tag({ goal: "expect log=a" }), /:1: the goal is met/, /warning: nobody has/],
    "a.njk": [`\n${WRONG}`, /:2: warning: not checked, because this kind of file/],
    "a.bin": [`\0${WRONG}`],
  });
  assert.equal(status, 1);
});

test("a page or a script in UTF-16 is read if it has a byte order mark", () => {
  const little = (text) => Buffer.from(text, "utf16le");
  const right = tag({ script: "send a" });
  const refused = /:1: cannot be checked: .* may be UTF-16: save it as UTF-8/;
  const undecodable = /:1: .*Save it as UTF-8/;
  check({
    "little.md": [little(`\ufeffชา\r\n\r\n${tag({ script: "sned a" })}`), /:3: .*sned/],
    "big.html": [little(`\ufeff${right}`).swap16()],
    "no-mark.md": [little(right), refused],
    "cut.md": [little(`\ufeff${right}`).subarray(0, -1), refused],
    "little.njk": [little(`\ufeff${right}`), /:1: warning: not checked/],
    "big.njk": [little(`\ufeff${right}`).swap16(), /:1: warning: not checked/],
    "utf16.html": [tag({ src: "utf16.txt" })],
    "utf16.txt": [little("\ufeffsend ชา\r\n\r\nexpect log=a\r\n"), /:3: log: expected a, got ชา/],
    "cut.html": [tag({ src: "cut.txt" }), undecodable],
    "cut.txt": [little("\ufeffsend tea").subarray(0, -1)],
    "latin1.html": [tag({ src: "latin1.txt" }), undecodable],
    "latin1.txt": [Buffer.from("send caf\xe9", "latin1")],
  });
});

test("a section that its flags leave out, and a tag that Pandoc makes code, get notes", () => {
  const nested = (indent) => tag({}, `\n  <div>\n${indent}<pre>send tea</pre>\n  </div>\n`);
  const demo = (flags) => `<klog-demo demo="dedup" ${flags}></klog-demo>`;
  const { status } = check({
    "off.html": [demo('section="resend" resend="false"'), /note: .* leave out the section resend/],
    "on.html": [demo('section="resend" seq="3..4"') + demo('resend="false"')],
    "deep.qmd": [nested("    "), /:3: note: Pandoc may take this line for a code block/],
    "tab.rmd": [nested("\t"), /:3: note: Pandoc may take/],
    "dash.qmd": [tag({ script: "send a --drop ack" }, '<p slot="task"><code>--drop</code></p>'),
      /note: Pandoc turns -- into a dash/],
    "shallow.qmd": [nested("  ")],
    "fenced.qmd": [`\`\`\`{=html}\n${nested("    ")}\n\`\`\`\n`],
    "other.md": [nested("    ")],
  });
  assert.equal(status, 0);
  const swallowed = "\n<pre>send tea</pre>\n<p></p>\n<p>Text.</p>\n" +
    tag({}, "\n<pre>snd rice</pre>\n<p></p>\n");
  check({
    "quarto.html": [tag({}, swallowed), /:6: .*snd/],
    "text.html": [tag({}, swallowed.replace("<p></p>", "<p> Next line.</p>")), /:6: .*snd/],
    "demo.html": [`<klog-demo>${swallowed}</klog-demo>`, /:6: .*snd/],
  });
  check({ "built.html": [tag({}, '<pre><code>&lt;pre slot="setup">send tea</code></pre>'),
    /took this lesson's tags for a code block/] });
});

test("check warns of \\n, Markdown and icons only where they go wrong", () => {
  const step = (words, props) => tag({ setup: "producer shop", ...props },
    `\n  <p slot="step" data-run="send a">${words}</p>\n`);
  check({
    "break.html": [tag({ script: "send a\\nsend b" }), /warning: \\n in script/],
    "value.html": [tag({ script: 'send "a\\nsend b" C:\\new # ends in \\n' })],
    "braces.html": [tag({ setup: "send &#123;{a}}" }, "<pre>send &#123;%</pre>")],
    "template.html": [tag({}, "<pre><code>send {{ a }}</code></pre>"), /warning: not checked/],
    "empty.html": [tag({ script: "send a", views: "none" }), /note: .*views/],
    "words.md": [step("**Send** `a`"), /:2: warning: .*use <b>/, /:2: warning: .*use <code>/],
    "words.html": [step("2**3 or 2**4, <code>**a** `b`</code>")],
    "words.mdx": [step("**Send**")],
    "nested.md": [`!!! tip\n\n${step("**Send**").replace(/^/gm, "    ")}`],
    "name.html": [step("Send", { icons: "shoop=till" }), /warning: icons has "shoop".*use shop/],
    "spare.html": [step("Send", { icons: "shop=till b=till" }), /note: icons has "b"/],
    "group.html": [tag({ script: `${GROUP}\nleave ann\nleave bob`, icons: "g=till" })],
    "glyph.html": [step("Send", { icons: "shop=til" }), /:1: Unknown icons/],
  });
});

test("a local poster must exist", () => {
  check({
    "a.svg": ["<svg/>"],
    "a.html": [tag({ script: "send a", poster: "a.svg", present: "" })],
    "b.html": [tag({ script: "send a", poster: "b.svg" }), /:1: there is no file for poster/],
    "c.html": [tag({ script: "sned", poster: "https://example.com/a.svg" }), /unknown command/],
  });
});

ciTest("a path that begins with a slash is below the base URL", () => {
  const page = (poster) => tag({ script: "send a", poster });
  for (const base of ["/ชา", "https://example.org/%E0%B8%8A%E0%B8%B2/"]) {
    check({
      "a.svg": ["<svg/>"],
      "a.klog": ["send a"],
      "right.html": [page("/ชา/a.svg") + page("a.svg") + tag({ src: "/ชา/a.klog" })],
      "outside.html": [page("/a.svg"), /begin it with the base URL, \/ชา\//],
      "missing.html": [page("/ชา/b.svg"), /no file for poster/],
    }, "--root", ".", "--base-url", base);
  }
  const { status, stderr } = check({}, "--base-url", "course");
  assert.equal(status, 2);
  assert.match(stderr, /invalid --base-url "course"/);
});

ciTest("check reports what MDX would refuse or change, and only in MDX", () => {
  const step = tag({}, '\n<p slot="step" data-run="send a">\n<b>Send</b> A.</p>\n');
  const pre = (lines) => tag({}, `\n<pre>\n${lines}\n</pre>\n`);
  check({
    "step.mdx": [step, /:3: MDX refuses <\/p> beside text/, /:2: note: MDX puts another <p>/],
    "step.md": [step],
    "comment.mdx": [pre("send a\n# b"), /:4: warning: MDX takes this # for Markdown/],
    "blank.mdx": [pre("send a\n\nsend b"), /:4: warning: MDX joins/],
    "literal.mdx": [pre("{`send a\n\n# b`}")],
  });
});

ciTest("commands bring Settings in Kafka mode, and the advice leads there", () => {
  const lesson = (more) => exercise("config mode=kafka replicas=3 min.insync.replicas=3\n" +
    "producer p\nstop C\nwait 1s", "producer", "log-end=1", "producer p acks=1",
  { views: "cluster", goal: "send tea\nwait 1s\nexpect log-end=1", ...more });
  check({
    "implied.html": [lesson({})],
    "listed.html": [lesson({ controls: "undo" }), /: add settings to controls, or script/],
    "view.html": [lesson({ views: "picture" }), /: add cluster to views, or script/],
    "both.html": [lesson({ views: "picture", controls: "undo" }),
      /: add cluster to views and settings to controls/],
  });
});

ciTest("a lesson of the cluster view is solved with Run, its faults and its settings", () => {
  const kafka = "config mode=kafka replicas=3";
  const failover = (controls) => exercise(kafka, "kill wait", "isr=A,B", "kill C\nwait 12s",
    { views: "cluster", controls });
  const step = (data) => `<p slot="step" data-run="send a" ${data}><b>Send</b></p>`;
  check({
    "run.html": [failover("kill run")],
    "no-fault.html": [failover("run"), /add kill to controls/],
    "setting.html": [exercise(`${kafka} min.insync.replicas=3\nproducer p\nstop C\nwait 1s`,
      "producer send wait", "log-end=1", "producer p acks=1\nsend tea\nwait 1s",
      { views: "cluster", controls: "settings send run" })],
    "member.html": [tag({ setup: kafka, commands: "consumer", controls: "add-member" })],
    "preset.html": [tag({ preset: "cluster" })],
    "view.html": [tag({ script: kafka, controls: "run" }), /run needs cluster in views/],
    "mode.html": [tag({ script: "send a", views: "cluster", controls: "kill" }), /mode=kafka/],
    "open.html": [tag({ views: "cluster" }, step('data-open="P0"')), /use overview, orders-0/],
    "closed.html": [tag({}, step('data-open="overview"')), /needs cluster in views/],
    "headline.html": [tag({}, step('data-key-event="headline"')), /a headline needs/],
  });
});
