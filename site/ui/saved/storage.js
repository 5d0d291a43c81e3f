// Local storage, which a browser may forbid.

/** @param {string} key */
export function read(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/**
 * Stores something whose loss needs no warning.
 * @param {string} key
 * @param {string} text
 */
export function tryWrite(key, text) {
  try {
    localStorage.setItem(key, text);
  } catch { /* then it lasts until the page is left */ }
}
