// Builds and serves an author's page with <klog-demo> on it, and locates the element's controls.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { resolve } from "node:path";

import { dist } from "./dist.js";
import { test as base } from "./disk.js";
import { demoOf } from "./fixture.js";
import { text } from "./messages.js";
import { serve } from "./server.js";
import { typeOf } from "./types.js";

/** @import { FrameLocator, Page } from "@playwright/test" */
/** @import { Answer, Fault, Site } from "./server.js" */

/** Where the build has the element and what belongs to it. */
export const folder = resolve(dist, "embed");

/**
 * A file of the element's, by the beginning and the end of its name: what is between is a hash.
 * @param {string} begin
 * @param {string} end
 */
export function fileOf(begin, end) {
  const names = readdirSync(folder).filter((name) => name.startsWith(begin) && name.endsWith(end)
    && /^(\.[0-9a-z]+)?$/i.test(name.slice(begin.length, name.length - end.length)));
  if (names.length !== 1 || !names[0]) {
    throw new Error(`${folder} has ${names.length} files ${begin}.HASH${end}: build it again`);
  }
  return names[0];
}

/** @param {string} name */
export const bytesOf = (name) => readFileSync(resolve(folder, name));

/**
 * What stands in the tag's integrity, from the file itself.
 * @param {string} name
 */
export function integrityOf(name) {
  return `sha384-${createHash("sha384").update(bytesOf(name)).digest("base64")}`;
}

/**
 * How an author's page is written.
 * @typedef {object} Writing
 * @property {string} [tags] the elements, and what is around them
 * @property {string} [files] the address of the folder with the element's files; default: beside
 *   the page's own folder
 * @property {"classic" | "module" | "all"} [by] which script; default: classic
 * @property {boolean} [sealed] the tag has integrity and crossorigin; default: it has
 * @property {string} [lang] of the page
 * @property {string} [head] what else is in its head
 * @property {string} [title]
 */

const SCRIPTS = { classic: "klog-demo.js", module: "klog-demo.mjs", all: "klog-demo.all.js" };

/** The text that an author puts into the tag. */
export const FALLBACK = "What the author wrote for readers without scripts.";

/**
 * One element as an author writes it.
 * @param {string} attributes
 * @param {string} [inside]
 */
export const tag = (attributes, inside = `<p>${FALLBACK}</p>`) =>
  `<klog-demo ${attributes}>${inside}</klog-demo>`;

/**
 * The HTML of a page with the element on it. Nothing in it is of use to the element alone: a
 * strict policy finds no script and no style of its own in it.
 * @param {Writing} [writing]
 */
export function pageOf({ tags = tag('demo="recovery" lang="en"'), files = "../embed/",
  by = "classic", sealed = true, lang = "en", head = "", title = "A lesson" } = {}) {
  const name = SCRIPTS[by];
  const seal = sealed ? ` integrity="${integrityOf(name)}" crossorigin="anonymous"` : "";
  const kind = by === "module" ? ' type="module"' : " defer";
  return `<!doctype html>
<html lang="${lang}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${title}</title>
${head}
<script src="${files}${name}"${kind}${seal}></script>
<main>
<h1>${title}</h1>
<p>What the author has to say.</p>
${tags}
<p>What the author says at last.</p>
</main>
</html>
`;
}

/** Every file. */
export const EVERYTHING = /./;

/** The element's files, wherever they lie. */
export const FILES = /\/embed\/[^/]+$/;

/**
 * No header but the type, as of a server that nobody has set up.
 * @type {(answer: Answer) => Answer}
 */
export const bare = ({ headers, ...answer }) =>
  ({ ...answer, headers: { "content-type": headers["content-type"] ?? "" } });

/**
 * Other origins may read it.
 * @type {Fault}
 */
export const shared = ({ headers, ...answer }) =>
  ({ ...answer, headers: { ...headers, "access-control-allow-origin": "*" } });

/**
 * Puts a file on a server, and gives its address.
 * @param {Site} site
 * @param {string} path without a slash at its start
 * @param {string | Buffer} body
 * @param {Record<string, string>} [headers]
 */
export function put(site, path, body, headers = {}) {
  site.spoil(new RegExp(`^/${RegExp.escape(path)}$`), () => ({
    status: 200, headers: { "content-type": typeOf(path), ...headers }, body: Buffer.from(body),
  }));
  return site.url + path;
}

