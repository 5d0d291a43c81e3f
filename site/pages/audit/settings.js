// "What we read": the values of each producer, topic and consumer, and the warnings about them.

import { CODE, Disclosure, button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { copyBox } from "../../ui/base/export.js";
import { withoutShare } from "../../ui/base/share-link.js";
import { Fields } from "./fields.js";
import { fragmentOf } from "./link.js";
import { warningsView } from "./warnings.js";

/** @import { Part, Report, Setting } from "./answer.js" */
/** @import { PasteView } from "./paste.js" */
/** @import { Audit } from "./state.js" */

/** Further warnings about lines are folded with the general ones. */
const MAX_WARNINGS = 20;

export class SettingsView {
  /**
   * @param {Audit} audit
   * @param {PasteView} paste
   */
  constructor(audit, paste) {
    this.audit = audit;
    this.paste = paste;
    this.fields = new Fields(audit);
    this.more = new Disclosure(audit.page.onChange);
    this.notes = new Disclosure(audit.page.onChange);
    this.link = new Disclosure(audit.page.onChange);
    /** the values are shown as fields */
    this.isChanging = false;
  }

  view() {
    const { isChanging, audit: { t, report, linked, page } } = this;
    if (!report) return null;
    const { parts, warnings, choices } = report;
    if (parts.length + warnings.length + Object.keys(choices).length === 0) return null;
    const otherCount = parts.flatMap((part) => this.rowsOf(part, false)).length;
    const shown = warnings.filter(({ lines }) => lines.length > 0).slice(0, MAX_WARNINGS);
    const folded = warnings.filter((warning) => !shown.includes(warning));
    const toggle = () => {
      this.isChanging = !isChanging;
      page.onChange();
    };
    return h("section", { class: "card values", tabindex: -1, "aria-labelledby": "values" },
      h("div", { class: "card-top" }, h("h2", { id: "values" }, t("audit.read")),
        parts.length > 0
          && button(t(isChanging ? "audit.done" : "audit.change"), toggle, { class: "tool" })),
      isChanging && h("small", null, t("audit.change-help")),
      this.fields.otherError(),
      this.choicesView(choices),
      this.partsView(parts, true),
      shown.length > 0 && warningsView(this.paste, shown),
      otherCount > 0 && this.more.render(t("audit.more", { count: otherCount }),
        () => this.partsView(parts, false)),
      folded.length > 0 && this.notes.render(t("audit.notes", { count: folded.length }),
        () => warningsView(this.paste, folded)),
      linked && this.link.render(t("audit.share"),
        () => copyBox(t, t("audit.link"), withoutShare(location.href) + fragmentOf(linked), 3)));
  }

  /** @param {Report["choices"]} choices */
  choicesView(choices) {
    const { t } = this.audit;
    const rows = Object.entries(choices).map(([name, { options, chosen }]) =>
      this.fields.view(name, t(`audit.name.${name}`), { name, options, value: chosen.join(", ") }));
    return rows.length > 0 && h("ul", { class: "choices" }, rows);
  }

  /**
   * @param {Part[]} parts
   * @param {boolean} isMain whether to show their main settings, or the others
   */
  partsView(parts, isMain) {
    const { t } = this.audit;
    return h("div", null, parts.map((part, index) => {
      const { side, name, line, absent } = part;
      const rows = this.rowsOf(part, isMain);
      const hasSiblings = parts[index - 1]?.side === side || parts[index + 1]?.side === side;
      return (isMain || rows.length > 0) && h("div", { class: "side" },
        h("div", { class: "side-name" }, h("h3", null, t(`audit.side.${side}`)),
          h("small", { translate: "no" }, name), hasSiblings && this.paste.chip(line)),
        h("div", null, isMain && absent && h("p", { class: "absent" }, absent),
          h("ul", null, rows.map((setting) =>
            this.isChanging ? this.fieldView(setting, index) : this.valueView(setting)))));
    }));
  }

  /**
   * A side that was not pasted shows only the values that the reader has set, or is about to set.
   * @param {Part} part
   * @param {boolean} isMain
   */
  rowsOf({ absent, settings }, isMain) {
    const rows = settings.filter((setting) => setting.isMain === isMain);
    return absent && !this.isChanging ? rows.filter(({ source }) => source === "flag") : rows;
  }

  /** @param {Setting} setting */
  valueView({ name, label, display, source, line }) {
    const tag = this.audit.t(`audit.source.${source}`);
    const isWritten = source === "file" || source === "flag" || source === "unknown";
    return h("li", { key: name, class: "value" },
      h("span", null, label, ": ", isWritten ? h("b", null, display) : display),
      tag && h("small", null, tag),
      source !== "default" && this.paste.chip(line));
  }

  /**
   * @param {Setting} setting
   * @param {number} partIndex
   */
  fieldView({ name, label, value, source, options }, partIndex) {
    return this.fields.view(`${partIndex}-${name}`,
      [label, " ", label !== name && h("small", CODE, name)],
      { name, options, value: source === "unknown" ? "" : value });
  }
}
