// Local storage, which other tabs change too, and which may be forbidden or full.

/** @typedef {(text: string | null) => string | null} Edit null stands for a missing entry */

export class Store {
  #storage;
  /**
   * The edits that the browser has refused. They last until the page is left, and apply on top of
   * whatever another tab stores meanwhile.
   * @type {Map<string, Edit[]>}
   */
  #unsaved = new Map();

  /** @param {() => Storage} storage may throw, as may its methods */
  constructor(storage) {
    this.#storage = storage;
  }

  /** Whether the browser lets the page read its storage. */
  get isAvailable() {
    try {
      this.#storage().getItem("");
      return true;
    } catch {
      return false;
    }
  }

  /** @param {string} key */
  read(key) {
    const edits = this.#unsaved.get(key) ?? [];
    return edits.reduce((text, edit) => edit(text), this.#get(key));
  }

  /**
   * Returns the keys that begin with a prefix, sorted.
   * @param {string} prefix
   */
  keys(prefix) {
    const stored = this.isAvailable ? Object.keys(this.#storage()) : [];
    return [...new Set([...stored, ...this.#unsaved.keys()])]
      .filter((key) => key.startsWith(prefix) && this.read(key) !== null).sort();
  }

  /**
   * Edits an entry as it is now, and reports whether the result was stored.
   * @param {string} key
   * @param {Edit} edit
   */
  update(key, edit) {
    const isStored = this.#put(key, edit(this.read(key)));
    if (isStored) this.#unsaved.delete(key);
    else this.#unsaved.set(key, [...this.#unsaved.get(key) ?? [], edit]);
    return isStored;
  }

  /**
   * Replaces or removes an entry, and reports whether that was stored.
   * @param {string} key
   * @param {string | null} text
   */
  write(key, text) {
    this.#unsaved.delete(key);
    return this.update(key, () => text);
  }

  /**
   * Stores all of some entries, or else none. Reports which it was.
   * @param {Map<string, string | null>} entries
   */
  writeAll(entries) {
    /** @type {[string, string | null][]} the latest first, so that each fits again */
    const replaced = [];
    for (const [key, text] of entries) {
      replaced.unshift([key, this.#get(key)]);
      const isStored = this.#put(key, text);
      if (!isStored) {
        for (const entry of replaced) this.#put(...entry);
        return false;
      }
    }
    for (const key of entries.keys()) this.#unsaved.delete(key);
    return true;
  }

  /**
   * Like writeAll, but entries that cannot be stored last until the page is left. What another tab
   * stores meanwhile shows through, so that the next save knows of it.
   * @param {Map<string, string | null>} entries
   */
  keepAll(entries) {
    const isStored = this.writeAll(entries);
    if (isStored) return;
    for (const [key, text] of entries) {
      const replaced = this.#get(key);
      if (text === replaced) this.#unsaved.delete(key);
      else this.#unsaved.set(key, [(stored) => stored === replaced ? text : stored]);
    }
  }

  /**
   * Reports whether a reload would lose a change to an entry, or to those below it: "KEY …".
   * @param {string} key
   */
  hasUnsaved(key) {
    return [...this.#unsaved.keys()].some((each) => `${each} `.startsWith(`${key} `));
  }

  /** @param {string} key */
  #get(key) {
    try {
      return this.#storage().getItem(key);
    } catch {
      return null;
    }
  }

  /** @type {(key: string, text: string | null) => boolean} */
  #put(key, text) {
    if (text === this.#get(key)) return true;
    try {
      if (text === null) this.#storage().removeItem(key);
      else this.#storage().setItem(key, text);
      return true;
    } catch {
      return false;
    }
  }
}

export const browserStore = new Store(() => localStorage);
