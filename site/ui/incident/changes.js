// The list of what the reader can change.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { icon } from "../stage/shapes.js";
import { overLimitText } from "./choice-text.js";
import { hasEdit, labelText } from "./markup.js";

/** @import { Child } from "../dom.js" */
/** @import { Parts } from "./layout.js" */
/** @import { Change, Choice } from "./markup.js" */

/** @typedef {Pick<Parts, "t" | "context" | "attempt">} Uses */

/**
 * Lets a setting's long name wrap after its dots.
 * @param {string} text
 */
const breakable = (text) => text.match(/[^.]*\.|[^.]+/g)?.map((part) => [part, h("wbr")]);

/**
 * The select is transparent, and lies over a copy of its value that can wrap and have an aside.
 * @type {(parts: Uses, change: Change) => Child}
 */
function changeView({ t, attempt, context }, change) {
  const { label, about, choices } = change;
  const aboutId = about ? `about-${attempt.changes.indexOf(change)}` : null;
  const original = /** @type {Choice} */ (choices.find((choice) => !hasEdit(choice)));
  const selected = choices.find((choice) => attempt.chosen.includes(choice)) ?? original;
  const isChanged = selected !== original;
  const onchange = (/** @type {any} */ { target }) => {
    attempt.choose(change, choices[Number(target.value)] ?? original);
    context.update();
  };
  const options = choices.map((choice, i) => {
    const text = labelText(choice.label);
    return h("option", { value: `${i}` },
      choice === original ? t("incident.as-it-was", { value: text }) : text);
  });
  const value = `${choices.indexOf(selected)}`;
  return h("li", { class: isChanged && "is-changed" },
    h("span", { "class": "change-name", "aria-hidden": true },
      breakable(label.text), " ", h("small", null, label.aside)),
    h("span", { "class": "change-value", "aria-hidden": true },
      isChanged && h("s", null, original.label.text),
      selected.label.aside && h("small", null, selected.label.aside),
      h("b", null, selected.label.text)),
    icon("down", 14),
    about && h("small",
      { "id": aboutId, "class": "change-about", "dir": "auto", "aria-hidden": true }, about),
    h("select", { "aria-label": labelText(label), "aria-describedby": aboutId, value, onchange },
      options));
}

/** @type {(parts: Uses) => Child} */
function limitView({ t, attempt: { chosen: { length: count }, maxChanges: max } }) {
  return max < Infinity && h("span", { "class": "changes-limit", "aria-live": "polite" },
    t(count > 0 ? "incident.limit.used" : "incident.limit", { count, max }));
}

/** @type {(parts: Uses) => Child} */
export function changesView(parts) {
  const { t, attempt, context } = parts;
  const putBack = () => {
    attempt.putAllBack();
    // The button is about to go, and must not take the focus with it.
    /** @type {HTMLElement | null | undefined} */
    const title = context.host.shadowRoot?.querySelector(".changes-head > b");
    title?.focus();
    context.update();
  };
  const names = attempt.changesMadeBy(attempt.displaced).map(({ change }) => change.label.text);
  const classes = attempt.isOverLimit ? "card changes is-over-limit" : "card changes";
  return h("div", { class: classes, part: "controls" },
    h("div", { class: "changes-head" },
      h("b", { tabindex: -1 }, t("incident.changes")),
      limitView(parts),
      attempt.chosen.length > 0
        && button([icon("undo", 16), t("incident.put-back")], putBack, { class: "tool" })),
    h("p", { class: "changes-question" }, t("incident.question")),
    h("ul", { "aria-label": t("incident.changes") },
      attempt.changes.map((change) => changeView(parts, change))),
    h("p", { "class": "changes-note", "aria-live": "polite", "tabindex": -1 },
      names.length > 0 && `${t("incident.displaced", { names: names.join(", ") })} `,
      attempt.isOverLimit && overLimitText(t, attempt)));
}
