// A list of warnings, each with buttons that go to its lines.

import { h } from "../../ui/base/dom.js";

/** @import { Warning } from "./answer.js" */
/** @import { PasteView } from "./paste.js" */

/**
 * @param {PasteView} paste
 * @param {Warning[]} warnings
 */
export const warningsView = (paste, warnings) =>
  h("ul", { class: "warnings", translate: "no" }, warnings.map(({ lines, message }) =>
    h("li", null, lines.map((line) => [paste.chip(line), " "]), message)));
