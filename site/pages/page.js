// The script of every page of the site and of the zip.

import { retryURL } from "../embed/load/once.js";
import { setup } from "../embed/load/session.js";
import { Lazy } from "../ui/base/lazy.js";
import { loadCourseScript } from "./course-script.js";
import { startPage } from "./course.js";
import { find, whenLoaded } from "./dom.js";
import { partLoader } from "./parts.js";

/** @import { Part } from "./course.js" */

/**
 * Enables a tool once its code has arrived.
 * @param {() => Promise<Part[1]>} importTool
 * @returns {Part[1]}
 */
function onDemand(importTool) {
  const lazy = new Lazy(importTool);
  return async (element, page) => {
    const enable = await whenLoaded(lazy, page.t, (notice) => element.before(notice));
    enable(element, page);
  };
}

// A script of their own has left the messages on its element.
const { lang, messages } = find(document, "#page-messages");
if (!messages) throw new Error("the page's messages did not load");
Object.assign(__KLOG_MESSAGES__, { [lang]: messages });

__KLOG_LINKER__.load = partLoader(__KLOG_LINKER__, (file, failures) => {
  const url = retryURL(file, setup.home, failures);
  return loadCourseScript(url, { integrity: "", nonce: "", stallMs: setup.stallMs });
});

startPage({ tools: [
  ["section.http[data-most]",
    onDemand(async () => (await import("./http/http-console.js")).enableConsole)],
  ["klog-inspector",
    onDemand(async () => (await import("./inspector/inspector.js")).enableInspector)],
  [".demos", onDemand(async () => (await import("./demo-cards.js")).enableDemoCards)],
  ["section.predict", onDemand(async () => (await import("./lesson/predict.js")).enablePrediction)],
  [".marks", onDemand(async () => (await import("./lesson/picture-key.js")).enablePictureKey)],
  ["klog-audit", onDemand(async () => (await import("./audit/audit.js")).enableAudit)],
  ["klog-workshop", onDemand(async () => (await import("./workshop/workshop.js")).enableWorkshop)],
] });
