// The browser's service workers, where a page may have any.

/** In a sandboxed frame they may not even be asked for. */
export function serviceWorkers() {
  try {
    return /** @type {ServiceWorkerContainer | undefined} */ (navigator.serviceWorker);
  } catch {
    return undefined;
  }
}

/**
 * Returns the registration of this copy of the site, ignoring those of parent folders.
 * @param {string} scope
 */
export async function ownRegistration(scope) {
  const found = await serviceWorkers()?.getRegistration(scope).catch(() => undefined);
  return found?.scope === scope ? found : null;
}
