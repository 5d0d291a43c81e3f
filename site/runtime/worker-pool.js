// Plays a search's tasks on the engine that holds it, and on extra workers where they can start.

/** @import { Engine } from "./engine.js" */

/** @typedef {(engine: Engine, task: string) => Promise<string>} PlayTask resolves to its result */

/** Each worker has its own Go heap. */
const MAX_WORKERS = 4;
/** Extra workers outlive a search by this long, since the reader's next change starts another. */
const IDLE_MS = 5000;

export class WorkerPool {
  /**
   * @param {Engine} engine holds the search; the pool never stops it
   * @param {number} cores
   */
  constructor(engine, cores) {
    /** @private */
    this.engine = engine;
    /** how many workers play tasks; it shrinks when one cannot start, or dies */
    this.size = Math.min(cores, MAX_WORKERS);
    /** @private @type {Set<Engine>} */
    this.extras = new Set();
    /** @private @type {ReturnType<typeof setTimeout> | undefined} */
    this.idleTimer = undefined;
  }

  /**
   * Returns the tasks' results in order, or null if they are no longer wanted.
   *
   * Errors: those of the first engine. If an extra worker fails, the others play its task.
   * @param {string[]} tasks
   * @param {PlayTask} playTask
   * @param {() => boolean} isWanted
   */
  async play(tasks, playTask, isWanted) {
    /** @type {string[]} */
    const results = [];
    const queue = [...tasks.entries()];
    const drain = async (/** @type {Engine} */ engine) => {
      while (isWanted()) {
        const next = queue.shift();
        if (!next) return;
        const [index, task] = next;
        try {
          results[index] = await playTask(engine, task);
        } catch (error) {
          if (engine === this.engine) throw error;
          queue.push(next);
          this.drop(engine);
          return;
        }
      }
    };
    this.grow();
    while (queue.length > 0 && isWanted()) {
      const started = [...this.extras].filter((engine) => engine.rung);
      await Promise.all([this.engine, ...started].map(drain));
    }
    return isWanted() ? results : null;
  }

  /** Ends the extra workers, unless more tasks come soon. */
  release() {
    clearTimeout(this.idleTimer);
    this.idleTimer = setTimeout(() => this.stop(), IDLE_MS);
  }

  /** Ends the extra workers now. */
  stop() {
    clearTimeout(this.idleTimer);
    for (const engine of this.extras) engine.stop();
    this.extras.clear();
  }

  /** Starts the missing workers, and does not wait for them. */
  grow() {
    clearTimeout(this.idleTimer);
    while (this.engine.rung && 1 + this.extras.size < this.size) {
      const engine = this.engine.fork();
      if (!engine) {
        this.size = 1 + this.extras.size;
        return;
      }
      this.extras.add(engine);
      engine.start().catch(() => this.drop(engine));
    }
  }

  /**
   * @private
   * @param {Engine} engine an extra worker that has failed
   */
  drop(engine) {
    if (!this.extras.has(engine)) return; // it was released
    this.extras.delete(engine);
    this.size--;
    engine.stop();
  }
}
