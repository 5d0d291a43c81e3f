// Folds a lesson's contents and its deeper sections on a phone. The HTML has them open, for readers
// without scripts. Find-in-page opens one by itself, and print.js opens all.

import { all } from "./dom.js";

export function enableFolds() {
  const folds = /** @type {HTMLDetailsElement[]} */ (all("details.fold"));
  if (folds.length === 0) return;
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
  const isWide = window.matchMedia("(width >= 62.5rem)").matches;
  for (const [i, fold] of folds.entries()) {
    fold.open = remembered?.[i] ?? isWide;
    fold.addEventListener("toggle", remember);
  }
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
