// What was released of the site and the npm package is still in the build. Each folder in
// fixtures/ records what one release added, and is never edited. See scripts/compat/README.md.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { isDeepStrictEqual } from "node:util";

import { ts } from "@custom-elements-manifest/analyzer";

import { runCommand } from "../support/command.js";
import { dist } from "../support/dist.js";
import { makeFolder } from "../support/pack.js";
import { manualPages, pages } from "../support/pages.js";
import { newItems, record, recorded } from "../support/releases.js";
import { ciTest } from "../support/tier.js";

const readJSON = (name) => JSON.parse(readFileSync(join(dist, name), "utf8"));

/**
 * Reports whether a type on one line has the members of a released one. As in any other type, a
 * union may have gained alternatives. Their order is TypeScript's, and depends on other types.
 */
function keepsMembers(current, released) {
  const membersOf = (line) => line.split("; ").slice(0, -1).map((member) => {
    const typeStart = member.lastIndexOf(": ") + 2;
    return { name: member.slice(0, typeStart), types: member.slice(typeStart).split(" | ") };
  });
  const members = membersOf(current);
  return membersOf(released).every(({ name, types }, i) =>
    members[i]?.name === name && types.every((type) => members[i].types.includes(type)));
}

/**
 * Fails for each recorded line that features lacks. Additions pass.
 * @param {string} name
 * @param {string[]} features
 * @param {(line: string) => boolean} isPublic reports whether a new record may have a line
 */
function requireReleased(name, features, isPublic = () => true) {
  const current = new Set(features);
  const added = newItems(name, [...current].filter(isPublic).sort(), (text) => text.split("\n"));
  if (added.length > 0) record(name, `${added.join("\n")}\n`);
  // A Partial, an Omit or an intersection is on one line, and so are members added at its end.
  const endOf = (line) => /(?:: Partial<|: Omit<| & )\{.*(; \}(?:, "\w+")?>?)$/.exec(line)?.[1];
  const isKept = (line) => current.has(line) || endOf(line)
    && [...current].some((each) => endOf(each) === endOf(line) && keepsMembers(each, line));
  assert.deepEqual(recorded(name).flatMap(({ release, text }) => text.trimEnd().split("\n")
    .filter((line) => !isKept(line)).map((line) => `${release}/${name}: ${line}`)), []);
}

// The fast tier does not build the downloads, whose names are in the records.
ciTest("file names, page URLs and anchors", () => {
  const files = readJSON("manifest.json").files.map(({ path }) => path)
    .filter((path) => !/\.[0-9a-f]{10}\./.test(path));
  // Ids that only connect labels, descriptions and SVG fills are not link targets.
  const anchors = [...pages, ...manualPages].flatMap(({ file, html }) =>
    [...html.matchAll(/<(?!(?:input|p|figcaption|pattern)\b)\w+[^>]* id="([^"]+)"/g)]
      .map(([, id]) => `${file}#${id}`));
  // Nor are the ids of a page's JSON, although older records have some of them.
  const isPublic = (url) => !/#page-(data|messages)$/.test(url);
  requireReleased("urls.txt", [...files, ...anchors], isPublic);
});

test("package exports and the elements' manifest", () => {
  const { name, exports, bin } = readJSON("embed/package.json");
  const features = Object.keys(exports).map((path) => `import ${name}${path.slice(1)}`);
  features.push(...Object.keys(bin).map((command) => `command ${command}`));
  for (const module of readJSON("embed/custom-elements.json").modules) {
    features.push(...module.exports.map((each) => `${module.path} ${each.kind} ${each.name}`));
    for (const element of module.declarations.filter(({ tagName }) => tagName)) {
      for (const [kind, items] of Object.entries(element)) {
        if (!Array.isArray(items)) continue;
        features.push(...items.map((item) => `<${element.tagName}> ${kind} "${item.name}"`));
      }
      features.push(...element.attributes.filter((item) => item.default !== undefined)
        .map((item) => `<${element.tagName}> default of ${item.name}: ${item.default}`));
    }
  }
  requireReleased("package.txt", features);
});

// compat.spec.js checks that the element accepts each of these names.
test("the playground's controls, views and presets", () => {
  const site = new URL("../../", import.meta.url);
  const read = (path) => JSON.parse(readFileSync(new URL(path, site), "utf8"));
  const list = (folder) => readdirSync(new URL(`content/${folder}`, site));
  const { controls, views } = read("embed/playground.json");
  const presets = [
    ...list("presets").flatMap((file) => Object.keys(read(`content/presets/${file}`))),
    ...list("scenarios").flatMap((file) => /^(.+)\.klog$/.exec(file)?.[1] ?? []),
  ];
  requireReleased("playground.txt", [...controls.map(({ name }) => `controls=${name}`),
    ...views.map(({ name }) => `views=${name}`), ...presets.map((name) => `preset=${name}`)]);
});

/** The fields that differ from a release. The exception "exercise-goals" says why. */
const CORRECTED = ["v2: goal of exercise-produce", "v2: goal of exercise-recovery",
  "v2: goal of exercise-replication"];

