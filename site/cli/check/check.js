// kaen-log check: verifies the scripts and lessons in an author's files.

import { existsSync, realpathSync } from "node:fs";
import { normalize, resolve } from "node:path";

import { readArgs } from "../args.js";
import { isByProduct, repeatsPages } from "../read/built-site.js";
import { checkElement } from "./elements.js";
import { checkEntryScripts } from "./entry-scripts.js";
import {
  CHECKED, LESSON_TAG, decodePage, filesIn, isFolder, readBytes, reasonOf, taggedFileBehind,
} from "../read/files.js";
import { formatOf } from "../read/formats.js";
import { unclosed, unknownTag } from "./markup.js";
import { mdxErrors, mdxPitfalls, nestedParagraphs } from "./mdx.js";
import { findLessons, lineAt } from "../read/page.js";
import {
  jsxPitfalls, markdownPitfalls, mkDocsPitfalls, pandocPitfalls, strayTags, vuePitfalls,
} from "./pitfalls.js";
import { updateQuotes } from "./quote/quote-update.js";
import { checkQuotes } from "./quote/quotes.js";
import { Report } from "./report.js";
import { checkScript, checkScriptFile } from "./scripts.js";
import { onOneLine, print, printError } from "../terminal.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Run } from "../../ui/quote/command.js" */
/** @import { Site } from "../read/files.js" */
/** @import { Format } from "../read/formats.js" */
/** @import { Lessons } from "../read/page.js" */
/**
 * @typedef {object} Context
 * @property {Caller} engine
 * @property {Report} report
 * @property {Site} site
 * @property {Set<string>} parts the files that continue a lesson's setup, and so cannot run alone
 * @property {Map<string, Run>} runs the quotes' commands that have run, by their canonical form
 * @property {boolean} updates stale quotes are rewritten
 */
/** @typedef {{ file: string, text: string, lang: string | undefined, format: Format }} Page */

const USAGE =
  "usage: kaen-log check FILES... [--strict] [--update] [--root DIR] [--base-url URL]\n";
const HELP = `${USAGE}
Checks scripts (NAME.klog) with their golden files (NAME.txt, NAME.th.txt), and in Markdown,
MDX, HTML or JSX each <klog-quote>, <klog-playground>, <klog-demo> and fenced klog script. FILES
may be folders.

On an HTML page with lessons, it also checks that <script src> leads to klog-demo.js, and that
the script's other files are beside it. Check the built site for that:

  kaen-log check --strict dist --base-url /course/

  --strict        fail on a warning too
  --update        correct the numbers in stale quotes, and fill in missing output
  --root DIR      the folder that is served at the base URL, for a script, src, expected or poster
                  that begins with / (default: any folder above the page)
  --base-url URL  where the site is served, such as /course/ (default /)

The exit status is 1 if something is wrong or there is nothing to check, and 2 for a wrong
command line.
`;

/**
 * @param {Caller} engine
 * @param {string[]} args
 * @returns {Promise<number>} the exit status
 */
export async function check(engine, args) {
  let command;
  try {
    command = readCommand(args);
  } catch (error) {
    printError(`kaen-log: check: ${/** @type {Error} */ (error).message}\n${USAGE}`);
    return 2;
  }
  const { files, named, help, strict, update, site } = command;
  if (help) {
    print(HELP);
    return 0;
  }
  const report = new Report((line) => printError(`${line}\n`));
  const context = { engine, report, site, parts: new Set(), runs: new Map(), updates: !!update };
  const isScript = (/** @type {string} */ file) => /\.klog$/i.test(file);
  const pages = files.filter((file) => !isScript(file) && (named.has(file) || !repeatsPages(file)));
  for (const file of [...pages, ...files.filter(isScript)]) {
    try {
      if (isFolder(file)) warnOfLink(report, file, files);
      else if (!named.has(file) && !CHECKED.test(file)) await warnOfUnknownKind(context, file);
      else if (!isScript(file)) await checkPage(context, file);
      else if (!context.parts.has(resolve(file))) await checkScriptFile(context, file);
    } catch (error) {
      report.error({ file, line: 1 }, `cannot be checked: ${reasonOf(error)}`);
    }
  }
  const summary = report.summary();
  if (!summary) {
    const why = report.printed.size > 0 ? "see the lines above"
      : "no .klog file, klog fence, <klog-quote>, <klog-playground> or <klog-demo>";
    printError(`kaen-log: check: found nothing to check: ${why}\n`);
    return 1;
  }
  print(`${summary}\n`);
  return Number(report.errors > 0 || !!strict && report.warnings > 0);
}

