// The list of what the reader can change, under the hints.

import { h } from "../base/dom.js";
import { icon } from "../stage/shapes.js";
import { BULB } from "./icons.js";
import { hasEdit, labelText } from "./markup.js";

/** @import { Child } from "../base/dom.js" */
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

/** @type {(parts: Uses & Pick<Parts, "hints">) => Child} */
export function changesView(parts) {
  const { t, attempt, hints } = parts;
  return h("div", { class: "card changes", part: "controls" },
    h("div", { class: "changes-head" },
      h("b", { tabindex: -1 }, t("incident.changes")),
      hints.buttonView(BULB)),
    h("div", { class: "help", part: "help" }, hints.view()),
    h("ul", { "aria-label": t("incident.changes") },
      attempt.changes.map((change) => changeView(parts, change))));
}
