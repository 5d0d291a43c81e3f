// The runs that the build has recorded of each guide, which play until the engine has loaded.

import { fetchFile } from "../../runtime/fetch-file.js";
import { gunzip } from "./gunzip.js";
import { serviceWorkers } from "../offline/service.js";

/** @import { RecordedRun } from "../../ui/types.js" */

/** @type {WeakMap<HTMLElement, Promise<RecordedRun[]>>} */
const loaded = new WeakMap();

/**
 * Returns the recorded runs of an element. If they cannot be had, its steps wait for the engine.
 * @param {HTMLElement} host
 */
export function recordedRuns(host) {
  const path = host.dataset.runs;
  // A saved course has the engine at hand, and no recordings.
  const runs = loaded.get(host) ?? (path && !isSaved() ? read(path).catch(() => []) : null);
  if (runs) loaded.set(host, runs);
  return runs ?? Promise.resolve([]);
}

const isSaved = () => Boolean(serviceWorkers()?.controller);

/**
 * @param {string} path
 * @returns {Promise<RecordedRun[]>}
 */
async function read(path) {
  const bytes = await fetchFile(new URL(path, document.baseURI).href);
  return JSON.parse(await gunzip(bytes));
}
