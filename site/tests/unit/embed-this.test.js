// What "Embed this" writes, for every playground and example of the course.

import assert from "node:assert/strict";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { descendants, parseElement } from "../../cli/read/html.js";
import { childrenOf } from "../../embed/iframe/frame-lesson.js";
import { callPlayground } from "../../runtime/calls.js";
import { h } from "../../ui/base/dom.js";
import { elementCode, frameCode } from "../../ui/embed-this/code.js";
import { currentEmbed } from "../../ui/embed-this/current.js";
import { embedOf, outlinesOf, scriptsOf } from "../../ui/embed-this/lesson.js";
import { readLesson, textOf } from "../../ui/source/lesson.js";
import { sourceOf } from "../../ui/source/source.js";
import { runCommand } from "../support/command.js";
import { engine } from "../support/controls.js";
import { makeFolder } from "../support/pack.js";
import { pages } from "../support/pages.js";
import { examples } from "../support/scenarios.js";
import { ciTest, sample } from "../support/tier.js";

const folder = new URL("../../content/presets/", import.meta.url);
const joinLines = (_, value) => Array.isArray(value) ? value.join("\n") : value;
const scripts = Object.fromEntries(examples.map(({ file, script }) => [file.slice(0, -5), script]));
globalThis.__KLOG_CONTENT__ = { examples: scripts, kafkaMode: [],
  presets: Object.assign({}, ...readdirSync(folder)
  .map((file) => JSON.parse(readFileSync(new URL(file, folder), "utf8"), joinLines))) };

const read = (markup) => sourceOf(String, markup, () => null);
const parse = (html, start = "<klog-playground") => parseElement(html, html.indexOf(start));
const codeOf = (embed) => elementCode("klog-playground", embed, { script: "klog-demo.js" });
const linesOf = (script) => script.split("\n").map((line) => line.trim()).filter(Boolean);
const actionsOf = (lines) => lines.filter((line) => !/^(expect|show) /.test(line));

/** The guide of an element of the course, as pages/lesson/guide.js reads it. */
function guideOf(html, { id, "data-guide": plan }) {
  const items = plan && parse(html, `<ol class="guide" data-player="${id}"`).children;
  return plan && { plan: JSON.parse(plan), words: items.filter(({ tag }) => tag).map((item) => {
    const all = (name) => descendants(item)
      .filter(({ tag, props }) => (props.class ?? tag) === name).map(({ children }) => children);
    return { label: all("guide-label").flat(), note: all("guide-note").flat(),
      question: all("guess-question").flat(), choices: all("li") };
  }) };
}

// An incident has its own way to embed, which incident.test.js covers.
const lessonPages = pages.filter(({ html }) => !html.includes('data-layout="incident"'));
const players = await Promise.all(lessonPages.flatMap(({ html, lang, file }) =>
  [...html.matchAll(/<klog-playground /g)].map(async ({ index }) => {
    const markup = parseElement(html, index);
    return { lang, name: `${file.replace("/", "-")}-${markup.props.id}`,
      source: await read(markup), guide: guideOf(html, markup.props) };
  })));
const player = (name) => players.find((each) => each.name === `en-${name}`);

/** Returns the embed as it is once the engine has answered. */
async function outlined(source, playground, guide) {
  const outlines = await outlinesOf(engine, scriptsOf(source, playground.script, guide));
  return embedOf(source, playground, guide, outlines);
}

async function freePlay(script) {
  const shown = await callPlayground(engine, script, {}, {});
  return outlined(player("playground.html-playground-full").source, { script, shown });
}

/** A lesson without its formatting. */
const essence = (markup) => JSON.parse(JSON.stringify(readLesson(markup), (key, value) => {
  const words = (content) => content.map(textOf).join("").replace(/\s/g, "");
  if (/^(label|note|question)$/.test(key)) return words(value);
  if (value?.tag) return words([value]);
  return typeof value === "string" ? linesOf(value).join("\n") : value;
}));

function framed(embed) {
  const { hash } = new URL(parse(frameCode(embed, "https://example.org/"), "<iframe").props.src);
  const given = new URLSearchParams(hash.slice(1));
  return h("klog-playground", Object.fromEntries(given), childrenOf(given));
}

