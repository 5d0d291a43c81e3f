// Checks that an HTML page with lessons can load the elements' script, and the files beside it.

import { dirname, join } from "node:path";

import { builtFolderOf } from "../read/built-site.js";
import { RECORD } from "../copy/copy-folder.js";
import { locateScript } from "./entry-location.js";
import { fileAt, foldersAbove, isFile, readBytes } from "../read/files.js";
import { descendants, parsePage } from "../read/html.js";
import { contains } from "../read/lines.js";
import { lineAt } from "../read/page.js";

/** @import { Context, Page } from "./check.js" */
/** @import { Site } from "../read/files.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Report } from "./report.js" */

const ENTRY = /(^|\/)klog-demo(\.all\.js|\.js|\.mjs)$/;
/** What a generator may add to a script's name, as in klog-demo-1a2b3c4d.js. */
const FINGERPRINT = /[.-]([0-9a-f]{8,}|min)(?=\.[^/]*$)/g;
/** The names are read from the script, because it may be of another version than this command. */
const SIBLING = /\bklog[\w.-]*\.[0-9a-f]{10}\.(js|wasm)\b/g;
const DOCUMENT = /^\s*(<!--[^]*?-->\s*)?<(!doctype|html)\b/i;
const TEMPLATE = /\{[{%]|<[%?]|\$\{|%[A-Z_]{3,}%/;
/** A script in one of these is shown or stored, and not run. */
const INERT = ["template", "noscript", "xmp"];

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Node[]} lessons the page's elements and quotes
 */
export function checkEntryScripts({ report, site }, { file, text }, lessons) {
  if (!/\.html?$/i.test(file) || lessons.length === 0) return;
  const nodes = descendants(parsePage(text, {}));
  const inert = nodes.filter(({ tag }) => INERT.includes(tag));
  const active = nodes.filter(({ start }) => !inert.some((node) => contains(node, start)));
  const baseHref = active.find(({ tag, props }) => tag === "base" && "href" in props)?.props.href;
  const isFinished = DOCUMENT.test(text) && !TEMPLATE.test(text);

  const entries = active.filter(isEntryScript);
  if (entries.length === 0 && isFinished && needsEntryScript(file, active, site)) {
    report.warn({ file, line: lineAt(text, lessons[0]?.start ?? 0) },
      "this page does not load kaen-log/klog-demo.js: add a <script defer src> for it");
  }
  for (const { props, places, start } of entries) {
    const src = props.src?.trim() ?? "";
    if (TEMPLATE.test(src) || TEMPLATE.test(baseHref ?? "")) continue;
    const place = { file, line: lineAt(text, places.src ?? start) };
    const location = locateScript({ src, baseHref: baseHref ?? "", page: file, isFinished }, site);
    const script = `the script src="${src}"${baseHref ? `, with <base href="${baseHref}">,` : ""}`;
    if (location.kind === "found") {
      checkSiblings(report, location.file, lessons);
    } else if (location.kind === "misplaced") {
      const fault = location.isOutside ? `is outside the base URL, ${site.base}` : "names no file";
      report.error(place, `${script} ${fault}: write src="${location.correct}"`);
    } else if (location.kind === "missing") {
      report.error(place, `${script} names no file: correct it, or add its folder to the site ` +
        "with kaen-log copy, and build again");
    } else if (location.kind === "unknown" && isFinished && looksServed(src, file, site)) {
      report.warn(place, `${script} was not found: add it with kaen-log copy, or check the built ` +
        "page if your build supplies it");
    }
  }
}

/**
 * Reports whether a whole document cannot be getting the elements from a bundle: its site has a
 * copy of them, or it is served as it is, and has no script at all.
 * @type {(file: string, nodes: Node[], site: Site) => boolean}
 */
function needsEntryScript(file, nodes, { isBaseGiven }) {
  if (foldersAbove(file).some((folder) => isFile(join(folder, "kaen-log", RECORD)))) return true;
  const isServed = isBaseGiven || builtFolderOf(file) !== undefined;
  return isServed && !nodes.some(({ tag }) => tag === "script");
}

/**
 * Reports whether a whole document is likely to be served as it is. A source may name a script by a
 * path from the site's root, which only its build has.
 * @type {(src: string, file: string, site: Site) => boolean}
 */
function looksServed(src, file, { root, isBaseGiven }) {
  if (!src.startsWith("/") || builtFolderOf(file)) return true;
  const isInStaticFolder = fileAt(src, file, { root: undefined, base: "/" }) !== null;
  return (Boolean(isBaseGiven) || root !== undefined) && !isInStaticFolder;
}

/** @param {Node} node */
const isEntryScript = ({ tag, props: { src = "" } }) =>
  tag === "script" && ENTRY.test(src.trim().replace(/[?#].*/s, "").replace(FINGERPRINT, ""));

/** @type {(report: Report, script: string, lessons: Node[]) => void} */
function checkSiblings(report, script, lessons) {
  const served = lessons.filter(({ props }) => !("base" in props)); // the others name their folder
  if (served.length === 0) return;
  const names = new Set(Buffer.from(readBytes(script)).toString().match(SIBLING));
  const missing = [...names].filter((name) => !isFile(join(dirname(script), name))).sort();
  if (missing.length === 0) return;
  const place = { file: script, line: 1 };
  const advice = `its folder lacks ${missing.join(", ")}: load the script from a folder that ` +
    "kaen-log copy has written";
  if (missing.some((name) => isLoaded(name, served))) {
    report.error(place, `this script cannot load its files, because ${advice}`);
  } else {
    report.note(place, `this script may need more files, because ${advice}`);
  }
}

/**
 * Reports whether some lessons are sure to load a file, on a page that a server sends.
 * @type {(name: string, lessons: Node[]) => boolean}
 */
function isLoaded(name, lessons) {
  if (name.includes("-packed.")) return false;
  if (name.startsWith("klog-cluster.")) {
    return lessons.some(({ props }) => /\bcluster\b/.test(props.views ?? ""));
  }
  return !/^klog-(quote|demos)\./.test(name) || lessons.some(({ tag }) => tag === "klog-quote");
}
