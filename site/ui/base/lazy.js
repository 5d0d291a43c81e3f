// A module that a page of the course downloads when it is first needed.

import { button } from "./controls.js";
import { h } from "./dom.js";
import { errorText } from "./error-text.js";
import { withReload } from "./reload.js";

/** @import { Child } from "./dom.js" */
/** @import { Translate } from "../types.js" */

/** @type {Lazy<any>[]} in the order of their creation */
const all = [];

/** For a script that contains all of its modules, and so has no reason to show "Loading…". */
export const loadAll = () => Promise.all(all.map((lazy) => lazy.load()));

/**
 * Returns the style sheets that the loaded modules export as `styles`.
 * @returns {string[]}
 */
export const loadedStyles = () => all.flatMap(({ module }) => module?.styles ?? []);

/** @template Module */
export class Lazy {
  /** @param {() => Promise<Module>} importModule */
  constructor(importModule) {
    /** @private */
    this.importModule = importModule;
    /** @type {Module | null} */
    this.module = null;
    /** @private @type {Promise<Module> | null} */
    this.loading = null;
    /** @private @type {unknown} of the last attempt */
    this.error = null;
    /** @private @type {Set<() => void>} these redraw the views that wait for the module */
    this.waiting = new Set();
    all.push(this);
  }

  /** Downloads the module once. After a failure, the next call tries again. */
  load() {
    this.loading ??= this.attempt();
    return this.loading;
  }

  /**
   * Draws with the module. Until it has arrived, says that it is loading or why it has failed.
   * @template {Child} Drawing
   * @param {Translate} t
   * @param {() => void} update redraws the caller
   * @param {(module: Module) => Drawing} draw
   */
  view(t, update, draw) {
    if (this.module) return draw(this.module);
    this.waiting.add(update);
    const start = () => this.load().catch(() => {}); // the next drawing shows the error
    if (!this.error) {
      void start();
      return h("p", { class: "lazy", role: "status" }, t("run.loading"));
    }
    // The button stays during the next attempt, so that it keeps the focus.
    const isRetrying = this.loading !== null;
    const retry = () => {
      void start();
      update();
    };
    const explanation = withReload(t, this.error, errorText(t, this.error));
    return h("div", { class: "lazy" },
      h("p", { class: "alert", role: "alert" }, explanation),
      button(t(isRetrying ? "run.loading" : "lazy.retry"), retry, { disabled: isRetrying }));
  }

  /** @private */
  async attempt() {
    try {
      this.module = await this.importModule();
      return this.module;
    } catch (error) {
      this.error = error;
      this.loading = null;
      throw error;
    } finally {
      const updates = [...this.waiting];
      this.waiting.clear();
      for (const update of updates) update();
    }
  }
}
