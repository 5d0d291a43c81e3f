// Remembers the tab that a reader chose under "In your code". CSS shows and hides the tabs.

import { read, tryWrite } from "../ui/storage.js";

/** @import { Page } from "./course.js" */

/**
 * @param {HTMLElement} box
 * @param {Page} page
 */
export function rememberProgramTab(box, { root }) {
  // A choice between klog and Kafka's tools does not replace the choice of a language.
  const key = `kaen-log ${box.dataset.choice} ${root.pathname}`;
  const saved = read(key);
  for (const tab of box.querySelectorAll("input")) {
    if (tab.value === saved) tab.checked = true;
    tab.addEventListener("change", () => tryWrite(key, tab.value));
  }
}
