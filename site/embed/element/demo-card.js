// The card of <klog-demo>: Run, the verdict, the tabs and the command. An author's page has it in
// the entry script, so that nothing moves when the view arrives with the content of the tabs.

import { specOf } from "../../runtime/demos.js";
import { CODE, button, stopButton } from "../../ui/base/controls.js";
import cardStyles from "../../ui/css/demo-card.css";
import barStyles from "../../ui/css/verdict-bar.css";
import { commandParts, flagsOf } from "../../ui/demo/command.js";
import { h } from "../../ui/base/dom.js";
import { translator } from "../../ui/base/i18n.js";
import { panelProps, tabsView } from "../../ui/base/tabs.js";
import { fallbackView } from "./fallback.js";

/** @import { Demo } from "../../ui/demo/demo.js" */
/** @import { Child } from "../../ui/base/dom.js" */
/** @import { Tab } from "../../ui/types.js" */
/** @import { Component } from "./component.js" */
/** @import { KlogDemoElement } from "../element.mjs" */

/** The height, in pixels, that the card needs to show a picture with its sentence, or a file. */
const ROOM = 560;

export class DemoCard {
  styles = [barStyles, cardStyles];
  areFlagsOpen = false;
  /** @private @type {Tab | null} */
  chosen = null;

  /** @param {Component} component */
  constructor(component) {
    this.component = component;
    this.host = /** @type {KlogDemoElement} */ (component.host);
  }

  /** @private Null until its script has loaded. */
  get demo() {
    return /** @type {Demo | null} */ (this.component.view);
  }

  /** @private */
  get t() {
    return translator(this.component.lang);
  }

  /** The front page has one Run for all of its demos, and shows only their output. */
  get isBare() {
    return this.host.dataset.layout === "output";
  }

  /** @returns {Tab[]} a section in which nothing moves has no Watch */
  get tabs() {
    const { demo, section } = this.host;
    const hasPicture = specOf(demo).pictures.some((id) => !section || id === section);
    return hasPicture ? ["output", "watch", "files"] : ["output", "files"];
  }

  /** @returns {Tab} */
  get tab() {
    const wanted = this.chosen ?? (this.host.present ? "watch" : "output");
    return this.tabs.includes(wanted) ? wanted : "output";
  }

  /** @param {Tab | null} tab null for the one that is open at first */
  show(tab) {
    this.chosen = tab;
    this.component.update();
  }

  /**
   * Watch and Files show a run, so they start one if there is none.
   * @param {Tab} tab
   */
  press(tab) {
    const { component } = this;
    if (tab === this.tab) return;
    this.show(tab);
    this.demo?.onTab();
    if (tab === "output") return;
    if (!component.result) void component.run();
    if (!this.host.present) this.reveal();
  }

  /** @private Scrolls the card to the top of the window, if too little of it is in view. */
  reveal() {
    const { top } = this.host.getBoundingClientRect();
    if (top < 0 || top + ROOM > window.innerHeight) this.host.scrollIntoView({ block: "start" });
  }

  /**
   * Presses a tab for a button that goes away with its own tab, and so cannot keep the focus.
   * @param {Tab} tab
   */
  jumpTo(tab) {
    const { root } = this.component;
    this.press(tab);
    /** @type {HTMLElement | null} */ (root.querySelector(`.opens-${tab}`))?.focus();
  }

  /** @param {boolean} isOpen */
  showFlags(isOpen) {
    this.areFlagsOpen = isOpen;
    this.show("output");
    this.component.showView();
  }

  /** @returns {Child} */
  view() {
    const { t, tab, demo, component } = this;
    const content = demo?.render() ?? null;
    const fallback = fallbackView(this.host, content === null && tab === "output");
    if (this.isBare) return [fallback, h("div", { class: "ui" }, content)];
    const poster = !component.result && !(content && tab !== "output") && component.posterView();
    const { alert } = component.controller;
    return [
      h("div", { class: "ui demo-head" }, this.barView(),
        h("div", { part: "alert", class: "alert", role: "alert", hidden: !alert }, alert),
        tab === "output" && this.commandView()),
      poster ? h("div", { class: "ui" }, poster) : !content && component.unprintedView(),
      fallback,
      content && h("div", { class: `ui demo-panel of-${tab}`, ...panelProps(t, tab) }, content),
    ];
  }

  /** @private */
  barView() {
    const { t, tabs, component } = this;
    const { controller, running } = component;
    const isRunning = running !== null;
    const { state } = controller;
    return h("div", { "part": "controls", "class": "verdict-bar task", "data-state": state },
      h("div", { part: "buttons", class: "row" },
        button(t("run.run"), () => component.run(),
          { part: "run", class: component.result ? "runs" : "runs primary", disabled: isRunning }),
        stopButton(controller, isRunning, () => component.stop())),
      this.statusView(),
      h("slot", { name: "hide" }), // a chapter's button, which closes the card on a phone
      tabsView(t, { tabs, open: this.tab, press: (tab) => this.press(tab) }));
  }

  /** @private Progress, and what is said before a run, are shown but not announced. */
  statusView() {
    const { demo, component } = this;
    const { state, status } = component.controller;
    const isBusy = state === "loading" || state === "running";
    const aside = isBusy ? status : state === "idle" && (component.hint() || demo?.previewSize());
    return h("p", { "part": "status", "class": "status", "data-state": state },
      h("span", null, aside),
      h("span", { role: "status" }, !isBusy && (demo?.verdictView() ?? status)));
  }

  /** @private */
  commandView() {
    const { t, demo, host, component, areFlagsOpen } = this;
    const values = demo?.input().options ?? flagsOf(host);
    const parts = commandParts(host.demo, values, demo?.outputPanel.lang ?? component.lang);
    const canReset = component.controller.state !== "idle" || demo?.isEdited;
    return [
      h("div", { class: "demo-command" },
        h("code", CODE, parts.map((part, i) => [i > 0 && " ", h("span", null, part)])),
        button(t("run.reset"), () => component.reset(),
          { part: "reset", class: "tool", disabled: !canReset }),
        button(t("run.flags"), () => this.showFlags(!areFlagsOpen),
          { "class": "tool folds", "aria-expanded": areFlagsOpen })),
      areFlagsOpen && h("div", { part: "flags", class: "demo-flags" }, demo?.flagsView()),
    ];
  }
}
