// Colours a program. This only looks at words: the judge alone says what a program means.

import { h } from "../base/dom.js";

/** Twice the largest program that the judge takes. A longer paste would make typing slow. */
const MAX_COLOURED = 32 * 1024;

const KEYWORDS = "and break continue def elif else for if in lambda not or pass return while"
  + " True False None";

/** The classes of pages/css/code.css, in the order of the groups in TOKEN. */
const CLASSES = ["c", "s", "k", "m"];
const TOKEN = new RegExp([
  /(#.*)/.source,
  /("(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?)/.source,
  `\\b(${KEYWORDS.replaceAll(" ", "|")})\\b`,
  /\b(\d\w*)/.source,
].join("|"), "g");

/**
 * Returns the text, with an element around each token that has a colour.
 * @param {string} text
 * @returns {import("../base/dom.js").Child}
 */
export function coloured(text) {
  if (text.length > MAX_COLOURED) return text;
  const parts = [];
  let end = 0;
  for (const match of text.matchAll(TOKEN)) {
    const kind = CLASSES[match.slice(1).findIndex((group) => group !== undefined)];
    parts.push(text.slice(end, match.index), h("span", { class: kind }, match[0]));
    end = match.index + match[0].length;
  }
  return [parts, text.slice(end)];
}
