// The examples in the user docs, which tests run as they are written there.

import { readFileSync } from "node:fs";

/** A fence of three or four backticks, which may be indented in a list. */
const FENCE = /^( *)(`{3,4})\w*\n([^]*?)^\1\2$/gm;

/** @param {string} path from the repository's root */
export const readDoc = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

/**
 * Returns the first code block of a document that has a piece of text, without its indentation.
 * @param {string} path from the repository's root
 * @param {string} piece
 */
export function exampleIn(path, piece) {
  const block = [...readDoc(path).matchAll(FENCE)].find(([, , , code]) => code.includes(piece));
  if (!block) throw new Error(`${path} has no code block with ${piece}`);
  const [, indentation, , code] = block;
  return code.replace(new RegExp(`^${indentation}`, "gm"), "");
}
