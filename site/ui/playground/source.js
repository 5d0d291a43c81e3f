// What the author gave <klog-playground>: attributes, children, files and a preset.

import { klogError } from "../../runtime/error.js";
import { fetchFile } from "../../runtime/fetch-file.js";
import { shorten } from "../i18n.js";
import { CLIENT_ICONS } from "../stage/marks.js";
import { SWEEPS } from "../sweeps/sweeps.js";
import { ACTIONS } from "./action-tables.js";

/** @import { Translate } from "../types.js" */

const KNOWN = {
  controls: [...ACTIONS, "play", "undo", "reset", "examples", "share", "download", "embed"],
  views: ["picture", "log", "script", "transcript", "expected", "bytes", "batch",
    ...Object.keys(SWEEPS)],
};
const DEFAULTS = {
  controls: "record send drop-ack retry crash restart play undo reset",
  views: "picture script bytes",
};

/**
 * @typedef {object} Source
 * @property {string} script
 * @property {string} goal lines to run after the reader's script; "" if it is no exercise
 * @property {Uint8Array | null} expected the transcript of the author's script
 * @property {string[]} controls
 * @property {string[]} views
 * @property {Record<string, string>} icons glyphs, by the names of clients and groups
 */

/**
 * Errors: a KlogError for an unknown name, or a file that cannot be fetched.
 * @param {Translate} t
 * @param {HTMLElement} host
 * @param {AbortSignal} signal
 * @returns {Promise<Source>}
 */
export async function readSource(t, host, signal) {
  const attribute = (/** @type {string} */ name) => host.getAttribute(name);
  const child = (/** @type {string} */ selector) => host.querySelector(selector)?.textContent;
  /** @type {(name: string, value: string, allowed: string[]) => void} */
  const check = (name, value, allowed) => {
    if (allowed.includes(value)) return;
    throw klogError("usage", t("run.unknown",
      { name, value: shorten(value), allowed: allowed.join(", ") }), {}, name);
  };
  const file = (/** @type {string} */ name) => {
    const url = attribute(name);
    return url ? fetchFile(absolute(url), signal) : null;
  };

  const { presets, examples } = __KLOG_CONTENT__;
  const name = attribute("preset");
  if (name) check("preset", name, Object.keys({ ...presets, ...examples }));
  const preset = name ? presets[name] ?? { script: examples[name] ?? "" } : null;
  const list = (/** @type {"controls" | "views"} */ kind) => {
    const names = (attribute(kind) ?? preset?.[kind] ?? DEFAULTS[kind]).toLowerCase()
      .match(/[^\s,]+/g) ?? [];
    for (const each of names) check(kind, each, [...KNOWN[kind], "none"]);
    return names;
  };
  const [controls, views] = [list("controls"), list("views")];
  const icons = Object.fromEntries((attribute("icons")?.match(/[^\s,]+/g) ?? []).map((pair) => {
    const equals = pair.lastIndexOf("=");
    if (equals < 1) {
      throw klogError("usage", t("play.bad-icon", { value: shorten(pair) }), {}, "icons");
    }
    const glyph = pair.slice(equals + 1).toLowerCase();
    check("icons", glyph, CLIENT_ICONS);
    return [pair.slice(0, equals), glyph];
  }));
  const [scriptFile, expectedFile] = await Promise.all([file("src"), file("expected")]);
  // With a preset, the element's content is only a fallback.
  const inline = child("script[type='text/klog']") ?? (preset ? preset.script
    : child("pre:not([slot])") ?? ownText(host));
  const expected = child("[slot=expected]");
  return {
    script: dedent(attribute("script") ?? (scriptFile ? decode(scriptFile) : inline ?? "")),
    goal: dedent(attribute("goal") ?? child("[slot=goal]") ?? preset?.goal ?? ""),
    expected: expectedFile
      ?? (typeof expected === "string" ? new TextEncoder().encode(expected) : null),
    controls, views, icons,
  };
}

/**
 * Normalises line endings, and removes the indentation and blank lines of the surrounding HTML.
 * @param {string} text
 */
export function dedent(text) {
  const lines = text.replace(/^\s*\n|\s+$/g, "").split(/\r\n?|\n/);
  const indent = lines.reduce((least, line) =>
    line.trim() ? Math.min(least, line.search(/\S/)) : least, Infinity);
  const script = lines.map((line) => line.slice(indent)).join("\n");
  return script && `${script}\n`;
}

/**
 * Resolves a URL against the page. An invalid one stays as it is, and fails when it is fetched.
 * @param {string} href
 */
const absolute = (href) => Object.assign(document.createElement("a"), { href }).href;

/** @param {HTMLElement} host */
const ownText = (host) => [...host.childNodes]
  .map((node) => node.nodeType === 3 ? node.nodeValue : "").join("");

/**
 * Decodes a scenario file as the engine does: UTF-8, or UTF-16 with a byte order mark.
 * @param {Uint8Array} bytes
 */
const decode = (bytes) => new TextDecoder(
  bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);
