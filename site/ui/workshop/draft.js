// The program in the editor: the reader's own, which is saved, or one from a link, which is not.
// Whatever takes the place of the reader's own leaves that among their other programs.

/** @import { ElementWork } from "../saved/element-work.js" */
/** @import { Level } from "./types.js" */

export class Draft {
  #level;
  #work;
  /** @type {string | null} */
  #linked = null;

  /**
   * @param {Pick<Level, "program">} level
   * @param {ElementWork} work
   */
  constructor(level, work) {
    this.#level = level;
    this.#work = work;
  }

  get text() {
    return this.#linked ?? this.#own;
  }

  get isLinked() {
    return this.#linked !== null;
  }

  get isStart() {
    return this.text === this.#level.program;
  }

  /** The last program that held, unless that is the one in the editor. */
  get held() {
    const { held } = this.#work;
    return held === this.text ? null : held;
  }

  /** The programs that were replaced, and those of another tab or a merged file. */
  get others() {
    return this.#work.script.others.filter((other) => other !== this.#own && other !== this.held);
  }

  /** @param {string} text the reader's edit of the present text */
  type(text) {
    if (this.isLinked) this.replace(text);
    else this.#work.script.save(this.#stored(text));
  }

  /** @param {string} text becomes the reader's own */
  replace(text) {
    this.#linked = null;
    this.#work.script.replace(this.#stored(text));
  }

  /** @param {string | null} text of a link; null returns to the reader's own */
  showLinked(text) {
    const normalized = text?.replace(/\r\n?/g, "\n") ?? null; // as a text area has it
    this.#linked = normalized === this.#own ? null : normalized;
  }

  /** @param {string} other */
  forget(other) {
    this.#work.script.removeOther(other);
  }

  get #own() {
    return this.#work.script.text ?? this.#level.program;
  }

  /** @param {string} text */
  #stored(text) {
    return text === this.#level.program ? null : text;
  }
}
