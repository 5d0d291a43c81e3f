// Reports a call's progress to the caller.

import { callUserCode } from "./arguments.js";

/** @import { CallOptions, Phase, Progress } from "../embed/klog.mjs" */

/**
 * The callbacks of one call. If one throws, only that call fails: no callback runs again, and the
 * error is rethrown once the engine is in a consistent state.
 */
export class ProgressReporter {
  /** @param {CallOptions & { monitor?: import("./internal.js").Monitor }} call */
  constructor({ onPhase, onProgress, monitor }) {
    /** only a playground passes this one */
    this.monitor = monitor;
    /** @private */
    this.onPhase = onPhase;
    /** @private */
    this.onProgress = onProgress;
    /** @private @type {{ error: unknown } | null} */
    this.failure = null;
  }

  /** Whether the caller passed onProgress. */
  get hasProgress() {
    return this.onProgress !== undefined;
  }

  /**
   * Errors: KlogError "usage" if a callback threw.
   * @param {Phase} phase
   */
  phase(phase) {
    this.notify("onPhase", () => this.onPhase?.(phase));
    this.throwIfFailed();
  }

  /** @param {Progress} progress */
  progress({ loaded, total }) {
    this.notify("onProgress", () => this.onProgress?.({ loaded, total }));
  }

  /** Throws KlogError "usage" if a callback threw; `field` names the callback. */
  throwIfFailed() {
    if (this.failure) throw this.failure.error;
  }

  /**
   * @private
   * @param {string} name
   * @param {() => void} callback
   */
  notify(name, callback) {
    if (this.failure) return;
    try {
      callUserCode(`${name} threw`, name, callback);
    } catch (error) {
      this.failure = { error };
    }
  }
}
