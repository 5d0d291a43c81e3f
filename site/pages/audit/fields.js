// The fields with which the reader overrides a value, or chooses a topic or a profile.

import { h } from "../../ui/base/dom.js";

/** @import { Child } from "../../ui/base/dom.js" */
/** @import { Change, Setting } from "./answer.js" */
/** @import { Audit, Step } from "./state.js" */

/** @typedef {Pick<Setting, "name" | "value" | "options">} Field */

/** @param {Element} element */
const reveal = (element) =>
  requestAnimationFrame(() => element.scrollIntoView({ block: "nearest" }));

/** @param {string} message */
const errorView = (message) =>
  h("p", { key: message, class: "caution", role: "alert", mount: reveal }, message);

export class Fields {
  /** @param {Audit} audit */
  constructor(audit) {
    this.audit = audit;
    /** @type {Map<string, string>} by id: numbers that are being typed while the search redraws */
    this.drafts = new Map();
    /** @type {{ id: string, change: Change } | null} the field that was changed last */
    this.last = null;
  }

  /**
   * @param {string} id
   * @param {Child} label
   * @param {Field} field
   */
  view(id, label, field) {
    const { last, audit: { invalid } } = this;
    return h("li", { key: id, class: "value-field" },
      h("label", { for: id }, label),
      this.control(id, field),
      last?.id === id && invalid?.change === last.change && errorView(invalid.message));
  }

  /** Explains a refused change that has no field to show it. */
  otherError() {
    const { invalid } = this.audit;
    return invalid && invalid.change !== this.last?.change && errorView(invalid.message);
  }

  /**
   * @private
   * @param {string} id
   * @param {Field} field
   */
  control(id, { name, value: reported, options }) {
    const { audit, drafts } = this;
    const pending = audit.isStale ? audit.changes[name] : undefined;
    const value = drafts.get(id) ?? pending ?? reported;
    const onchange = (/** @type {any} */ { target }) => {
      const entered = target.value.trim();
      /** @type {Step} */
      const change = { kind: "field", request: { [name]: entered }, summary: `${name}=${entered}` };
      drafts.delete(id);
      this.last = { id, change };
      void audit.change(change);
    };
    if (options.length === 0) {
      return h("input", { id, value, inputmode: "numeric", autocomplete: "off", placeholder: "?",
        onchange,
        oninput: (/** @type {any} */ { target }) => void drafts.set(id, target.value),
        onblur: () => void drafts.delete(id) });
    }
    return h("select", { id, value, autocomplete: "off", translate: "no", onchange },
      !options.includes(value)
        && h("option", { value, disabled: true }, value || audit.t("audit.choose")),
      options.map((option) => h("option", { value: option }, option)));
  }
}
