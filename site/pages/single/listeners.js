// The single file's pages share one document, so a page's listeners must end when it is left.

/**
 * Ties every listener that is added to the window or the document from now on to the signal.
 * @param {AbortSignal} signal
 */
export function listenUntil(signal) {
  for (const target of [window, document]) {
    const { addEventListener } = EventTarget.prototype;
    /** @type {(...args: Parameters<EventTarget["addEventListener"]>) => void} */
    const add = (type, listener, options) => addEventListener.call(target, type, listener,
      { signal, ...typeof options === "object" ? options : { capture: Boolean(options) } });
    Object.assign(target, { addEventListener: add });
  }
}
