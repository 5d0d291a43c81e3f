// Reads a response body into one buffer. Teeing the stream or joining chunks at the end would take
// longer than compiling the module.

/** @import { StallTimeout } from "./stall-timeout.js" */
/** @import { Progress } from "../embed/klog.mjs" */

/** The buffer grows past this size only as data arrives. */
const MAX_INITIAL_CAPACITY = 2 ** 24;
const MIN_CAPACITY = 2 ** 16;

/** A growable byte buffer. */
class ByteBuffer {
  /** @param {number} expected estimated size, or 0 if unknown */
  constructor(expected) {
    const capacity = Math.min(Math.max(expected, MIN_CAPACITY), MAX_INITIAL_CAPACITY);
    /** @private */
    this.buffer = new Uint8Array(capacity);
    this.length = 0;
  }

  /** @param {Uint8Array} chunk */
  append(chunk) {
    const length = this.length + chunk.length;
    if (length > this.buffer.length) {
      const larger = new Uint8Array(Math.max(length, 2 * this.buffer.length));
      larger.set(this.contents);
      this.buffer = larger;
    }
    this.buffer.set(chunk, this.length);
    this.length = length;
  }

  /** A view of the contents, valid until the next append. */
  get contents() {
    return this.buffer.subarray(0, this.length);
  }
}

/**
 * The bytes received, and the error that interrupted them.
 * @typedef {object} ReadResult
 * @property {Uint8Array<ArrayBuffer>} bytes
 * @property {unknown} error null if the body was read completely
 */

/**
 * Reads a body to its end, reporting progress and exposing its first bytes early.
 * @param {ReadableStream<Uint8Array>} body
 * @param {object} options
 * @param {number} options.expected bytes
 * @param {StallTimeout} options.stall
 * @param {number} options.headBytes number of bytes to pass to onHead
 * @param {(head: Uint8Array) => void} options.onHead called once, with fewer bytes if the body is
 *   shorter; if it throws, reading stops and the promise rejects
 * @param {(bytes: Uint8Array) => unknown} [options.onData] gets all bytes so far, after onHead;
 *   reading goes on when its result settles
 * @param {((progress: Progress) => void) | undefined} options.onProgress
 * @returns {Promise<ReadResult>}
 */
export async function readBody(body, { expected, stall, headBytes, onHead, onData, onProgress }) {
  const reader = body.getReader();
  const bytes = new ByteBuffer(expected);
  /** @type {unknown} */
  let error = null;
  let headSent = false;
  const sendHead = () => {
    headSent = true;
    onHead(bytes.contents.subarray(0, headBytes));
  };
  try {
    for (;;) {
      const { done, value } = await reader.read().catch((cause) => {
        error = cause;
        return { done: true, value: undefined };
      });
      if (done || !value) break;
      bytes.append(value);
      stall.pause(); // unpacking on a slow CPU is no fault of the network
      if (!headSent && bytes.length >= headBytes) sendHead();
      onProgress?.({ loaded: bytes.length, total: expected });
      if (headSent) await onData?.(bytes.contents);
      stall.restart(bytes.length);
    }
    stall.cancel(); // processing the bytes has no time limit
    if (!headSent) sendHead();
  } finally {
    reader.cancel().catch(() => {}); // no-op if the stream has ended
  }
  return { bytes: bytes.contents, error };
}
