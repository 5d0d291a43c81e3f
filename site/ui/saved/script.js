// The reader's script in one element.

import { othersKey, stampKey, versionKey } from "./keys.js";
import { formatOthers, parseOthers } from "./records.js";

/** @import { Store } from "./storage.js" */

/**
 * An author may change a lesson and keep its id, so a stamp says which version the script belongs
 * to, and each version keeps its own. A script without a stamp belongs to any.
 *
 * `save` takes an edit, and overwrites only the script that this tab has seen. `replace` takes a
 * different script, and overwrites none. What they leave is set aside, in the list of `others`.
 */
export class SavedScript {
  #store;
  #key;
  #version;
  #route;
  #othersKey;
  #placeKey;
  #published;
  #text;

  /**
   * @param {Store} store
   * @param {object} place
   * @param {string} place.key
   * @param {string} place.version a checksum of the lesson
   * @param {string} [place.route] tells apart the pages of a router that keeps them in the fragment
   * @param {string} [place.placeKey] leads to the earlier script, if a new version has a new key
   * @param {string[]} published the scripts that the page offers anyway, which are never set aside
   */
  constructor(store, { key, version, route = "", placeKey = "" }, published) {
    this.#store = store;
    this.#key = key;
    this.#version = version;
    this.#route = route;
    this.#othersKey = othersKey(key);
    this.#placeKey = placeKey;
    this.#published = ["", ...published].map((script) => script.trim());
    this.#text = this.#read();
  }

  /** The script that this tab has loaded or saved last, or null. */
  get text() {
    return this.#text;
  }

  /** The reader's script for an earlier version, unless this one has its own. */
  get earlier() {
    if (this.#read() !== null) return null;
    const isSamePage = this.#stamp().route === this.#route;
    const key = isSamePage ? this.#key : this.#placeKey && this.#store.read(this.#placeKey);
    return key ? this.#store.read(key) : null;
  }

  /** The scripts that were replaced, and those from other tabs and merged files, oldest first. */
  get others() {
    return parseOthers(this.#store.read(this.#othersKey));
  }

  /** @param {string | null} script an edit of `text`; null removes it */
  save(script) {
    this.#write(script, this.#text);
  }

  /** @param {string | null} script takes the place of the stored one, which is set aside */
  replace(script) {
    this.#write(script, null);
  }

  /** @param {string} script which joins the others */
  setAside(script) {
    if (!this.#isWork(script)) return;
    this.#store.update(this.#othersKey, (text) => formatOthers([...parseOthers(text), script]));
  }

  /** @param {string} script one of the others */
  removeOther(script) {
    this.#store.update(this.#othersKey,
      (text) => formatOthers(parseOthers(text).filter((other) => other !== script)));
  }

  /**
   * Stores the script and the others together, so that a full storage keeps what it had.
   * @param {string | null} script
   * @param {string | null} superseded an earlier state of that script, which need not be kept
   */
  #write(script, superseded) {
    const key = this.#key;
    const version = this.#version;
    const stamped = this.#stamp().version;
    const stored = this.#read();
    const others = [...this.others, ...stored !== null && this.#isWork(stored) ? [stored] : []]
      .filter((other) => other !== superseded && other !== script);

    const entries = new Map([[this.#othersKey, formatOthers(others)]]);
    if (stamped === version || script !== null) {
      if (stamped !== version) entries.set(versionKey(key, stamped), this.#store.read(key));
      entries.set(key, script);
      entries.set(stampKey(key), script === null ? null : `${version} ${this.#route}`);
    }
    entries.set(versionKey(key, version), null);
    if (this.#placeKey && script !== null) entries.set(this.#placeKey, key);
    this.#store.keepAll(entries);
    this.#text = script;
  }

  /** @param {string} script */
  #isWork(script) {
    return !this.#published.includes(script.trim());
  }

  #stamp() {
    const [version = this.#version, route] =
      this.#store.read(stampKey(this.#key))?.split(" ") ?? [];
    return { version, route };
  }

  #read() {
    const isCurrent = this.#stamp().version === this.#version;
    return this.#store.read(isCurrent ? this.#key : versionKey(this.#key, this.#version));
  }
}
