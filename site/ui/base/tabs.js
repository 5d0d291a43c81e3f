// The tabs that a demo's card and a quote share: Output, Watch and Files.

import { button } from "./controls.js";
import { h } from "./dom.js";

/** @import { Tab, Translate } from "../types.js" */

/**
 * An arrow key moves only the focus, because opening a tab may start a download.
 * @param {KeyboardEvent & { currentTarget: Element }} event
 */
function onkeydown(event) {
  const tabs = [...event.currentTarget.querySelectorAll("button")];
  const at = tabs.findIndex((tab) => tab === event.target);
  const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
  if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation(); // slide decks also use these keys
  tabs.at(to % tabs.length)?.focus();
}

/**
 * @param {Translate} t
 * @param {object} options
 * @param {Tab[]} options.tabs
 * @param {Tab | null} options.open
 * @param {(tab: Tab) => void} options.press
 * @param {boolean} [options.canClose] a second press closes the open tab
 */
export function tabsView(t, { tabs, open, press, canClose = false }) {
  const tabView = (/** @type {Tab} */ tab) => button(t(`tab.${tab}`), () => press(tab), {
    "role": "tab", "class": `tool opens-${tab}`, "key": tab, "aria-selected": tab === open,
    "aria-expanded": canClose ? tab === open : null });
  return tabs.length > 0 && h("div", { role: "tablist", onkeydown }, tabs.map(tabView));
}

/**
 * Returns the attributes of the box that a tab opens.
 * @param {Translate} t
 * @param {Tab} tab
 */
export const panelProps = (t, tab) =>
  ({ "role": "tabpanel", "key": tab, "aria-label": t(`tab.${tab}`) });
