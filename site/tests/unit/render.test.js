// kaen-log render: the pictures in this process, and the command as the build has made it.

import assert from "node:assert/strict";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { estimateWidth } from "../../cli/render/render-font.js";
import { pictureOf } from "../../cli/render/render-picture.js";
import { loadAll } from "../../ui/base/lazy.js";
import { runCommand } from "../support/command.js";
import { text } from "../support/messages.js";
import { makeFolder } from "../support/pack.js";
import { record } from "../support/recordings.js";
import { ciTest } from "../support/tier.js";

await loadAll();

const site = new URL("../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, site), "utf8");
const TOKENS = read("ui/css/tokens.css") + read("ui/css/picture-tokens.css");

const CHARACTERS = String.raw`(?:[^<>&"\p{Cc}\p{Cs}\ufffe\uffff]|\n|&(?:amp|lt|gt|quot);)*`;
const TAG = new RegExp("<(/?)(svg|title|desc|g|rect|circle|path|polyline|text)" +
  `((?: [\\w:-]+="${CHARACTERS}")*)(/?)>(${CHARACTERS})`, "guy");

/** Returns a file's labels. It must be well-formed, and have only shapes that need no page. */
function labelsOf(svg) {
  assert.match(svg, /^<svg xmlns="http:\/\/www.w3.org\/2000\/svg" .*viewBox=.*<title>.*\n<desc>/);
  const [open, labels] = [[], []];
  let length = 0;
  for (const [whole, isEnd, tag, attributes, isEmpty, content] of svg.matchAll(TAG)) {
    length += whole.length;
    assert.doesNotMatch(attributes, / (on\w+|class|style|href)=|var\(|url\(|currentColor|NaN/);
    if (isEnd) assert.equal(open.pop(), tag);
    else if (!isEmpty) open.push(tag);
    if (tag === "text" && !isEnd) labels.push(content);
  }
  assert.deepEqual([open, svg.slice(length, length + 80)], [[], ""]);
  return labels;
}

const draw = (recording, view, to = recording.steps.length, more = {}) =>
  pictureOf(recording, { view, lang: "en", start: 0, from: to - 1, to, ...more }, TOKENS);
const count = (svg, label) => labelsOf(svg).filter((each) => each === label).length;

ciTest("every course scenario has both pictures, and no cut label on its stage", async () => {
  const names = readdirSync(new URL("content/scenarios", site)).filter((n) => n.endsWith(".klog"));
  assert.ok(names.length > 0);
  for (const name of names) {
    const recording = await record(read(`content/scenarios/${name}`));
    assert.match(labelsOf(draw(recording, "stage")).join(), /^[^…]+$/, name);
    assert.ok(labelsOf(draw(recording, "timeline")).includes("A"), name);
  }
});

test("a step's picture ends with that step, and is named for its key event", async () => {
  const recording = await record("send tea --drop ack", "expect log=tea", "resend");
  for (const [view, label] of [["stage", "tea"], ["timeline", "+ tea"]]) {
    const pictures = [0, 1, 2, 3].map((step) => draw(recording, view, step));
    assert.deepEqual(pictures.map((svg) => count(svg, label)), [0, 1, 1, 2]);
    assert.equal(pictures[2], pictures[1]);
  }
  const { text: sentence } = recording.events.findLast(({ key }) => key);
  assert.ok(draw(recording, "stage").includes(`<title>${sentence}</title>`));
});

test("the key event's ring is clear of the text of the flag above it", async () => {
  const svg = draw(await record("config replicas=2", "send tea"), "stage", 2, { key: "append" });
  const [, baseline] = /y="([\d.]+)".*>high watermark 0</.exec(svg);
  const [, top] = /<rect .* y="([\d.]+)".*stroke-width="2.5"/.exec(svg);
  assert.ok(top - baseline > 2.5);
});

test("a script's text stays text", async () => {
  const recording = await record(["<script>", "&lt;", "]]>", "a\x01", "ข้าว", "🍜"]
    .map((value) => `send "${value}"`));
  for (const label of ["&lt;script&gt;", "&amp;lt;", "]]&gt;", "a\ufffd", "ข้าว", "🍜"]) {
    for (const view of ["stage", "timeline"]) assert.ok(count(draw(recording, view), label), label);
  }
});

test("a picture names its partition where the page has a menu", async () => {
  const recording = await record("config replicas=2", "topic t partitions=3",
    "send tea --topic t --partition 1");
  assert.equal(count(draw(recording, "stage"), `${text("en", "stage.partition")} t-1 (2/3)`), 1);
});

test("a width follows the letters, and marks add nothing", () => {
  assert.deepEqual(["ill", "WWW", "é", "e", "ที่", "ท", "茶"].map((s) => estimateWidth(s, 600)),
    [0.84, 2.82, 0.56, 0.56, 0.68, 0.68, 1]);
});

const folder = makeFolder();
writeFileSync(join(folder, "more.klog"), "send rice");
writeFileSync(join(folder, "lesson.md"), `<klog-playground script="sned"></klog-playground>

<klog-playground id="shop" lang="th" setup="send tea" src="more.klog" icons="app=till">
  <p slot="step" data-key-event="append 1" data-run="send soup
    send soup">Twice</p>
  <p slot="step" data-run="send soup">Again</p>
</klog-playground>`);
writeFileSync(join(folder, "a.vue"), '<klog-playground :setup="more" script="send tea" />');
const render = (line, input = "") =>
  runCommand(["render", ...line.split(" ")], { cwd: folder, input });

ciTest("a lesson's steps, key events, icons and language apply", async () => {
  const recording = await record("send tea", "send rice", Array(3).fill("send soup"));
  assert.equal(render("lesson.md#shop --step 1 --lang en").stdout,
    draw(recording, "stage", 4, { start: 2, from: 2, key: "append 1", icons: { app: "till" } }));
  const { stdout } = render("lesson.md#2 --step 0");
  assert.deepEqual([count(stdout, "rice"), count(stdout, "soup")], [1, 0]);
  assert.match(stdout, /xml:lang="th".*<title>.*\p{Script=Thai}/u);
});

ciTest("a large picture passes through a pipe whole", () => {
  const { stdout } = render("--view timeline", "send tea\nwait 1s\n".repeat(100));
  assert.ok(stdout.length > 2 ** 18);
  assert.equal(count(stdout, "+ tea"), 100);
});

ciTest("bad input gets a reason, and no picture", () => {
  for (const [line, input, exit, reason] of [
    ["--step 2", "send tea", 2, /--step "2": use 0 to 1/],
    ["--step -1", "send tea", 2, /--step "-1": use 0 to 1/],
    ["--view log", "", 2, /use stage or timeline/],
    ["--lang de", "", 2, /use en or th/],
    ["--size 3", "", 2, /--size/],
    ["none.klog", "", 1, /open none.klog: no such file/],
    ["-", "# nothing", 1, /no commands/],
    ["-", "send tea\nexpect log=rice", 1, /^<stdin>:2: log: expected rice/],
    ["a.vue", "", 1, /a.vue:1: .* a template computes setup/],
    ["lesson.md", "", 2, /use lesson.md#1, lesson.md#shop/],
    ["lesson.md#1", "", 2, /^lesson.md:1: unknown command "sned"/],
  ]) {
    const { status, stdout, stderr } = render(line, input);
    assert.match(stderr, reason);
    assert.deepEqual([status, stdout], [exit, ""], line);
  }
});

test("the cluster's picture has every replica, and the charts up to its step", async () => {
  const recording = await record("config mode=kafka replicas=3 partitions=3", "load 3/s",
    "wait 5s", "kill A", "wait 15s");
  const [before, after] = [3, 5].map((step) => draw(recording, "cluster", step));
  const { marks, totals, headlines } = recording.stateAt(Infinity);
  const [{ label }] = marks.values();
  for (const each of [label, String(totals.get("all").sent), headlines.get("now").lead]) {
    assert.deepEqual([count(before, each), count(after, each) > 0], [0, true], each);
  }
  assert.deepEqual(["leader", "new leader", "offline"].map((word) => count(after, word)),
    [2, 1, 3]);
  assert.match(draw(recording, "cluster", 5, { open: "orders-1" }), /high watermark|HW/);
});
