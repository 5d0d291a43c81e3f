// Downloads, unpacks and compiles the wasm module, and classifies failures: static hosts send wrong
// content types, HTML pages for missing files, and truncated bodies.

import { checkWasmSupport } from "./wasm-support.js";
import { klogError } from "./error.js";
import { HTML, UNSAVED_HEADER } from "./fetch-file.js";
import { StallTimeout, STALL_MS } from "./stall-timeout.js";
import { watchPolicy } from "./csp.js";
import { isLzma } from "./lzma.js";
import { readBody } from "./read-body.js";
import { Unpacker } from "./unpack.js";

/** @import { WasmSource } from "./internal.js" */
/** @import { ErrorDetail, Progress } from "../embed/klog.mjs" */

const MAGIC = [0x00, 0x61, 0x73, 0x6d];
/** Enough bytes to recognize HTML after leading whitespace or the start of a comment. */
const HEAD_BYTES = 64;
/** How the text begins that Git LFS leaves in a file's place. */
const LFS_POINTER = "version https://git-lfs";
/** With this header, `make serve` says that it is still compiling the module. */
const BUILDING_HEADER = "kaen-log-building";
const BUILDING_RETRY_MS = 500;

/**
 * @typedef {object} LoaderOptions
 * @property {(progress: Progress) => void} [onProgress]
 * @property {AbortSignal} [signal]
 * @property {number} [stallMs] loading fails after this long without data; 0 for no limit
 */

/**
 * Returns the compiled module, downloading it at most once.
 *
 * Errors: a KlogError whose code classifies the failure; the signal's reason.
 * @param {WasmSource} wanted
 * @param {LoaderOptions} [options]
 * @returns {Promise<WebAssembly.Module>}
 */
export async function loadModule(wanted, { onProgress, signal, stallMs = STALL_MS } = {}) {
  if (wanted.module) return wanted.module;
  const program = await preferSaved(wanted);
  const url = String(program.url);
  await checkWasmSupport(url);
  // With Subresource Integrity, the browser delivers no data until the download is complete.
  const limitMs = needsSRI(program) ? 10 * stallMs : stallMs;
  const stall = new StallTimeout({ url, total: program.size }, limitMs, signal);
  try {
    return await load(program, url, stall, onProgress);
  } catch (error) {
    stall.signal.throwIfAborted(); // the abort reason takes precedence over the fetch error
    throw error;
  } finally {
    stall.dispose();
  }
}

/**
 * Returns the module that the saved course has in place of this one, if the reader has saved it.
 * @param {WasmSource} program
 * @returns {Promise<WasmSource>}
 */
