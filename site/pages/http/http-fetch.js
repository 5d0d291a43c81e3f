// fetch for the demos' API, in the page: a worker runs the program that answers at the edge, and
// nothing leaves the browser. The worker and its program come with the first request.

/** @import { CallOptions } from "../../embed/klog.mjs" */
/** @import { Engine } from "../../runtime/engine.js" */

/** What a path belongs to. The API looks at no host, and nothing is sent to this one. */
const ROOT = "https://localhost/";

/**
 * @callback Fetch the platform's, for the API's paths
 * @param {RequestInfo | URL} input a path such as "/v1/demos", or a Request for one; what it says
 *   of an origin does not matter
 * @param {RequestInit} [init]
 * @param {CallOptions} [call] what to hear of it on its way
 * @returns {Promise<Response>} rejects with the signal's reason, or with a KlogError where the
 *   program can't be had or does not run
 */

/**
 * A request to the API, as the platform's fetch takes it.
 *
 * Throws a TypeError where there can be no such request.
 * @param {RequestInfo | URL} input
 * @param {RequestInit} [init]
 */
export function toRequest(input, init) {
  return new Request(input instanceof Request ? input : new URL(input, ROOT), init);
}

/**
 * Makes a fetch that an engine answers.
 * @param {Engine} engine
 * @param {number} most bytes of a body that the API looks at
 * @returns {Fetch}
 */
export function createFetch(engine, most) {
  return async (input, init, call = {}) => {
    const request = toRequest(input, init);
    const { method, signal } = request;
    const { pathname, search } = new URL(request.url);
    const hasBody = method !== "GET" && method !== "HEAD";
    const body = hasBody ? new Uint8Array(await request.arrayBuffer()).slice(0, most) : null;
    const asked = { method, target: pathname + search, headers: [...request.headers], body };
    const { json, bytes } = await engine.call("fetch", [asked], { signal, ...call });
    const { status, headers } = JSON.parse(/** @type {string} */ (json));
    const isEmpty = method === "HEAD" || [204, 205, 304].includes(status);
    return new Response(isEmpty ? null : /** @type {BodyInit} */ (bytes), { status, headers });
  };
}
