// Runs before the first paint. Without this attribute the style sheet shows a notice that the
// host blocks scripts; the deferred page script would let that notice flash. In a browser that is
// too old, the page script may not even parse.

import { isBrowserTooOld } from "../ui/base/browser-support.js";
import { serviceWorkers } from "./offline/service.js";

const { dataset } = document.documentElement;
if (isBrowserTooOld()) dataset.oldBrowser = "";
else dataset.scripts = "loading";
document.addEventListener("DOMContentLoaded", () => {
  if (dataset.scripts === "loading") dataset.scripts = "failed"; // the page script has not run
});

// An opening recording downloads beside the page script, and not after it. A link in the
// HTML would also fetch it for a saved course, which needs none, and with Save-Data.
const recording = document.currentScript?.dataset.preload;
const savesData = Reflect.get(navigator, "connection")?.saveData;
if (recording && !savesData && !serviceWorkers()?.controller) {
  const link = document.createElement("link");
  Object.assign(link, { rel: "preload", as: "fetch", crossOrigin: "anonymous", href: recording });
  document.head.append(link);
}
