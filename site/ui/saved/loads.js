// Tells the other tabs and frames that a progress file has changed their work.

import { LOADED_KEY, elementsPrefix } from "./keys.js";
import { parseOthers } from "./records.js";
import { browserStore } from "./storage.js";

/**
 * The message goes through the storage, so it cannot arrive before the work does.
 * @param {string[]} paths of the pages whose work has changed
 */
export function announceLoad(paths) {
  browserStore.writeAll(new Map([[LOADED_KEY, JSON.stringify(paths)]]));
  browserStore.writeAll(new Map([[LOADED_KEY, null]]));
}

/**
 * @param {string} path of this page
 * @param {() => void} listener called when another tab or frame has loaded work for it, unless this
 *   page has work that could not be saved, which opening the loaded work would lose
 */
export function onLoadElsewhere(path, listener) {
  window.addEventListener("storage", ({ key, newValue }) => {
    const isForThisPage = key === LOADED_KEY && parseOthers(newValue).includes(path);
    if (isForThisPage && !browserStore.hasUnsaved(elementsPrefix(path))) listener();
  });
}
