// Offers a reload when a page may have outlived the deployment that it came from. A page cannot
// always tell that from a file that is blocked or was never deployed, so the offer names no cause.

import { h } from "./dom.js";

/** @import { SerializedError } from "../../runtime/internal.js" */
/** @import { Child } from "./dom.js" */
/** @import { Translate } from "../types.js" */

/** A served file whose name changes with each version, as an author's own script never does. */
const HASHED = /^http[^?#]*\.[0-9a-f]{10}\.(js|wasm)(\?|$)/;
/** Object stores answer 403 for a missing file. */
const GONE = [403, 404, 410];
const REFETCH_MS = 5000;

export const reloading = {
  /** @type {() => Promise<unknown>} replaces whatever would bring the old version back */
  prepare: async () => {},
  /** the URL of the element's entry script, which names the files that it loads; "" if none does */
  entryScript: "",
};

/** @param {string} url */
export const fileOf = (url) => url.replace(/[?#].*$/, "").replace(/^.*\//, "");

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
 * Reports whether an update of the site would explain an error.
 * @param {any} error thrown or serialized
 */
export function suggestsUpdate(error) {
  const isOnline = globalThis.navigator?.onLine !== false;
  if (failedImports.has(error)) return isOnline;
  const { code, detail: { url = "", status = 0 } = {} } = error ?? {};
  if (!HASHED.test(url)) return false;
  if (code === "html" || GONE.includes(status)) return true;
  // Another origin's 404 often lacks the CORS header, and then looks like a network failure.
  const isForeign = new URL(url).origin !== globalThis.origin;
  return code === "network" && isForeign && isOnline;
}

/**
 * Adds the offer to the text of an error that a reload may cure.
 * @param {Translate} t
 * @param {unknown} error
 * @param {string} text
 * @returns {Child}
 */
export function withReload(t, error, text) {
  if (!suggestsUpdate(error)) return text;
  const onclick = async (/** @type {any} */ { target }) => {
    target.textContent = t("run.loading");
    await reloading.prepare().catch(() => {});
    location.reload();
  };
  return [`${text} ${t("error.try-reload")} `,
    h("button", { type: "button", class: "reload", onclick }, t("run.reload"))];
}

/**
 * Like withReload, but an element first asks its server. If the entry script there still names the
 * file, a reload would change nothing, and the page's author has to act.
 * @param {Translate} t
 * @param {any} error
 * @param {string} text
 * @returns {Promise<Child>}
 */
export async function withCure(t, error, text) {
  if (!reloading.entryScript || !suggestsUpdate(error)) return withReload(t, error, text);
  const file = fileOf(error.detail.url);
  const isCurrent = await entryScriptNames(file);
  if (isCurrent === false) return withReload(t, error, text);
  const cured = [text, cureOf(t, error, file)].filter(Boolean).join(" ");
  return isCurrent ? cured : withReload(t, error, cured);
}

/**
 * Returns what the author can do about a missing file, unless the error's own text says that. An
 * element loads a script before any wasm module, so a wrong folder shows there.
 * @type {(t: Translate, error: SerializedError, file: string) => string}
 */
function cureOf(t, { code, detail }, file) {
  if (file.endsWith(".js")) return code === "network" ? "" : t("error.set-base");
  return detail.status === 404 ? t("error.serve-wasm") : "";
}

/**
 * @param {string} file
 * @returns {Promise<boolean | null>} null if the page cannot read that script
 */
async function entryScriptNames(file) {
  try {
    const response = await fetch(reloading.entryScript,
      { cache: "no-cache", signal: AbortSignal.timeout(REFETCH_MS) });
    return (await response.text()).includes(file);
  } catch {
    return null;
  }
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
