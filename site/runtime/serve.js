// Connects a host to a worker's message port.

import { holdLivenessLock, uniqueLockName } from "./worker-liveness.js";

/** @import { WorkerScope } from "./internal.js" */
/** @import { Host, Post } from "./host.js" */

/**
 * Serves a host in a worker's scope.
 * @param {WorkerScope} scope
 * @param {(post: Post) => Host} createHost
 */
export function serve(scope, createHost) {
  const host = createHost((message, transfer = []) => scope.postMessage(message, transfer));
  scope.addEventListener("message", ({ data }) => host.receive(data));
  // Only this message proves to the page that the script loaded and runs. The lock is acquired
  // first, so that the page can detect the worker's death from then on.
  const lockName = uniqueLockName();
  holdLivenessLock(lockName).then((isHeld) =>
    scope.postMessage(isHeld ? { type: "up", lockName } : { type: "up" }));
}
