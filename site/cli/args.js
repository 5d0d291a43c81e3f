// Reads the options of the commands that the engine does not run: check, copy and render.

import { parseArgs } from "node:util";

/** A wrong command line. */
export class UsageError extends Error {}

/** A word that begins with hyphens, or with the dashes that a text editor makes of them. */
const DASHED = /^([-\u2010-\u2015\u2212]+)([^=]*)/;

/**
 * Returns the options and the other words. Every command has --help.
 *
 * Errors: UsageError for an unknown option or a missing value.
 * @template {import("node:util").ParseArgsOptionsConfig} Options
 * @param {string[]} args
 * @param {Options} own
 */
export function readArgs(args, own) {
  const options = { ...own, help: /** @type {const} */ ({ type: "boolean", short: "h" }) };
  for (const word of args) {
    if (word === "--") break;
    const [typed, dashes, name = ""] = DASHED.exec(word) ?? [];
    if (dashes !== "--" && Object.hasOwn(options, name)) {
      throw new UsageError(`unknown option "${typed}", did you mean --${name}?`);
    }
  }
  try {
    return parseArgs({ args, allowPositionals: true, options });
  } catch (error) {
    const why = /** @type {Error} */ (error).message.replace(/\. To specify .*/s, "");
    throw new UsageError(why, { cause: error });
  }
}
