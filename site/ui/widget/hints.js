// The hints of an exercise or an incident, which open one at a time.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { translator } from "../base/i18n.js";
import { asWritten } from "../source/writing.js";

/** @import { Child } from "../base/dom.js" */
/** @import { ElementWork } from "../saved/element-work.js" */
/** @import { Markup } from "../source/lesson.js" */
/** @import { Lang } from "../types.js" */

/** @typedef {{ host: HTMLElement, lang: Lang, course: object | null, update(): void }} Context */

/** @type {(title: string, ...content: Child[]) => Child} */
export const helpNote = (title, ...content) =>
  h("div", { class: "words" }, h("b", null, title), content);

/**
 * What has opened may be below the edge of a slide's box, or in a lesson of the window.
 * @param {Context} context
 * @param {string} opened a selector, within the help
 */
export function revealHelp({ host, update }, opened) {
  update();
  const selector = `:is(.slide, .lesson, .exercise, .incident, .level) .help > ${opened}`;
  queueMicrotask(() =>
    host.shadowRoot?.querySelector(selector)?.scrollIntoView({ block: "nearest" }));
}

export class Hints {
  #context;
  #t;
  #hints;
  #work;
  #shown;
  #onOpen;

  /**
   * @param {Context} context
   * @param {Markup[]} hints
   * @param {ElementWork} work
   * @param {{ shown?: number, onOpen?: (shown: number) => void }} [options]
   */
  constructor(context, hints, work, { shown = 0, onOpen = () => {} } = {}) {
    this.#context = context;
    this.#t = translator(context.lang);
    this.#hints = hints;
    this.#work = work;
    this.#shown = Math.min(shown, hints.length);
    this.#onOpen = onOpen;
  }

  /** The help that the reader has had, on any visit. */
  get report() {
    const hints = this.#hints.length;
    const { hintsOpened, solutionShown } = this.#work.help;
    return { hints, hintsOpened: Math.min(hints, hintsOpened), solutionShown };
  }

  closeAll() {
    this.#shown = 0;
  }

  /** @param {Child} [icon] */
  buttonView(icon = []) {
    const count = this.#hints.length;
    const label = this.#t("play.hint", { number: Math.min(this.#shown + 1, count), count });
    return count > 0
      && button([icon, label], () => this.#openNext(), { disabled: this.#shown === count });
  }

  view() {
    const opened = asWritten(this.#context, "hint", this.#hints.slice(0, this.#shown));
    return h("div", { "aria-live": "polite" },
      opened.map((hint, i) => helpNote(this.#t("play.hint-number", { number: i + 1 }), hint)));
  }

  #openNext() {
    this.#shown++;
    this.#work.addHelp({ hintsOpened: this.#shown, solutionShown: false });
    this.#onOpen(this.#shown);
    revealHelp(this.#context, "[aria-live] > :last-child");
  }
}
