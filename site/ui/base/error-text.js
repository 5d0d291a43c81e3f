// Explains the engine's errors to the reader.

import { mainReason, serializeError } from "../../runtime/error.js";
import { fileOf, withReload } from "./reload.js";

/** @import { SerializedError } from "../../runtime/internal.js" */
/** @import { Translate } from "../types.js" */

/** The engine as a wasm module, or packed into a script. */
const ENGINE = /\.wasm$|^klog-(demos-)?packed\./;
/** The statuses with which a filter, a proxy or a server's rule refuses a request. */
const REFUSED = [401, 403, 406, 407, 451];
/** How browsers and Go say that memory was refused, and the errors that quote them. */
const NO_MEMORY = /out of memory|allocation failed/i;
const MAY_LACK_MEMORY = ["ended", "not-wasm", "failed"];

/**
 * Returns the most specific message key for an error.
 * @param {SerializedError} error
 */
function messageKey({ code, message, detail }) {
  const { status = 0, missing, opaque, unsaved, type, lfs, url = "" } = detail;
  const isFile = url.startsWith("file:");
  const isEngine = ENGINE.test(fileOf(url));
  if (unsaved) return "unsaved";
  if (lfs) return "lfs";
  if (MAY_LACK_MEMORY.includes(code) && NO_MEMORY.test(message)) return "memory";
  if (code === "network" && isFile) return /\.(js|wasm)$/.test(fileOf(url)) ? "disk" : "disk-fetch";
  if (code === "network" && opaque) return "sandbox";
  if (code === "http" && status === 404) return "missing";
  if (code === "http" && isEngine && REFUSED.includes(status)) return "blocked";
  if (code === "html" && isEngine) return "blocked-html";
  if (code === "worker-forbidden" && missing) return "worker-policy";
  if (code === "worker-failed" && type) return "worker-type";
  if (code === "policy" && missing === "'wasm-unsafe-eval'") return "wasm-policy";
  return code;
}

/**
 * Returns what went wrong, and what to do about it.
 * @param {Translate} t
 * @param {unknown} thrown
 */
export const errorText = (t, thrown) => formatMessage(t, serializeError(thrown));

/**
 * @param {Translate} t
 * @param {SerializedError} error
 */
function formatMessage(t, error) {
  const { url = "", limitMs = 0 } = error.detail;
  if (error.code === "usage" && error.message.endsWith("?")) return error.message;
  // The text for a usage error adds its own full stop.
  const message = error.code === "usage" ? error.message.replace(/\.$/, "") : error.message;
  const values = { ...error.detail, message, seconds: limitMs / 1000,
    file: fileOf(url), advice: t("error.blocked-advice") };
  return t(`error.${messageKey(error)}`, values) || t("error.failed", values);
}

/**
 * Explains why the engine runs on the main thread; "" if it has a worker.
 * @param {Translate} t
 * @param {{ rung: string | null, reasons: SerializedError[] } | null} engine
 */
export function mainThreadNotice(t, engine) {
  if (engine?.rung !== "main") return "";
  const reason = mainReason(engine.reasons);
  if (!reason) return "";
  return withReload(t, reason, t("error.main-thread", { reason: formatMessage(t, reason) }));
}
