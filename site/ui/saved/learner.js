// The name that a learner may put into a progress file. A file can have any text there.

/** In UTF-16 units. That is at most 180 bytes, so a file's name stays within the limit of 255. */
export const MAX_NAME_LENGTH = 60;

/**
 * Returns a name as one short line of visible text. It has no control characters, no invisible
 * ones such as those that reverse the text's direction, and no tower of combining marks.
 * @param {string} text
 */
export function plainName(text, limit = MAX_NAME_LENGTH) {
  return text.slice(0, 10 * limit)
    .replace(/[\s\p{Cc}]/gu, " ")
    .replace(/\p{Cf}/gu, "")
    .normalize()
    .replace(/(\p{M}{4})\p{M}+/gu, "$1")
    .replace(/ +/g, " ").trim()
    .slice(0, limit)
    .replace(/\p{Cs}/gu, "") // half of a character, which the cut may have left
    .trim();
}

/**
 * Returns the name of a learner's progress file. Only letters and digits go into it, and only
 * after a fixed start, so it is valid on Windows, macOS and Linux.
 * @param {string} learner may be ""
 */
export function fileNameOf(learner) {
  const words = plainName(learner).match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? [];
  return `${["kaen-log-progress", ...words].join("-")}.json`;
}