/**
 * Puts an author's page on a server under the author's policy, if any, and gives its address.
 * @param {Site} site
 * @param {Writing} [writing]
 * @param {{ policy?: string, at?: string }} [how]
 */
export function lesson(site, writing = {}, { policy = "", at = "lesson/index.html" } = {}) {
  return put(site, at, pageOf(writing), policy ? { "content-security-policy": policy } : {});
}

/**
 * An author's page, opened: in the test's own window, or in another (`on`).
 * @typedef {(writing?: Writing, how?: { policy?: string, at?: string, on?: Page })
 *   => Promise<void>} Write
 */

/**
 * What tests of the element start from: `site` has the page and the files, no headers but the
 * types; `other` is another origin, that lets the page read its files; `write` opens a page.
 * @type {import("@playwright/test").Fixtures<{ other: Site, write: Write }, {},
 *   { site: Site, page: Page }>}
 */
const fixtures = {
  other: async ({ site: _ }, use) => {
    const other = await serve();
    other.spoil(EVERYTHING, bare);
    other.spoil(FILES, shared);
    await use(other);
    await other.close();
  },
  write: async ({ site, page }, use) => {
    site.spoil(EVERYTHING, bare);
    put(site, "favicon.ico", ""); // browsers ask for it
    await use(async (writing, { on = page, ...how } = {}) => {
      await on.goto(lesson(site, writing, how));
    });
  },
};

export const test = base.extend(fixtures);

/**
 * One element on a page, as a reader finds it.
 * @param {Page | FrameLocator} root
 * @param {number} [at] which, from 0
 * @param {"th" | "en"} [lang]
 */
export function elementOn(root, at = 0, lang = "en") {
  const host = root.locator("klog-demo").nth(at);
  return {
    ...demoOf(host, lang),
    host,
    flags: host.getByText(text(lang, "run.flags"), { exact: true }),
    /** Returns a property of the element. @param {string} name */
    read: (name) => host.evaluate((element, key) => element[key], name),
    /** Sets attributes; null removes one. @param {Record<string, string | null>} attributes */
    set: (attributes) => host.evaluate((element, entries) => {
      for (const [name, value] of entries) {
        if (value === null) element.removeAttribute(name);
        else element.setAttribute(name, value);
      }
    }, Object.entries(attributes)),
  };
}

/**
 * Records the elements' events. Returns a function that lists the details of one kind.
 * @param {Page} page
 */
export async function hear(page) {
  await page.addInitScript(() => {
    /** @type {[string, any][]} */
    const heard = [];
    Object.defineProperty(document, "heard", { value: heard });
    for (const name of ["ready", "progress", "run", "result", "error"]) {
      document.addEventListener(`klog-${name}`, (event) => {
        if (!(event instanceof CustomEvent)) return;
        const { golden, state, code, field, loaded, total, options } = event.detail ?? {};
        heard.push([name, { golden, state, code, field, loaded, total, options }]);
      });
    }
  });
  return async (/** @type {string} */ name) => {
    const heard = await page.evaluate(() =>
      /** @type {[string, any][]} */ (Reflect.get(document, "heard")));
    return heard.filter(([each]) => each === name).map(([, detail]) => detail);
  };
}

/**
 * What was asked for that was not the author's, nor of the element's folder; and what went wrong
 * unseen, with the policies that were broken. Not the icon: a browser asks for it by itself, and
 * Firefox then says that the page's policy forbids it.
 * @param {Page} page
 * @param {string[]} own where everything may come from
 */
export async function watch(page, ...own) {
  /** @type {string[]} */
  const seen = [];
  const note = (/** @type {string} */ words) => {
    if (!words.includes("/favicon.ico")) seen.push(words);
  };
  page.on("request", (request) => {
    const url = request.url();
    if (/^(data|blob|about):/.test(url) || own.some((each) => url.startsWith(each))) return;
    note(`asked for ${url}`);
  });
  page.on("pageerror", ({ message }) => note(`threw ${message}`));
  page.on("console", (message) => note(`console: ${message.text()}`));
  await page.addInitScript(() => {
    globalThis.addEventListener("securitypolicyviolation", ({ effectiveDirective, blockedURI }) =>
      console.error(`${effectiveDirective} forbids ${blockedURI}`));
  });
  return seen;
}
