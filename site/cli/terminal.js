// Prints the command's messages. They repeat parts of files and their names, whose control
// characters could otherwise recolour a terminal, erase its lines, or fake a line of a CI log.

/** Control characters but the tab and the line feed, and those that reorder or break a line. */
const UNSAFE = /(?![\t\n])[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/** @param {string} character */
const codePointOf = (character) =>
  `‹U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}›`;

/** @param {string} text */
const escaped = (text) => text.replace(UNSAFE, codePointOf);

/**
 * Keeps a file's name, or another word of the user's, from starting a new line of a message.
 * @param {string} name
 */
export const onOneLine = (name) => name.replace(/\n/g, codePointOf);

/** @param {string} text */
export function print(text) {
  process.stdout.write(escaped(text));
}

/** @param {string} text */
export function printError(text) {
  process.stderr.write(escaped(text));
}
