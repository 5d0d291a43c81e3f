// Compares a lesson that a generator has built with the one that its author wrote.

import { readIncident } from "../../ui/incident/markup.js";
import { readLesson, textOf } from "../../ui/source/lesson.js";
import { markupOf } from "../../ui/source/markup.js";

/** Returns a lesson without its formatting. */
export function essenceOf(markup) {
  const lesson = { ...readLesson(markup), incident: readIncident(markup) };
  return JSON.parse(JSON.stringify(lesson, (key, value) => {
    const words = (content) => content.map(textOf).join("").replace(/\s/g, "");
    if (/^(label|note|question|cost)$/.test(key) && Array.isArray(value)) return words(value);
    if (value?.tag) return words([value]);
    return typeof value === "string" ? value.replace(/^\s+/gm, "") : value;
  }));
}

/** Returns the playgrounds of the open page. */
export const markupsIn = (page) => page.evaluate(`{ const markupOf = ${markupOf};
  [...document.querySelectorAll("klog-playground")].map(markupOf); }`);
