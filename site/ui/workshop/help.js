// Two hints, and then the solution. The page has their text, and lends it through slots.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { Hints, helpNote, revealHelp } from "../widget/hints.js";
import { translator } from "../base/i18n.js";

/** @import { Context } from "../widget/hints.js" */
/** @import { ElementWork } from "../saved/element-work.js" */

export class Help {
  #context;
  #t;
  #work;
  #hints;
  #hintsLeft;
  #isSolutionShown = false;

  /**
   * @param {Context} context
   * @param {ElementWork} work
   */
  constructor(context, work) {
    const slots = [...context.host.querySelectorAll("[slot^='hint-']")]
      .map(({ slot }) => h("slot", { name: slot }));
    this.#context = context;
    this.#t = translator(context.lang);
    this.#work = work;
    this.#hintsLeft = slots.length;
    this.#hints = new Hints(context, slots, work, { onOpen: () => this.#hintsLeft-- });
  }

  /** The help that the reader has had, on any visit. */
  get report() {
    return this.#hints.report;
  }

  buttonView() {
    if (this.#hintsLeft > 0) return this.#hints.buttonView();
    return button(this.#t("play.show-solution"), () => this.#showSolution(),
      { disabled: this.#isSolutionShown, isSingle: true });
  }

  /** @param {() => void} useSolution */
  view(useSolution) {
    const t = this.#t;
    return h("div", { class: "help" }, this.#hints.view(),
      this.#isSolutionShown && helpNote(t("play.solution"), h("slot", { name: "solution" }),
        button(t("workshop.use-solution"), useSolution)));
  }

  #showSolution() {
    this.#isSolutionShown = true;
    this.#work.addHelp({ hintsOpened: 0, solutionShown: true });
    revealHelp(this.#context, ".words");
  }
}
