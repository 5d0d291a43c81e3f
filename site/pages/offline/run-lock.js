// Tracks whether the engine is running in this tab, or in another tab of the same site.

import { activity } from "../../ui/base/controller.js";

/** A web lock that each tab holds, in shared mode, while it runs something. */
export class RunLock {
  /** @param {string} scope */
  constructor(scope) {
    /** @private */
    this.name = `kaen-log run ${new URL(scope).pathname}`;
    /** @private @type {(() => void) | null} null while the lock is not held */
    this.release = null;
    activity.addEventListener("change", () => this.sync());
    this.sync();
  }

  /** Whether this tab is running something. */
  get isBusy() {
    return activity.count > 0;
  }

  /**
   * Calls action once no tab is running anything, or at once if the browser has no web locks.
   * It does not delay a run that starts in the meantime.
   * @param {() => Promise<void> | void} action
   */
  async whenIdle(action) {
    const { locks } = navigator;
    if (locks) await locks.request(this.name, async () => action());
    else await action();
  }

  /** @private */
  sync() {
    if (!this.isBusy) {
      this.release?.();
      this.release = null;
    } else if (!this.release) {
      const released = new Promise((resolve) => {
        this.release = () => resolve(null);
      });
      // A sandboxed frame is denied locks, but it cannot have a saved course either.
      navigator.locks?.request(this.name, { mode: "shared" }, () => released).catch(() => {});
    }
  }
}
