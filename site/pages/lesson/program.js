// Remembers the tab that a reader chose under "In your code". CSS shows and hides the tabs.

import { preference } from "../../ui/saved/preferences.js";
import { all } from "../dom.js";

/** @import { Page } from "../course.js" */

/**
 * @param {HTMLElement} box
 * @param {Page} page
 */
export function rememberProgramTab(box, { root }) {
  // A choice between klog and Kafka's tools does not replace the choice of a language.
  const tab = preference(box.dataset.choice ?? "", root.pathname);
  selectEverywhere(tab.get());
  box.addEventListener("change", (event) => {
    const { value } = /** @type {HTMLInputElement} */ (event.target);
    tab.set(value);
    selectEverywhere(value);
  });
}

/**
 * Selects a tab in every box of the page that has it.
 * @param {string | null} value
 */
function selectEverywhere(value) {
  const tabs = /** @type {HTMLInputElement[]} */ (all(".program-tabs input"));
  for (const tab of tabs) {
    if (tab.value === value) tab.checked = true;
  }
}
