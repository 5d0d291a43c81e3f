// Loads a script of the course on demand.

import { PROVIDE_EVENT, loadScript } from "../embed/load/script-loader.js";
import { isPolicyBlocked } from "../runtime/trusted-types.js";

/** @type {Promise<unknown>} imports take turns, as their values all come through the document */
let lastImport = Promise.resolve();

/**
 * Where a CSP disallows our Trusted Types policy, no script element can be added. The script is
 * then imported, which needs only script-src. The element cannot do the same: an import has no
 * integrity check.
 * @type {typeof loadScript}
 */
export async function loadCourseScript(url, options) {
  try {
    return await loadScript(url, options);
  } catch (error) {
    if (!isPolicyBlocked()) throw error;
    const imported = lastImport.then(() => importScript(url));
    lastImport = imported.catch(() => {});
    return imported.catch(() => Promise.reject(error));
  }
}

/** @param {string} url */
async function importScript(url) {
  let provided;
  const take = (/** @type {Event} */ event) => {
    provided = Reflect.get(event, "detail");
  };
  document.addEventListener(PROVIDE_EVENT, take);
  await import(url).finally(() => document.removeEventListener(PROVIDE_EVENT, take));
  return provided;
}
