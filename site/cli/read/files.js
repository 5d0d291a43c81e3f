// Finds and reads an author's files.

import {
  closeSync, existsSync, openSync, readFileSync, readSync, readdirSync, realpathSync, statSync,
} from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, relative, resolve } from "node:path";

import { callDecode } from "../../runtime/calls.js";

/**
 * Where an author's site is.
 * @typedef {object} Site
 * @property {string | undefined} root the folder that is served at the base
 * @property {string} base the path of the base URL, with a slash at each end
 * @property {boolean} [isBaseGiven] the author has named it; otherwise the base is /
 * @property {string | undefined} [origin] of the base URL, if that is a whole URL
 */

/** More than the engine's largest output, so that an endless file ends. */
const MAX_BYTES = 65 * 2 ** 20;
export const CHECKED = /\.(klog|md|mdx|markdown|qmd|rmd|rst|html?|vue|[jt]sx|astro|svelte)$/i;
/** A tag with an attribute, or a closing one: more than a mention of its name. */
export const LESSON_TAG =
  /<klog-(playground|demo|quote)\s+[\w:{@$]|<\/klog-(playground|demo|quote)>/i;
/** The folders that site generators serve as they are. */
const PUBLIC = ["", "public", "static"];

/**
 * Reads a file, or standard input for 0.
 * @param {string | 0} path
 * @param {number} [enough] it stops once it has this many bytes
 */
export function readBytes(path, enough = MAX_BYTES) {
  const file = path === 0 ? 0 : openSync(path, "r");
  try {
    const chunks = [];
    for (let total = 0, size = 1; size > 0 && total < enough; total += size) {
      const chunk = Buffer.allocUnsafe(2 ** 16);
      size = readWaiting(file, chunk);
      chunks.push(Buffer.from(chunk.subarray(0, size)));
    }
    return new Uint8Array(Buffer.concat(chunks));
  } finally {
    if (path !== 0) closeSync(file);
  }
}

/**
 * Reads a file that the package exports.
 * @param {string} name
 */
export const readExport = (name) =>
  readFileSync(createRequire(import.meta.url).resolve(`kaen-log/${name}`));

/**
 * A pipe that a parent process has made non-blocking has no data until its writer is ready.
 * @param {number} file
 * @param {Buffer} chunk
 */
function readWaiting(file, chunk) {
  for (;;) {
    try {
      return readSync(file, chunk);
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      if (code === "EOF") return 0; // the end of a pipe on Windows
      if (code !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

/**
 * Returns an error of the file system without its code and path: "no such file or directory".
 * @param {unknown} error
 */
export const reasonOf = (error) =>
  /** @type {Error} */ (error).message.replace(/^[A-Z]+: ([^,]*),.*/s, "$1");

/**
 * Returns a file itself, or what a folder has to check: the files that are CHECKED or have a
 * lesson's tag, and its links to folders, which it does not follow. It skips node_modules, and
 * names that begin with a dot.
 * @param {string} path
 * @returns {string[]}
 */
export function filesIn(path) {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && name !== "node_modules")
    .sort((a, b) => a.name < b.name ? -1 : 1)
    .flatMap((entry) => entry.isDirectory() ? filesIn(join(path, entry.name))
      : [join(path, entry.name)]
        .filter((file) => CHECKED.test(file) || isFolder(file) || hasLessonTag(file)));
}

/** @param {string} path */
export const isFolder = (path) => existsSync(path) && statSync(path).isDirectory();

/** @param {string} path */
export const isFile = (path) => existsSync(path) && statSync(path).isFile();

/**
 * Returns a file with a lesson's tag that only a link to a folder leads to, if there is one.
 * @param {string} link
 * @param {Set<string>} seen the real paths of the checked files. It gains each visited folder
 * @returns {string | undefined}
 */
export function taggedFileBehind(link, seen) {
  const folder = realpathSync(link);
  if (seen.has(folder) || existsSync(join(folder, "klog-demo.js"))) return undefined;
  seen.add(folder);
  for (const file of filesIn(link)) {
    const found = isFolder(file) ? taggedFileBehind(file, seen)
      : hasLessonTag(file) && !seen.has(realpathSync(file)) && file;
    if (found) return found;
  }
  return undefined;
}

/**
 * The package's own files do not count, and neither does a binary file. A page in UTF-16 does, so
 * that the check reports it.
 * @param {string} file
 */
function hasLessonTag(file) {
  const isOurs = /^(klog\b.*|element\..*|custom-elements\.json)$/.test(basename(file)) &&
    existsSync(join(dirname(file), "klog-demo.js"));
  try {
    if (isOurs || !statSync(file).isFile()) return false;
    const head = Buffer.from(readBytes(file, 1));
    return head.includes(0) ? head.includes("<\0k\0l\0o\0g\0-")
      : LESSON_TAG.test(Buffer.from(readBytes(file)).toString());
  } catch {
    return false; // nor could a site's build read it
  }
}

/**
 * Returns the folder of a file, and those above it.
 * @param {string} file
 */
export function foldersAbove(file) {
  const folders = [];
  for (let at = resolve(file); at !== dirname(at);) folders.push(at = dirname(at));
  return folders;
}

/**
 * Reports whether one of those folders has one of some names.
 * @type {(file: string, ...names: string[]) => boolean}
 */
export const hasAbove = (file, ...names) =>
  foldersAbove(file).some((folder) => names.some((name) => existsSync(join(folder, name))));

/**
 * Reports whether Vue compiles a page.
 * @param {string} page
 */
export const isVuePage = (page) =>
  /\.vue$/i.test(page) || /\.md$/i.test(page) && hasAbove(page, ".vitepress", ".vuepress");

/** @param {string} url */
function pathOf(url) {
  const path = url.trim().replace(/[?#].*/s, "");
  try {
    return decodeURIComponent(path);
  } catch { // a percent sign that stands for itself
    return path;
  }
}

/**
 * Reports whether a URL begins with a slash, but not with a site's base.
 * @type {(url: string, base: string) => boolean}
 */
export const isOutside = (url, base) =>
  pathOf(url).startsWith("/") && !pathOf(url).startsWith(base);

/**
 * Returns the file that a URL in a page stands for, or null. Without a root, any folder above the
 * page may be the site's.
 * @param {string} url relative, or with a leading slash
 * @param {string} page
 * @param {Site} site
 */
export function fileAt(url, page, { root, base }) {
  if (isOutside(url, base)) return null;
  const isAbsolute = pathOf(url).startsWith("/");
  const path = pathOf(url).slice(isAbsolute ? base.length : 0);
  const candidates = isAbsolute && root !== undefined ? [join(root, path)]
    : foldersAbove(page).flatMap((folder) => PUBLIC.map((name) =>
      join(folder, name, isAbsolute ? "" : relative(folder, dirname(page)), path)));
  const found = candidates.find(isFile);
  return found === undefined ? null : relative("", found);
}

/** @param {string} text */
export const normalizeLineEndings = (text) => text.replace(/\r\n?/g, "\n");

/**
 * Decodes a page as the engine does a scenario file, and makes every line end in \n.
 *
 * Errors: its text has a zero byte, as UTF-16 without a byte order mark does. Its lessons would go
 * unnoticed.
 * @param {import("../../runtime/calls.js").Caller} engine
 * @param {Uint8Array} bytes
 */
export async function decodePage(engine, bytes) {
  const text = await callDecode(engine, bytes);
  if (text.includes("\0")) {
    throw new Error("it has a zero byte, so its encoding may be UTF-16: save it as UTF-8");
  }
  return normalizeLineEndings(text);
}
