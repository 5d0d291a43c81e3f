// What the author gave <klog-playground>: attributes, children, files and a preset.

import { klogError } from "../../runtime/error.js";
import { fetchFile } from "../../runtime/fetch-file.js";
import { absolute } from "../base/attributes.js";
import { commandsOf, controlNames, controlOf, menusFor } from "../base/control-table.js";
import { shorten, translator } from "../base/i18n.js";
import { CLIENT_ICONS } from "../stage/marks.js";
import { SWEEPS } from "../sweeps/sweeps.js";
import { hasUnsoundGuess, namesIn, readLesson } from "./lesson.js";
import { markupOf } from "./markup.js";
import { readSlider, sliderMistake } from "./slider-markup.js";

/** @import { Call, Context, Preset, Translate } from "../types.js" */
/** @import { Lesson, Markup } from "./lesson.js" */
/** @import { SliderSource } from "./slider-markup.js" */

/** The controls that the page carries out, and so the engine's table does not list. */
const PAGE_CONTROLS = ["play", "undo", "reset", "examples", "share", "download", "embed"];
const VIEWS = ["picture", "log", "cluster", "evidence", "script", "transcript", "expected", "bytes",
  "batch", "lag", ...Object.keys(SWEEPS)];
const DEFAULTS = {
  controls: "record send drop-ack retry crash restart play undo reset",
  views: "picture script bytes",
};
/** A script that is the text of a lesson's tags: Pandoc has made a code block of them. */
const ESCAPED_PART = /^<[^]* slot="/;
const GUIDED_DEFAULTS = { controls: "none", views: "picture" };

/** @param {string} command */
const basicControlsOf = (command) => controlNames().filter((name) => {
  const { isBasic, commands, serves } = controlOf(name);
  return isBasic && [...commands, ...serves].includes(command);
});

/**
 * Returns the controls of a lesson that lists only its commands.
 * @param {string} commands
 */
const controlsFor = (commands) => [...new Set(namesIn(commands))]
  .flatMap(basicControlsOf).concat("play", "undo", "reset").join(" ");

/**
 * Returns the menus of such a lesson. The settings panel counts as one, and so does a button that
 * only acts on a menu's choice.
 * @type {(commands: string, controls: string[]) => string[]}
 */
function impliedMenus(commands, controls) {
  const isAllowed = (/** @type {string} */ command) => namesIn(commands).includes(command);
  const buttons = controlNames()
    .filter((name) => controlOf(name).impliedBy && commandsOf(name).every(isAllowed));
  const hasSettings = controlOf("settings").serves.some(isAllowed);
  return [...menusFor([...controls, ...buttons]), ...buttons, ...hasSettings ? ["settings"] : []];
}

/**
 * Returns an example as a preset. The default controls and views are those of step mode.
 * @param {string} name
 * @returns {Preset}
 */
function presetOf(name) {
  const { presets, examples, kafkaMode } = __KLOG_CONTENT__;
  return { ...kafkaMode.includes(name) && presets.cluster, script: examples[name] ?? "" };
}

/**
 * @typedef {object} Settings
 * @property {string} script all of the author's: the setup, the starting script and the steps
 * @property {string} start the starting script alone
 * @property {string | null} fileText that of the file which `src` names
 * @property {Uint8Array | null} expected the transcript of the author's script
 * @property {string[]} controls
 * @property {string[]} menus those that `commands` bring, shown while they have a choice. They are
 *   not among the controls, whose checksum names a reader's saved script
 * @property {string[]} views
 * @property {Record<string, string>} icons glyphs, by the names of clients and groups
 * @property {SliderSource | null} slider
 */
/** @typedef {Omit<Lesson, "expected"> & Settings} Source */

/**
 * Errors: a KlogError for an unknown name, or a file that cannot be fetched or decoded.
 * @param {Pick<Context, "host" | "lang">} context
 * @param {Call} call
 */
export function readSource({ host, lang }, { signal }) {
  return sourceOf(translator(lang), markupOf(host), (name) => {
    const url = host.getAttribute(name);
    return url ? fetchFile(absolute(url), signal) : null;
  });
}

