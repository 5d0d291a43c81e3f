// Detects stalled downloads. A server that accepts a connection and then sends nothing causes no
// error by itself.

import { klogError } from "./error.js";

/** @import { ErrorDetail } from "../embed/klog.mjs" */

/** Long enough for a phone to switch cells, which takes a few seconds. */
export const STALL_MS = 30_000;
/** setTimeout fires immediately for longer delays. */
export const MAX_DELAY_MS = 2 ** 31 - 1;

/** Aborts a download that receives no data for too long. */
export class StallTimeout {
  /**
   * Starts the timer.
   * @param {ErrorDetail} detail identifies the file
   * @param {number} stallMs 0 for no limit
   * @param {AbortSignal} [signal] also aborts the download
   */
  constructor(detail, stallMs, signal) {
    /** @private */
    this.detail = detail;
    /** @private */
    this.stallMs = Math.min(stallMs, MAX_DELAY_MS);
    /** @private */
    this.controller = new AbortController();
    /** @private @type {ReturnType<typeof setTimeout> | undefined} */
    this.timer = undefined;
    /** @private */
    this.release = () => signal?.removeEventListener("abort", abort);
    const abort = () => this.controller.abort(signal?.reason);
    if (signal?.aborted) abort();
    signal?.addEventListener("abort", abort);
    this.restart(0);
  }

  /** Pass this to fetch. It aborts with the caller's reason or KlogError "stalled". */
  get signal() {
    return this.controller.signal;
  }

  /**
   * Restarts the timer.
   * @param {number} loaded total bytes received
   */
  restart(loaded) {
    clearTimeout(this.timer);
    if (this.stallMs <= 0) return;
    this.timer = setTimeout(() => {
      const { detail, stallMs } = this;
      this.controller.abort(klogError("stalled",
        `${detail.url} stalled: no data received for ${stallMs} ms after ${loaded} bytes`,
        { ...detail, loaded, limitMs: stallMs }));
    }, this.stallMs);
  }

  /** Stops the timer until the next restart. */
  pause() {
    clearTimeout(this.timer);
  }

  /** Stops the timer for good. */
  cancel() {
    clearTimeout(this.timer);
    this.stallMs = 0;
  }

  /** Stops the timer and detaches from the caller's signal. */
  dispose() {
    this.cancel();
    this.release();
  }
}
