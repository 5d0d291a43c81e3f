// Compares custom-elements.json, and so the descriptions in embed/, with the elements'
// classes, types and sources.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { ts } from "@custom-elements-manifest/analyzer";

import { sourceOf as readMarkup } from "../../ui/source/source.js";
import "../support/controls.js";
import { dist } from "../support/dist.js";
import { makeFolder } from "../support/pack.js";

const site = fileURLToPath(new URL("../../", import.meta.url));
const read = (...path) => readFileSync(join(...path), "utf8");
const namesOf = (items) => items.map(({ name }) => name).sort();
const matches = (text, pattern) =>
  [...new Set([...text.matchAll(pattern)].map(([, name]) => name))].sort();
/** Returns the text of these files, and of the files in these folders. */
const sourceOf = (...paths) => paths.map((path) => statSync(join(site, path)).isFile()
  ? read(site, path) : sourceOf(...readdirSync(join(site, path)).map((name) => join(path, name))))
  .join("\n");

const manifest = JSON.parse(read(dist, "embed/custom-elements.json"));
const [{ path, declarations, exports }] = manifest.modules;
const built = await import(pathToFileURL(join(dist, "embed", path)).href);

const typesFile = join(site, "embed/element.d.mts");
const program = ts.createProgram([typesFile], { strict: true, types: [],
  target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext });
const checker = program.getTypeChecker();
const typeNamed = (name) => checker.getDeclaredTypeOfSymbol(checker.tryGetMemberInModuleExports(
  name, checker.getSymbolAtLocation(program.getSourceFile(typesFile))));

const SHARED = ["embed/element/component.js", "embed/element/fallback.js",
  "ui/base/controls.js", "ui/embed-this", "ui/player"];
/** The sources that draw each element. */
const VIEWS = {
  KlogDemo: { shared: [...SHARED, "embed/element/demo-card.js"], own: ["ui/demo"] },
  KlogPlayground: { shared: SHARED, own: ["ui/playground", "ui/incident", "ui/sweeps", "ui/guide",
    "ui/source", "ui/base/editor.js", "ui/widget/lesson-report.js"] },
  KlogQuote: { shared: ["ui/base/controls.js", "ui/player"],
    own: ["embed/element/quote-component.js", "ui/quote"] },
};

test("the exports are the module's", () => {
  assert.deepEqual(Object.keys(built).sort(), namesOf(exports.filter(({ kind }) => kind === "js")));
});

