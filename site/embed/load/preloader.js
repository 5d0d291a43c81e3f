// Loads an element's view and the engine before the reader asks for them.

import { suggestsUpdate } from "../../ui/base/reload.js";
import { whenIn } from "../element/host-page.js";

/** @import { Call, Outcome } from "../../ui/types.js" */
/** @import { Component } from "../element/component.js" */

export class Preloader {
  /** @param {Component} component */
  constructor(component) {
    this.component = component;
    /** @private @type {IntersectionObserver[]} */
    this.observers = [];
    this.isLoadingEngine = false;
  }

  start() {
    const { host, view } = this.component;
    this.cancel();
    // Many readers never reach the front page's cluster, or open the output of its demos.
    const isDeferred = ["showcase", "output"].includes(host.dataset.layout ?? "");
    if (isDeferred && !view) this.when("inView", () => this.load());
    else this.load();
  }

  /** Stops waiting for the reader to scroll. */
  cancel() {
    for (const observer of this.observers.splice(0)) observer.disconnect();
  }

  /**
   * Starts the engine now, or when the element nears the window, as `loading` says.
   * @private
   */
  load() {
    const { component } = this;
    const { loading } = component.host;
    component.showView();
    if (component.isReady || loading === "click") return;
    if (loading === "eager") void this.preload();
    else this.when("near", () => this.preload());
  }

  /** @private */
  async preload() {
    const { component } = this;
    if (component.running || component.isReady) return;
    this.isLoadingEngine = true;
    await component.controller.run((call) => this.loadViewAndEngine(call));
    this.isLoadingEngine = false;
    if (component.isReady && !component.running) component.view?.preloaded?.();
  }

  /**
   * @private
   * @param {Call} call
   * @returns {Promise<Outcome>}
   */
  async loadViewAndEngine(call) {
    const { component } = this;
    const { host, kind } = component;
    const view = await component.loadView(call);
    // A recorded run only stands in for the engine, which may well arrive before the reader does.
    this.when("inView", () => view.preloading?.());
    await view.prepare?.();
    try {
      await component.startEngine(call);
    } catch (error) {
      // Nobody has asked for the engine yet, so the reader is told only if the stage needs it.
      const canPlayRecorded = host.dataset.runs && !suggestsUpdate(error);
      const isNeeded = kind.isDemo ? host.present : !canPlayRecorded;
      if (isNeeded) throw error;
      if (!call.signal.aborted) component.emitError(error);
    }
    return { state: "idle", words: "" };
  }

  /**
   * @private
   * @param {Parameters<typeof whenIn>[1]} place
   * @param {() => unknown} action called once, when the element is in that place
   */
  when(place, action) {
    this.observers.push(whenIn(this.component.host, place, action));
  }
}