async function preferSaved(program) {
  const { saved } = program;
  if (!saved) return program;
  try {
    const fileName = saved.path.replace(/.*\//, "");
    const url = new URL(fileName, String(program.url)).href;
    return await caches.match(url) ? { ...program, ...saved, url } : program;
  } catch {
    return program; // this context has no caches, or may not use them
  }
}

/**
 * @param {WasmSource} program
 * @param {string} url
 * @param {StallTimeout} stall
 * @param {(progress: Progress) => void} [onProgress]
 */
async function load(program, url, stall, onProgress) {
  let response = await request(program, url, stall.signal);
  while (response.headers.has(BUILDING_HEADER)) {
    await response.body?.cancel();
    stall.pause();
    onProgress?.({ loaded: 0, total: program.size }); // restarts the client's timeout too
    await new Promise((resolve) => setTimeout(resolve, BUILDING_RETRY_MS));
    stall.restart(0);
    response = await request(program, url, stall.signal);
  }
  throwIfNotOK(response, url);
  if (!response.body) throw klogError("empty", `${url} is empty`, { url, loaded: 0 });
  let fileType = "";
  const unpacker = new Unpacker();
  const { bytes, error } = await readBody(response.body, {
    expected: program.size, stall, onProgress, headBytes: HEAD_BYTES,
    onHead(head) {
      fileType = sniffType(head, url);
    },
    onData: (received) => fileType === "lzma" && unpacker.advance(received),
  });
  if (fileType === "empty") {
    // A body with the wrong Content-Encoding fails before its first byte.
    const detail = { url, loaded: 0, total: program.size };
    if (!error) throw klogError("empty", `${url} is empty`, detail);
    const code = response.headers.has("content-encoding") ? "not-wasm" : "network";
    throw klogError(code, `${url}: ${messageOf(error)}`, { url });
  }
  if (error || bytes.length < Math.max(program.size, MAGIC.length)) {
    const of = program.size ? ` of ${program.size}` : "";
    throw klogError("cut-short", `${url} is truncated: got ${bytes.length}${of} bytes`,
      { url, loaded: bytes.length, total: program.size });
  }
  return compile(bytes, program, url, unpacker);
}

/**
 * @param {WasmSource} program
 * @param {string} url
 * @param {AbortSignal} signal
 */
async function request(program, url, signal) {
  const policy = watchPolicy(url);
  const integrity = needsSRI(program)
    ? `sha256-${base64(fromHex(program.sha256 ?? ""))}` : ""; // "" disables the check
  try {
    return await fetch(url, { signal, cache: program.fresh ? "reload" : "default", integrity });
  } catch (error) {
    signal.throwIfAborted(); // no need to wait for a violation event
    const violation = await policy.violation();
    const message = `${url} cannot be fetched: ${messageOf(error)}`;
    if (violation) throw klogError("policy", `${message} (blocked by the page's CSP)`, violation);
    if (integrity) await diagnoseSRIFailure(url, signal);
    throw klogError("network", message, isOpaque(url) ? { url, opaque: true } : { url });
  } finally {
    policy.dispose();
  }
}

/**
 * Distinguishes an integrity mismatch from a network failure, which fetch reports identically.
 * @param {string} url
 * @param {AbortSignal} signal
 */
async function diagnoseSRIFailure(url, signal) {
  const response = await fetch(url, { method: "HEAD", signal }).catch(() => null);
  signal.throwIfAborted();
  if (!response) return;
  throwIfNotOK(response, url);
  if (response.headers.get("content-type")?.includes("html")) throw htmlError(url);
  throw checksumError(url);
}

/**
 * @param {Response} response
 * @param {string} url
 */
function throwIfNotOK({ ok, status, headers, body }, url) {
  if (ok) return;
  body?.cancel().catch(() => {});
  if (headers.has(UNSAVED_HEADER)) {
    throw klogError("network", `${url} is not in the saved course`, { url, unsaved: true });
  }
  throw klogError("http", `${url} returned HTTP status ${status}`, { url, status });
}

/**
 * Reports whether the browser must verify the checksum: crypto.subtle exists only in secure
 * contexts (https or localhost).
 * @param {WasmSource} program
 */
function needsSRI({ sha256 }) {
  return !!sha256 && !globalThis.crypto?.subtle;
}

/**
 * Throws KlogError "integrity" if the bytes do not match the module's checksum.
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @param {WasmSource} program
 * @param {string} url
 */
async function verifyChecksum(bytes, { sha256 }, url) {
  if (!sha256 || !globalThis.crypto?.subtle) return;
  const digest = await crypto.subtle.digest("SHA-256", bytes);
  if (base64(new Uint8Array(digest)) !== base64(fromHex(sha256))) throw checksumError(url);
}

/** @param {string} url */
function htmlError(url) {
  return klogError("html", `${url} is an HTML page, not the wasm module`, { url });
}

/** @param {string} url */
function checksumError(url) {
  return klogError("integrity", `${url} does not match the expected SHA-256 checksum`, { url });
}

/** @param {Uint8Array} bytes */
function base64(bytes) {
  return btoa(String.fromCharCode(...bytes));
}

/** @param {string} hex */
function fromHex(hex) {
  return Uint8Array.from(hex.match(/../g) ?? [], (digits) => parseInt(digits, 16));
}

/**
 * Reports whether the origin is opaque (a sandboxed frame or a file), so CORS may block requests.
 * @param {string} url
 */
function isOpaque(url) {
  return globalThis.origin === "null" || url.startsWith("file:");
}

/**
 * Verifies a file's checksum, and compiles the module that it is or holds. Streaming compilation
 * would be slower: browsers compile functions lazily.
 *
 * Errors: KlogError "integrity" or "not-wasm".
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @param {WasmSource} program
 * @param {string} url
 * @param {Unpacker} [unpacker] one that has begun with these bytes
 */
export async function compile(bytes, program, url, unpacker = new Unpacker()) {
  await verifyChecksum(bytes, program, url);
  try {
    return await WebAssembly.compile(isLzma(bytes) ? await unpacker.finish(bytes) : bytes);
  } catch (error) {
    const detail = { url, loaded: bytes.length };
    throw klogError("not-wasm", `${url} does not compile: ${messageOf(error)}`, detail);
  }
}

/**
 * Detects a file's type from its first bytes: "wasm", "lzma" or "empty".
 *
 * Throws a KlogError for anything else.
 * @param {Uint8Array} head
 * @param {string} url
 */
function sniffType(head, url) {
  const { length } = head;
  if (length === 0) return "empty";
  if (isLzma(head)) return "lzma";
  if (head.subarray(0, MAGIC.length).every((byte, i) => byte === MAGIC[i])) return "wasm";
  const text = new TextDecoder().decode(head);
  if (HTML.test(text)) throw htmlError(url);
  throw text.startsWith(LFS_POINTER)
    ? klogError("not-wasm", `${url} is a Git LFS pointer`, { url, lfs: true })
    : klogError("not-wasm", `${url} is not a wasm module`, { url });
}

/** @param {unknown} error */
function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}
