// No bundle needs a newer browser than the manual states.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { built } from "../support/deploy.js";
import { text } from "../support/messages.js";
import { ciTest } from "../support/tier.js";

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const ROW = /^\| (Safari|Chrome|Firefox)\b.*?\| ([\d.]+) /gm;
const rows = [...read("docs/hosting.md").matchAll(ROW)];
const OLDEST = Object.fromEntries(rows.map(([, name, version]) => [name.toLowerCase(), +version]));

/** `make test` does not install the compatibility data. */
const importNeeds = () => import("../support/browser-needs.js");

/** The newer features that the site works without, by what happens then. */
const OPTIONAL = {
  "the code tests for it": [".ancestorOrigins", ".checkVisibility", ".estimate", ".hidePopover",
    ".requestIdleCallback", ".showPopover", ".states", "Intl.Segmenter"],
  "another rule stands in": ["light-dark()", ":-moz-range-thumb", ":-webkit-slider-thumb",
    "user-select", "text-size-adjust", "text-size-adjust: none", "print-color-adjust",
    "print-color-adjust: exact"],
  "a page is a little less neat": ["align-content: safe", "forced-color-adjust",
    "forced-color-adjust: none", "mod()", "scrollbar-width", "scrollbar-width: thin",
    "text-indent: each-line", "text-indent: hanging", "text-wrap", "text-wrap: balance",
    "text-wrap: pretty", "zoom"],
  "a printout is less neat": ["break-after: avoid", "break-before: avoid", "content-visibility",
    "content-visibility: visible"],
  "a page without scripts is less neat": ["@media (scripting)"],
  "it is our own member of that name": [".bytes", ".command", ".controller", ".difference",
    ".dispose", ".drop", ".grow", ".move", ".preferences", ".ready", ".resize", ".share", ".switch",
    ".watch", ".windows"],
};

test("the build and the message for older browsers have the manual's versions", () => {
  assert.equal(rows.length, 3);
  const target = read("../scripts/site/pack/bundle/browsers.go");
  for (const [, name, version] of rows) {
    assert.ok(target.includes(`api.Engine${name}, Version: "${version}"`), name);
    for (const lang of ["th", "en"]) {
      assert.ok(text(lang, "error.old-browser").includes(`${name} ${version}`), name);
    }
  }
});

ciTest("a browser is turned away exactly if it is older than that", async () => {
  const { bcd: { api, css }, firstVersion } = await importNeeds();
  const tested = [api.Document.adoptedStyleSheets, css.properties["grid-template-rows"].subgrid,
    css.selectors.has]; // by ui/base/browser-support.js
  for (const [browser, version] of Object.entries(OLDEST)) {
    assert.equal(Math.max(...tested.map((each) => firstVersion(each, browser))), version, browser);
  }
});

ciTest("the check finds each kind of newer feature", async () => {
  const { newerFeatures } = await importNeeds();
  for (const [name, code, ...want] of [
    ["a.js", "Object.groupBy(a, f); Object.keys(a)", "Object.groupBy"],
    ["a.js", "AbortSignal.any([a])", "AbortSignal.any"],
    ["a.js", "a.union(b).has(1); a.findLast(f)", ".union"],
    ["a.js", "new CloseWatcher()", "CloseWatcher"],
    ["a.js", "globalThis.HTMLElement; globalThis.CloseWatcher", "CloseWatcher"],
    ["a.js", 'adopt(".a{field-sizing:fixed}")', "field-sizing", "field-sizing: fixed"],
    ["a.css", ".a{.b{color:red}}", "nesting"],
    ["a.css", ".a:popover-open{width:1rcap}", ":popover-open", "unit rcap"],
    ["a.css", "@starting-style{.a{width:abs(1px)}}", "@starting-style", "abs()"],
  ]) assert.deepEqual(newerFeatures(name, code, OLDEST), want, code);
});

ciTest("the bundles use no newer feature but the optional ones", async () => {
  const { newerFeatures } = await importNeeds();
  const isForBrowsers = (name) => /\.(css|m?js)$/.test(name) && !name.endsWith("klog-cli.mjs");
  const bundles = [...built()].filter(([name]) => isForBrowsers(name));
  const used = new Map(bundles.flatMap(([name, data]) =>
    newerFeatures(name, `${data}`, OLDEST).map((feature) => [feature, name])));
  const optional = Object.values(OPTIONAL).flat();
  assert.deepEqual([...used].filter(([feature]) => !optional.includes(feature)), []);
  assert.deepEqual(optional.filter((feature) => !used.has(feature)), [], "no longer used");
});