// An element without an id saves its reader's script under a checksum of these four fields.
test("a released preset keeps its script, goal, controls and views", () => {
  const folder = new URL("../../content/presets/", import.meta.url);
  const read = (url) => JSON.parse(readFileSync(url, "utf8"));
  const now = Object.assign({}, ...readdirSync(folder).map((file) => read(new URL(file, folder))));
  const bundled = (name) => {
    const { setup, script, goal, controls, views } = now[name];
    return { script: setup ? [...setup, ...script ?? []] : script, goal, controls, views };
  };
  const rowOf = ([name, preset]) => `  "${name}": ${JSON.stringify(preset)}`;
  const allRows = Object.keys(now).map((name) => rowOf([name, bundled(name)]));
  const rows = newItems("presets.json", allRows,
    (text) => Object.entries(JSON.parse(text)).map(rowOf));
  if (rows.length > 0) record("presets.json", `{\n${rows.join(",\n")}\n}\n`);
  const changed = recorded("presets.json").flatMap(({ release, text }) =>
    Object.entries(JSON.parse(text)).flatMap(([name, preset]) => Object.entries(bundled(name))
      .filter(([field, value]) => !isDeepStrictEqual(value, preset[field]))
      .map(([field]) => `${release}: ${field} of ${name}`)));
  assert.deepEqual(changed.sort(), CORRECTED, "add a new preset, or an exception");
});

/** Flattens a type to one line for each member, parameter and alternative of a union. */
function* typeLines(checker, file, path, type, expand = false) {
  const lines = (suffix, inner) => typeLines(checker, file, path + suffix, inner);
  const typeOf = (symbol) => checker.getTypeOfSymbolAtLocation(symbol, file);
  if (!expand && type.aliasSymbol) yield `${path}: ${checker.typeToString(type)}`;
  else if (type.isUnion()) for (const each of type.types) yield* lines("", each);
  else if (checker.isArrayType(type)) yield* lines("[]", checker.getTypeArguments(type)[0]);
  else if (type.getCallSignatures().length > 0) {
    for (const signature of type.getCallSignatures()) {
      for (const [i, parameter] of signature.parameters.entries()) {
        yield* lines(`(${i})`, typeOf(parameter));
      }
      yield* lines("()", signature.getReturnType());
    }
  } else if (expand || type.objectFlags & ts.ObjectFlags.Anonymous) {
    yield path;
    for (const member of type.getProperties()) {
      const isBuiltIn = /\/lib\.[\w.]+$/.test(member.declarations[0].getSourceFile().fileName);
      if (!isBuiltIn) yield* lines(`.${member.name}`, typeOf(member));
    }
  } else yield `${path}: ${checker.typeToString(type)}`;
}

test("TypeScript declarations", () => {
  const names = ["klog.d.mts", "element.d.mts"];
  const program = ts.createProgram(names.map((name) => join(dist, "embed", name)), {
    strict: true, types: [], target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext,
    noErrorTruncation: true,
  });
  const checker = program.getTypeChecker();
  requireReleased("types.txt", names.flatMap((name) => {
    const file = program.getSourceFile(join(dist, "embed", name));
    return checker.getExportsOfModule(checker.getSymbolAtLocation(file)).flatMap((symbol) => {
      const type = symbol.flags & ts.SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(symbol)
        : checker.getTypeOfSymbolAtLocation(symbol, file);
      return [...typeLines(checker, file, `${name} ${symbol.name}`, type, true)];
    });
  }));
});

/** Lists the path and type of every value in a result. */
function fieldsOf(path, value) {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(`${path}[]`, item));
  if (value?.constructor !== Object) return [`${path}: ${value?.constructor.name ?? value}`];
  return Object.entries(value).flatMap(([key, field]) => fieldsOf(`${path}.${key}`, field));
}

test("results of the JavaScript API", async () => {
  const { loadKlog } = await import(pathToFileURL(join(dist, "klog.mjs")));
  const klog = await loadKlog({ worker: false });
  const segment = readFileSync(new URL(
    "../../../scripts/compat/testdata/v1/demo/produce/00000000000000000000.log", import.meta.url));
  requireReleased("results.txt", fieldsOf("klog", {
    version: klog.version,
    rung: klog.rung,
    produceDemo: await klog.produceDemo({ acks: 1, batches: 3, truncateTail: true, nowMs: 5 }),
    dedupDemo: await klog.dedupDemo({ pid: 1000, seq: "7..9", resend: true }),
    recoveryDemo: await klog.recoveryDemo({ dir: "data" }),
    run: await klog.run("version"),
    inspect: await klog.inspect(segment.subarray(0, -9), { records: true, name: "a.log" }),
    powerCut: await klog.experiment("power-cut", { acks: 1, syncFirst: false, cut: "answer" }),
    resend: await klog.experiment("resend",
      { idempotent: true, segmentBytes: 256, moves: "lose-ack,again:1,lose-request,restart" }),
    cut: await klog.experiment("cut", { at: 300, truncate: false }),
    everyCut: await klog.experiment("every-cut", { from: 210, to: 215 }),
    play: await klog.play(`config replicas=2
      producer till --idempotent
      send a=tea rice --drop ack
      replicate
      fetch 0
      poll
      lookup 0
      show batch 0
      show log
      expect log-end=0`, { lang: "th" }),
    playBytes: await klog.play(new TextEncoder().encode("no-such-command")),
    english: await klog.recoveryDemo({ lang: "en" }),
    story: await klog.play("send tea acks=all", { story: true, goal: "expect log-end=9" }),
    demoStory: (await klog.dedupDemo({ story: true })).story,
    stop: klog.stop(),
  }));
});

