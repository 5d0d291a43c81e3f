// Content Security Policy checks. A blocked worker can be predicted from the page's origin, its
// <meta> policies, and header policies that were violated before. The browser reports a violation
// with an event shortly after the blocked operation fails.

/** @import { ErrorDetail } from "../embed/klog.mjs" */

/** worker-src and its fallbacks, in order. */
const WORKER_DIRECTIVES = ["worker-src", "child-src", "script-src", "default-src"];
/** How long to wait for a violation event after a failure. */
export const VIOLATION_DELAY_MS = 200;

/** @type {Set<string>} policies seen in violation events */
const seenPolicies = new Set();

/**
 * Remembers a policy from a violation event.
 * @param {string} policy
 */
export function rememberPolicy(policy) {
  seenPolicies.add(policy);
}

/**
 * Returns why a worker cannot start from a URL, or null if no reason is known.
 * @param {string} url absolute
 * @returns {ErrorDetail | null} has no directive if the cause is the page's origin
 */
export function workerBlockReason(url) {
  const { origin, protocol } = new URL(url);
  const pageOrigin = globalThis.origin;
  const isBlob = protocol === "blob:";
  const from = isBlob ? "blob:" : pageOrigin;
  if (![...metaPolicies(), ...seenPolicies].every((policy) => allows(policy, url, from))) {
    return missingSource("worker-src", url);
  }
  // Browsers reject cross-origin worker scripts, and treat file: as cross-origin.
  const isCrossOrigin = pageOrigin === "null" || origin !== pageOrigin || protocol === "file:";
  return !isBlob && isCrossOrigin ? { url } : null;
}

/**
 * Returns the source that a directive needs in order to allow a URL.
 * @param {string} directive
 * @param {string} url
 * @returns {ErrorDetail}
 */
export function missingSource(directive, url) {
  const { origin, protocol } = new URL(url);
  const source = origin === globalThis.location?.origin ? "'self'" : origin;
  return { url, directive, missing: protocol === "blob:" ? protocol : source };
}

/**
 * Listens for a connect-src violation for a URL. `violation()` resolves to the missing source, or
 * to null if there was none.
 * @param {string} url
 */
export function watchPolicy(url) {
  /** @type {(detail: ErrorDetail | null) => void} */
  let report = () => {};
  /** @type {Promise<ErrorDetail | null>} */
  const violation = new Promise((resolve) => {
    report = resolve;
  });
  const listeners = new AbortController();
  globalThis.addEventListener?.("securitypolicyviolation", (event) => {
    const { disposition, effectiveDirective, blockedURI } = event;
    if (disposition !== "report" && effectiveDirective === "connect-src" && blockedURI === url) {
      report(missingSource(effectiveDirective, url));
    }
  }, { signal: listeners.signal });
  return {
    violation() {
      setTimeout(report, VIOLATION_DELAY_MS, null);
      return violation;
    },
    dispose: () => listeners.abort(),
  };
}

/** The policies in the page's <meta> elements. */
function metaPolicies() {
  if (typeof document === "undefined") return [];
  /** @type {NodeListOf<HTMLMetaElement>} */
  const metas = document.querySelectorAll("meta[http-equiv='Content-Security-Policy' i]");
  return [...metas].map((meta) => meta.content);
}

/**
 * @param {string} policy
 * @param {string} url
 * @param {string} pageSource the page's origin, or "blob:"
 */
function allows(policy, url, pageSource) {
  const directives = new Map(policy.split(";").map((text) => {
    const [name = "", ...sources] = text.trim().toLowerCase().split(/\s+/);
    return [name, sources];
  }));
  const name = WORKER_DIRECTIVES.find((directive) => directives.has(directive));
  if (!name) return true;
  return (directives.get(name) ?? []).some((source) => matches(source, url, pageSource));
}

/**
 * Wildcards and bare hosts count as a match and are left to the browser.
 * @param {string} source
 * @param {string} url
 * @param {string} pageSource
 */
function matches(source, url, pageSource) {
  if (pageSource === "blob:") return source === "blob:";
  if (source === "'self'") return true;
  if (source.startsWith("'") || source === "blob:" || source === "data:") return false;
  if (source.includes("*") || !source.includes("/")) return true;
  return url.toLowerCase().startsWith(source);
}
