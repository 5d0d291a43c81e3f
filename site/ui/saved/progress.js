// What a reader has done in one copy of the course: answers, predictions, solved lessons, and the
// sections that a run reproduced. Two copies on one origin share none of it.

import { pagePath } from "./address.js";
import { elementKey, elementsPrefix, preferenceKey, progressKey } from "./keys.js";
import { parseProgress } from "./records.js";
import { browserStore } from "./storage.js";

/** @import { Prediction, ProgressRecord } from "./records.js" */

export class Progress {
  #root;
  #build;
  #store;
  /** @type {(() => void)[]} */
  #changeListeners = [];
  /** @type {(() => void)[]} */
  #clearListeners = [];
  /** @type {Set<string>} the questions that were answered since the last save that worked */
  #unsavedAnswers = new Set();

  /**
   * @param {string} root the site's path on its origin
   * @param {string} build
   */
  constructor(root, build, store = browserStore) {
    this.#root = root;
    this.#build = build;
    this.#store = store;
  }

  /** Whether all of it will outlive this page. */
  get isStored() {
    return this.#store.isAvailable && !this.#store.hasUnsaved(this.#key);
  }

  /** The pages whose exercise or incident was solved, oldest first. */
  get solved() {
    return this.#record.solved;
  }

  /**
   * Reports whether the answer to a question could not be saved.
   * @param {string} id
   */
  isUnsaved(id) {
    return this.#unsavedAnswers.has(id);
  }

  /**
   * Reports whether a run with this build reproduced a section.
   * @param {string} name "demo#section"
   */
  hasProved(name) {
    const { build, proved } = this.#record;
    return build === this.#build && proved.includes(name);
  }

  /**
   * @param {string} name
   * @param {boolean} isSame false if the run differed from the golden text
   */
  prove(name, isSame) {
    if (this.hasProved(name) === isSame) return;
    this.#update(({ build, proved }) => {
      const others = build === this.#build ? proved.filter((each) => each !== name) : [];
      return { build: this.#build, proved: isSame ? [...others, name] : others };
    });
  }

  /** @param {string} page */
  keepSolved(page) {
    if (this.solved.includes(page)) return;
    this.#update(({ solved }) => ({ solved: [...new Set([...solved, page])] }));
  }

  /** @param {string} id */
  answer(id) {
    return this.#record.answers[id] ?? null;
  }

  /** @type {(id: string, choice: number) => void} */
  keepAnswer(id, choice) {
    this.#unsavedAnswers.add(id);
    this.#update(({ answers }) => ({ answers: { ...answers, [id]: choice } }));
  }

  /** @param {string} id */
  guess(id) {
    return this.#record.guesses[id] ?? null;
  }

  /** @type {(id: string, guess: Prediction) => void} */
  keepGuess(id, guess) {
    this.#unsavedAnswers.add(id);
    this.#update(({ guesses }) => ({ guesses: { ...guesses, [id]: guess } }));
  }

  /** @param {() => void} listener called after each change, in this tab or in another */
  onChange(listener) {
    this.#changeListeners.push(listener);
  }

  /** @param {() => void} listener called when all of it was cleared */
  onClear(listener) {
    this.#clearListeners.push(listener);
  }

  /**
   * Also removes the learner's name, and the work in the elements of its pages and of its
   * embed.html, but not that of a copy in a subfolder.
   */
  clear() {
    const prefix = elementsPrefix(this.#root);
    const ofPages = this.#store.keys(prefix).filter((key) => !key.includes("/", prefix.length));
    const ofFrames = this.#store.keys(elementKey(pagePath(`${this.#root}embed.html`), ""));
    for (const key of [...ofPages, ...ofFrames]) this.#store.write(key, null);
    this.#store.write(preferenceKey("learner", this.#root), null);
    this.#store.write(this.#key, null);
    this.hear({ key: this.#key, newValue: null });
  }

  /**
   * Takes in what another tab did to the storage: what was cleared there is cleared here.
   * @param {Pick<StorageEvent, "key" | "newValue">} event its key is null where all was removed
   */
  hear({ key, newValue }) {
    if (key !== null && key !== this.#key) return;
    if (!newValue) {
      this.#unsavedAnswers.clear();
      for (const listener of this.#clearListeners) listener();
    }
    for (const listener of this.#changeListeners) listener();
  }

  get #key() {
    return progressKey(this.#root);
  }

  get #record() {
    return parseProgress(this.#store.read(this.#key));
  }

  /** @param {(stored: ProgressRecord) => Partial<ProgressRecord>} change */
  #update(change) {
    const isStored = this.#store.update(this.#key, (text) => {
      const stored = parseProgress(text);
      return JSON.stringify({ ...stored, ...change(stored) });
    });
    if (isStored) this.#unsavedAnswers.clear();
    for (const listener of this.#changeListeners) listener();
  }
}
