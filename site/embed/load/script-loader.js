// Loads a classic script that provides one value, without a global variable.

import { VIOLATION_DELAY_MS, missingSource } from "../../runtime/csp.js";
import { klogError } from "../../runtime/error.js";
import { fetchFile } from "../../runtime/fetch-file.js";
import { rejectOnAbort } from "../../runtime/signals.js";
import { StallTimeout } from "../../runtime/stall-timeout.js";
import { BLOCKED_POLICY_DETAIL, scriptURL, isPolicyBlocked } from "../../runtime/trusted-types.js";

/** @import { ErrorCode, ErrorDetail } from "../klog.mjs" */

export const PROVIDE_EVENT = "klog-engine";

/**
 * Passes a value to the loadScript call that started the current script. An imported script has no
 * element, and passes it through the document.
 * @param {unknown} detail
 */
export function provide(detail) {
  (document.currentScript ?? document).dispatchEvent(new CustomEvent(PROVIDE_EVENT, { detail }));
}

/**
 * Errors: a KlogError that says what is wrong with the script.
 * @param {string} url
 * @param {{ integrity: string, nonce: string, stallMs: number }} options
 * @returns {Promise<any>}
 */
export async function loadScript(url, { integrity, nonce, stallMs }) {
  const error = (/** @type {ErrorCode} */ code, /** @type {ErrorDetail} */ detail = {}) =>
    klogError(code, `cannot load the script ${url} (${code})`, { url, ...detail });
  const stall = new StallTimeout({ url }, stallMs);
  const script = document.createElement("script");
  const listening = new AbortController();
  try {
    return await Promise.race([rejectOnAbort(stall.signal), new Promise((resolve, reject) => {
      const { signal } = listening;
      document.addEventListener("securitypolicyviolation", (event) => {
        const isBlocked = event.disposition !== "report" && url.startsWith(event.blockedURI)
          && /^script/.test(event.effectiveDirective);
        if (isBlocked) reject(error("policy", missingSource("script-src", url)));
      }, { signal });
      script.addEventListener(PROVIDE_EVENT, (event) => resolve(Reflect.get(event, "detail")));
      // The browser gives no reason. A violation event may follow; otherwise a fetch finds out.
      script.onload = script.onerror = (event) => setTimeout(() => {
        if (signal.aborted) return;
        const didLoad = /** @type {Event} */ (event).type === "load";
        diagnose(url, integrity, didLoad, signal).then((code) => reject(error(code)), reject);
      }, VIOLATION_DELAY_MS);
      if (integrity) Object.assign(script, { integrity, crossOrigin: "anonymous" });
      Object.assign(script, { nonce, src: scriptURL(url, integrity) });
      document.head.append(script);
    })]);
  } catch (thrown) {
    throw isPolicyBlocked() && !script.src ? error("policy", BLOCKED_POLICY_DETAIL) : thrown;
  } finally {
    listening.abort();
    script.remove();
    stall.dispose();
  }
}

/**
 * Finds out why a script provided no value.
 *
 * Errors: those of fetchFile.
 * @param {string} url
 * @param {string} integrity
 * @param {boolean} didLoad the browser ran it
 * @param {AbortSignal} signal
 * @returns {Promise<ErrorCode>}
 */
async function diagnose(url, integrity, didLoad, signal) {
  if (url.startsWith("file:")) return "network";
  if ((await fetchFile(url, signal, "reload")).length === 0) return "empty";
  if (didLoad) return "not-wasm";
  // If the file is intact now, the first request met a transient failure.
  return fetch(url, { integrity, signal }).then(() => "network", () => "integrity");
}
