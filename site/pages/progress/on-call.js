// Shows the reader's progress in the list of incidents.

import { all, find } from "../dom.js";
import { nextPage } from "./route.js";

/** @import { Translate } from "../../ui/types.js" */

/**
 * Marks the solved incidents and the next one, if this page lists them.
 * @param {Translate} t
 * @param {string[]} solved the names of pages, oldest first
 */
export function markIncidents(t, solved) {
  const cards = all("a[data-incident]");
  if (cards.length === 0) return;
  const names = cards.map((card) => card.dataset.incident ?? "");
  const next = nextPage(names, solved);
  for (const card of cards) {
    const name = card.dataset.incident ?? "";
    card.classList.toggle("is-solved", solved.includes(name));
    card.classList.toggle("is-next", name === next);
  }
  const done = names.filter((name) => solved.includes(name)).length;
  find(document, ".incident-count").textContent = t("on-call.done", { done, all: names.length });
}
