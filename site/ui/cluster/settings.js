// Kafka mode's settings panel. The engine lists the settings, and turns a choice into an edit.

import { CODE, button } from "../controls.js";
import { h } from "../dom.js";
import { icon } from "../stage/marks.js";

/** @import { PanelSetting } from "../../runtime/internal.js" */
/** @import { ClusterOptions } from "./cluster.js" */

/** With more scopes than this, the panel shows one at a time. */
const MAX_SCOPES_AT_ONCE = 2;
/** A menu with a longer choice leaves too little room for its label. */
const MAX_SHORT_CHOICE = 12;

export class Settings {
  #parts;

  /** @param {Pick<ClusterOptions, "context" | "session" | "player" | "actions">} parts */
  constructor(parts) {
    this.#parts = parts;
    this.t = parts.player.t;
    /** @private @type {HTMLElement | null} the button, while the panel is open */
    this.opener = null;
    /** @private the last choice, and why it was refused */
    this.last = { id: "", refusal: "" };
    /** @private the scope that the reader has chosen */
    this.scope = "";
  }

  /** @private */
  get controls() {
    const { shown, answer } = this.#parts.session;
    return (shown ?? answer)?.controls;
  }

  /** @returns {PanelSetting[]} the rows that the lesson's controls offer */
  get rows() {
    const all = this.controls?.settings ?? [];
    return all.filter(({ control }) => this.#parts.actions.has(control));
  }

  /** @private The scopes in which the reader can change something. */
  get scopes() {
    return [...new Set(this.rows.filter(({ isLocked }) => !isLocked).map(({ scope }) => scope))];
  }

  /**
   * Returns a control that opens the panel at a scope, or null if the panel lacks that scope.
   * @param {PanelSetting["scope"]} scope
   */
  shortcutTo(scope) {
    if (!this.scopes.includes(scope)) return null;
    const press = () => {
      const root = this.#parts.context.host.shadowRoot;
      const buttons = [...root?.querySelectorAll(".opens-settings") ?? []];
      const visible = buttons.find((each) => each.clientWidth > 0) ?? buttons[0];
      this.scope = scope;
      if (visible instanceof HTMLElement) this.open(visible);
    };
    return { disabled: false, press };
  }

  /** @returns {string} */
  get summary() {
    return this.controls?.summary ?? "";
  }

  /** @param {string} refusal of the last choice */
  refuse(refusal) {
    this.last.refusal = refusal;
    if (!this.opener) this.#parts.player.say(refusal);
    this.redraw(".refusal:not(:empty)", (element) => element.scrollIntoView({ block: "nearest" }));
  }

  button() {
    if (this.scopes.length === 0) return null;
    const onclick = (/** @type {any} */ { currentTarget }) =>
      this.opener ? this.close() : this.open(currentTarget);
    return h("button", { "type": "button", "class": "opens-settings", onclick,
      "aria-expanded": this.opener !== null },
    icon("tools", 18), h("span", null, this.t("cluster.settings.title")));
  }

  panel() {
    const { t, rows, scopes } = this;
    if (!scopes[0] || !this.opener) return null;
    const onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== "Escape") return;
      event.stopPropagation();
      this.close();
    };
    const hasTabs = scopes.length > MAX_SCOPES_AT_ONCE;
    const chosen = scopes.find((scope) => scope === this.scope) ?? scopes[0];
    const group = (/** @type {string} */ scope) => h("fieldset", { key: scope },
      h("legend", null, !hasTabs && [h("b", null, t(`cluster.settings.${scope}`)), " "],
        h("small", null, t(`cluster.settings.${scope}-effect`, { topic: this.controls?.topic }))),
      rows.filter((each) => each.scope === scope).map((each) => this.row(each)));
    return h("div", { "class": "settings-panel", "role": "group", "tabindex": -1, onkeydown,
      "aria-label": t("cluster.settings.title") },
    button(icon("cross", 18), () => this.close(),
      { "class": "tool close", "aria-label": t("cluster.settings.close") }),
    hasTabs && h("p", { class: "scopes" }, scopes.map((scope) => this.tab(scope, chosen))),
    h("div", null, hasTabs ? group(chosen) : scopes.map(group)));
  }

  /**
   * @private
   * @param {string} scope
   * @param {string} chosen
   */
  tab(scope, chosen) {
    return button(this.t(`cluster.settings.${scope}`), () => {
      this.scope = scope;
      this.#parts.context.update();
    }, { "aria-pressed": scope === chosen });
  }

  /**
   * @private
   * @param {PanelSetting} setting
   */
  row({ name, scope, value, choices, isLocked, offBy }) {
    const { t, last } = this;
    const { session } = this.#parts;
    const pending = session.presses.filter((each) => each.edit === "setting")
      .findLast((each) => each.name === name && each.scope === scope);
    const id = `${scope} ${name}`;
    const onchange = (/** @type {any} */ { target }) => {
      this.last = { id, refusal: "" };
      session.press({ edit: "setting", scope, name, value: target.value });
    };
    const meaning = offBy ? t("cluster.settings.off-by", { name: offBy })
      : t(`cluster.settings.about.${name}`);
    const isLong = choices.some(({ length }) => length > MAX_SHORT_CHOICE);
    return [h("label", { class: isLong ? "field long" : "field" },
      h("span", null, h("span", CODE, name), " ", h("small", { class: offBy && "off" }, meaning)),
      h("select", { value: pending?.value ?? value, disabled: isLocked, onchange },
        choices.map((choice) => h("option", { value: choice }, choice)))),
    h("p", { class: "refusal", role: "alert" }, last.id === id && last.refusal || null)];
  }

  /**
   * @private
   * @param {HTMLElement} opener
   */
  open(opener) {
    this.opener = opener;
    this.last.refusal = "";
    this.redraw("", (panel) => panel.focus()); // on a phone it is far from its button
  }

  /** @private */
  close() {
    this.opener?.focus();
    this.opener = null;
    this.#parts.context.update();
  }

  /**
   * @private
   * @param {string} selector within the panel
   * @param {(element: HTMLElement) => void} then
   */
  redraw(selector, then) {
    const { context } = this.#parts;
    context.update();
    window.requestAnimationFrame(() => {
      const element = context.host.shadowRoot?.querySelector(`.settings-panel ${selector}`);
      if (element instanceof HTMLElement) then(element);
    });
  }
}
