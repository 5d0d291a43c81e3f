// Reads what `kaen-log render` is to draw: a script, or a lesson in a page.

import { existsSync } from "node:fs";

import { callDecode } from "../../runtime/calls.js";
import { translator } from "../../ui/base/i18n.js";
import { incidentMistake, readIncident } from "../../ui/incident/markup.js";
import { sourceOf } from "../../ui/source/source.js";
import { UsageError } from "../args.js";
import { whyUnknown } from "../check/elements.js";
import { CHECKED, decodePage, fileAt, readBytes, reasonOf } from "../read/files.js";
import { formatOf } from "../read/formats.js";
import { findLessons, lineAt } from "../read/page.js";
import { Places } from "../check/places.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { Source } from "../../ui/source/source.js" */
/** @import { Lang } from "../../ui/types.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Place } from "../check/report.js" */

/**
 * @typedef {object} Input
 * @property {string} name for messages
 * @property {string | Uint8Array} script
 * @property {Lang} lang
 * @property {(line: number) => Place} placeOf a line of the script
 * @property {Source} [lesson]
 * @property {ReturnType<typeof readIncident>} [incident]
 */

/**
 * @param {Caller} engine
 * @param {string} path a file, PAGE#ID, or - for standard input
 * @returns {Promise<Input>}
 */
export async function readInput(engine, path) {
  const [, page = "", id] = !existsSync(path) && /^(.*)#(.*)$/.exec(path) || ["", path];
  if (CHECKED.test(page) && !/\.klog$/i.test(page)) return readPage(engine, page, id);
  const name = path === "-" ? "<stdin>" : path;
  return { name, script: read(path), lang: "en", placeOf: (line) => ({ file: name, line }) };
}

/** @param {string} path */
function read(path) {
  try {
    return readBytes(path === "-" ? 0 : path);
  } catch (error) {
    throw new Error(`open ${path}: ${reasonOf(error)}`, { cause: error });
  }
}

/** @type {(engine: Caller, file: string) => Promise<string>} */
async function readText(engine, file) {
  const bytes = read(file);
  try {
    return await decodePage(engine, bytes);
  } catch (error) {
    throw new Error(`${file}: ${reasonOf(error)}`, { cause: error });
  }
}

/** @type {(engine: Caller, file: string, id: string | undefined) => Promise<Input>} */
async function readPage(engine, file, id) {
  const text = await readText(engine, file);
  const { elements, lang } = findLessons(text, formatOf(file));
  const element = choose(elements.filter(({ tag }) => tag === "klog-playground"), file, id);
  const name = `${file}:${lineAt(text, element.start)}`;
  const unknown = whyUnknown(element);
  if (unknown) throw new Error(`${name}: cannot be drawn, because ${unknown}`);
  if (text.slice(element.start, element.end).includes("\ufffd")) {
    throw new Error(`${name}: this is not UTF-8: save the file as UTF-8`);
  }
  /** @type {Record<string, string>} by attribute */
  const files = {};
  const lesson = await sourceOf(translator("en"), element, (attribute) => {
    const url = element.props[attribute];
    if (!url) return null;
    const found = fileAt(url, file, { root: undefined, base: "/" });
    if (!found) throw new Error(`there is no file for ${attribute}="${url}"`);
    return Promise.resolve(read(files[attribute] = found));
  }, (bytes) => callDecode(engine, bytes)).catch((error) => {
    throw new Error(`${name}: ${error.message}`, { cause: error });
  });
  const mistake = incidentMistake(translator("en"), element, lesson);
  if (mistake) throw new Error(`${name}: ${mistake.message}`);
  const places = new Places({ file, text, lang }, element, lesson, files.src);
  return { name, lesson, script: lesson.script, placeOf: (line) => places.inScript(line),
    incident: readIncident(element),
    lang: /^th\b/i.test(element.props.lang ?? lang ?? "") ? "th" : "en" };
}

/**
 * Returns the playground with an id or a number, or else the only one.
 * @type {(playgrounds: Node[], file: string, id: string | undefined) => Node}
 */
function choose(playgrounds, file, id) {
  const { length } = playgrounds;
  if (length === 0) throw new Error(`${file} has no <klog-playground>`);
  const chosen = !id ? length === 1 && playgrounds[0]
    : playgrounds.find(({ props }) => props.id === id) ?? playgrounds[Number(id) - 1];
  if (chosen) return chosen;
  throw new UsageError(`${file} has ${id ? `no playground #${id}` : `${length} playgrounds`}: ` +
    `use ${playgrounds.map(({ props }, i) => `${file}#${props.id || i + 1}`).join(", ")}`);
}
