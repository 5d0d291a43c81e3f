// Checks a script, and compares its transcript with a golden file.

import { existsSync } from "node:fs";

import { callOutline, callPlay } from "../../runtime/calls.js";
import { compare, showInvisibles } from "../../ui/base/compare.js";
import { readBytes } from "../read/files.js";
import { onOneLine } from "../terminal.js";

/** @import { Context } from "./check.js" */
/** @import { Place } from "./report.js" */

/**
 * Plays a script, and reports its errors and notes.
 * @param {Context} context
 * @param {string | Uint8Array} script
 * @param {(line: number) => Place} placeOf
 */
export async function checkScript({ engine, report }, script, placeOf) {
  const run = await callPlay(engine, script, { story: true });
  for (const { line, message } of run.story?.notes ?? []) report.warn(placeOf(line), message);
  for (const { line, message } of run.errors) report.error(placeOf(line), message);
  reportKafkaNotes(report, run, placeOf);
  return run;
}

/**
 * @param {Context["report"]} report
 * @param {import("../../embed/klog.mjs").PlayShape} run
 * @param {(line: number) => Place} placeOf
 */
export function reportKafkaNotes(report, { steps }, placeOf) {
  for (const { line, kafkaNotes = [] } of steps) {
    for (const { id, message } of kafkaNotes) report.note(placeOf(line), `${message} [${id}]`);
  }
}

/**
 * Checks NAME.klog, with NAME.txt and NAME.th.txt if they exist.
 * @param {Context} context
 * @param {string} file
 */
export async function checkScriptFile(context, file) {
  const { engine, report } = context;
  const script = readBytes(file);
  report.checked.script++;
  const { exit, bytes } = await checkScript(context, script, (line) => ({ file, line }));
  for (const [lang, suffix] of Object.entries({ en: ".txt", th: ".th.txt" })) {
    const golden = file.replace(/\.klog$/i, suffix);
    if (exit === 2 || !existsSync(golden)) continue;
    report.checked["golden file"]++;
    const got = lang === "en" ? bytes : (await callPlay(engine, script, { lang })).bytes;
    const found = differenceOf(readBytes(golden), got);
    if (!found) continue;
    const option = lang === "en" ? "" : ` --lang ${lang}`;
    const command = onOneLine(`kaen-log play ${file}${option} > ${golden}`);
    report.error({ file: golden, line: found.line },
      `${found.message}. If the script is right, run: ${command}`);
  }
}

/**
 * Describes the first difference between a golden file and a transcript.
 * @param {Uint8Array} want
 * @param {Uint8Array} got
 */
export function differenceOf(want, got) {
  const found = compare(want, got);
  if (!found) return null;
  const { line, pos, causes } = found;
  const byte = want[pos] ?? 0;
  if (byte === 0x0d || pos === 0 && byte >= 0xef) {
    return { line, message: "the golden output has CRLF line endings or a byte order mark, and " +
      "is compared byte for byte: save it as UTF-8 with LF (in .gitattributes: *.txt eol=lf)" };
  }
  if (causes.includes("newline-missing") || causes.includes("newline-extra")) {
    return { line, message: "the golden output must end with exactly one newline" };
  }
  const quote = (/** @type {string | null} */ text) =>
    text === null ? "the end" : `"${showInvisibles(text.slice(0, 200))}"`;
  return { line,
    message: `the output differs: expected ${quote(found.want)}, got ${quote(found.got)}` };
}

/**
 * Returns advice for a line that would parse as an expectation in either mode, or "".
 * @type {(engine: Context["engine"], text: string, line: number) => Promise<string>}
 */
export async function suggestion(engine, text, line) {
  const fixed = `expect ${text.split("\n")[line - 1]?.trim() ?? ""}`;
  for (const script of [fixed, `config mode=kafka\n${fixed}`]) {
    const { exit } = await callPlay(engine, script);
    if (exit !== 2) return `not a command: write \`${fixed}\``;
  }
  return "";
}

/**
 * Reports whether some lines check anything.
 * @type {(engine: Context["engine"], lines: string) => Promise<boolean>}
 */
export async function hasExpect(engine, lines) {
  const { commands } = await callOutline(engine, lines);
  return commands.includes("expect");
}
