// The state of Kafka mode's settings panel. The engine lists the settings, and turns a choice into
// an edit.

import { h } from "../base/dom.js";
import { Lazy } from "../base/lazy.js";
import { icon } from "../stage/marks.js";

/** @import { PanelSetting } from "../../runtime/internal.js" */
/** @import { ClusterOptions } from "./cluster.js" */

const lazyPanel = new Lazy(() => import("./settings-panel.js"));

/** @param {PanelSetting} setting */
const idOf = ({ scope, name }) => `${scope} ${name}`;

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
    const { t, scopes, scope } = this;
    const { context, session } = this.#parts;
    if (scopes.length === 0 || !this.opener) return null;
    return lazyPanel.view(t, context.update, ({ panelView }) => panelView(t, {
      rows: this.rows.map((setting) => this.row(setting)),
      scopes,
      scope,
      topic: this.controls?.topic ?? "",
      onScope: (chosen) => {
        this.scope = chosen;
        context.update();
      },
      onChange: (row, value) => {
        this.last = { id: idOf(row), refusal: "" };
        session.press({ edit: "setting", scope: row.scope, name: row.name, value });
      },
      onClose: () => this.close(),
    }));
  }

  /**
   * Adds to a setting the choice that waits for the engine, or why that choice was refused.
   * @private
   * @param {PanelSetting} setting
   */
  row(setting) {
    const { name, scope, value } = setting;
    const pending = this.#parts.session.presses.filter((each) => each.edit === "setting")
      .findLast((each) => each.name === name && each.scope === scope);
    const refusal = this.last.id === idOf(setting) ? this.last.refusal : "";
    return { ...setting, value: pending?.value ?? value, refusal };
  }

  /**
   * @private
   * @param {HTMLElement} opener
   */
  open(opener) {
    this.opener = opener;
    this.last.refusal = "";
    this.#parts.context.update();
    // On a phone the panel is far from its button. If it does not load, its place says why.
    lazyPanel.load().then(() => this.redraw("", (panel) => panel.focus()), () => {});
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
