// The docs' examples of the JavaScript API and of the command kaen-log run as they are written, in
// a project that has installed the package.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { golden } from "../support/dist.js";
import { exampleIn, readDoc } from "../support/doc-examples.js";
import { install, makeFolder, pack } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const AUTHORS = "site/content/en/authors.md";
const ELEMENTS = "site/docs/elements.md";
const EXERCISES = "site/docs/exercises.md";
const SLIDES = "site/docs/slides.md";

const SEGMENT = new URL(
  "../../../scripts/check/compat/testdata/v1/demo/produce/00000000000000000000.log",
  import.meta.url);

/** @type {string | undefined} */
let installed;

function project() {
  if (!installed) {
    const dir = makeFolder();
    installed = install(dir, pack(dir).file);
  }
  return installed;
}

/** @type {(name: string, text: string) => void} */
const write = (name, text) => writeFileSync(join(project(), name), text);

/** @param {string} name */
const read = (name) => readFileSync(join(project(), name), "utf8");

/**
 * Runs shell commands in the project, and returns all that they print.
 * @param {string} commands
 */
function shell(commands, expectedStatus = 0) {
  const { status, stdout } =
    spawnSync("sh", ["-ec", `exec 2>&1\n${commands}`], { cwd: project(), encoding: "utf8" });
  assert.equal(status, expectedStatus, `${commands}\n${stdout}`);
  return stdout;
}

/** @param {string} source of a module */
function runModule(source) {
  write("demo.mjs", source);
  return shell("node demo.mjs");
}

/** @type {(session: string, status: number) => void} checks "$ COMMAND", followed by its output */
function assertSession(session, status) {
  const [, command, shown] = /^\$ (.*)\n([^]*)/.exec(session) ?? [];
  assert.equal(shell(command, status), shown);
}

ciTest("the manual's modules print what their comments say", () => {
  assert.equal(runModule(exampleIn(ELEMENTS, "produceDemo")), String(golden("03-produce.txt")));
  const play = exampleIn("site/docs/json.md", "klog.play");
  assert.equal(runModule(play), /; \/\/ (.*\n)/.exec(play)?.[1]);
});

ciTest("the manual's examples of a run's files print what their comments say", () => {
  for (const piece of ["files: true", "verify orders-0"]) {
    const source = exampleIn("site/docs/json.md", piece);
    const comments = [...source.matchAll(/; \/\/ (.*\n)/g)].map(([, printed]) => printed);
    assert.equal(runModule(source), comments.join(""));
  }
  const readme = exampleIn("site/embed/README.md", "files: true");
  assert.match(runModule(`${readme}console.log(report.text);`), /batches 6, records 12/);
});

ciTest("each call in the manual's table of the API returns what the table says", () => {
  const table = readDoc(ELEMENTS).split("### Calls")[1].split("\n### ")[0];
  const calls = [...table.matchAll(/^\| `(\w+\(.*?\))` \|/gm)].map(([, call]) => call);
  const results = JSON.parse(runModule(`import { readFileSync } from "node:fs";
    import { loadKlog } from "kaen-log";
    const klog = await loadKlog();
    const [script, goal] = ["send tea", "expect log=tea"];
    const bytes = readFileSync(new URL("${SEGMENT}")).subarray(0, -9);
    const results = [${calls.map((call) => `await klog.${call}`)}];
    console.log(JSON.stringify(results));`));
  const resultOf = (start) => results[calls.findIndex((call) => call.startsWith(start))];

  assert.equal(resultOf("produceDemo(").text, String(golden("03-produce.txt")));
  assert.equal(resultOf("dedupDemo(").text, String(golden("07-idem.txt")));
  assert.equal(resultOf("recoveryDemo()").text, String(golden("recovery.txt")));
  assert.match(resultOf("recoveryDemo({ lang").text, /The last complete batch/);
  const played = resultOf('play("');
  assert.deepEqual([played.ok, played.errors, played.steps.length], [true, [], 2]);
  assert.match(played.text, /^> send tea\n/);
  const { story, goal } = resultOf("play(script");
  assert.deepEqual([story.complete, goal.holds], [true, true]);
  const { text, stderr, exit } = resultOf("run(");
  assert.deepEqual([text, stderr, exit], [String(golden("07-idem.txt")), "", 0]);
  const torn = resultOf("inspect(");
  assert.equal(torn.faults, 1);
  assert.ok(torn.items.some(({ type }) => type === "record"));
  assert.match(torn.text, /offsets 0\.\.1/);
});

ciTest("kaen-log check prints what the manual shows", () => {
  const lesson = exampleIn(EXERCISES, 'id="power-cut"');
  write("lesson.html", lesson);
  shell("cp node_modules/kaen-log/klog-demo.all.js .");
  assertSession(exampleIn(EXERCISES, "checked 1 playground: 0 errors"), 0);
  write("lesson.html", lesson.replace(/^ *fsync\n/m, ""));
  assertSession(exampleIn(EXERCISES, "checked 1 playground: 1 error"), 1);
  write("chapter.md", exampleIn(AUTHORS, "klog dedup-demo").replace(/(base_offset +)7/, "$199"));
  assertSession(exampleIn(EXERCISES, "the quote is stale"), 1);
});

ciTest("the READMEs' steps fill in a quote, and copy the script that they load", () => {
  for (const path of ["README.md", "README.th.md"]) {
    write("chapter.md", exampleIn(path, "<klog-quote "));
    shell(exampleIn(path, "check --update chapter.md"));
    assert.match(read("chapter.md"), /^ +1 {2}null {2}tea$/m);
    const [, script] = /src="\/course\/(.*?)"/.exec(exampleIn(path, "<script ")) ?? [];
    assert.ok(existsSync(join(project(), "public", script)), script);
  }
});

ciTest("the guide's quote continues a demo", () => {
  write("continued.md", exampleIn(AUTHORS, "> demo dedup"));
  shell("npx --no-install kaen-log check --update continued.md");
  assert.match(read("continued.md"), /^> resend 3\n.*\n.*DUPLICATE: the window has seq 4\.\.5/m);
});

ciTest("the guide's transcript passes the check", () => {
  write("lesson.klog", "send tea\n");
  write("lesson.html", exampleIn(AUTHORS, 'expected="lesson.txt"'));
  shell(exampleIn(AUTHORS, "kaen-log play lesson.klog"));
  assert.match(read("lesson.txt"), /^> send tea\n/);
  assert.match(shell("npx --no-install kaen-log check lesson.html"), /: 0 errors, 0 warnings/);
});

ciTest("each example of kaen-log render draws a picture", () => {
  write("slide.html", exampleIn(SLIDES, "<section>"));
  for (const [path, picture] of [["site/docs/install.md", "first.svg"], [SLIDES, "retry.svg"],
    [SLIDES, "poster.svg"]]) {
    shell(exampleIn(path, `> ${picture}`));
    assert.match(read(picture), /^<svg [^]*<\/svg>\n$/, `${picture} in ${path}`);
  }
});
