// Registers and queries the service worker from a page.

import { formatError, serializeError } from "../../runtime/error.js";
import { scriptURL } from "../../runtime/trusted-types.js";
import { fetchFile } from "../../runtime/fetch-file.js";

/** @import { Saved, ToWorker } from "../sw/scope.js" */
/** @import { SaveError } from "./saver.js" */

/** A worker that takes longer to reply is not ours. */
const REPLY_TIMEOUT_MS = 5000;
const GONE = [404, 410];

/**
 * Registers the worker.
 *
 * Errors: a SaveError.
 * @param {string} scope
 */
export async function register(scope) {
  const url = new URL("sw.js", scope).href;
  try {
    const { serviceWorker } = navigator;
    return await serviceWorker.register(scriptURL(url), { scope, updateViaCache: "none" });
  } catch (error) {
    throw await diagnose(url, error);
  }
}

/**
 * Fetches the worker's script to find out why it could not be registered.
 * @param {string} url
 * @param {unknown} error
 * @returns {Promise<SaveError>}
 */
async function diagnose(url, error) {
  const path = "sw.js";
  const { code, detail: { status = 0 } } = await fetchFile(url, undefined, "reload").then(
    ({ length }) => ({ ...serializeError(error), code: length ? "failed" : "empty" }),
    serializeError);
  switch (code) {
    case "http": return { code, path, status };
    case "network": case "html": case "empty": return { code, path };
    default: return { code: "refused", message: formatError(error) };
  }
}

/**
 * Finds out what the host serves as sw.js. The build marks both of our workers in their first line.
 * @param {string} scope
 * @returns {Promise<"course" | "off" | "gone" | "unknown">} off: sw-off.js. gone: nothing, or
 *   another site's file. unknown: the host is down, or asks for a login
 */
export async function hostedWorker(scope) {
  try {
    const response = await fetch(new URL("sw.js", scope), { cache: "no-cache" });
    if (GONE.includes(response.status)) return "gone";
    if (!response.ok || response.redirected) return "unknown";
    const text = await response.text();
    if (text.includes("__COURSE__")) return "course";
    return text.includes("__SAVING_OFF__") ? "off" : "gone";
  } catch {
    return "unknown";
  }
}

/**
 * Waits until an installing worker is usable or redundant.
 * @param {ServiceWorkerRegistration} registration
 * @param {ServiceWorker} worker
 * @returns {Promise<"ready" | "failed" | "gone">} gone: it installed, then unregistered itself
 */
export function waitForInstall(registration, worker) {
  return new Promise((resolve) => {
    let wasInstalled = false;
    const check = () => {
      const { state } = worker;
      const isWaiting = state === "installed" && registration.active !== null;
      if (state === "activated" || isWaiting) resolve("ready");
      if (state === "redundant") resolve(wasInstalled ? "gone" : "failed");
      wasInstalled = state !== "installing";
    };
    worker.addEventListener("statechange", check);
    check();
  });
}

/**
 * Asks a worker what is saved. Resolves to null if it does not reply.
 * @param {ServiceWorker} worker
 * @param {"state" | "fill"} type "fill" first fetches the missing files, and has no timeout
 * @returns {Promise<Saved | null>}
 */
export function query(worker, type) {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener("message", ({ data }) => resolve(data));
    port1.start();
    /** @type {ToWorker} */
    const message = { type, isWaiting: worker.state === "installed" };
    worker.postMessage(message, [port2]);
    if (type === "state") setTimeout(() => resolve(null), REPLY_TIMEOUT_MS);
  });
}

/**
 * @param {ServiceWorker | null} worker
 * @param {ToWorker["type"]} type
 */
export function post(worker, type) {
  worker?.postMessage({ type });
}