/** @param {string[]} args */
function readCommand(args) {
  const { values, positionals } = readArgs(args, {
    strict: { type: "boolean" }, root: { type: "string" },
    update: { type: "boolean" }, "base-url": { type: "string" },
  });
  if (positionals.length === 0 && !values.help) throw new Error("missing FILES");
  const files = positionals.flatMap((path) => {
    const script = path.replace(/(\.th)?\.txt$/, ".klog"); // a golden file stands for its script
    try {
      return filesIn(existsSync(path) && existsSync(script) ? script : path);
    } catch (error) {
      throw new Error(`${onOneLine(path)}: ${reasonOf(error)}`, { cause: error });
    }
  });
  const url = values["base-url"];
  const site = { root: values.root, base: basePathOf(url ?? "/"), isBaseGiven: url !== undefined,
    origin: URL.parse(url ?? "")?.origin };
  return { ...values, files: [...new Set(files.map(normalize))],
    named: new Set(positionals.map(normalize)), site };
}

/**
 * Returns the decoded path of a base URL, with a slash at each end.
 * @param {string} url a path, or a whole URL
 */
function basePathOf(url) {
  try {
    const isWhole = /^https?:\/\//i.test(url);
    if (isWhole || /^\/(?!\/)/.test(url)) {
      return decodeURIComponent(new URL(url, "https://localhost").pathname).replace(/\/*$/, "/");
    }
  } catch { /* reported below */ }
  throw new Error(`invalid --base-url "${url}": use a path such as /course/, or an https URL`);
}

/** @type {(report: Report, link: string, files: string[]) => void} */
function warnOfLink(report, link, files) {
  const checked = files.filter((file) => existsSync(file) && !isFolder(file));
  const file = taggedFileBehind(link, new Set(checked.map((each) => realpathSync(each))));
  if (!file) return;
  report.warn({ file, line: 1 },
    `not checked, because ${onOneLine(link)} is a link to a folder: name that folder too`);
}

/** @type {(context: Context, file: string) => Promise<void>} */
async function warnOfUnknownKind({ engine, report }, file) {
  const text = await decodePage(engine, readBytes(file));
  const place = { file, line: lineAt(text, text.search(LESSON_TAG)) };
  if (isByProduct(file)) {
    report.noteOnce("by-products", place,
      "not checked: in a built site, the check reads the pages, but no scripts or data files");
    return;
  }
  report.warn(place, "not checked, because this kind of file is unknown: check the built page, " +
    "or name the file to have it read as HTML");
}

/**
 * @param {Context} context
 * @param {string} file
 * @returns {Promise<{ page: Page, lessons: Lessons }>}
 */
async function readPage({ engine }, file) {
  const text = await decodePage(engine, readBytes(file));
  const format = formatOf(file);
  const lessons = findLessons(text, format);
  return { page: { file, text, lang: lessons.lang, format }, lessons };
}

/**
 * @param {Context} context
 * @param {string} file
 */
async function checkPage(context, file) {
  const { report } = context;
  if (context.updates) await updateQuotes(context, await readPage(context, file));
  const { page, lessons } = await readPage(context, file);
  const { text, format } = page;
  const { isCommonMark, isVue } = format;
  const { elements, quotes, unknown, fences, quoted } = lessons;
  const at = (/** @type {number} */ offset) => ({ file, line: lineAt(text, offset) });

  for (const { script, start } of fences) {
    report.checked.script++;
    await checkScript(context, script, (line) => ({ file, line: at(start).line + line - 1 }));
  }
  for (const { offset, message } of unknown.map(unknownTag)) report.error(at(offset), message);
  for (const offset of quoted) report.note(at(offset), "not checked, because it is in a string");
  for (const { offset, message } of strayTags(text, lessons.structure)) {
    report.warn(at(offset), message);
  }
  if (format.isMDX) {
    for (const { offset, message } of mdxErrors(page, [...elements, ...quotes])) {
      report.error(at(offset), message);
    }
  }
  for (const element of elements) {
    const { props: { id }, places, start, end } = element;
    const first = elements.find(({ props }) => props.id === id) ?? element;
    if (id && first !== element && !/\{[{%]/.test(id)) {
      report.warn(at(places.id ?? start),
        `line ${at(first.start).line} has id="${id}" too: give each element its own`);
    }
    for (const { offset, message } of unclosed(element, format)) report.error(at(offset), message);
    if (text.slice(start, end).includes("\ufffd")) {
      report.error(at(text.indexOf("\ufffd", start)), "this is not UTF-8: save the file as UTF-8");
    }
    const pitfalls = isCommonMark && !element.isRaw
      ? [...markdownPitfalls(text, element), ...mkDocsPitfalls(page, element)] : [];
    if (isVue) pitfalls.push(...vuePitfalls(text, element));
    if (format.isJSX) pitfalls.push(...jsxPitfalls(text, element));
    if (format.isMDX) {
      pitfalls.push(...mdxPitfalls(text, element));
      for (const { offset, message } of nestedParagraphs(text, element)) {
        report.note(at(offset), message);
      }
    }
    if (format.isPandoc && !element.isRaw) {
      for (const { offset, message } of pandocPitfalls(text, element)) {
        report.note(at(offset), message);
      }
    }
    for (const { offset, message } of pitfalls) report.warn(at(offset), message);
    await checkElement(context, page, element);
  }
  await checkQuotes(context, page, lessons);
  checkEntryScripts(context, page, [...elements, ...quotes]);
}
