// Checks one <klog-playground> or <klog-demo>. The element's own code reads it.

import { resolve } from "node:path";

import { emptyReason } from "../../embed/element/empty-notice.js";
import { callCheck, callDecode, callDemo, callOutline, callPlay } from "../../runtime/calls.js";
import { DEFAULT_DEMO, findDemo, specOf } from "../../runtime/demos.js";
import { isKlogError, klogError } from "../../runtime/error.js";
import { attributeOf, isOn } from "../../ui/base/attributes.js";
import { translator } from "../../ui/base/i18n.js";
import { incidentMistake, readIncident } from "../../ui/incident/markup.js";
import { textOf } from "../../ui/source/lesson.js";
import { sliderMistake } from "../../ui/source/slider-markup.js";
import { sourceOf } from "../../ui/source/source.js";
import { checkButtons } from "./buttons.js";
import { exerciseWarnings } from "./exercise.js";
import { fileAt, isOutside, readBytes } from "../read/files.js";
import { guessErrors } from "./guesses.js";
import { descendants } from "../read/html.js";
import { checkIncident } from "./incident.js";
import { GLOBAL, hasIncidentParts, markupErrors, markupWarnings } from "./markup.js";
import { lineAt } from "../read/page.js";
import { Places } from "./places.js";
import { checkScript, differenceOf, hasExpect, reportKafkaNotes, suggestion } from "./scripts.js";
import { checkSlider } from "./slider.js";
import { WORDS, checkIcons, checkText } from "./slips.js";
import { checkSteps } from "./steps.js";

/** @import { Context, Page } from "./check.js" */
/** @import { Site } from "../read/files.js" */
/** @import { Node } from "../read/html.js" */

/** The attributes that decide what a lesson plays. */
const PLAYED = /^(script|src|preset|setup|goal|solution|commands|expected|data-run|data-expect)$/;
const PLAYED_BY_SLIDER = /^data-(script|values?)$/;
const READ_BY_INCIDENT = /^data-(set|at|clock|charts|max-changes)$/;
const REMOTE = /^\s*(\w+:|\/\/)/;
/** The engine's problems with an exercise that is too easy, but works. */
const TOO_EASY = /^the goal (is met by|passes once)/;

const t = translator("en");

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Node} element
 */
export async function checkElement(context, page, element) {
  const { report } = context;
  const at = (/** @type {number} */ offset) =>
    ({ file: page.file, line: lineAt(page.text, offset) });
  const unknown = whyUnknown(element);
  if (unknown) return report.warn(at(element.start), `not checked, because ${unknown}`);

  for (const { offset, message } of markupErrors(element)) report.error(at(offset), message);
  for (const { offset, message } of markupWarnings(element)) report.warn(at(offset), message);
  const poster = element.props.poster?.trim();
  if (poster && !REMOTE.test(poster) && !element.templated.includes("poster") &&
    !fileAt(poster, page.file, context.site)) {
    report.error(at(element.places.poster ?? element.start),
      noFile("poster", poster, context.site));
  }

  const isDemo = element.tag === "klog-demo";
  const isIncident = hasIncidentParts(element);
  const playgroundKind = isIncident ? "incident" : "playground";
  report.checked[isDemo ? "demo" : playgroundKind]++;
  const unsound = isIncident ? [] : guessErrors(element);
  const mistake = sliderMistake(t, element);
  if (mistake) {
    const { places, start } = /** @type {Node} */ (mistake.node);
    unsound.push({ offset: places[mistake.attribute] ?? start, message: mistake.message });
  }
  for (const { offset, message } of unsound) report.error(at(offset), message);
  if (unsound.length > 0) return;
  try {
    await (isDemo ? checkDemo(context, page, element)
      : checkPlayground(context, page, element));
  } catch (error) {
    if (!isKlogError(error)) throw error;
    const { message, field = "" } = /** @type {Error & { field?: string }} */ (error);
    const step = descendants(element)
      .find(({ props }) => props.slot === "step" && field === "data-run" && !props[field]?.trim());
    report.error(at(step?.start ?? element.places[attributeOf(field)] ?? element.start), message);
  }
}

