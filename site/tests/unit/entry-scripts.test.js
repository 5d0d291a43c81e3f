// What kaen-log check says about the <script> that loads the elements, and about a built site.

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";

import { checkEntryScripts } from "../../cli/check/entry-scripts.js";
import { findLessons } from "../../cli/read/page.js";
import { Report } from "../../cli/check/report.js";
import { runCommand } from "../support/command.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const scratch = makeFolder();
const LESSON = '<klog-playground id="first" script="send tea"></klog-playground>';
const MDBOOK = "<!-- Book generated using mdBook -->";
const COURSE = { base: "/course/", isBaseGiven: true };
const NO_BASE = { base: "/", isBaseGiven: false };

const html = (src, { head = "", body = LESSON } = {}) =>
  `<!doctype html>${head}\n<script defer src="${src}"></script>\n${body}`;

/** Writes files into a new project, and returns its folder. */
function project(files) {
  const dir = mkdtempSync(join(scratch, "project-"));
  for (const [name, text] of Object.entries({ "package.json": "{}", ...files })) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
  return dir;
}

/** Checks the first of some files, and returns the messages without their places. */
function messages(files, site = COURSE) {
  process.chdir(project(files));
  const [[file, text]] = Object.entries(files);
  const lines = [];
  const report = new Report((line) => lines.push(line.replace(/^\S+ /, "")));
  const { elements, quotes } = findLessons(text, {});
  checkEntryScripts({ report, site }, { file, text }, [...elements, ...quotes]);
  return lines.join("\n");
}

/** The same for the page ch/one.html of a site that has the script in kaen-log. */
const inSite = (folder, text, site) => messages({ [`${folder}/ch/one.html`]: text,
  [`${folder}/index.html`]: "", [`${folder}/kaen-log/klog-demo.js`]: "" }, site);

const NOT_FOUND = /^warning: the script .* was not found[^\n]*$/;

for (const folder of ["dist", "www"]) {
  test(`in ${folder}, a URL that leads to the script passes`, () => {
    for (const [src, site, head] of [
      ["/course/kaen-log/klog-demo.js", COURSE], ["../kaen-log/klog-demo.js?v=2#a", COURSE],
      ["../../course/kaen-log/klog-demo.js", COURSE],
      ["/course/kaen-log/klog-demo.js", { ...COURSE, root: folder }],
      ["/%E0%B8%8A%E0%B8%B2/kaen-log/klog-demo.js", { ...COURSE, base: "/ชา/" }],
      ["kaen-log/klog-demo.js", COURSE, '<base href="/course/">'],
      ["kaen-log/klog-demo.js", NO_BASE, '<base href="..">'],
      ["../../../kaen-log/klog-demo.js", { ...COURSE, base: "/" }],
      ["/kaen-log/klog-demo.js", NO_BASE], ["/course/kaen-log/klog-demo.js", NO_BASE],
      ["/course/kaen-log/klog-demo.js", { ...NO_BASE, root: folder }],
    ]) assert.equal(inSite(folder, html(src, { head }), site), "", src);
  });

  test(`in ${folder}, a wrong URL is an error that has the right one`, () => {
    const outside = "is outside the base URL, /course/";
    const [absolute, relative] = ["/course/kaen-log/klog-demo.js", "../kaen-log/klog-demo.js"];
    for (const [src, site, fault, correct] of [
      ["/kaen-log/klog-demo.js", COURSE, outside, absolute],
      ["/kaen-log/klog-demo.js", { ...COURSE, root: folder }, outside, absolute],
      ["/Course/kaen-log/klog-demo.js", COURSE, outside, absolute],
      ["https://a.test/kaen-log/klog-demo.js", { ...COURSE, origin: "https://a.test" }, outside,
        absolute],
      ["../../kaen-log/klog-demo.js", COURSE, outside, relative],
      ["/course/klog/klog-demo.js", COURSE, "names no file", absolute],
      [absolute, { ...COURSE, base: "/" }, "names no file", "/kaen-log/klog-demo.js"],
      ["kaen-log/klog-demo.js", COURSE, "names no file", relative],
      ["kaen-log/klog-demo.js", NO_BASE, "names no file", relative],
    ]) {
      assert.equal(inSite(folder, html(src), site),
        `the script src="${src}" ${fault}: write src="${correct}"`);
    }
    assert.match(inSite(folder, html(relative, { head: '<base href="/course/">' })),
      /with <base href="\/course\/">, is outside .*: write src="kaen-log\/klog-demo\.js"$/);
  });
}

