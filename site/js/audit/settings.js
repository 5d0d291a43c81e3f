// "What we read": each value with its source and its warnings, as a field that overrides it.

import { CODE, Disclosure, button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { copyBox } from "../../ui/export.js";
import { withoutShare } from "../../ui/playground/persistence.js";
import { CLIENTS, fragmentOf } from "./link.js";
import { goToLine } from "./paste.js";
import { lineLink, warningView } from "./warnings.js";

/** @import { Report, Setting } from "./answer.js" */
/** @import { Audit } from "./state.js" */

const MAX_LISTED = 100;

/** @param {Element} element */
const reveal = (element) =>
  requestAnimationFrame(() => element.scrollIntoView({ block: "nearest" }));

/**
 * Lets a long name break at its dots.
 * @param {string} name
 */
export const breakable = (name) => name.split(/(?=\.)/).map((part) => [h("wbr"), part]);

/**
 * Returns the client, the topic and the profile as settings.
 * @param {Audit} audit
 * @param {Report} report
 * @returns {Setting[]}
 */
function choicesOf({ changes }, { client, choices }) {
  return Object.entries({ client: { options: CLIENTS, chosen: [client] }, ...choices })
    .map(([name, { options, chosen }]) => ({ name, options, value: chosen.join(), line: 0,
      source: chosen.includes(changes[name] ?? "") ? "flag" : chosen[0] ? "assumed" : "unknown",
      isMain: true }));
}

export class SettingsView {
  /**
   * @param {Audit} audit
   * @param {ShadowRoot} root
   */
  constructor(audit, root) {
    this.audit = audit;
    this.root = root;
    this.more = new Disclosure(audit.page.onChange);
    this.ignored = new Disclosure(audit.page.onChange);
    this.link = new Disclosure(audit.page.onChange);
    /** @type {Record<string, string>} numbers that are being typed, while the search redraws */
    this.drafts = {};
  }

  view() {
    const { audit, audit: { t, report, text } } = this;
    if (!report || !report.isRecognised && text.trim() === "") return null;
    const { warnings, ignored } = report;
    const all = [...choicesOf(audit, report), ...report.settings];
    const shown = all.filter(({ name, isMain }) =>
      isMain || warnings.some(({ setting }) => setting === name));
    const folded = all.filter((setting) => !shown.includes(setting));
    return h("section", { class: "card values", tabindex: -1, "aria-labelledby": "values" },
      h("div", { class: "bar" }, h("h2", { id: "values" }, t("audit.read")),
        h("small", null, t("audit.press"))),
      h("ul", null, shown.map((setting) => this.row(setting))),
      this.more.render(t("audit.more", { count: folded.length }),
        () => h("ul", null, folded.map((setting) => this.row(setting)))),
      ignored.length > 0 && this.ignored.render(t("audit.ignored", { count: ignored.length }),
        () => h("p", { class: "row" },
          ignored.slice(0, MAX_LISTED).map((line) => lineLink(t, this.root, line)),
          ignored.length > MAX_LISTED && "…")),
      report.link.length > 0 && this.link.render(t("audit.share"),
        () => copyBox(t, t("audit.link"), withoutShare(location.href) + fragmentOf(report), 3)));
  }

  /** @param {Setting} setting */
  row(setting) {
    const [{ t, report, invalid }, { name, source, line }] = [this.audit, setting];
    const [label, tag] = [t(`audit.name.${name}`), t(`audit.source.${source}`, { line })];
    return h("li", { key: name, class: "value" },
      h("label", { for: name, ...!label && CODE }, label || breakable(name)), this.field(setting),
      line ? button(h("span", { "data-source": source }, tag), () => goToLine(this.root, line),
        { class: "tool" }) : h("span", { "data-source": source }, tag),
      invalid?.setting === name && h("p", { key: "invalid", class: "caution", role: "alert",
        mount: reveal }, invalid.message),
      report?.warnings.filter((each) => each.setting === name)
        .map((warning) => warningView(t, this.root, warning, line)));
  }

  /** @param {Setting} setting */
  field({ name, value: read, source, options }) {
    const { audit, drafts, audit: { t } } = this;
    const value = drafts[name]
      ?? (audit.isStale && audit.changes[name] || (source === "unknown" ? "" : read));
    const onchange = (/** @type {any} */ { target }) => {
      delete drafts[name];
      void audit.change({ [name]: target.value.trim() });
    };
    const vars = { letters: (t(`audit.value.${value}`) || value || t("audit.choose")).length };
    if (options.length === 0) {
      return h("input", { id: name, value, vars, inputmode: "numeric", autocomplete: "off",
        placeholder: "?", onchange,
        oninput: (/** @type {any} */ { target }) => void (drafts[name] = target.value),
        onblur: () => void delete drafts[name] });
    }
    return h("select", { id: name, value, vars, autocomplete: "off", translate: "no", onchange },
      !options.includes(value)
        && h("option", { value, disabled: true }, value || t("audit.choose")),
      options.map((option) =>
        h("option", { value: option }, t(`audit.value.${option}`) || option)));
  }
}
