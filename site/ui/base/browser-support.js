// Detects a browser that is older than the supported versions.

import { klogError } from "../../runtime/error.js";

/** Each of these features came with the oldest supported version of one browser. */
export const isBrowserTooOld = () => !("adoptedStyleSheets" in document) // Safari
  || !CSS.supports("grid-template-rows: subgrid") // Chrome
  || !CSS.supports("selector(:has(a))"); // Firefox

/** Throws KlogError "old-browser" in a browser that is too old. */
export function checkBrowser() {
  if (isBrowserTooOld()) throw klogError("old-browser", "this browser is too old");
}
