// Checks that WebAssembly is supported and allowed.

import { klogError } from "./error.js";

/** An empty module, used to probe the CSP. */
const EMPTY_MODULE = new Uint8Array([0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);

/**
 * Throws KlogError "no-wasm" if WebAssembly is unsupported, or "policy" if the CSP blocks it.
 * @param {string} url of the wasm module, for the error detail
 */
export async function checkWasmSupport(url) {
  if (typeof WebAssembly !== "object") {
    throw klogError("no-wasm", "this browser does not support WebAssembly");
  }
  try {
    await WebAssembly.instantiate(EMPTY_MODULE); // WebKit blocks instantiation but not compilation
  } catch {
    throw klogError("policy", "the page's CSP blocks WebAssembly: add 'wasm-unsafe-eval' to "
      + "script-src",
    { url, directive: "script-src", missing: "'wasm-unsafe-eval'" });
  }
}