/**
 * Runs the package's command, with a script on its standard input.
 * @param {string} cwd
 * @param {string} line its arguments, separated by spaces
 */
const runLine = (cwd, line) => runCommand(line.split(" "), { cwd, input: "send rice" });

ciTest("kaen-log play and kaen-log check", () => {
  const cwd = makeFolder();
  const write = (name, text) => {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  };
  const run = (line) => runLine(cwd, line);
  const playground = (attributes) => `<klog-playground ${attributes}></klog-playground>\n`;
  for (const name of ["lesson.html", "slides.html", "slider.html", "evidence.html",
    "incident.html"]) {
    for (const { release, text } of recorded(name)) write(`right/${release}-${name}`, text);
  }
  for (const [name, text] of Object.entries({
    "files/tea.klog": "send tea",
    "right/src.html": playground('src="/tea.klog"'),
    "right/cluster.klog": "config replicas=3 fsync=off\nsend tea\ncrash A\nwait 5m\nrestart A",
    "right/rice.klog": "send rice",
    "right/rice.txt": run("play").stdout,
    "slip.klog": "send tea acks=all",
    "wrong/expect.klog": "send tea\nexpect log=rice",
    "wrong/syntax.klog": "no-such-command",
    "wrong/golden.klog": "send tea",
    "wrong/golden.txt": "> send rice\n",
    "wrong/golden.th.txt": "> send rice\n",
    "wrong/fence.md": "```klog\ntear 1\n```\n",
    "wrong/solution.html": playground('goal="expect log=tea" solution="send rice"'),
    "unsolvable.html": recorded("incident.html")[0].text.replace("=190..999", "=900..999"),
    "wrong-note.html": recorded("slider.html")[0].text.replace("log=tea1", "log=rice"),
    ...Object.fromEntries(["md", "markdown", "mdx", "html", "htm", "vue"]
      .map((ending) => [`wrong/preset.${ending}`, playground('preset="no-such-preset"')])),
  })) write(name, text);

  requireReleased("command.txt", [
    "version", "--help", "no-such-command", "play - --lang th", "play wrong/expect.klog",
    "play wrong/syntax.klog", "play missing", "play files/tea.klog --check right/rice.txt",
    "play slip.klog --format json --story --goal roll", "play slip.klog --format mermaid",
    "check right --strict --root files", "check wrong", "check slip.klog",
    "check slip.klog --strict", "check missing", "check unsolvable.html", "check wrong-note.html",
  ].flatMap((line) => {
    const { status, stdout, stderr } = run(line);
    const places = stderr.match(/^wrong\/[\w.]+:\d+/gm) ?? [];
    const facts = [`exit status ${status}`, ...places.map((place) => `reports ${place}`)];
    if (line.includes("--lang")) facts.push(`prints ${JSON.stringify(stdout)}`);
    return [...facts.map((fact) => `kaen-log ${line}: ${fact}`),
      ...line.includes("json") ? fieldsOf("play", JSON.parse(stdout)) : []];
  }));
});

// What a picture shows may improve, so only its format, width and language are recorded.
ciTest("kaen-log render", () => {
  const cwd = makeFolder();
  for (const [name, text] of Object.entries({
    "slides.html": recorded("slides.html")[0].text,
    "incident.html": recorded("incident.html")[0].text,
    "slider.html": recorded("slider.html")[0].text,
    "kafka.klog": "config mode=kafka replicas=3\nload 3/s\nwait 5s",
    "failing.klog": "send tea\nexpect log=rice",
    "syntax.klog": "no-such-command",
    "empty.klog": "",
  })) writeFileSync(join(cwd, name), text);

  requireReleased("render.txt", [
    "- --view stage --lang th", "- --view timeline --step 1", "kafka.klog --view cluster",
    "slides.html#slide --step 0", "slides.html#2", "slides.html", "- --step 2", "- --view other",
    "failing.klog", "syntax.klog", "empty.klog", "missing", "--help", "incident.html",
    "slider.html",
  ].map((line) => {
    const { status, stdout } = runLine(cwd, `render ${line}`);
    const svg = /^<svg [^>]*>/.exec(stdout)?.[0];
    const output = svg?.match(/(?<= )(xmlns|width|xml:lang)="[^"]*"/g).sort().join(" ")
      ?? "no picture";
    return `kaen-log render ${line}: exit status ${status}, ${output}`;
  }));
});
