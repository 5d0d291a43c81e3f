// The guide for authors quotes real messages, lists the real presets, and has lessons that work.

import assert from "node:assert/strict";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";

import { runCommand } from "../support/command.js";
import { EXAMPLE as INCIDENT } from "../support/incident.js";
import { text } from "../support/messages.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";
import { blocksOf, follow, rowOf, startingChapters, write } from "../support/ways-guide.js";
import { emptyProject, examples, filesOf } from "../support/ways.js";

/** The messages that the troubleshooting table explains. */
const KEYS = ["error.missing", "error.html", "error.blocked", "error.blocked-html", "error.disk",
  "error.sandbox", "error.integrity", "play.differs", "quote.note.no-place", "error.disk-fetch",
  "error.network", "error.lfs", "error.policy", "error.old-browser", "error.memory",
  "play.indented-tags", "play.earlier-or-other"];

const read = (path) => readFileSync(new URL(`../../content/${path}`, import.meta.url), "utf8");

/** Matches a message that starts like a quotation, whose ellipses stand for anything. */
const patternOf = (quotation) =>
  new RegExp(`^${quotation.split(/\s*…\s*/).map(RegExp.escape).join(".*")}`);

for (const lang of ["th", "en"]) {
  const section = (id) => read(`${lang}/authors.md`).split(`{#${id}}`)[1].split("\n#")[0];

  test(`troubleshooting quotes the elements' messages (${lang})`, () => {
    const quoted = [...section("trouble").matchAll(/“([^”]+)”/g)].map(([, it]) => patternOf(it));
    const messages = KEYS.map((key) => text(lang, key, new Proxy({}, { get: () => "x" })));
    assert.deepEqual(quoted.filter((each) => !messages.some((it) => each.test(it))), []);
    assert.deepEqual(messages.filter((it) => !quoted.some((each) => each.test(it))), []);
  });

  test(`every preset is listed (${lang})`, () => {
    const listed = section("presets").match(/^\| `[^|]+/gm).join().match(/[\w-]+/g);
    const names = readdirSync(new URL("../../content/presets", import.meta.url))
      .flatMap((file) => Object.keys(JSON.parse(read(`presets/${file}`))));
    assert.deepEqual(listed.sort(), names.sort());
  });

  test(`the generators' recipes are those of the examples that are built (${lang})`, () => {
    const scriptIn = (id) => blocksOf(lang, id).find((it) => it.text.includes("klog-demo.js")).text;
    for (const [name, script] of [
      ["Docusaurus", /scripts: .*/.exec(scriptIn("docusaurus"))[0]],
      ["Eleventy", rowOf(lang, "Eleventy").script],
      ["Hugo", scriptIn("hugo")],
      ["mdBook", scriptIn("mdbook")],
    ]) {
      const example = [...filesOf(join(examples, name.toLowerCase())).values()].join("\n");
      assert.ok(example.includes(`kaen-log copy ${rowOf(lang, name).dir}`), name);
      assert.ok(example.includes(script), name);
    }
  });

  test(`the recipes keep a fixed header off the stage as the examples do (${lang})`, () => {
    const rulesIn = (code) => code.match(/^.*--klog-sticky-top.*$/gm);
    for (const name of ["docusaurus", "starlight", "vitepress"]) {
      const example = [...filesOf(join(examples, name)).values()].join("\n");
      assert.ok(rulesIn(section(name)), name);
      assert.deepEqual(rulesIn(section(name)), rulesIn(example), name);
    }
  });

  test(`the recipe for offline use is the one that is tested, but for comments (${lang})`, () => {
    const codeIn = (guide) => blocksOf(guide, "offline")
      .map(({ text: code, file }) => [file, code.replace(/^ *\/\/.*\n/gm, "")]);
    assert.deepEqual(codeIn(lang).map(([file]) => file),
      ["offline.js", "workbox-config.cjs", undefined]);
    assert.deepEqual(codeIn(lang), codeIn("en"));
  });

  ciTest(`the quick start fills in its empty quotes, as it shows (${lang})`, async () => {
    const dir = emptyProject();
    const blocks = blocksOf(lang, "start");
    assert.match(await follow(dir, blocks), /^checked 1 quote.*: 0 errors, 0 warnings$/m);
    const shown = blocks.find((block) => block.text.includes("\n…\n")).text;
    const pattern = new RegExp(shown.split("…\n").map(RegExp.escape).join("[^]+"));
    assert.match(readFileSync(join(dir, "chapter.md"), "utf8"), pattern);
  });

  ciTest(`the guide's scenarios are filled in, and then pass (${lang})`, () => {
    const dir = makeFolder();
    const chapters = [blocksOf(lang, "scenario")[0].text, ...startingChapters(lang)];
    for (const [i, chapter] of chapters.entries()) write(dir, `${i}.md`, chapter);
    assert.equal(runCommand(["check", "--update", "."], { cwd: dir }).status, 0);
    const { stdout, stderr } = runCommand(["check", "--strict", "."], { cwd: dir });
    assert.equal(stderr + stdout, "checked 10 quotes: 0 errors, 0 warnings\n");
  });
}

ciTest("what our own documents quote of the demos is what the demos print", () => {
  const manual = readdirSync(new URL("../../docs", import.meta.url)).filter((name) =>
    name.endsWith(".md")).map((name) => `../docs/${name}`);
  const documents = ["../../README.md", "../../README.th.md", "en/authors.md", "th/authors.md",
    "../embed/README.md", ...manual];
  const folder = makeFolder();
  for (const [index, path] of documents.entries()) {
    // GitHub and the manual show no quotes, so the documents have tags only in their examples.
    const sessions = read(path)
      .match(/^```console\n\$ [^\n>|]*-demo\b[^\n>|]*\n[^]*?^```$/gm) ?? [];
    // A block that begins with ">" is a scenario that is yet to be filled in.
    const tagged = read(path)
      .match(/^( *```text\n(?! *>)[^`]*```|<pre>(?!\n>)[^<]*<\/pre>)\s*<klog-quote.*/gm) ?? [];
    writeFileSync(join(folder, `${index}-${basename(path)}`), [...tagged,
      ...sessions.map((block) => `${block}\n\n<klog-quote></klog-quote>`)].join("\n\n"));
  }
  const { stdout, stderr } = runCommand(["check", "."], { cwd: folder });
  assert.equal(stderr + stdout, "checked 9 quotes: 0 errors, 0 warnings\n");
});

ciTest("the lessons in the guides pass kaen-log check, pasted into Markdown and MDX", () => {
  const guides = ["en/authors.md", "th/authors.md", "../docs/exercises.md", "../embed/README.md"];
  const folder = makeFolder();
  const files = guides.flatMap((path, index) => {
    const lessons = read(path).match(/^<klog-playground[^]+?(<\/klog-playground>|\/>)/gm)
      .filter((lesson) => lesson.includes("slot="))
      .filter((lesson) => lesson !== INCIDENT.trim()); // not for MDX; see incident-command.test.js
    const pages = ["md", "mdx"].map((ending) => join(folder, `${index}.${ending}`));
    for (const page of pages) writeFileSync(page, lessons.join("\n\n"));
    return pages;
  });
  const { stdout, stderr } = runCommand(["check", ...files]);
  assert.equal(stdout + stderr, "checked 28 playgrounds: 0 errors, 0 warnings\n");
});
