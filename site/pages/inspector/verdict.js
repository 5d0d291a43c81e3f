// The inspector's status line.

import { shorten } from "../../ui/base/i18n.js";

/** @import { Outcome, Translate } from "../../ui/types.js" */

const MAX_NAMES_LENGTH = 200;

/**
 * It is green only if every file was checked, and none has a fault.
 * @param {Translate} t
 * @param {{ faults: number, checked: number, unchecked: string[] }} result
 * @returns {Outcome}
 */
export function verdictOf(t, { faults, checked: files, unchecked }) {
  const names = shorten(unchecked.join(", "), MAX_NAMES_LENGTH);
  const rest = unchecked.length > 0 ? ` ${t("inspect.unchecked", { names })}` : "";
  const damaged = t("inspect.damaged", { faults, files });
  if (faults > 0) return { state: "differs", words: damaged + rest };
  if (files === 0) return { state: "own", words: t("inspect.nothing") };
  if (rest) return { state: "own", words: t("inspect.partly", { files }) + rest };
  return { state: "same", words: t("inspect.healthy", { files }) };
}