/**
 * The part of readSource that needs no DOM.
 * @param {Translate} t
 * @param {Markup} markup
 * @param {(attribute: "src" | "expected") => Promise<Uint8Array> | null} file
 * @param {(bytes: Uint8Array) => Promise<string>} [decode] Node has no FileReader
 * @returns {Promise<Source>}
 */
export async function sourceOf(t, markup, file, decode = decodeInBrowser) {
  const attribute = (/** @type {string} */ name) => markup.props[name];
  /** @type {(name: string, value: string, allowed: string[]) => void} */
  const check = (name, value, allowed) => {
    if (allowed.includes(value)) return;
    throw klogError("usage", t("run.unknown",
      { name, value: shorten(value), allowed: allowed.join(", ") }), {}, name);
  };

  const { presets, examples } = __KLOG_CONTENT__;
  const name = attribute("preset");
  if (name) check("preset", name, Object.keys({ ...presets, ...examples }));
  const preset = name ? presets[name] ?? presetOf(name) : null;
  const [scriptFile, expectedFile] = await Promise.all([file("src"), file("expected")]);
  const fileText = scriptFile && await decode(scriptFile);
  if (fileText?.includes("\ufffd")) throw klogError("usage", t("play.bad-encoding"), {}, "src");
  const lesson = readLesson(markup, { preset, file: fileText });
  const { setup, script, steps, expected } = lesson;
  if (ESCAPED_PART.test(script)) throw klogError("usage", t("play.indented-tags"));
  const number = steps.findIndex(({ run }) => !run) + 1;
  if (number > 0) throw klogError("usage", t("play.bad-step", { number }), {}, "data-run");
  const unsound = steps.findIndex(hasUnsoundGuess) + 1;
  if (unsound > 0) throw klogError("usage", t("guide.bad-guess", { number: unsound }), {}, "slot");
  const mistake = sliderMistake(t, markup);
  if (mistake) throw klogError("usage", mistake.message, {}, mistake.attribute);
  // A preset's controls suit its own commands, but not the author's.
  const fits = attribute("commands") === undefined && preset?.controls !== undefined;
  /** @type {{ controls?: string, views?: string }} */
  const implied = lesson.commands && !fits ? { controls: controlsFor(lesson.commands) } : {};
  const list = (/** @type {"controls" | "views"} */ kind) => {
    const names = namesIn(attribute(kind) ?? implied[kind] ?? preset?.[kind]
      ?? (steps.length > 0 ? GUIDED_DEFAULTS : DEFAULTS)[kind]);
    const known = kind === "views" ? VIEWS : [...controlNames(), ...PAGE_CONTROLS];
    for (const each of names) check(kind, each, [...known, "none"]);
    return names;
  };
  const [controls, views] = [list("controls"), list("views")];
  if (views.includes("evidence") && !views.includes("cluster")) views.push("cluster");
  const icons = Object.fromEntries((attribute("icons")?.match(/[^\s,]+/g) ?? []).map((pair) => {
    const equals = pair.lastIndexOf("=");
    if (equals < 1) {
      throw klogError("usage", t("play.bad-icon", { value: shorten(pair) }), {}, "icons");
    }
    const glyph = pair.slice(equals + 1).toLowerCase();
    check("icons", glyph, CLIENT_ICONS);
    return [pair.slice(0, equals), glyph];
  }));
  return {
    ...lesson, controls, views, icons, fileText, start: script, slider: readSlider(markup),
    menus: implied.controls && attribute("controls") === undefined
      ? impliedMenus(lesson.commands, controls) : [],
    script: setup + script + steps.map(({ run }) => run).join(""),
    expected: expectedFile ?? (expected === null ? null : new TextEncoder().encode(expected)),
  };
}

/**
 * Decodes a scenario file before the engine has loaded. Unlike TextDecoder, FileReader takes the
 * encoding from a byte order mark.
 * @param {Uint8Array} bytes
 * @returns {Promise<string>}
 */
function decodeInBrowser(bytes) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsText(new Blob([bytes.slice()]));
  });
}
