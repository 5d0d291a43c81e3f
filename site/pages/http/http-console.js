// A form that sends requests to the HTTP API, which runs in a worker of the page.

import { formatError } from "../../runtime/error.js";
import { button, statusLine, stopButton } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { find, mountTask } from "../dom.js";
import { createFetch, toRequest } from "./http-fetch.js";
import { workerEngine } from "../worker-engine.js";

/** @import { Call } from "../../ui/types.js" */
/** @import { Page } from "../course.js" */

/** More characters of a body than this make a phone slow. */
const MAX_SHOWN = 50_000;
const TIMEOUT_MS = 30_000;

/**
 * Also sets the global klogFetch, for the browser's console.
 * @param {HTMLElement} element
 * @param {Page} page
 */
export function enableConsole(element, { t }) {
  const limit = Number(element.dataset.most);
  const klogFetch = createFetch(workerEngine("http", TIMEOUT_MS), limit);
  Object.assign(globalThis, { klogFetch });
  const [form, example, method, target, accept, script, upload] = [".http-form",
    ".http-example select", ".http-method", ".http-target", ".http-accept", ".http-script",
    ".http-file"].map((selector) => find(element, selector));
  /** @type {{ headers: string, text: string, size: number } | null} */
  let shown = null;

  /** @param {Call} call */
  async function send(call) {
    shown = null;
    const file = find(upload, "input").files[0];
    if (!upload.hidden && !file) {
      find(upload, "input").focus();
      return t("http.noFile");
    }
    let body = script.hidden ? null : find(script, "textarea").value;
    if (!upload.hidden) body = await file.slice(0, limit).arrayBuffer();
    let request;
    try {
      request = toRequest(target.value.trim(), { method: method.value, body,
        headers: accept.value.trim() ? { accept: accept.value.trim() } : {} });
    } catch (error) {
      return t("http.noRequest", { why: formatError(error) });
    }
    const start = performance.now();
    const response = await klogFetch(request, { signal: call.signal }, call);
    const ms = Math.round(performance.now() - start);
    const bytes = await response.arrayBuffer();
    shown = { text: new TextDecoder().decode(bytes), size: bytes.byteLength,
      headers: [...response.headers].map(([name, value]) => `${name}: ${value}`).join("\n") };
    return t("http.done", { status: response.status, bytes: shown.size, ms });
  }

  const run = () => controller.run(async (call) => ({ state: "own", words: await send(call) }));
  const box = (/** @type {string} */ key, /** @type {string} */ text) => [h("h4", null, t(key)),
    h("pre", { role: "group", tabindex: 0, translate: "no", "aria-label": t(key) }, text)];
  const { controller, update } = mountTask((view) => form.after(view), { t }, (task) => [
    h("div", { class: "row" }, button(t("http.run"), run, { class: "primary" }), stopButton(task)),
    statusLine(task),
    shown && [box("http.answer.headers", shown.headers),
      box("http.answer.body", shown.text.slice(0, MAX_SHOWN) || t("http.empty")),
      shown.text.length > MAX_SHOWN
        && h("p", null, t("http.cut", { shown: MAX_SHOWN, bytes: shown.size }))],
  ]);

  method.onchange = target.oninput = () => {
    const isPost = method.value === "POST";
    const isScenario = target.value.includes("v1/play");
    script.hidden = !isPost || !isScenario;
    upload.hidden = !isPost || isScenario;
  };
  example.onchange = () => {
    const { dataset } = example.selectedOptions[0];
    [method.value, target.value, accept.value] = [dataset.method, dataset.target, dataset.accept];
    method.onchange();
  };
  target.onkeydown = accept.onkeydown =
    (/** @type {KeyboardEvent} */ { key }) => void (key === "Enter" && run());
  example.onchange();
  update();
  form.hidden = false;
}
