// Helpers for enhancing the generated HTML.

import { Controller } from "../ui/base/controller.js";
import { render } from "../ui/base/dom.js";

/** @import { Hooks } from "../ui/base/controller.js" */
/** @import { Child } from "../ui/base/dom.js" */

/**
 * @param {string} selector
 * @param {ParentNode} [parent]
 */
export const all = (selector, parent = document) =>
  /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/**
 * Returns an element that the page must have.
 * @param {ParentNode} parent
 * @param {string} selector
 * @returns {any}
 */
export function find(parent, selector) {
  const found = parent.querySelector(selector);
  if (!found) throw new Error(`the page has no ${selector}`);
  return found;
}

/**
 * Renders a view into a new container, and returns the function that renders it again.
 * @param {(container: HTMLElement) => void} insert puts the container into the page
 * @param {() => Child} view
 */
export function mount(insert, view) {
  const container = document.createElement("div");
  container.className = "task";
  insert(container);
  return () => render(container, view());
}

/**
 * Like mount, for a view that calls the engine.
 * @param {(container: HTMLElement) => void} insert
 * @param {Omit<Hooks, "onChange">} hooks
 * @param {(controller: Controller) => Child} view
 */
export function mountTask(insert, hooks, view) {
  const update = mount(insert, () => view(controller));
  const controller = new Controller({ ...hooks, onChange: update });
  return { controller, update };
}

/**
 * Waits for a module. Meanwhile a notice says that it is loading, or offers to try again.
 * @template Module
 * @param {import("../ui/base/lazy.js").Lazy<Module>} lazy
 * @param {import("../ui/types.js").Translate} t
 * @param {(notice: HTMLElement) => void} insert puts the notice into the page
 * @returns {Promise<Module>}
 */
export function whenLoaded(lazy, t, insert) {
  const notice = document.createElement("div");
  notice.className = "task";
  insert(notice);
  return new Promise((resolve) => {
    const finish = (/** @type {Module} */ module) => {
      notice.remove();
      resolve(module);
      return null;
    };
    const update = () => render(notice, lazy.view(t, update, finish));
    update();
  });
}
