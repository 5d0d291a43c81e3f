// Folds a lesson's deeper sections. The HTML has them open, for readers without scripts.
// Find-in-page opens one by itself, and print.js opens all.

import { button } from "../../ui/base/controls.js";
import { all, mount } from "../dom.js";

/** @import { Translate } from "../../ui/types.js" */
/** @import { Page } from "../course.js" */

/**
 * @param {HTMLElement} heading of all the folds
 * @param {Page} page
 */
export function enableFolds(heading, { t }) {
  const folds = /** @type {HTMLDetailsElement[]} */ (all("details.fold"));
  // Back and a reload restore the scroll position, which needs the same folds.
  const remember = () => {
    try {
      history.replaceState({ ...history.state, folds: folds.map(({ open }) => open) }, "");
    } catch { /* some browsers forbid this for files */ }
  };
  const openTarget = () => {
    const target = document.getElementById(location.hash.slice(1));
    const fold = folds.find((each) => each.contains(target));
    if (!fold || fold.open) return;
    fold.open = true;
    target?.scrollIntoView();
  };
  const remembered = history.state?.folds;
  for (const [i, fold] of folds.entries()) {
    fold.open = remembered?.[i] ?? false;
    fold.addEventListener("toggle", remember);
  }
  offerToOpenAll(t, heading, folds);
  if (!remembered) openTarget();
  window.addEventListener("hashchange", () => {
    openTarget();
    remember();
  });
  // A link to the current fragment fires no hashchange.
  document.addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest("a")?.href === location.href) openTarget();
  });
}

/**
 * @param {Translate} t
 * @param {HTMLElement} heading
 * @param {HTMLDetailsElement[]} folds
 */
function offerToOpenAll(t, heading, folds) {
  const update = mount((container) => heading.append(container), () => {
    const isAnyClosed = folds.some(({ open }) => !open);
    return button(t(isAnyClosed ? "route.open-all" : "route.close-all"), () => {
      for (const fold of folds) fold.open = isAnyClosed;
    });
  });
  for (const fold of folds) fold.addEventListener("toggle", update);
  update();
}
