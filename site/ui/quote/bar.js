// Draws the bar of <klog-quote>. It is in the entry script, and so shows before any download.

import { button, stopButton } from "../base/controls.js";
import { h } from "../base/dom.js";
import { translator } from "../base/i18n.js";

/** @import { Controller } from "../base/controller.js" */
/** @import { Child } from "../base/dom.js" */
/** @import { Lang } from "../types.js" */

/**
 * What the quote's view adds to the bar.
 * @typedef {object} Parts
 * @property {object | null} verdict
 * @property {() => Child} statusView
 * @property {() => Child} tabsView
 * @property {() => Child} panelsView
 */

/**
 * @typedef {object} Bar
 * @property {Lang} lang
 * @property {Controller} controller
 * @property {Parts | null} quote null until its script has loaded
 * @property {boolean} isRunning
 * @property {boolean} isAnnounced a screen reader says the verdict when it appears
 * @property {number} marginAbove what the page puts between the block and the bar, in pixels
 * @property {() => unknown} run
 * @property {() => void} stop
 */

/** @param {Bar} bar */
export function barView(bar) {
  const { lang, controller, quote, isRunning } = bar;
  const t = translator(lang);
  const { state, alert } = controller;
  return [
    h("div", { "class": "ui quote", "role": "group", lang, "aria-label": t("quote.hint"),
      "vars": { "margin-above": `${bar.marginAbove}px` } },
      h("div", { "part": "controls", "class": "verdict-bar quote-bar task", "data-state": state },
        button(t("run.run"), bar.run, { part: "run", class: "tool runs", disabled: isRunning }),
        statusView(bar),
        // Only the first run has anything to wait for.
        stopButton(controller, isRunning && !quote?.verdict, bar.stop),
        quote?.tabsView()),
      h("div", { part: "alert", class: "alert", role: "alert", hidden: !alert }, alert),
      quote?.panelsView()),
    // HTML has no self-closing tags, so <klog-quote /> contains the rest of the author's page.
    h("slot"),
  ];
}

/**
 * Progress and the hint are shown, but not announced.
 * @param {Bar} bar
 */
function statusView({ lang, controller: { state, status }, quote, isAnnounced }) {
  const isBusy = state === "loading" || state === "running";
  const hasVerdict = state === "same" || state === "differs" || state === "own";
  return h("p", { "part": "status", "class": "status", "data-state": state },
    h("span", null, isBusy ? status : !status && translator(lang)("quote.hint")),
    h("span", { "role": "status", "aria-live": !isAnnounced ? "off" : null },
      hasVerdict ? quote?.statusView() : !isBusy && status));
}