/** @type {(name: string, url: string, site: Site) => string} */
function noFile(name, url, { base }) {
  const problem = `there is no file for ${name}="${url}"`;
  if (isOutside(url, base)) return `${problem}: begin it with the base URL, ${base}`;
  if (!url.startsWith("/")) return `${problem}: correct it`;
  return `${problem}: correct it, or name the site's folder with --root ` +
    "and its path with --base-url";
}

/**
 * Reports whether a component computes more of a lesson than its words.
 * @type {(node: Node | string) => boolean}
 */
function hasComputedPart(node) {
  if (typeof node === "string") return false;
  const wordSlots = [...WORDS, "question", "choice", "note", "about", "cost"];
  const isWords = wordSlots.includes(node.props.slot ?? "") &&
    !descendants(node).some(({ props }) => props.slot);
  return !isWords && (node.isComputed || node.children.some(hasComputedPart));
}

/**
 * Returns why only the finished site knows what an element plays, or "".
 * @param {Node} element
 */
export function whyUnknown(element) {
  if (hasComputedPart(element)) return "a template computes its content";
  for (const node of [element, ...descendants(element)]) {
    if (node.tag === "pre" && !("v-pre" in element.props) && (/^\s*\{/.test(textOf(node)) ||
      [node, ...descendants(node)].some(({ templated }) => templated.includes("#text")))) {
      return "a template computes a <pre>";
    }
    for (const [key, value] of Object.entries(node.props)) {
      if (key.startsWith("{") || key === "v-bind") return "a template computes its attributes";
      const name = key.replace(/^(v-bind)?:/, "");
      if (name === "poster" || name === "present") continue;
      const isOfSlider = ["slider", "note"].includes(node.props.slot ?? "");
      const isOfIncident = ["alert", "choice"].includes(node.props.slot ?? "");
      const isPlayed = PLAYED.test(name) || isOfSlider && PLAYED_BY_SLIDER.test(name) ||
        isOfIncident && READ_BY_INCIDENT.test(name);
      if (!isPlayed && (node !== element || GLOBAL.test(name))) continue;
      if (name !== key || node.templated.includes(key)) return `a template computes ${name}`;
      if (/^(src|expected)$/.test(name) && node === element && REMOTE.test(value)) {
        return `${name} is on another site`;
      }
    }
  }
  return "";
}

/**
 * Runs a demo with its flags.
 * @param {Context} context
 * @param {Page} page
 * @param {Node} element
 */
async function checkDemo({ engine, report }, { file, text }, { props, places, start }) {
  const { demos } = __KLOG_CONTENT__;
  const refuse = (/** @type {string} */ name, /** @type {string[]} */ allowed) => klogError("usage",
    t("run.unknown", { name, value: props[name], allowed: allowed.join(", ") }), {}, name);
  const name = findDemo(props.demo || DEFAULT_DEMO)?.name ?? "";
  const demo = demos[name];
  if (!demo) throw refuse("demo", Object.keys(demos));
  const sections = demo.sections.map(({ id }) => id);
  if (props.section && !sections.includes(props.section)) throw refuse("section", sections);
  const flags = specOf(name).flags.map(({ json, isBool, golden }) => {
    const value = props[attributeOf(json)] ?? golden;
    return [json, isBool ? isOn(value) : value.trim()];
  });
  const run = await callDemo(engine, name, Object.fromEntries(flags));
  if (props.section && !run.sections.some(({ id }) => id === props.section)) {
    report.note({ file, line: lineAt(text, places.section ?? start) },
      `these flags leave out the section ${props.section}, so Run prints nothing`);
  }
}

/**
 * @param {Context} context
 * @param {Page} page
 * @param {Node} element
 */
async function checkPlayground(context, page, element) {
  const { props } = element;
  await checkText(context, page, element);
  /** @type {Record<string, string>} by attribute */
  const files = {};
  const source = await sourceOf(t, element, (name) => {
    const url = props[name];
    if (!url) return null;
    const file = fileAt(url, page.file, context.site);
    if (file) return Promise.resolve(readBytes(files[name] = file));
    return Promise.reject(klogError("usage", noFile(name, url, context.site), {}, name));
  }, (bytes) => callDecode(context.engine, bytes));
  if (source.setup && files.src) context.parts.add(resolve(files.src));
  const places = new Places(page, element, source, files.src);
  const mistake = incidentMistake(t, element, source);
  if (mistake) {
    const node = /** @type {Node} */ (mistake.node);
    context.report.error(places.inAttribute(node, mistake.attribute, "", 1), mistake.message);
    return;
  }
  const incident = readIncident(element);
  if (incident) await checkIncident(context, incident, places);
  else await checkLesson(context, places, files.expected);
}

/**
 * Checks a playground that is not an incident.
 * @param {Context} context
 * @param {Places} places
 * @param {string | undefined} expectedFile
 */
async function checkLesson(context, places, expectedFile) {
  const { engine, report } = context;
  const { page, source, element, element: { props } } = places;
  const { setup, script, start, goal, solution, commands, steps, expected } = source;
  const outline = await callOutline(engine, script);
  for (const { part, text, message } of exerciseWarnings(element, source, outline)) {
    report.warn(places.of(part, text, 1), message);
  }
  // The page's own code may fill the element in later.
  const empty = emptyReason(source, props.src ?? null, outline.commands.length > 0);
  if (empty) report.note(places.of("script", "", 1), t(empty, { file: props.src }));
  await checkIcons(context, source, places);

  // A lesson may show a script that fails, if its expected output has the failure.
  if (expected) {
    const lang = props.lang ?? page.lang;
    const isThai = lang === undefined ? /[\u0e01-\u0e5b]/.test(page.text) : /^th\b/i.test(lang);
    const differences = [];
    // Only the generator knows the language of a Markdown page, so either transcript will do.
    for (const each of lang === undefined ? [isThai, !isThai] : [isThai]) {
      const { bytes } = await callPlay(engine, script, { lang: each ? "th" : "en" });
      differences.push(differenceOf(expected, bytes));
    }
    const [found] = differences;
    if (found && !differences.includes(null)) {
      report.error(expectedFile ? { file: expectedFile, line: found.line }
        : places.of("expected", new TextDecoder().decode(expected), found.line), found.message);
    } else if (!goal && steps.length === 0) {
      const run = await callPlay(engine, script);
      return reportKafkaNotes(report, run, (line) => places.inScript(line));
    }
  }
  const run = await checkScript(context, script, (line) => places.inScript(line));
  if (!run.ok) return;
  await checkSteps(context, source, places, run);
  await checkSlider(context, source, places);

  // The course's build has checked its own presets.
  const isOwn = (/** @type {string} */ name) => PLAYED.test(name) && name !== "preset";
  if (props.preset && !Object.keys(props).some(isOwn) && steps.length === 0 &&
    !descendants(element).some((node) => isOwn(node.props.slot ?? ""))) return;
  const parts = { setup, script: start, goal, solution, commands };
  const problems = await callCheck(engine, parts);
  if (commands && steps.length > 0) { // they are the reader's lines too
    const own = script.slice(setup.length);
    problems.push(...await callCheck(engine, { setup, script: own, commands }));
  }
  for (const { part, line, message } of problems) {
    const place = part === "script" ? places.inScript(lineAt(setup, Infinity) - 1 + line)
      : places.of(part, parts[part], line);
    const advice = part === "goal" && (await suggestion(engine, goal, line) ||
      !await hasExpect(engine, goal) && "the goal checks nothing: add an expect line");
    report.error(place, advice || message);
  }
  if (problems.every(({ message }) => TOO_EASY.test(message))) {
    await checkButtons(context, source, places);
  }
  if (solution) await reportSolutionNotes(context, places);
  if (goal && !solution) {
    report.warn(places.of("goal", goal, 1),
      "nobody has checked that this goal can be met: add a solution");
  }
}

/** @type {(context: Context, places: Places) => Promise<void>} */
async function reportSolutionNotes({ engine, report }, places) {
  const { setup, solution } = places.source;
  const before = lineAt(setup, Infinity) - 1;
  reportKafkaNotes(report, await callPlay(engine, setup + solution), (line) =>
    line > before ? places.of("solution", solution, line - before) : places.inScript(line));
}
