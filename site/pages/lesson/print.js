// Paper has no way to open what is closed: it is open while the page is printed.

import { all } from "../dom.js";

/** Opens what is closed while the page prints, apart from an incident's hints and debrief. */
export function openForPrint() {
  /** @type {HTMLDetailsElement[]} */
  let opened = [];
  const open = () => {
    for (const each of all("details:not([open], .spoiler)")) {
      if (!(each instanceof HTMLDetailsElement)) continue;
      each.open = true;
      opened.push(each);
    }
  };
  const close = () => {
    for (const each of opened) each.open = false;
    opened = [];
  };
  window.addEventListener("beforeprint", open);
  window.addEventListener("afterprint", close);
  // A browser that only shows how paper would look tells no more than this.
  window.matchMedia("print").addEventListener("change", ({ matches }) =>
    matches ? open() : close());
}