for (const [prefix, { shared, own: views }] of Object.entries(VIEWS)) {
  const element = declarations.find(({ name }) => name === `${prefix}Element`);
  const { prototype, observedAttributes } = built[element.name];
  const tag = `<${element.tagName}>`;

  test(`${tag}: members are those of the types`, () => {
    const typed = typeNamed(element.name).getProperties()
      .filter(({ name }) => !name.endsWith("EventListener"))
      .map(({ declarations: [node] }) => node)
      .filter((node) => node.getSourceFile() === program.getSourceFile(typesFile))
      .map((node) => [node.name.text, ts.isMethodDeclaration(node) || ts.isMethodSignature(node),
        node.getText().startsWith("readonly"), node.type.getText().replace(/^KlogDemoName$/, () =>
          typeNamed("KlogDemoName").types.map(({ value }) => `"${value}"`).join(" | "))]);
    assert.deepEqual(element.members.map(({ name, kind, readonly = false, type, return: result }) =>
      [name, kind === "method", readonly, (type ?? result.type).text]).sort(), typed.sort());
  });

  test(`${tag}: members are those of the class`, () => {
    // Names with a hyphen are aliases for React.
    const own = Object.entries(Object.getOwnPropertyDescriptors(prototype))
      .filter(([name]) => !/^constructor$|Callback$|-/.test(name))
      // A quote's run is an accessor that returns the method.
      .map(([name, { get, set }]) => [name, !get || name === "run", !!get && !set]);
    assert.deepEqual(element.members.map(({ name, kind, readonly = false }) =>
      [name, kind === "method", readonly]).sort(), own.sort());
  });

  test(`${tag}: attributes are observed, and set by their properties`, () => {
    assert.deepEqual(namesOf(element.attributes), observedAttributes.toSorted());
    const reflected = element.attributes.filter((each) => each.name !== "lang");
    for (const { name, fieldName = name } of reflected) {
      const set = [];
      Reflect.set(prototype, fieldName, "x", { setAttribute: (...pair) => set.push(...pair) });
      assert.deepEqual(set, [name, "x"]);
    }
  });

  test(`${tag}: events and states are those of the types, and the events are dispatched`, () => {
    const events = namesOf(element.events);
    assert.deepEqual(events, namesOf(typeNamed(`${prefix}EventMap`).getProperties()));
    assert.deepEqual(events, matches(sourceOf("embed/element/events.js", ...shared, ...views),
      /emit\((?:[\w.]+, )?"([\w-]+)"/g));
    assert.deepEqual(namesOf(element.cssStates),
      typeNamed(`${prefix}State`).types.map(({ value }) => value).sort());
  });

  test(`${tag}: parts and slots are those of its views`, () => {
    const source = sourceOf(...shared, ...views);
    const parts = matches(source, /[{,]\s+"?part"?: "([\w-]+)"/g);
    assert.deepEqual(namesOf(element.cssParts), parts);
    const slotName =
      /(?:slotted\((?:element, |parent, |node, )?|lines\(|slot === |"slot", \{ name: )"(\w+)"/g;
    assert.deepEqual(namesOf(element.slots), ["", ...matches(sourceOf(...views), slotName)]);
  });

  test(`${tag}: custom properties are those that the style sheets read`, () => {
    assert.deepEqual(namesOf(element.cssProperties),
      matches(read(dist, "embed/klog-demo.all.js"), /var\((--klog-[a-z-]+[a-z\d])/g));
  });
}

for (const kind of ["controls", "views"]) {
  test(`the playground's ${kind} and their default are those that it accepts`, async () => {
    globalThis.__KLOG_CONTENT__ = { presets: {}, examples: {} };
    const described = JSON.parse(read(site, "embed/playground.json"));
    const sourceWith = (props) => readMarkup((_, { allowed }) => allowed,
      { props, children: [] }, () => null);
    assert.equal((await sourceWith({}))[kind].join(" "),
      described.attributes.find(({ name }) => name === kind).default);
    await assert.rejects(sourceWith({ [kind]: "unknown" }),
      { message: [...described[kind].map(({ name }) => name), "none"].join(", ") });
  });
}

test("it has the shape of a manifest", () => {
  const dir = makeFolder();
  const schema = fileURLToPath(import.meta.resolve("custom-elements-manifest/schema"));
  // The schema's types are version 1.0.0, which lacks these fields and lists no elements.
  const known = structuredClone(manifest);
  const elements = known.modules[0].declarations.splice(0, 3);
  for (const element of elements) {
    delete element.cssStates;
    for (const item of [...element.members, ...element.cssProperties]) {
      for (const field of ["attribute", "reflects", "readonly", "syntax"]) delete item[field];
    }
  }
  const types = JSON.stringify(schema.replace(/\.d\.ts$/, ".js"));
  writeFileSync(join(dir, "shape.ts"), `
    import type { CustomElement, Package } from ${types};
    export const elements: (CustomElement & { kind: "class" })[] = ${JSON.stringify(elements)};
    export const rest: Package = ${JSON.stringify(known)};
  `);
  const tsc = fileURLToPath(new URL("../../node_modules/typescript/bin/tsc", import.meta.url));
  try {
    execFileSync(process.execPath, [tsc, "--noEmit", "--strict", "--ignoreConfig", "--types", "",
      "--module", "nodenext", join(dir, "shape.ts")], { encoding: "utf8" });
  } catch (error) {
    assert.fail(/** @type {{ stdout: string }} */ (error).stdout);
  }
});
