// What the command says on standard error during a long script, as the native klog does.

/** A run that ends sooner says nothing. */
const QUIET_MS = 1000;

export class ProgressLine {
  /**
   * @param {{ isTTY?: boolean, write: (text: string) => unknown }} stderr
   * @param {() => number} elapsedMs since the run began
   */
  constructor(stderr, elapsedMs) {
    /** @private */
    this.stderr = stderr;
    /** @private */
    this.elapsedMs = elapsedMs;
    /** @private */
    this.shown = "";
    /** @private */
    this.hasWarned = false;
  }

  /**
   * Prints the first warning. Only a terminal also gets the progress.
   * @param {import("../runtime/internal.js").ScriptProgress} progress
   */
  show({ line, done, warning }) {
    if (this.elapsedMs() < QUIET_MS) return;
    this.erase();
    if (warning && !this.hasWarned) {
      this.hasWarned = true;
      this.stderr.write(`kaen-log: warning: line ${line}: ${warning}\n`);
    }
    if (this.stderr.isTTY) {
      this.shown = `playing line ${line} (${Math.floor(100 * done)} %)`;
      this.stderr.write(this.shown);
    }
  }

  erase() {
    if (this.shown) this.stderr.write(`\r${" ".repeat(this.shown.length)}\r`);
    this.shown = "";
  }
}
