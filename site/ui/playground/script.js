// Edits to a scenario's text. Only the engine parses it; these recognise just enough.

const DISHES = ["tea", "rice", "soup", "mango", "noodles", "coffee"];
const KEYS = ["table1", "table2", "table3"];
/** The start of a script: comments, blank lines and config lines. */
const HEADER = /^(?:[ \t]*(?:#.*|config\b.*)?\n)*/i;
/** A word that needs no quotes. */
const BARE = /^(?!null$)[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/iu;
const SEND = /^[ \t]*send\b.*/gim;
const KEY = /\s([\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*)=/gu;
const PRODUCER = /^[ \t]*producer[ \t]+\S+/im;

/**
 * Normalises line endings, and removes the indentation and blank lines of the surrounding HTML.
 * @param {string} text
 */
export function dedent(text) {
  const lines = text.replace(/^\s*\n|\s+$/g, "").split(/\r\n?|\n/);
  const indent = lines.reduce((least, line) =>
    line.trim() ? Math.min(least, line.search(/\S/)) : least, Infinity);
  return append("", lines.map((line) => line.slice(indent)).join("\n"));
}

/**
 * @param {string} script
 * @param {string} lines
 */
export const append = (script, lines) =>
  [script, lines].map((text) => text && text.replace(/\n?$/, "\n")).join("");

/**
 * The engine takes curly quotes for quotes, so they need an escape.
 * @param {string} word
 */
const quote = (word) => BARE.test(word) ? word : JSON.stringify(word)
  .replace(/[\u201c-\u201f]/g, (mark) => `\\u${mark.charCodeAt(0).toString(16)}`);

/** @param {string} key */
export const formatKey = (key) => key && quote(key);

/** @param {string} script */
export const replicasOf = (script) =>
  Number([...script.matchAll(/^[ \t]*config\b[^#\n]*\sreplicas=([1-5])/gim)].at(-1)?.[1] ?? 1);

/** @param {string} script */
export const isCompacted = (script) =>
  /^[ \t]*config\b[^#\n]*cleanup\.policy=\S*compact/im.test(script);

/**
 * Spells the reader's text as a record: KEY=VALUE, or a value. Without text it picks a dish, and
 * one of a few keys if the script uses keys.
 * @param {string} text
 * @param {string} script
 */
export function formatRecord(text, script) {
  if (text.trim() !== "") {
    const [, key, value = ""] = /^([\p{L}\p{M}\p{N}._-]+)=(.*)$/u.exec(text) ?? [];
    return key ? `${quote(key)}=${quote(value)}` : quote(text);
  }
  const sends = script.match(SEND) ?? [];
  const dish = DISHES[sends.length % DISHES.length] ?? "";
  const used = [...sends.join(" ").replace(/"(\\.|[^"\\])*"/g, '""').matchAll(KEY)]
    .map(([, key]) => key);
  if (used.length === 0 && !isCompacted(script)) return dish;
  return `${[...new Set([...used, ...KEYS])][sends.length % KEYS.length]}=${dish}`;
}

/** The records and options of a script's last send line. */
export const lastSend = {
  get: (/** @type {string} */ script) =>
    script.match(SEND)?.at(-1)?.replace(/\s*send\s?/i, "") ?? "",
  /** @type {(script: string, text: string) => string} */
  set(script, text) {
    const last = [...script.matchAll(SEND)].at(-1);
    return !last ? append(script, `send ${text}`)
      : `${script.slice(0, last.index)}send ${text}${script.slice(last.index + last[0].length)}`;
  },
};

/**
 * A switch that is stored in the script's text.
 * @typedef {{ get(script: string): boolean, set(script: string, isOn: boolean): string }} Setting
 */

/**
 * A switch that is on while a config line has a value for name.
 * @param {string} name
 * @param {string} value what switching it on writes
 * @param {string} pattern the values that count as on
 * @returns {Setting}
 */
function config(name, value, pattern) {
  const word = (/** @type {string} */ values) =>
    new RegExp(`^([ \\t]*config\\b[^#\\n]*?)[ \\t]+${name}=${values}`, "gim");
  return {
    get: (script) => word(pattern).test(script),
    set(script, isOn) {
      const rest = append(script, "").replace(word("\\S*"), "$1")
        .replace(/^[ \t]*config[ \t]*(#.*)?\n/gim, "");
      return isOn ? rest.replace(HEADER, `$&config ${name}=${value}\n`) : rest;
    },
  };
}

const ON = "(on|true|yes|1)\\b";
/** @type {(setting: Setting) => Setting} */
const not = ({ get, set }) =>
  ({ get: (script) => !get(script), set: (script, isOn) => set(script, !isOn) });

/** @type {Record<string, Setting>} by the names of their controls */
export const SETTINGS = {
  "idempotent": {
    get: (script) => /^[ \t]*producer\b[^#\n]*--idempotent/im.test(script),
    set(script, isOn) {
      const rest = append(script, "").replace(/[ \t]+--idempotent\S*/gi, "");
      if (!isOn) return rest.replace(/^producer app\n/m, "");
      // The first send needs it, so a producer that is declared later does not count.
      const first = rest.slice(HEADER.exec(rest)?.[0].length);
      return first.search(PRODUCER) === 0 ? rest.replace(PRODUCER, "$& --idempotent")
        : rest.replace(HEADER, "$&producer app --idempotent\n");
    },
  },
  "fsync-setting": not(config("fsync", "off", "(off|false|no|0)\\b")),
  "small-segments": config("segment.bytes", "200", "\\d"),
  "snapshots": config("snapshots", "on", ON),
  "fencing": config("fencing", "on", ON),
  "replicas": config("replicas", "3", "[2-5]"),
  "epochs": not(config("truncation", "high-watermark", "high-watermark")),
};
