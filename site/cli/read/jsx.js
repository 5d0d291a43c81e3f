// The text that JSX makes of a literal in braces, and of the lines between tags.

/** A string, a template without substitutions, a whole number or a boolean, in braces. */
export const LITERAL = String.raw`\{\s*(?:"(?:[^"\\\n]|\\[^])*"|'(?:[^'\\\n]|\\[^])*'|` +
  "`(?:(?!\\$\\{)[^`\\\\]|\\\\[^])*`|-?\\d+|true|false)\\s*\\}";
const IS_LITERAL = new RegExp(`^${LITERAL}$`);

/** @type {Record<string, string>} */
const ESCAPES = { "n": "\n", "r": "\r", "t": "\t", "b": "\b", "f": "\f", "v": "\v", "0": "\0",
  "\n": "" };

/**
 * Returns the value of a LITERAL, or null for any other expression.
 * @param {string} braces
 */
export function literalOf(braces) {
  if (!IS_LITERAL.test(braces)) return null;
  return braces.slice(1, -1).trim().replace(/^["'`]|["'`]$/g, "")
    .replace(/\\(?:x(\p{AHex}{2})|u(\p{AHex}{4})|u\{(\p{AHex}+)\}|([^]))/gu,
      (_, byte, unit, point, other) => other ? ESCAPES[other] ?? other
        : String.fromCodePoint(parseInt(byte ?? unit ?? point, 16)));
}

/**
 * JSX joins lines with a space, even in a <pre>.
 * @param {string} text
 */
export const joinLines = (text) => text.split(/[ \t]*\n[ \t]*/).filter(Boolean).join(" ");
