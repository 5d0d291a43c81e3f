// Calls to the audit in the engine.

/** @import { Engine } from "../../runtime/engine.js" */
/** @import { Played } from "./answer.js" */

/**
 * Calls the audit. A call is short, and takes no signal: to abort it would end the worker, which
 * holds the search and also plays the findings.
 * @param {Engine} engine
 * @param {string} text
 * @param {Record<string, string>} request
 */
export async function callAudit(engine, text, request) {
  const { json } = await engine.call("audit", [new TextEncoder().encode(text), request]);
  // Without a worker, the page can only draw and take input between calls.
  if (engine.rung === "main") await new Promise((resolve) => void setTimeout(resolve));
  return JSON.parse(`${json}`);
}

/** @type {import("../../runtime/worker-pool.js").PlayTask} */
export async function playAuditTask(engine, task) {
  /** @type {Played} */
  const { result } = await callAudit(engine, "", { play: task });
  return result;
}
