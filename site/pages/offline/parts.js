// The optional parts of the saved course: the buttons for them, and what precedes saving one.

import { wantParts, wantedParts } from "../sw/parts.js";
import { button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { ownRegistration, serviceWorkers } from "./service.js";

/** @import { Part } from "../sw/scope.js" */
/** @import { Translate } from "../../ui/types.js" */
/** @import { SaveError } from "./saver.js" */

/** @param {number} bytes */
export const megabytes = (bytes) => (bytes / 1e6).toFixed(1);

/**
 * Says what is left out, with a button that adds each part.
 * @param {Translate} t
 * @param {[part: Part, bytes: number][]} leftOut
 * @param {(part: Part, bytes: number) => void} add
 */
export function leftOutView(t, leftOut, add) {
  return h("div", { hidden: leftOut.length === 0 }, h("p", null, t("save.left-out")),
    h("p", { class: "row" }, leftOut.map(([part, bytes]) => button(
      t(`save.add.${part}`, { mb: megabytes(bytes) }), () => add(part, bytes), { key: part }))));
}

/**
 * Checks that this browser can save so many more bytes.
 *
 * Errors: a SaveError.
 * @param {number} needed
 */
export async function checkSupport(needed) {
  /** @type {SaveError | null} */
  let cause = null;
  const { storage } = navigator;
  if (!window.isSecureContext) cause = { code: "insecure" };
  else if (!serviceWorkers() || typeof caches !== "object") cause = { code: "no-worker" };
  else {
    /** @type {StorageEstimate} */
    const { quota = Infinity, usage = 0 } = await storage?.estimate?.().catch(() => ({})) ?? {};
    const room = Math.max(0, quota - usage);
    if (room < needed) {
      cause = { code: "no-room", room: megabytes(room), needed: megabytes(needed) };
    }
  }
  if (cause) throw cause;
}

/**
 * Adds a part to those that the reader wants, and returns the function that undoes that.
 *
 * Errors: a SaveError.
 * @param {string} scope
 * @param {Part} part
 */
export async function addPart(scope, part) {
  try {
    const before = await wantedParts(scope);
    const hasAll = !before && (await ownRegistration(scope))?.active;
    if (!hasAll) await wantParts(scope, [...new Set([...before ?? [], part])]);
    return async () => {
      if (before) await wantParts(scope, before);
    };
  } catch (error) {
    throw /** @type {SaveError} */ ({ code: "refused", message: String(error) });
  }
}
