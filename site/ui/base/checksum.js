// Names a text in a link or a storage key. Released links and keys depend on this function.

/**
 * Returns the FNV-1a hash of a text's UTF-8, in hex.
 * @param {string} text
 */
export function checksum(text) {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16);
}
