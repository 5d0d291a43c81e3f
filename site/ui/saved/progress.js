// What a reader has done, kept in this browser alone: sections that a run reproduced, answers,
// guesses, exercises. Where nothing can be stored it is kept until the page is left.

/**
 * A guess, and what the engine said to it.
 * @typedef {object} Guess
 * @property {string} guess
 * @property {string} value
 */

/**
 * @typedef {object} Record
 * @property {string} build the build whose engine reproduced the sections in `proved`
 * @property {string[]} proved "demo#section", each the same as the golden text, byte for byte
 * @property {string[]} solved the pages whose exercise or incident was solved, oldest first
 * @property {{ [id: string]: Guess }} guesses
 * @property {{ [id: string]: number }} answers the one that was checked last, from 0
 */

/** What is kept, for all pages of one site: two sites of one origin do not share it. */
export class Progress {
  /**
   * @param {string} root the site's path on its origin
   * @param {string} build
   * @param {() => Storage} storage may throw, as may everything that it gives
   */
  constructor(root, build, storage = () => localStorage) {
    /** @private */
    this.key = `kaen-log ${root}`;
    /** @private */
    this.build = build;
    /** @private */
    this.storage = storage;
    /** @private @type {Record} */
    this.record = this.none();
    /** @private @type {Set<() => void>} */
    this.listeners = new Set();
    /** Whether all that is known here is stored: then what is stored is all there is. */
    this.isStored = true;
    /** Called after each attempt to store. */
    this.onStore = () => {};
    this.read();
  }

  /**
   * Reports whether a run in this browser, with this build, reproduced a section.
   * @param {string} name "demo#section"
   */
  hasProved(name) {
    return this.record.proved.includes(name);
  }

  /**
   * @param {string} name
   * @param {boolean} isSame false if the run differed from the golden text
   */
  prove(name, isSame) {
    if (this.hasProved(name) === isSame) return;
    this.change((record) => {
      record.proved = record.proved.filter((each) => each !== name);
      if (isSame) record.proved.push(name);
    });
  }

  /** The pages whose exercise or incident was solved, oldest first. */
  get solved() {
    return this.record.solved;
  }

  /** @param {string} page */
  keepSolved(page) {
    if (this.solved.includes(page)) return;
    this.change(({ solved }) => {
      if (!solved.includes(page)) solved.push(page); // another window may have been first
    });
  }

  /** @param {string} id */
  answer(id) {
    return this.record.answers[id] ?? null;
  }

  /**
   * @param {string} id
   * @param {number} choice
   */
  keepAnswer(id, choice) {
    this.change(({ answers }) => {
      answers[id] = choice;
    });
  }

  /** @param {string} id */
  guess(id) {
    return this.record.guesses[id] ?? null;
  }

  /**
   * @param {string} id
   * @param {Guess} guess
   */
  keepGuess(id, guess) {
    this.change(({ guesses }) => {
      guesses[id] = guess;
    });
  }

  /**
   * Calls back when all of it was cleared.
   * @param {() => void} listener
   */
  onClear(listener) {
    this.listeners.add(listener);
  }

  removeListeners() {
    this.listeners.clear();
  }

  clear() {
    try {
      this.storage().removeItem(this.key);
    } catch { /* then nothing is stored there */ }
    this.forget();
  }

  /**
   * Takes in what another window did to the storage: what was cleared there is cleared here.
   * @param {Pick<StorageEvent, "key" | "newValue">} event its key is null where all was removed
   */
  hear({ key, newValue }) {
    if (!newValue && (key ?? this.key) === this.key) this.forget();
  }

  /** Takes in what other windows have stored meanwhile, unless that would lose something. */
  refresh() {
    if (this.isStored) this.read();
  }

  /** @private */
  forget() {
    this.record = this.none();
    for (const listener of this.listeners) listener();
  }

  /** @private @returns {Record} */
  none() {
    return { build: this.build, proved: [], solved: [], guesses: {}, answers: {} };
  }

  /**
   * Changes what is kept, and what another window of the site has kept meanwhile with it.
   * @private
   * @param {(record: Record) => void} edit
   */
  change(edit) {
    this.refresh();
    edit(this.record);
    try {
      this.storage().setItem(this.key, JSON.stringify(this.record));
      this.isStored = true;
    } catch {
      this.isStored = false; // forbidden or full: it is kept until the page is left
    }
    this.onStore();
  }

  /**
   * Takes what is stored, as far as it has the shape that it must have: anything may stand there,
   * and nothing where another window has cleared it.
   * @private
   */
  read() {
    /** @type {unknown} */
    let stored;
    try {
      stored = JSON.parse(this.storage().getItem(this.key) ?? "null");
    } catch {
      this.isStored = false;
      return;
    }
    const record = this.none();
    const { build, proved, solved, guesses, answers } = fieldsOf(stored);
    for (const [id, choice] of Object.entries(fieldsOf(answers))) {
      if (typeof choice === "number") record.answers[id] = choice;
    }
    for (const [id, kept] of Object.entries(fieldsOf(guesses))) {
      const { guess, value } = fieldsOf(kept);
      if (typeof guess === "string" && typeof value === "string") {
        record.guesses[id] = { guess, value };
      }
    }
    if (build === this.build) record.proved = namesIn(proved);
    record.solved = namesIn(solved);
    this.record = record;
  }
}

/**
 * @param {unknown} value
 * @returns {{ [name: string]: unknown }}
 */
function fieldsOf(value) {
  return typeof value === "object" && value !== null ? { ...value } : {};
}

/**
 * @param {unknown} value
 * @returns {string[]}
 */
function namesIn(value) {
  return Array.isArray(value) ? value.filter((name) => typeof name === "string") : [];
}