ciTest("every guide, exercise and example reads back, and passes check --strict", async () => {
  const site = makeFolder();
  const seen = new Set();
  /** Writes an embed to be checked, and returns what an element reads of it. */
  const paste = (name, embed, ...types) => {
    const code = codeOf(embed);
    assert.doesNotMatch(code, /\n\s*\n|href="(?!https:)|class=|<sup/, name);
    assert.deepEqual(essence(framed(embed)), essence(parse(code)), name);
    for (const type of seen.has(code) ? [] : types) writeFileSync(join(site, name + type), code);
    seen.add(code);
    return read(parse(code));
  };
  for (const { name, lang, source, guide } of sample(players)) {
    const types = lang === "en" ? [".md", ".mdx"] : [".html"];
    for (const [i, { script, commands }] of guide?.plan.tracks.entries() ?? []) {
      const copy = await paste(`${name}-${i}`, await outlined(source, { script }, guide), ...types);
      const [got, want] = [linesOf(copy.script), actionsOf(commands)];
      assert.deepEqual(got.slice(0, want.length), want, name);
    }
    if (guide) continue;
    const script = source.goal ? source.setup + source.solution : source.script;
    const copy = await paste(name, await outlined(source, { script }), ...types);
    for (const part of ["setup", "script", "goal", "solution", "commands"]) {
      assert.deepEqual(linesOf(copy[part]), linesOf(source[part]), name);
    }
    for (const part of ["task", "hints", "explanation"]) {
      assert.equal(copy[part].length, source[part].length, name);
    }
  }
  for (const [name, script] of sample(Object.entries(scripts))) {
    const copy = await paste(name, await freePlay(script), ".md", ".mdx", ".html");
    assert.deepEqual(linesOf(copy.script), linesOf(script), name);
  }
  const { status, stdout, stderr } = runCommand(["check", "--strict", "."], { cwd: site });
  assert.equal(status, 0, stderr.replace(/.*: note: .*\n/g, ""));
  assert.doesNotMatch(stderr, /icons has/);
  assert.match(stdout, new RegExp(`checked ${readdirSync(site).length} playgrounds`));
});

test("free play has the controls that its script uses, their menus, and its cast", async () => {
  const { attributes } = await freePlay(`config partitions=2\n# producer till --idempotent
    consumer w1 --group cooks\nconsumer w2 --group cooks\nrebalance\n\nSEND kitchen\npoll`);
  assert.equal(attributes.controls, "record send member poll add-member rebalance play undo reset");
  assert.equal(attributes.icons, "app=till cooks=bowl");
  assert.equal((await freePlay("send tea --drop ack\nresend\ncrash")).attributes.controls,
    "record send drop-ack retry crash play undo reset");
});

test("the panel has all controls without an engine, and the used ones with it", async () => {
  const source = await read(h("klog-playground", { controls: "send crash undo embed" }));
  const context = { runningEngine: () => null };
  const session = { script: "send tea\n" };
  const controls = () => currentEmbed(context, session, source).attributes.controls;
  const afterRedraw = () => new Promise((resolve) => {
    context.update = () => resolve(controls());
    controls();
  });
  assert.equal(controls(), "send crash undo");

  context.runningEngine = () => engine;
  assert.equal(await afterRedraw(), "send undo");
  session.script = "crash\n";
  assert.equal(await afterRedraw(), "crash undo");

  context.runningEngine = () => ({ call: () => Promise.reject(new Error("stopped")) });
  session.script = "send rice\n";
  assert.equal(await afterRedraw(), "send crash undo");
});

test("free play has the controls and the views of its own mode", async () => {
  const sorted = (names) => names.split(" ").sort();
  const running = (await freePlay("config mode=kafka replicas=3\nload 1/s\nwait 2s")).attributes;
  assert.deepEqual(sorted(running.controls),
    sorted(`${__KLOG_CONTENT__.presets["cluster-groups"].controls} protocol-setting`));
  assert.match(running.views, /cluster/);
  const { controls, views } = (await freePlay("send tea\nwait 1s\ncrash A")).attributes;
  assert.doesNotMatch(`${controls} ${views}`, /run|settings|controller|cluster/);
});

test("a guide gives the story on the stage, with only the words that hold for it", () => {
  const story = (name, track) => {
    const { source, guide } = player(name);
    return embedOf(source, guide.plan.tracks[track], guide);
  };
  const [plain, switched] = [0, 1].map((track) => story("07-idem.html-playground-retry", track));
  assert.deepEqual([plain.excerpt, switched.excerpt], [{ steps: "1–3" }, undefined]);
  assert.match(codeOf(plain), /data-expect="[^"]+">Writes them again[^]*two soups/);
  assert.match(codeOf(switched), /--idempotent[^]*Retry[^]*writes one soup/);
  assert.doesNotMatch(codeOf(switched), /two soups|choice/);
  // Its last step is on a track of its own, which continues the first.
  assert.equal(story("05-offsets.html-golden-commit-ahead", 0).steps.length, 4);
});

test("an author's lesson keeps its special characters, and no relative link", async () => {
  const run = 'send "</pre>&amp; *a* `b` {{c}}\t{% d"\n\n# _e_\nresend';
  const markup = h("klog-playground", { setup: run, script: run },
    h("div", { "slot": "step", "data-run": run, "data-key-event": "append 1", "data-open": "t-0" },
      h("b", null, "<b>"),
      h("p", { slot: "question" }, "A\n\n& B?"), h("i", { slot: "choice" }, "{{a}}"),
      h("i", { "slot": "choice", "data-expect": 'expect log="a"', "data-on": "A" }, "b"),
      h("pre", null, "x\n\ny"), h("a", { href: "next.html" }, "near"),
      h("a", { href: "https://example.org/" }, "far")));
  const source = await read(markup);
  const embed = embedOf(source, source);
  const code = codeOf(embed);
  for (const copy of [parse(code), framed(embed)]) assert.deepEqual(essence(copy), essence(markup));
  assert.doesNotMatch(code, /\n\s*\n|[`\t]|\{[{%]/);
  assert.match(code, /<\/pre>near<a href="https:\/\/example.org\/">far/);
});
