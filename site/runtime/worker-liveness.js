// Detects a dead worker with a Web Lock. A worker that exits or is killed fires no event, but its
// lock is released and the waiting page acquires it.

/**
 * Returns a random lock name, because locks are shared by all pages of an origin.
 */
export function uniqueLockName() {
  const parts = crypto.getRandomValues(new Uint32Array(4));
  return `kaen-log/${parts.join("-")}`;
}

/**
 * Worker side: holds the lock for the worker's lifetime, and resolves to whether it was acquired.
 *
 * Without Web Locks (an insecure context or opaque origin), only a call timeout detects a dead
 * worker.
 * @param {string} name
 * @returns {Promise<boolean>}
 */
export function holdLivenessLock(name) {
  return new Promise((resolve) => {
    if (!navigator.locks) return resolve(false);
    navigator.locks.request(name, () => {
      resolve(true);
      return new Promise(() => {});
    }).catch(() => resolve(false));
  });
}

/**
 * Page side: calls `onExit` when the worker releases the lock.
 * @param {string} name
 * @param {() => void} onExit
 * @param {AbortSignal} signal stops watching
 */
export function watchLivenessLock(name, onExit, signal) {
  navigator.locks?.request(name, { signal }, onExit).catch(() => {});
}
