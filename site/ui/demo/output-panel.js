// The Output tab of a demo: its sections or its exact text, in the page's language or in Thai.

import { CODE, Disclosure, button, scroller, toggle } from "../base/controls.js";
import { differenceView } from "../base/difference.js";
import { h } from "../base/dom.js";
import { anchorView, hexDump, sectionsView } from "./output.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Lang, Translate } from "../types.js" */
/** @import { Output } from "./verdict.js" */

export class OutputPanel {
  /**
   * @param {Translate} t
   * @param {Lang} pageLang
   * @param {() => void} update
   */
  constructor(t, pageLang, update) {
    this.t = t;
    this.pageLang = pageLang;
    this.update = update;
    /** of the output that is shown */
    this.lang = pageLang;
    this.isExact = false;
    this.hexPanel = new Disclosure(update);
  }

  /** @param {Lang} lang */
  showLanguage(lang) {
    this.lang = lang;
    this.update();
  }

  /**
   * @param {Output} output
   * @param {object} parts
   * @param {number} parts.runs how many there have been; each confirms the lines afresh
   * @param {(id: string, title: string) => Child} parts.sectionTool stands beside a section's title
   * @param {Child} parts.note above the output
   * @param {Child} parts.extra under the output
   */
  view(output, { runs, sectionTool, note, extra }) {
    const { t, lang, pageLang } = this;
    const text = this.isExact
      ? scroller(t("demo.exact"), h("pre", null, new TextDecoder().decode(output.bytes)))
      : sectionsView(t, output.sections, pageLang, sectionTool);
    const hex = () => scroller(t("demo.bytes"), h("pre", CODE, hexDump(output.bytes)));
    return [
      h("div", { "class": "demo-scroll", "role": "group", "tabindex": 0,
        "aria-label": t("demo.output") },
      this.isExact && output.sections.map(anchorView),
      output.difference && differenceView(t, output.difference), note,
      h("div", { part: "output", class: "output", lang, translate: "no", key: runs }, text),
      h("div", { class: "extras" }, this.hexPanel.render(t("demo.bytes"), hex, { part: "bytes" }),
        extra)),
      this.choicesView(),
    ];
  }

  /** @private Chooses the output's language, and whether it is shown as exact text. */
  choicesView() {
    const { t, pageLang } = this;
    const setExact = (/** @type {boolean} */ isExact) => {
      this.isExact = isExact;
      this.update();
    };
    const languageView = (/** @type {Lang} */ lang) => button(t(`demo.tab.${lang}`),
      () => this.showLanguage(lang), { "aria-pressed": lang === this.lang });
    return h("div", { class: "output-choices" },
      pageLang !== "th" && h("div", { "role": "group", "aria-label": t("demo.language") },
        languageView(pageLang), languageView("th")),
      toggle(t("demo.exact"), this.isExact, setExact));
  }
}
