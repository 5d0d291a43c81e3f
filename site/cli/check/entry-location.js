// Finds the file that a page's <script src> names. The page may be a source whose script arrives
// with the build, so a missing file is a fault only where the files around the page prove it.

import { basename, dirname, join, posix, relative, resolve, sep } from "node:path";

import { builtFolderOf, isProject, outputFolderOf } from "../read/built-site.js";
import { fileAt, foldersAbove, isFile, isOutside } from "../read/files.js";

/** @import { Site } from "../read/files.js" */
/**
 * @typedef {object} Reference
 * @property {string} src
 * @property {string} baseHref of the page's <base>, or ""
 * @property {string} page the page's file
 * @property {boolean} isFinished the page is a whole document, without a template's syntax
 */
/**
 * @typedef {{ kind: "found", file: string }
 *   | { kind: "misplaced", correct: string, isOutside: boolean }
 *   | { kind: "missing" | "remote" | "unknown" }} Location
 *   A misplaced script is in the site, at the URL `correct`. A missing one is not.
 */

/** Without --base-url the site may be served anywhere, so only a relative URL stays inside it. */
const ANY_BASE = "/any-base/";
const ANY_ORIGIN = "https://site.invalid";

/**
 * @param {Reference} reference
 * @param {Site} given
 * @returns {Location}
 */
export function locateScript(reference, given) {
  const { src, page } = reference;
  const site = given.isBaseGiven ? given : { ...given, base: ANY_BASE };
  const pathFrom = (/** @type {string} */ root) => urlsOf(reference, root, site).script.pathname;
  if (urlsOf(reference, dirname(page), site).script.origin !== (site.origin ?? ANY_ORIGIN)) {
    return { kind: "remote" };
  }

  const roots = possibleRoots(page, site);
  const built = roots.length > 0 ? builtFolderOf(page) : undefined;
  const inSite = roots.map((root) => fileAt(pathFrom(root), page, { ...site, root })).find(Boolean);
  const mayBeStatic = !built && src.startsWith("/"); // a source's script, as in public/
  const file = inSite ?? (mayBeStatic ? fileAt(src, page, given) : null);
  if (file) return { kind: "found", file };

  const isFixed = !!site.isBaseGiven && isFromRoot(src);
  const homes = homesAmong(roots, { isBuilt: !!built, isFixed });
  const copy = built || reference.isFinished ? findCopy(src, homes) : undefined;
  const root = copy?.root ?? site.root ?? built;
  if (!root) return { kind: "unknown" };
  const leavesSite = isOutside(pathFrom(root), site.base);
  if (leavesSite && !site.isBaseGiven) {
    const fits = copy && pathFrom(root).endsWith(`/${urlPath(relative(root, copy.file))}`);
    return fits ? { kind: "found", file: copy.file } : { kind: "unknown" };
  }
  if (copy) {
    return { kind: "misplaced", correct: correctSrc(reference, copy, site), isOutside: leavesSite };
  }
  // Another site of the same origin may have the script.
  return { kind: built && !leavesSite ? "missing" : "unknown" };
}

/**
 * Returns the folders that may be served at the base URL with a page in them, the nearest first.
 * @type {(page: string, site: Site) => string[]}
 */
function possibleRoots(page, { root }) {
  const folders = foldersAbove(page);
  if (root !== undefined) return folders.filter((folder) => folder === resolve(root));
  const output = outputFolderOf(page);
  return output ? folders.slice(0, folders.indexOf(output) + 1) : folders;
}

/** @param {string} path of a file, or a decoded one of a URL */
const urlPath = (path) => path.replaceAll(sep, "/").split("/").map(encodeURIComponent).join("/");

/**
 * Resolves the document's base URL and the script's URL as a browser does, if `root` is served.
 * @type {(reference: Reference, root: string, site: Site) => { document: URL, script: URL }}
 */
function urlsOf({ src, baseHref, page }, root, { base, origin = ANY_ORIGIN }) {
  const own = new URL(urlPath(base + relative(root, page)), origin);
  const document = URL.parse(baseHref, own.href) ?? own;
  return { document, script: URL.parse(src, document.href) ?? new URL("about:invalid") };
}

/**
 * Reports whether a URL leads to the same place wherever a build puts its page.
 * @param {string} src
 */
const isFromRoot = (src) => /^(\/|\w+:)/.test(src);

/**
 * Returns those of the possible roots in which a copy of the script proves a URL wrong.
 * @param {string[]} roots
 * @param {{ isBuilt: boolean, isFixed: boolean }} facts isFixed: no build can make the URL right by
 *   moving the page. Otherwise a folder without a home page may be a project whose build does
 */
function homesAmong(roots, { isBuilt, isFixed }) {
  const isInProject = (/** @type {number} */ i) => !roots.slice(0, i).some(isProject);
  return roots.filter((root, i) => i === 0 || isFile(join(root, "index.html"))
    || isBuilt && i === roots.length - 1 || isFixed && isInProject(i));
}

/**
 * Looks for a script in the page's own site: under each ending of its URL, and in `kaen-log`.
 * @param {string} src
 * @param {string[]} homes the folders in which that site may begin
 */
function findCopy(src, homes) {
  const parts = src.replace(/[?#].*/s, "").split("/").filter((part) => !/^\.{0,2}$/.test(part));
  const paths = parts.map((_, i) => join(...parts.slice(i)));
  paths.push(join("kaen-log", basename(parts.join("/"))));
  return homes.flatMap((root) => paths.map((path) => ({ root, file: join(root, path) })))
    .find(({ file }) => isFile(file));
}

/**
 * Returns the URL of a copy, which is relative if the author's is.
 * @type {(reference: Reference, copy: { root: string, file: string }, site: Site) => string}
 */
function correctSrc(reference, { root, file }, site) {
  const path = urlPath(site.base + relative(root, file));
  const folder = new URL(".", urlsOf(reference, root, site).document).pathname;
  return decodeURI(isFromRoot(reference.src) ? path : posix.relative(folder, path));
}
