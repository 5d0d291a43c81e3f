// The reader's script outside the page: in a share link, and in local storage.

/** A link's fragment is "share=1.CHECKSUM.BASE64URL". Released links must keep opening. */
const SHARE = /[#&]share=([^&#]*)/;

/**
 * Returns the FNV-1a hash of a text's UTF-8, in hex.
 * @param {string} text
 */
export function checksum(text) {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16);
}

/**
 * Returns a URL without its fragment, unless that is a router's ("#/page").
 * @param {string} url
 */
export const withoutShare = (url) => url.replace(/#(?!\/).*/, "");

/**
 * @param {string} url of the page
 * @param {string} script
 */
export function shareLink(url, script) {
  const binary = Array.from(new TextEncoder().encode(script), (byte) => String.fromCharCode(byte));
  const data = btoa(binary.join("")).replace(/=+$/, "").replaceAll("+", "-").replaceAll("/", "_");
  return `${withoutShare(url)}#share=1.${checksum(script)}.${data}`;
}

/**
 * Returns the script in a link: undefined if there is none, and null if the link is damaged.
 * @param {string} url
 */
export function readShareLink(url) {
  const payload = SHARE.exec(url)?.[1];
  if (payload === undefined) return undefined;
  const [version, sum, data = ""] = payload.split(".");
  try {
    const binary = atob(data.replaceAll("-", "+").replaceAll("_", "/"));
    const script = new TextDecoder("utf-8", { ignoreBOM: true })
      .decode(Uint8Array.from(binary, (byte) => byte.charCodeAt(0)));
    return version === "1" && checksum(script) === sum ? script : null;
  } catch {
    return null;
  }
}

/**
 * Returns the start of a page's storage keys. Each holds a script as plain text.
 * @param {string} scope the page's path
 */
export const storagePrefix = (scope) => `kaen-log playground ${scope}`;

/**
 * Removes the saved scripts of the pages in a folder, but not of those in its subfolders.
 * @param {string} folder
 */
export function clearScripts(folder) {
  const prefix = storagePrefix(folder);
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.startsWith(prefix) && !key.includes("/", prefix.length)) localStorage.removeItem(key);
    }
  } catch { /* then nothing was saved */ }
}

/**
 * Returns the script saved under a key, or null.
 * @param {string} key
 */
export function loadScript(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/**
 * Saves a script, or removes it, and reports whether that worked.
 * @param {string} key
 * @param {string | null} script
 */
export function saveScript(key, script) {
  try {
    if (script === null) localStorage.removeItem(key);
    else localStorage.setItem(key, script);
    return true;
  } catch {
    return false; // storage is forbidden or full
  }
}
