// Small pieces that the views share.

import { h } from "./dom.js";

/** @import { Controller } from "./controller.js" */
/** @import { Child } from "./dom.js" */

/** Marks code and identifiers for screen readers and translation tools. */
export const CODE = { lang: "en", translate: "no" };

/**
 * A disabled button only looks and reads as disabled, so that it keeps the focus.
 * @param {Child} label
 * @param {() => unknown} action
 * @param {{ disabled?: boolean, isSingle?: boolean, [attribute: string]: unknown }} [props]
 */
export function button(label, action, { disabled = false, isSingle = false, ...props } = {}) {
  // Where one button takes the place of another, a double-click must not press both.
  const onclick = ({ detail = 0 } = {}) => void (disabled || isSingle && detail > 1 || action());
  return h("button", { type: "button", "aria-disabled": disabled, onclick, ...props }, label);
}

/**
 * @param {Child} label
 * @param {boolean} checked
 * @param {(checked: boolean) => void} set
 * @param {object} [props] of the checkbox
 */
export function toggle(label, checked, set, props) {
  return h("label", { class: "toggle" },
    h("input", { type: "checkbox", role: "switch", checked, ...props,
      onchange: (/** @type {any} */ event) => set(event.target.checked) }), label);
}

/**
 * @param {string} label
 * @param {string} value
 * @param {string[][]} options each a value, and its label if that differs
 * @param {(value: string) => void} set
 */
export function select(label, value, options, set) {
  return h("label", { class: "field" }, label,
    h("select", { value, onchange: (/** @type {any} */ event) => set(event.target.value) },
      options.map(([option, text]) => h("option", { value: option }, text ?? option))));
}

/**
 * A box that scrolls, and so needs a name and the keyboard's focus.
 * @param {string} label
 * @param {...Child} children
 */
export const scroller = (label, ...children) =>
  h("div", { class: "scroller", role: "group", tabindex: 0, "aria-label": label }, children);

/**
 * @param {string} caption
 * @param {string[]} columns
 * @param {Child[][]} rows the first cell of each is its header
 */
export const table = (caption, columns, rows) => scroller(caption, h("table", null,
  h("caption", null, caption),
  h("thead", null, h("tr", null, columns.map((name) => h("th", { scope: "col" }, name)))),
  h("tbody", null, rows.map(([head, ...cells]) =>
    h("tr", null, h("th", { scope: "row" }, head), cells.map((cell) => h("td", null, cell)))))));

/** A details element whose content is only built while it is open. */
export class Disclosure {
  /** @param {() => void} onToggle */
  constructor(onToggle, isOpen = false) {
    this.onToggle = onToggle;
    this.isOpen = isOpen;
  }

  /**
   * @param {string} summary
   * @param {() => Child} content
   * @param {object} [props]
   */
  render(summary, content, props) {
    const ontoggle = (/** @type {any} */ event) => {
      this.isOpen = event.target.open;
      this.onToggle();
    };
    return h("details", { open: this.isOpen, ontoggle, ...props },
      h("summary", null, summary), this.isOpen && content());
  }
}

/**
 * Moves the focus from a Stop button to the first visible button of its task, or of its element.
 * @param {Element} stop
 */
export function focusNearButton(stop) {
  const buttons = stop.closest(".task, .boxes")?.querySelectorAll("button") ?? [];
  [...buttons].find((each) => each !== stop && each.offsetWidth > 0)?.focus();
}

/**
 * The Stop button. When it disappears, the focus moves to the first button near it.
 * @param {Controller} controller
 */
export function stopButton(controller, isShown = controller.isBusy,
  stop = () => controller.stop()) {
  return h("button", { type: "button", part: "stop", class: "stop", hidden: !isShown,
    onclick(/** @type {any} */ { target }) {
      focusNearButton(target);
      stop();
    } }, controller.hooks.t("run.stop"));
}

/**
 * The status line and the alert. Progress is shown but not announced, unlike a warning.
 * @param {Pick<Controller, "state" | "status" | "alert"> & { isWarning?: boolean }} controller
 */
export function statusLine({ state, status, alert, isWarning }, hint = "") {
  const isBusy = (state === "loading" || state === "running") && !isWarning;
  return [
    h("p", { part: "status", class: "status", "data-state": state },
      h("span", { class: isBusy && "busy" }, isBusy ? status : state === "idle" && hint),
      h("span", { role: "status", class: isWarning && "limit-warning" }, !isBusy && status)),
    h("div", { part: "alert", class: "alert", role: "alert", hidden: !alert }, alert),
  ];
}

/**
 * Repeats a failure on the stage, because on a phone the status line may be far below it.
 * @param {Pick<Controller, "state" | "alert">} controller
 */
export const failureView = ({ state, alert }) => state === "failed" && alert
  && h("p", { "class": "alert failure", "aria-hidden": typeof alert === "string" }, alert);

/**
 * Says that a save has failed.
 * @param {import("../types.js").Translate} t
 * @param {{ inCourse: boolean }} place only the course can save a progress file
 */
export const notSavedView = (t, { inCourse }) => h("p", { class: "alert not-saved", role: "alert" },
  t("play.not-saved"), inCourse && ` ${t("play.save-file")}`);
