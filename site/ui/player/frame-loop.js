// Calls a function on each frame, for as long as it has more to do.

/** A longer frame is a stall or a hidden tab, and does not count as watched. */
const MAX_FRAME_MS = 250;

export class FrameLoop {
  #advance;
  #isRunning = false;
  #frameAt = 0;

  /** @param {(elapsedMs: number, now: number) => boolean} advance reports whether to go on */
  constructor(advance) {
    this.#advance = advance;
  }

  start() {
    this.#frameAt = performance.now();
    if (this.#isRunning) return;
    this.#isRunning = true;
    requestAnimationFrame(this.#frame);
  }

  #frame = (/** @type {number} */ now) => {
    this.#isRunning = this.#advance(Math.min(now - this.#frameAt, MAX_FRAME_MS), now);
    this.#frameAt = now;
    if (this.#isRunning) requestAnimationFrame(this.#frame);
  };
}
