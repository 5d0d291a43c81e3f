// Decodes data embedded in a script as base64 gzip. A file: page can load scripts but cannot fetch.

import { checkWasmSupport } from "./wasm-support.js";
import { klogError, formatError } from "./error.js";

/** The browser API that decompression needs. */
const REQUIRED_API = "DecompressionStream";

/** Whether this browser can decompress gzip. */
export const canUnpack = () => typeof DecompressionStream === "function";

/**
 * Decodes base64 and decompresses the result.
 *
 * Errors: rejects if the data is malformed or truncated.
 * @param {string} text
 * @returns {Promise<Uint8Array<ArrayBuffer>>}
 */
export async function unpack(text) {
  const binary = atob(text);
  const compressed = new Uint8Array(binary.length);
  for (let i = 0; i < compressed.length; i++) compressed[i] = binary.charCodeAt(i);
  const stream = new Blob([compressed]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/**
 * Unpacks and compiles the wasm module.
 *
 * Errors: KlogError "policy", "not-wasm" or "no-wasm". For "no-wasm", `detail.missing` is set if
 * the browser lacks DecompressionStream.
 * @param {string} text
 * @param {string} url of the script that embeds it
 */
export async function compilePacked(text, url) {
  await checkWasmSupport(url);
  if (!canUnpack()) {
    throw klogError("no-wasm", `${REQUIRED_API} is unsupported`, { url, missing: REQUIRED_API });
  }
  try {
    return await WebAssembly.compile(await unpack(text));
  } catch (error) {
    throw klogError("not-wasm", `corrupt wasm module in ${url}: ${formatError(error)}`, { url });
  }
}
