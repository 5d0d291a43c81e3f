// The reader's script outside the page: in a share link, and in local storage.

import { read } from "./saved/storage.js";

/** @import { Source } from "./source/source.js" */
/** @import { Context } from "./types.js" */

/** A link's fragment is "share=1.CHECKSUM.BASE64URL". Released links must keep opening. */
const SHARE = /[#&]share=([^&#]*)/;

/**
 * Returns the FNV-1a hash of a text's UTF-8, in hex.
 * @param {string} text
 */
export function checksum(text) {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16);
}

/**
 * Returns a URL without its fragment, unless that is a router's ("#/page").
 * @param {string} url
 */
export const withoutShare = (url) => url.replace(/#(?!\/).*/, "");

/**
 * @param {string} url of the page
 * @param {string} script
 */
export function shareLink(url, script) {
  const binary = Array.from(new TextEncoder().encode(script), (byte) => String.fromCharCode(byte));
  const data = btoa(binary.join("")).replace(/=+$/, "").replaceAll("+", "-").replaceAll("/", "_");
  return `${withoutShare(url)}#share=1.${checksum(script)}.${data}`;
}

/**
 * Returns the script in a link: undefined if there is none, and null if the link is damaged.
 * @param {string} url
 */
export function readShareLink(url) {
  const payload = SHARE.exec(url)?.[1];
  if (payload === undefined) return undefined;
  const [version, sum, data = ""] = payload.split(".");
  try {
    const binary = atob(data.replaceAll("-", "+").replaceAll("_", "/"));
    const script = new TextDecoder("utf-8", { ignoreBOM: true })
      .decode(Uint8Array.from(binary, (byte) => byte.charCodeAt(0)));
    return version === "1" && checksum(script) === sum ? script : null;
  } catch {
    return null;
  }
}

/**
 * Makes a script from elsewhere begin with a lesson's setup, without repeating its lines.
 * @param {string} setup
 * @param {string} script
 */
export function withSetup(setup, script) {
  if (script.startsWith(setup)) return script;
  const fixed = setup.split("\n").slice(0, -1);
  return setup + script.split("\n").filter((line) => {
    const index = fixed.indexOf(line);
    if (index >= 0) fixed.splice(index, 1);
    return index < 0;
  }).join("\n");
}

/**
 * Returns the start of a page's storage keys. Each holds a script as plain text.
 * @param {string} scope the page's path
 */
export const storagePrefix = (scope) => `kaen-log playground ${scope}`;

/**
 * Removes the saved scripts of the pages in a folder, but not of those in its subfolders.
 * @param {string} folder
 */
export function clearScripts(folder) {
  const prefix = storagePrefix(folder);
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.startsWith(prefix) && !key.includes("/", prefix.length)) localStorage.removeItem(key);
    }
  } catch { /* then nothing was saved */ }
}

/**
 * The reader's script in local storage. An author may change a lesson and keep its id, so a stamp
 * says which version the script belongs to, and the scripts of other versions are set aside. One
 * without a stamp is from an earlier release, and belongs to any.
 */
export class SavedScript {
  /**
   * @param {string} key
   * @param {string} version a checksum of the lesson
   * @param {string} route tells apart the pages of a router that keeps them in the fragment
   */
  constructor(key, version, route) {
    this.key = key;
    this.version = version;
    this.route = route;
  }

  /** @private The version and the route of the script under the key. */
  get stamp() {
    return read(`${this.key} for`)?.split(" ") ?? [this.version];
  }

  load() {
    const { key, version } = this;
    return read(this.stamp[0] === version ? key : `${key} ${version}`);
  }

  /** Returns the reader's script for an earlier version, unless this one has its own. */
  earlier() {
    return this.load() === null && this.stamp[1] === this.route ? read(this.key) : null;
  }

  /**
   * Saves a script, or removes it, and reports whether that worked.
   * @param {string | null} script
   */
  save(script) {
    const { key, version, route, stamp: [last] } = this;
    try {
      if (last === version || script !== null) {
        if (last !== version) write(`${key} ${last}`, read(key));
        write(key, script);
        write(`${key} for`, script === null ? null : `${version} ${route}`);
      }
      write(`${key} ${version}`, null);
      return true;
    } catch {
      return false; // storage is forbidden or full
    }
  }
}

/** @type {(key: string, text: string | null) => void} */
const write = (key, text) =>
  text === null ? localStorage.removeItem(key) : localStorage.setItem(key, text);

/**
 * Returns the saved script of a playground.
 * @param {Context} context
 * @param {Source} source
 */
export function savedScriptOf({ host, course }, { script, goal, controls, views }) {
  const name = host.id
    || checksum(JSON.stringify({ script, goal, expected: null, controls, views }));
  // The playground page is no lesson: a reader's script stays, whatever a first visit opens.
  const lesson = host.dataset.layout === "window" ? "" : script;
  // The course's two languages share a script, and a goal has feedback in one of them.
  return new SavedScript(`${storagePrefix(course?.scope ?? location.pathname)} ${name}`,
    checksum(course ? lesson : script + goal),
    course ? "" : /^#!?\/[^?#]*/.exec(location.hash)?.[0] ?? "");
}