test("a nested page's URL is checked in a site without a home page too", () => {
  const correct = /: write src="\/course\/kaen-log\/klog-demo\.js"$/;
  const site = { ...COURSE, origin: "https://a.test" };
  for (const root of ["public/", "static/", "docs/www/", ""]) {
    for (const page of ["part1/a.html", "part1/a/index.html"]) {
      const messagesFor = (src) =>
        messages({ [root + page]: html(src), [`${root}kaen-log/klog-demo.js`]: "" }, site);
      for (const src of ["/kaen-log/klog-demo.js", "https://a.test/kaen-log/klog-demo.js",
        "/course/klog/klog-demo.js"]) assert.match(messagesFor(src), correct, root + page + src);
      assert.match(messagesFor("kaen-log/klog-demo.js"), NOT_FOUND, root + page);
      assert.equal(messagesFor("/course/kaen-log/klog-demo.js"), "", root + page);
    }
  }
  assert.equal(messages({ "app/a.html": html("/kaen-log/klog-demo.js"), "app/package.json": "{}",
    "app/public/kaen-log/klog-demo.js": "", "kaen-log/klog-demo.js": "" }), "",
  "a copy outside the project proves nothing");
});

test("a built site without the script is an error, although its sources have one", () => {
  const sources = { "public/kaen-log/klog-demo.js": "", "node_modules/kaen-log/klog-demo.js": "" };
  for (const name of ["klog-demo.js", "klog-demo.mjs", "klog-demo.all.js", "klog-demo-1a2b3c4d.js",
    "klog-demo-1a2b3c4d.all.js", "klog-demo.min.0123456789abcdef.js"]) {
    for (const files of [
      { "dist/a.html": html(`/course/kaen-log/${name}`) },
      { "book/a.html": html(`kaen-log/${name}`), "book/index.html": MDBOOK },
      { "site/a/index.html": html(`../kaen-log/${name}`),
        "site/index.html": '<meta name=generator content="Hugo 0.150.0">' },
    ]) assert.match(messages({ ...files, ...sources }), /^the script .* names no file: .* copy/);
  }
});

test("where the script may come from elsewhere, there is only a warning", () => {
  const absolute = html("/course/kaen-log/klog-demo.js");
  const relative = html("kaen-log/klog-demo.js");
  const copy = { "kaen-log/klog-demo.js": "", "index.html": "" };
  for (const [story, files, site] of [
    ["the build adds it", { "src/a.html": absolute }],
    ["the same with --root", { "src/a.html": absolute }, { ...COURSE, root: "src" }],
    ["a chapter is called build", { "src/build/a.html": absolute }],
    ["an unusual static folder", { "a.html": absolute, "assets/kaen-log/klog-demo.js": "" }],
    ["the build moves it", { "src/a.html": relative, "kaen-log/klog-demo.js": "" }],
    ["the origin's sites share it", { "dist/a.html": html("/kaen-log/klog-demo.js") }],
    ["the base is unknown", { "dist/a.html": absolute }, NO_BASE],
    ["a site above has it", { "dist/a.html": html("../kaen-log/klog-demo.js") }, NO_BASE],
    ["a plain page", { "a.html": relative }, NO_BASE],
  ]) assert.match(messages(files, site), NOT_FOUND, story);
  for (const [story, files, site] of [
    ["a source, checked as one", { "src/a.html": absolute }, NO_BASE],
    ["Vite adds the base", { "index.html": html("/kaen-log/klog-demo.js"),
      "public/kaen-log/klog-demo.js": "" }],
    ["front matter", { "ch/a.html": `---\npermalink: /a.html\n---\n${relative}`, ...copy }],
    ["a layout", { "ch/a.html": `${relative}{{ content }}`, ...copy }],
  ]) assert.equal(messages(files, site), "", story);
});

test("a page that cannot have the elements from a bundle must load the script", () => {
  const copy = { "www/kaen-log/kaen-log-copy.json": "" };
  const bare = `<!doctype html>${LESSON}`;
  for (const files of [{ "www/a.html": bare }, { "www/ch/a.html": html("app.js"), ...copy },
    { "www/a.html": html("kaen-log/klog-quote.js"), ...copy }]) {
    assert.match(messages(files), /^warning: this page does not load kaen-log\/klog-demo\.js/);
  }
  assert.equal(messages({ "dist/a.html": html("bundle.js") }), "");
  assert.equal(messages({ "src/a.html": bare }, NO_BASE), "", "its build may add the script");
  assert.equal(messages({ "www/part.html": LESSON, ...copy }), "", "a part of a page");
});

