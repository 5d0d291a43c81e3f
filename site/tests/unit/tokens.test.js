// The colour tokens: their contrast in both schemes, and how the styles use them.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const site = new URL("../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, site), "utf8").replace(/\/\*[^]*?\*\//g, "");
const styles = ["pages/", "ui/css/"]
  .flatMap((folder) => {
    const sheets = readdirSync(new URL(folder, site), { recursive: true })
      .filter((name) => name.endsWith(".css"));
    assert.ok(sheets.length > 0, `${folder} has no style sheet`);
    return sheets.map((name) => folder + name);
  })
  .filter((path) => !path.endsWith("tokens.css")).map((path) => [path, read(path)]);

/** Returns the custom properties in a text as [name, value]. */
const declarations = (css) => [...css.matchAll(/(?<![\w-])--([a-z0-9-]+):\s*([^;]+);/g)]
  .map(([, name, value]) => [name, value]);

const PAIR = /light-dark\((#[0-9A-F]{6}), (#[0-9A-F]{6})\)/;
const halves = ["tokens", "picture-tokens"]
  .map((name) => read(`ui/css/${name}.css`).split("@supports not").map(declarations));
const [tokens, fallback] = [0, 1].map((i) => halves.flatMap((sheet) => sheet[i]));
const colours = new Map(tokens.filter(([, value]) => value.includes("#")));
const colour = (name, scheme) => PAIR.exec(colours.get(name))[scheme === "light" ? 1 : 2];

const texts = ["ink", "soft", "indigo", "same", "differs", "cut", "literal"];
const surfaces = ["paper", "sheet", "floor", "indigo-bg"];
/** The backgrounds of bytes and batches. */
const tints = ["framing", "broker", "producer", "crc", "time", "counts", "wash", "same-bg",
  "differs-bg", "cut-bg", "tint-0", "tint-1", "tint-2", "tint-3", "tint-4", "tint-5"];

/** [foreground, background, minimum ratio], after WCAG 2.2: 1.4.3, 1.4.6 and 1.4.11. */
const pairs = [
  ...surfaces.flatMap((surface) => [
    ...texts.map((text) => [text, surface, text === "ink" ? 7 : 4.5]),
    ["line", surface, surface === "indigo-bg" ? 2.5 : 3],
  ]),
  ...tints.map((tint) => ["ink", tint, 4.5]),
  ["paper", "indigo", 4.5], // the primary button
  ...["ink", "indigo", "differs", "cut"].map((fill) => ["sheet", fill, 4.5]), // flags and bands
  ["same", "same-bg", 4.5], ["cut", "cut-bg", 4.5], ["differs", "differs-bg", 4.5],
  ["indigo", "same-bg", 4.5], ["indigo", "differs-bg", 4.5], // the buttons in a quote's bar
  ["hair", "sheet", 1.2], // decoration only
];

function luminance(hex) {
  const [r, g, b] = [1, 3, 5].map((at) => {
    const part = parseInt(hex.slice(at, at + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(one, other) {
  const [low, high] = [luminance(one), luminance(other)].sort((a, b) => a - b);
  return (high + 0.05) / (low + 0.05);
}

test("contrast is computed as in WCAG", () => {
  assert.equal(contrast("#000000", "#FFFFFF"), 21);
  assert.equal(contrast("#767676", "#FFFFFF").toFixed(2), "4.54");
});

test("every colour is in a checked pair", () => {
  assert.deepEqual(new Set(colours.keys()), new Set(pairs.flatMap((pair) => pair.slice(0, 2))));
});

for (const scheme of ["light", "dark"]) {
  test(`every pair has enough contrast in the ${scheme} scheme`, () => {
    assert.deepEqual(pairs.filter(([front, back, minimum]) =>
      contrast(colour(front, scheme), colour(back, scheme)) < minimum), []);
  });
}

test("no tint is dull in the dark scheme, where a dull orange is brown", () => {
  for (const name of tints.filter((each) => each.startsWith("tint-"))) {
    const parts = [1, 3, 5].map((at) => parseInt(colour(name, "dark").slice(at, at + 2), 16));
    const chroma = Math.max(...parts) - Math.min(...parts);
    assert.ok(chroma >= (name === "tint-0" ? 160 : 90), name);
  }
});

test("browsers without light-dark() get the light colours", () => {
  assert.deepEqual(fallback,
    [...colours].map(([name, value]) => [name, value.replace(PAIR, "$1")]));
});

test("an author's --klog-NAME overrides the token NAME", () => {
  for (const [name, value] of colours) {
    if (name !== "literal") assert.ok(value.startsWith(`var(--klog-${name}, `), name);
  }
});

// scripts/site/page/style_test.go forbids every other colour literal.
test("a default outside tokens.css is the token's light colour", () => {
  for (const [path, css] of styles) {
    for (const [, name, hex] of css.matchAll(/var\(--klog-([a-z]+), (#\w+)\)/g)) {
      assert.equal(hex, colour(name, "light"), path);
    }
  }
});

const local = styles.flatMap(([, css]) => declarations(css));

/** Returns the colour tokens that a value can stand for, through the styles' own properties. */
const tokensIn = (value) => [...value.matchAll(/var\(--([a-z0-9-]+)\)/g)].flatMap(([, name]) =>
  colours.has(name) ? [name]
    : local.filter(([each]) => each === name).flatMap(([, next]) => tokensIn(next)));

test("text and backgrounds use only the tokens that are checked for them", () => {
  const SYSTEM = /^(inherit|currentcolor|transparent|[A-Z][A-Za-z]+)\b/;
  for (const [path, css] of styles) {
    for (const [rule, value] of css.matchAll(/(?<![a-z-])color:\s*([^;}]+)/g)) {
      const used = tokensIn(value);
      assert.ok(SYSTEM.test(value) || used.length > 0, `${path}: ${rule}`);
      assert.ok(used.every((name) => [...texts, "paper", "sheet"].includes(name)),
        `${path}: ${rule}`);
    }
    // Indigo, cut, line and hair also fill shapes that have no text.
    const allowed = [...surfaces, ...tints, "indigo", "cut", "line", "hair"];
    for (const [rule, value] of css.matchAll(/background(?:-color)?:\s*([^;}]+)/g)) {
      assert.ok(tokensIn(value).every((name) => allowed.includes(name)), `${path}: ${rule}`);
    }
  }
});
