// The card with the reader's program: the editor, its tools, and the programs that are set aside.

import { Disclosure, button, notSavedView } from "../base/controls.js";
import { h } from "../base/dom.js";
import { copyBox } from "../base/export.js";
import { OtherScripts, offerView } from "../widget/other-scripts.js";
import { shareLink, withoutShare } from "../base/share-link.js";
import { ICONS } from "./icons.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Draft } from "./draft.js" */

/**
 * @typedef {object} Hooks
 * @property {(text: string) => void} onReplace
 * @property {() => void} onCloseLink
 * @property {() => void} update
 */

export class ProgramPanel {
  #t;
  #level;
  #draft;
  #hooks;
  /** @type {"language" | "share" | ""} what is open above the editor */
  #opened = "";
  #heldFold;
  #others;

  /**
   * @param {Translate} t
   * @param {Pick<import("./types.js").Level, "program" | "languageRule">} level
   * @param {Draft} draft
   * @param {Hooks} hooks
   */
  constructor(t, level, draft, hooks) {
    this.#t = t;
    this.#level = level;
    this.#draft = draft;
    this.#hooks = hooks;
    this.#heldFold = new Disclosure(hooks.update);
    this.#others = new OtherScripts(t, hooks.update);
  }

  /**
   * @param {Child} editor
   * @param {{ isUnsaved: boolean, isLinkBroken: boolean }} problems
   */
  view(editor, { isUnsaved, isLinkBroken }) {
    const t = this.#t;
    const draft = this.#draft;
    return h("div", { class: "card script" },
      h("div", { class: "program-head" },
        h("h2", null, h("label", { for: "script" }, t("workshop.program"))),
        this.#opener("language", t("workshop.like-python"), { class: "tool definition" }),
        button(t("workshop.reset"), () => this.#hooks.onReplace(this.#level.program),
          { class: "tool", disabled: draft.isStart }),
        this.#opener("share", ICONS.share,
          { "aria-label": t("play.share"), "title": t("play.share") })),
      this.#opened === "language" && h("p", { class: "aside" }, this.#level.languageRule),
      this.#opened === "share" && h("div", { class: "aside" }, this.#shareBoxes()),
      isLinkBroken && h("p", { class: "alert", role: "alert" }, t("play.broken-link")),
      draft.isLinked && h("p", { class: "aside row" }, t("workshop.linked"),
        button(t("workshop.close-link"), this.#hooks.onCloseLink)),
      editor,
      isUnsaved && notSavedView(t, { inCourse: true }),
      this.#heldView(),
      this.#othersView());
  }

  /** @type {(name: "language" | "share", label: Child, props: object) => Child} */
  #opener(name, label, props) {
    const toggle = () => {
      this.#opened = this.#opened === name ? "" : name;
      this.#hooks.update();
    };
    return button(label, toggle,
      { "class": "tool", "aria-expanded": this.#opened === name, ...props });
  }

  #shareBoxes() {
    const t = this.#t;
    const frame = `<iframe src="${withoutShare(location.href)}" title="kaen-log workshop"`
      + ' width="100%" height="800"></iframe>';
    return [copyBox(t, t("workshop.link"), shareLink(location.href, this.#draft.text), 2),
      location.protocol !== "file:" && copyBox(t, t("workshop.frame"), frame, 2)];
  }

  #heldView() {
    const t = this.#t;
    const { held } = this.#draft;
    const title = t("workshop.held");
    return held !== null && this.#heldFold.render(title,
      () => offerView(t, { title, script: held, open: this.#hooks.onReplace }),
      { class: "other-scripts" });
  }

  #othersView() {
    const { others } = this.#draft;
    return this.#others.view(this.#t("workshop.others", { count: others.length }), others,
      { open: this.#hooks.onReplace, remove: (program) => this.#draft.forget(program) });
  }
}