test("a source finds the script in its static folder, and a book in the site around it", () => {
  const page = html("/course/kaen-log/klog-demo.js");
  assert.equal(messages({ "src/a.html": page, "static/kaen-log/klog-demo.js": "" }), "");
  assert.equal(messages({ "src/a.html": page, "files/kaen-log/klog-demo.js": "" },
    { ...COURSE, root: "files" }), "");
  assert.equal(messages({ "www/en/a.html": page, "www/en/index.html": MDBOOK,
    "www/kaen-log/klog-demo.js": "" }), "");
});

test("what is no load of our script from this site is not reported", () => {
  const tag = '<script src="/kaen-log/klog-demo.js"></script>';
  for (const text of [
    ...["https://a.test/", "//a.test/", "{{ root }}", "<%= root %>", "%PUBLIC_URL%/", "/my-"]
      .map((start) => html(`${start}klog-demo.js`)),
    html("/klog-demo-helper.js"), html("/assets/klog-demo.bundler-Bx1.js"),
    html("klog-demo.js", { head: '<base href="https://a.test/">' }),
    html("klog-demo.js", { head: '<base href="{{ root }}">' }),
    html("/kaen-log/klog-demo.js", { body: "a page without lessons, such as 404.html" }),
    ...[`<!-- ${tag} -->`, `<pre>${tag.replaceAll("<", "&lt;")}</pre>`,
      `<textarea>${tag}</textarea>`, `<template>${tag}</template>`,
      `<button data-code='${tag}'></button>`].map((sample) => sample + LESSON),
  ]) assert.equal(inSite("dist", text), "", text);
  assert.equal(messages({ "dist/a.md": tag + LESSON, "dist/kaen-log/klog-demo.js": "" }), "");
});

test("a missing file beside the script is an error if the page loads it", () => {
  const quote = "<klog-quote></klog-quote>";
  const cluster = '<klog-playground views="cluster"></klog-playground>';
  const [error, note] = [/^this script cannot load its files/, /^note: /];
  for (const [name, body, want] of [
    ["klog.lzma.0123456789.wasm", LESSON, error], ["klog-views.0123456789.js", quote, error],
    ["klog-quote.0123456789.js", quote, error], ["klog-quote.0123456789.js", LESSON, note],
    ["klog-cluster.0123456789.js", cluster, error], ["klog-cluster.0123456789.js", LESSON, note],
    ["klog-packed.0123456789.js", LESSON, note],
    ["klog.lzma.0123456789.wasm", '<klog-demo base="/files/"></klog-demo>', /^$/],
  ]) {
    assert.match(messages({ "dist/a.html": html("klog-demo.js", { body }),
      "dist/klog-demo.js": `load("${name}")` }), want, `${name} ${body}`);
  }
});

ciTest("a built book with a copied folder passes, until a URL or the folder is wrong", () => {
  const chapter = html("/course/kaen-log/klog-demo.js", { head: MDBOOK });
  const cwd = project({
    "book/index.html": chapter, "book/two.html": chapter, "book/print.html": chapter + LESSON,
    "book/404.html": html("kaen-log/klog-demo.js", { head: '<base href="/">', body: "" }),
    "book/search.json": JSON.stringify(LESSON), "book/_astro/page.js": `html(\`${LESSON}\`)`,
  });
  runCommand(["copy", "book/kaen-log"], { cwd });
  const check = (base) => runCommand(["check", "--strict", "book", "--base-url", base], { cwd });
  const good = check("https://a.test/course");
  assert.deepEqual([good.status, good.stdout],
    [0, "checked 2 playgrounds: 0 errors, 0 warnings\n"]);
  assert.match(good.stderr, /^book\/_astro\/page\.js:1: note: not checked[^\n]*\n$/);

  const moved = check("/book/");
  assert.equal(moved.status, 1);
  assert.match(moved.stderr,
    /^book\/two\.html:2: .*: write src="\/book\/kaen-log\/klog-demo\.js"$/m);

  const folder = join(cwd, "book/kaen-log");
  const lost = readdirSync(folder).filter((name) => /\.[0-9a-f]{10}\./.test(name));
  for (const name of lost) rmSync(join(folder, name));
  const broken = check("/course/");
  assert.deepEqual([broken.status, broken.stdout],
    [1, "checked 2 playgrounds: 1 error, 0 warnings\n"]);
  assert.ok(broken.stderr.includes(`its folder lacks ${lost.join(", ")}:`), broken.stderr);
});
