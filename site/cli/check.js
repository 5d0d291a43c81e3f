// kaen-log check: verifies the scripts and lessons in an author's files.

import { existsSync } from "node:fs";
import { normalize, resolve } from "node:path";
import { parseArgs } from "node:util";

import { checkElement } from "./elements.js";
import { CHECKED, LESSON_TAG, decodeText, filesIn, readBytes, reasonOf } from "./files.js";
import { formatOf } from "./formats.js";
import { unknownTag } from "./markup.js";
import { findLessons, lineAt } from "./page.js";
import { jsxPitfalls, markdownPitfalls, mkDocsPitfalls, vuePitfalls } from "./pitfalls.js";
import { Report } from "./report.js";
import { checkScript, checkScriptFile } from "./scripts.js";

/** @import { Caller } from "../runtime/calls.js" */
/** @import { Format } from "./formats.js" */
/**
 * @typedef {object} Context
 * @property {Caller} engine
 * @property {Report} report
 * @property {string | undefined} root the folder that is served as /
 * @property {Set<string>} parts the files that continue a lesson's setup, and so cannot run alone
 */
/** @typedef {{ file: string, text: string, lang: string | undefined, format: Format }} Page */

const USAGE = "usage: kaen-log check FILES... [--strict] [--root DIR]\n";
const HELP = `${USAGE}
Checks scripts (NAME.klog) with their golden files (NAME.txt, NAME.th.txt), and in Markdown,
HTML or JSX each <klog-playground>, <klog-demo> and fenced klog script. FILES may be folders.

  --strict    fail on a warning too
  --root DIR  the folder that is served as /, for a src or expected that begins with /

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
    const why = /** @type {Error} */ (error).message.replace(/\. To specify .*/s, "");
    process.stderr.write(`kaen-log: check: ${why}\n${USAGE}`);
    return 2;
  }
  const { files, named, help, strict, root } = command;
  if (help) {
    process.stdout.write(HELP);
    return 0;
  }
  const report = new Report((line) => process.stderr.write(`${line}\n`));
  const context = { engine, report, root, parts: new Set() };
  const isScript = (/** @type {string} */ file) => /\.klog$/i.test(file);
  for (const file of [...files.filter((each) => !isScript(each)), ...files.filter(isScript)]) {
    report.isLenient = !named.has(file) && formatOf(file).isExtra;
    try {
      if (!named.has(file) && !CHECKED.test(file)) noteUnread(report, file);
      else if (!isScript(file)) await checkPage(context, file);
      else if (!context.parts.has(resolve(file))) await checkScriptFile(context, file);
    } catch (error) {
      report.flaw({ file, line: 1 }, `cannot be checked: ${reasonOf(error)}`);
    }
  }
  const summary = report.summary();
  if (!summary) {
    process.stderr.write("kaen-log: check: found nothing to check: no .klog file, klog fence, " +
      "<klog-playground> or <klog-demo>\n");
    return 1;
  }
  process.stdout.write(`${summary}\n`);
  return Number(report.errors > 0 || !!strict && report.warnings > 0);
}

/** @param {string[]} args */
function readCommand(args) {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: {
    strict: { type: "boolean" }, root: { type: "string" }, help: { type: "boolean", short: "h" },
  } });
  if (positionals.length === 0 && !values.help) throw new Error("missing FILES");
  const files = positionals.flatMap((path) => {
    const script = path.replace(/(\.th)?\.txt$/, ".klog"); // a golden file stands for its script
    try {
      return filesIn(existsSync(path) && existsSync(script) ? script : path);
    } catch (error) {
      throw new Error(`${path}: ${reasonOf(error)}`, { cause: error });
    }
  });
  return { ...values, files: [...new Set(files.map(normalize))],
    named: new Set(positionals.map(normalize)) };
}

/** @type {(report: Report, file: string) => void} */
function noteUnread(report, file) {
  const text = decodeText(readBytes(file));
  report.note({ file, line: lineAt(text, text.search(LESSON_TAG)) }, "not checked, because this " +
    "kind of file is unknown: check the built page, or name the file to have it read as HTML");
}

/**
 * @param {Context} context
 * @param {string} file
 */
async function checkPage(context, file) {
  const { report } = context;
  const text = decodeText(readBytes(file));
  if (text.includes("k\0l\0o\0g")) throw new Error("it is UTF-16 without a byte order mark");
  const format = formatOf(file);
  const { isCommonMark, isVue, hasExpressions } = format;
  const { elements, unknown, fences, quoted, lang } = findLessons(text, format);
  const page = { file, text, lang, format };
  const at = (/** @type {number} */ offset) => ({ file, line: lineAt(text, offset) });

  for (const { script, start } of fences) {
    report.checked.script++;
    await checkScript(context, script, (line) => ({ file, line: at(start).line + line - 1 }));
  }
  for (const { offset, message } of unknown.map(unknownTag)) report.error(at(offset), message);
  for (const offset of quoted) report.note(at(offset), "not checked, because it is in a string");
  const { isLenient } = report;
  for (const element of elements) {
    report.isLenient = isLenient || Boolean(element.isFenced) && !format.isExtra;
    const { tag, props: { id }, places, start, end, closedBy } = element;
    const first = elements.find(({ props }) => props.id === id) ?? element;
    if (id && first !== element && !/\{[{%]/.test(id)) {
      report[first.isFenced ? "note" : "warn"](at(places.id ?? start),
        `line ${at(first.start).line} has id="${id}" too: give each element its own`);
    }
    if (closedBy === "never" || closedBy === "slash" && !isVue && !hasExpressions) {
      report.flaw(at(start), `<${tag}> is not closed: end it with </${tag}>`);
    }
    if (text.slice(start, end).includes("\ufffd")) {
      report.error(at(text.indexOf("\ufffd", start)), "this is not UTF-8: save the file as UTF-8");
    }
    const pitfalls = isCommonMark && !element.isRaw
      ? [...markdownPitfalls(text, element), ...mkDocsPitfalls(page, element)] : [];
    if (isVue) pitfalls.push(...vuePitfalls(text, element));
    if (format.isJSX) pitfalls.push(...jsxPitfalls(text, element));
    for (const { offset, message } of pitfalls) report.warn(at(offset), message);
    await checkElement(context, page, element);
  }
}
