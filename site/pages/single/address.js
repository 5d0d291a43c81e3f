// Parses the single file's fragment into a page and an element id: "#/en/03-produce.html#acks".

/** The page for an empty or unknown path. */
const HOME = "index.html";

/** @typedef {{ page: string, id: string }} Address */

/**
 * @param {string} hash including its "#"
 * @param {(page: string) => boolean} exists
 * @param {string} current the page that is shown, "" before the first
 * @returns {Address}
 */
export function parseFragment(hash, exists, current) {
  const [name = "", ...more] = hash.slice(1).split("#");
  const last = more[more.length - 1] ?? "";
  if (!name.startsWith("/")) return { page: current || HOME, id: decoded(name) };
  const path = name.endsWith("/") ? name + HOME : name;
  const page = decoded(path.slice(1));
  // At the top of a page, the language link appends the whole current fragment.
  return { page: exists(page) ? page : HOME, id: last.startsWith("/") ? "" : decoded(last) };
}

/** @param {string} text */
function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
