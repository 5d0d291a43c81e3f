// Kafka mode's settings panel. The engine lists the settings, and turns a choice into an edit.

import { CODE, button } from "../controls.js";
import { h } from "../dom.js";
import { icon } from "../stage/marks.js";

/** @import { PanelSetting } from "../../runtime/internal.js" */
/** @import { Playground } from "../playground/playground.js" */

export class Settings {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    this.t = playground.t;
    /** @private @type {HTMLElement | null} the button, while the panel is open */
    this.opener = null;
    /** @private the last choice, and why it was refused */
    this.last = { name: "", refusal: "" };
  }

  /** @private */
  get controls() {
    const { shown, answer } = this.playground;
    return (shown ?? answer)?.controls;
  }

  /** @returns {string} */
  get summary() {
    return this.controls?.summary ?? "";
  }

  /** @param {string} refusal of the last choice */
  refuse(refusal) {
    this.last.refusal = refusal;
    if (!this.opener) this.playground.player.say(refusal);
    this.redraw(".refusal:not(:empty)", (element) => element.scrollIntoView({ block: "nearest" }));
  }

  button() {
    if (!this.controls?.settings?.some((each) => !each.isLocked)) return null;
    const onclick = (/** @type {any} */ { currentTarget }) =>
      this.opener ? this.close() : this.open(currentTarget);
    return h("button", { "type": "button", "class": "opens-settings", onclick,
      "aria-expanded": this.opener !== null },
    icon("tools", 18), h("span", null, this.t("cluster.settings.title")));
  }

  panel() {
    const { t } = this;
    const all = this.controls?.settings;
    if (!all || !this.opener) return null;
    const onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== "Escape") return;
      event.stopPropagation();
      this.close();
    };
    const scopes = new Set(all.filter((each) => !each.isLocked).map((each) => each.scope));
    const group = (/** @type {string} */ scope) => h("fieldset", null,
      h("legend", null, h("b", null, t(`cluster.settings.${scope}`)), " ",
        h("small", null, t(`cluster.settings.${scope}-effect`))),
      all.filter((each) => each.scope === scope).map((each) => this.row(each)));
    return h("div", { "class": "settings-panel", "role": "group", "tabindex": -1, onkeydown,
      "aria-label": t("cluster.settings.title") },
    button(icon("cross", 18), () => this.close(),
      { "class": "tool close", "aria-label": t("cluster.settings.close") }),
    h("div", null, [...scopes].map(group)));
  }

  /**
   * @private
   * @param {PanelSetting} setting
   */
  row({ name, value, choices, isLocked, offBy }) {
    const { t, last, playground: { presses } } = this;
    const pending = presses.pending.filter((each) => each.edit === "setting")
      .findLast((each) => each.name === name);
    const onchange = (/** @type {any} */ { target }) => {
      this.last = { name, refusal: "" };
      presses.add({ edit: "setting", name, value: target.value });
    };
    const meaning = offBy ? t("cluster.settings.off-by", { name: offBy })
      : t(`cluster.settings.about.${name}`);
    return [h("label", { class: "field" },
      h("span", null, h("span", CODE, name), " ", h("small", { class: offBy && "off" }, meaning)),
      h("select", { value: pending?.value ?? value, disabled: isLocked, onchange },
        choices.map((choice) => h("option", { value: choice }, choice)))),
    h("p", { class: "refusal", role: "alert" }, last.name === name && last.refusal || null)];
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
    this.playground.context.update();
  }

  /**
   * @private
   * @param {string} selector within the panel
   * @param {(element: HTMLElement) => void} then
   */
  redraw(selector, then) {
    const { context } = this.playground;
    context.update();
    window.requestAnimationFrame(() => {
      const element = context.host.shadowRoot?.querySelector(`.settings-panel ${selector}`);
      if (element instanceof HTMLElement) then(element);
    });
  }
}
