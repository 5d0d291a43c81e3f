// For downloads that happen once, unless they fail.

/**
 * Caches a promise until it rejects.
 * @template T
 * @param {(failures: number) => Promise<T>} load
 */
export function once(load) {
  /** @type {Promise<T> | null} */
  let promise = null;
  let failures = 0;
  return () => promise ??= load(failures).catch((error) => {
    promise = null;
    failures++;
    throw error;
  });
}

/**
 * Returns a file's URL. After a failure it is a new one, which avoids both a stalled request and a
 * bad cached response.
 * @type {(name: string, base: string, failures: number) => string}
 */
export const retryURL = (name, base, failures) =>
  new URL(failures ? `${name}?again=${failures}` : name, base).href;
