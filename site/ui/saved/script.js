// The reader's script in one element.

import { modeKey, othersKey, stampKey, versionKey } from "./keys.js";
import { formatOthers, parseOthers } from "./records.js";

/** @import { Store } from "./storage.js" */

/**
 * An author may change a lesson and keep its id, so a stamp says which version the script belongs
 * to, and each version keeps its own. A script without a stamp belongs to any.
 *
 * A save replaces only the script that this tab has seen. Any other joins the list of `others`.
 */
export class SavedScript {
  #store;
  #key;
  #version;
  #route;
  #othersKey;
  #text;

  /**
   * @param {Store} store
   * @param {object} place
   * @param {string} place.key
   * @param {string} place.version a checksum of the lesson
   * @param {string} [place.route] tells apart the pages of a router that keeps them in the fragment
   * @param {string} [place.element] the key of the element, if it has several scripts
   */
  constructor(store, { key, version, route = "", element = key }) {
    this.#store = store;
    this.#key = key;
    this.#version = version;
    this.#route = route;
    this.#othersKey = othersKey(element);
    this.#text = this.#read();
  }

  /** The script that this tab has loaded or saved last, or null. */
  get text() {
    return this.#text;
  }

  /** The reader's script for an earlier version, unless this one has its own. */
  get earlier() {
    const isSamePage = this.#stamp().route === this.#route;
    return isSamePage && this.#read() === null ? this.#store.read(this.#key) : null;
  }

  /** The scripts from other tabs and from merged files. */
  get others() {
    return parseOthers(this.#store.read(this.#othersKey));
  }

  /**
   * Returns the script that the playground page keeps for one of its modes.
   * @param {string} mode
   */
  forMode(mode) {
    const element = this.#key;
    return new SavedScript(this.#store, { key: modeKey(element, mode), version: "1", element });
  }

  /** @param {string | null} script null removes it */
  save(script) {
    const key = this.#key;
    const version = this.#version;
    const stamped = this.#stamp().version;
    const stored = this.#read();
    const others = [...this.others, ...stored === null ? [] : [stored]]
      .filter((other) => other !== this.#text && other !== script);

    const entries = new Map([[this.#othersKey, formatOthers(others)]]);
    if (stamped === version || script !== null) {
      if (stamped !== version) entries.set(versionKey(key, stamped), this.#store.read(key));
      entries.set(key, script);
      entries.set(stampKey(key), script === null ? null : `${version} ${this.#route}`);
    }
    entries.set(versionKey(key, version), null);
    this.#store.keepAll(entries);
    this.#text = script;
  }

  /** @param {string} script which joins the others */
  addOther(script) {
    this.#store.update(this.#othersKey, (text) => formatOthers([...parseOthers(text), script]));
  }

  /** @param {string} script one of the others */
  removeOther(script) {
    this.#store.update(this.#othersKey,
      (text) => formatOthers(parseOthers(text).filter((other) => other !== script)));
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
