// Decompresses what the build has stored as gzip.

/**
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @returns {Promise<string>} their text
 */
export function gunzip(bytes) {
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream).text();
}
