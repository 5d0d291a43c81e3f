// AbortSignal helpers. Many calls can wait on one signal, and Node warns at the eleventh listener,
// so all waiters share a single listener per signal.

/** @type {WeakMap<AbortSignal, { waiters: Set<() => void>, release: () => void }>} */
const watched = new WeakMap();

/**
 * Calls `callback` when the signal aborts, unless it has already aborted.
 * @param {AbortSignal} signal
 * @param {() => void} callback must not throw
 * @returns {() => void} unsubscribes
 */
export function whenAborted(signal, callback) {
  const { waiters, release } = watched.get(signal) ?? watch(signal);
  const waiter = () => callback(); // lets the same function subscribe twice
  waiters.add(waiter);
  return () => {
    if (waiters.delete(waiter) && waiters.size === 0) release();
  };
}

/** @param {AbortSignal} signal */
function watch(signal) {
  /** @type {Set<() => void>} */
  const waiters = new Set();
  const onAbort = () => {
    for (const callback of [...waiters]) {
      if (waiters.has(callback)) callback();
    }
  };
  const release = () => {
    signal.removeEventListener("abort", onAbort);
    watched.delete(signal);
  };
  signal.addEventListener("abort", onAbort);
  const entry = { waiters, release };
  watched.set(signal, entry);
  return entry;
}

/**
 * Returns a signal that aborts when either input does, and a function that detaches it.
 * @param {AbortSignal | undefined} first
 * @param {AbortSignal} second
 */
export function joinSignals(first, second) {
  const controller = new AbortController();
  const releases = [first, second].map((source) => {
    if (!source) return () => {};
    const abort = () => controller.abort(source.reason);
    if (source.aborted) abort();
    return whenAborted(source, abort);
  });
  return { signal: controller.signal, release: () => releases.forEach((release) => release()) };
}

/**
 * @param {AbortSignal} signal
 * @returns {Promise<never>}
 */
export function rejectOnAbort(signal) {
  return new Promise((_resolve, reject) => {
    if (signal.aborted) reject(signal.reason);
    else whenAborted(signal, () => reject(signal.reason));
  });
}
