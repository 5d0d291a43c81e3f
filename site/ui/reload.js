// Offers a reload when a page has outlived the deployment that it came from.

import { h } from "./dom.js";

/** @import { Child } from "./dom.js" */
/** @import { Translate } from "./types.js" */

/** A served file whose name changes with each version, as an author's own script never does. */
const HASHED = /^http[^?#]*\.[0-9a-f]{10}\.(js|wasm)(\?|$)/;
/** Object stores answer 403 for a missing file. */
const GONE = [403, 404, 410];
const REFETCH_MS = 5000;

export const reloading = {
  /** @type {() => Promise<unknown>} replaces whatever would bring the old version back */
  prepare: async () => {},
};

/** @type {WeakSet<object>} */
const failedImports = new WeakSet();

/**
 * Rethrows the error of an import(), which has neither a URL nor a status to know it by.
 * @param {Error} error
 * @returns {never}
 */
export function importFailed(error) {
  failedImports.add(error);
  throw error;
}

/**
 * Says whether an error comes from an update of the site; "" if it does not.
 * @param {any} error thrown or serialized
 * @returns {"probably" | "perhaps" | ""}
 */
export function suggestsUpdate(error) {
  const isOnline = globalThis.navigator?.onLine !== false;
  if (failedImports.has(error)) return isOnline ? "perhaps" : "";
  const { code, detail: { url = "", status = 0 } = {} } = error ?? {};
  if (!HASHED.test(url)) return "";
  if (code === "html" || code === "integrity" || GONE.includes(status)) return "probably";
  // Another origin's 404 often lacks the CORS header, and then looks like a network failure.
  const isForeign = new URL(url).origin !== globalThis.origin;
  return code === "network" && isForeign && isOnline ? "perhaps" : "";
}

/**
 * Adds the offer to the text of an error that a reload may cure.
 * @param {Translate} t
 * @param {unknown} error
 * @param {string} text
 * @returns {Child}
 */
export function withReload(t, error, text) {
  const likelihood = suggestsUpdate(error);
  if (!likelihood) return text;
  const onclick = async (/** @type {any} */ { target }) => {
    target.textContent = t("run.loading");
    await reloading.prepare().catch(() => {});
    location.reload();
  };
  return [`${t(`error.updated-${likelihood}`)} ${text} `,
    h("button", { type: "button", class: "reload", onclick }, t("run.reload"))];
}

/**
 * Replaces a script in the HTTP cache, which may keep a second copy for CORS requests.
 * @param {string} url
 */
export async function refetch(url) {
  const signal = AbortSignal.timeout(REFETCH_MS);
  /** @type {RequestInit[]} */
  const modes = [{ mode: "no-cors", credentials: "include" }, { mode: "cors" }];
  for (const mode of modes) await (await fetch(url, { ...mode, cache: "reload", signal })).blob();
}
