// Ways in which the pages come to a reader, and what of them runs there: the rows of the table in
// tests/browser/README.md, which matrix.spec.js checks.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { DEMOS } from "./fixture.js";
import { POLICY, policyWith, policyWithout } from "./policy.js";
import { edited, typed, under } from "./server.js";

/** @import { Answer, Fault, Site } from "./server.js" */

/**
 * What a reader can do with a page: run it, in a worker or in the page itself, or only read it.
 * @typedef {"worker" | "page" | "read"} Kind
 */
/** @typedef {{ kind: Kind, words: string }} Seen what came of it, and the messages shown */

/**
 * @typedef {object} Row
 * @property {string} name as the table has it, in Markdown
 * @property {Kind} kind
 * @property {(site: Site) => void} set how it is served
 * @property {string} [root] the path that the site is below
 * @property {true} [framed] in a sandboxed frame
 */

const EVERYTHING = /./;
const SCRIPT = /\.m?js$/;

/** @type {(answer: Answer, ...names: string[]) => Answer} */
function without(answer, ...names) {
  const headers = Object.entries(answer.headers).filter(([name]) => !names.includes(name));
  return { ...answer, headers: Object.fromEntries(headers) };
}

/** @type {(answer: Answer) => Answer} no header but the type */
const bare = (answer) =>
  without(answer, "content-security-policy", "x-content-type-options", "cache-control");

/** @type {(policy: string) => (site: Site) => void} */
const header = (policy) => (site) => site.spoil(EVERYTHING, under(policy));

/** @type {(policy: string) => (site: Site) => void} */
const meta = (policy) => (site) => {
  site.spoil(EVERYTHING, bare);
  site.spoil(DEMOS,
    edited("<head>", `<head><meta http-equiv="Content-Security-Policy" content="${policy}">`));
};

/** @type {(file: RegExp, type: string, also?: Fault) => (site: Site) => void} */
const wrong = (file, type, also = bare) => (site) => {
  site.spoil(EVERYTHING, also);
  site.spoil(file, typed(type));
};

/** @type {Fault} */
const open = (answer) => ({
  ...bare(answer), headers: { ...bare(answer).headers, "access-control-allow-origin": "*" },
});

/** @type {Row[]} */
export const rows = [
  { name: "a static server, only Content-Type headers", kind: "worker",
    set: (site) => site.spoil(EVERYTHING, bare) },
  { name: "the same, below `/a/b/`", kind: "worker", root: "/a/b/",
    set: (site) => site.spoil(EVERYTHING, bare) },
  { name: "`.wasm`, `.json`, `.txt`, `.svg`, `.png` as `application/octet-stream`", kind: "worker",
    set: wrong(/\.(wasm|json|txt|svg|png|webmanifest)$/, "application/octet-stream") },
  { name: "`.js` as `text/plain`", kind: "worker",
    set: wrong(SCRIPT, "text/plain") },
  { name: "`.js` as `text/plain`, with `nosniff`", kind: "read",
    set: wrong(SCRIPT, "text/plain", (answer) => without(answer, "content-security-policy")) },
  { name: "`.css` as `text/plain`", kind: "worker", set: wrong(/\.css$/, "text/plain") },
  { name: "the strict CSP, as a header", kind: "worker", set: header(POLICY) },
  { name: "the strict CSP, as `<meta>` in the pages", kind: "worker", set: meta(POLICY) },
  { name: "`script-src` without `'self'`", kind: "read",
    set: header(policyWithout("script-src", "'self'")) },
  { name: "`script-src` without `'wasm-unsafe-eval'`", kind: "read",
    set: header(policyWithout("script-src", "'wasm-unsafe-eval'")) },
  { name: "the same, as `<meta>`", kind: "worker",
    set: meta(policyWithout("script-src", "'wasm-unsafe-eval'")) },
  { name: "no `style-src`", kind: "worker", set: header(policyWith("style-src", null)) },
  { name: "no `img-src`", kind: "worker", set: header(policyWith("img-src", null)) },
  { name: "no `connect-src`", kind: "read", set: header(policyWith("connect-src", null)) },
  { name: "no `connect-src`, as `<meta>`", kind: "worker",
    set: meta(policyWith("connect-src", null)) },
  { name: "no `manifest-src`", kind: "worker", set: header(policyWith("manifest-src", null)) },
  { name: "`worker-src 'none'` as well", kind: "page",
    set: header(policyWith("worker-src", ["'none'"])) },
  { name: "`trusted-types` without `kaen-log`", kind: "page",
    set: header(policyWith("trusted-types", ["'none'"])) },
  { name: "a sandboxed frame (`allow-scripts`)", kind: "read", framed: true,
    set: (site) => site.spoil(EVERYTHING, bare) },
  { name: "the same, with the strict CSP", kind: "read", framed: true, set: header(POLICY) },
  { name: "the same, with `Access-Control-Allow-Origin: *`, no CSP", kind: "worker",
    framed: true, set: (site) => site.spoil(EVERYTHING, open) },
];

/** Rows that come from no server: their names, and what of them runs. */
export const others = {
  offline: { name: "saved for offline use, server down", kind: /** @type {Kind} */ ("worker") },
  zip: { name: "`file://`, the unpacked zip", kind: /** @type {Kind} */ ("worker") },
  single: { name: "`file://`, the single file", kind: /** @type {Kind} */ ("worker") },
};

/** What the document says of each kind. */
const does = { worker: "runs in a worker", page: "runs in the page", read: "read-only" };

/**
 * Joins the messages that a reader sees, without hashes and ports.
 * @param {...string} messages
 */
export function quoted(...messages) {
  const text = messages.join(" ").replace(/(klog(?:-\w+)?|engine|worker)\.[0-9a-f]+\./g, "$1.")
    .replace(/http:\/\/127\.0\.0\.1:\d+/g, "https://files.example")
    .replace(/\s+/g, " ");
  return text && `“${text}”`;
}

const readme = readFileSync(new URL("../browser/README.md", import.meta.url), "utf8");

/** The README's table whose first column has this heading. */
export function tableOf(heading) {
  const table = readme.split("\n\n").find((block) => block.startsWith(`| ${heading} |`));
  const results = new Map(table.trim().split("\n").slice(2)
    .map((line) => line.slice(2, -2).split(" | ")));
  return {
    documented: () => [...results.keys()],

    /** Compares what a browser showed with the row and the README, which quotes an excerpt. */
    hold({ name, kind }, seen) {
      const [, result, excerpt] = /^(.*?)(?:: “(.*)”)?$/.exec(results.get(name));
      expect.soft([seen.kind, does[seen.kind]], name).toEqual([kind, result]);
      expect.soft(seen.words, name).toEqual(excerpt ? expect.stringContaining(excerpt) : "");
    },
  };
}

export const { documented, hold } = tableOf("course hosting");
