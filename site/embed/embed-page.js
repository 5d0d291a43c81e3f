// The script of embed.html, the page for iframes. The fragment holds the element's attributes and
// a lesson's words, as in embed.html#demo=dedup&seq=7..9 or embed.html#preset=retry&task=Retry.
// The page tells its parent each result, and its height.

import "./demo-classic.js";

import shellStyles from "../ui/css/shell.css";
import { render } from "../ui/base/dom.js";
import { frameElementId } from "../ui/saved/frame-work.js";
import { announceLoad, onLoadElsewhere } from "../ui/saved/loads.js";
import { linkedExample } from "../ui/saved/migrations.js";
import { KlogDemoElement, KlogPlaygroundElement } from "./element/element.js";
import { FRAME_PATH, hasSavedWork, showFileButtons } from "./iframe/frame-files.js";
import { incidentChildrenOf } from "./iframe/frame-incident.js";
import { childrenOf } from "./iframe/frame-lesson.js";
import { postHeight, postResults } from "./iframe/frame-messages.js";
import styles from "./iframe/frame-page.css";
import { boxSteps } from "./iframe/frame-steps.js";
import { adoptStyles } from "./element/host-page.js";
import { moveOf } from "./element/keys.js";

/** A link must not make the page load other files. */
const FORBIDDEN = ["base", "worker-url", "src", "expected", "poster"];
const OF_PLAYGROUND = ["preset", "script", "goal", "controls", "views", "setup", "step", "alert"];

const footer = document.body.appendChild(document.createElement("footer"));
const footerRoot = footer.attachShadow({ mode: "open" });

/**
 * Shows the element that the fragment describes, and returns it.
 * @param {{ hasLoadedFile?: boolean }} [reason] a playground reads its saved work only as it opens
 */
function update({ hasLoadedFile = false } = {}) {
  const given = new URLSearchParams(location.hash.slice(1));
  const preset = given.get("preset") ?? "";
  if (preset) given.set("preset", linkedExample(preset));
  const isPlayground = OF_PLAYGROUND.some((name) => given.has(name));
  const [tag, { observedAttributes }] = isPlayground
    ? ["klog-playground", KlogPlaygroundElement] : ["klog-demo", KlogDemoElement];
  document.documentElement.lang = given.get("lang") ?? navigator.language;
  const givenId = given.get("id");
  const id = givenId ? frameElementId(givenId) : "";
  const shown = document.querySelector(tag);
  const element = shown?.id === id && !hasLoadedFile ? shown : document.createElement(tag);
  if (id) element.id = id;
  for (const name of observedAttributes.filter((each) => !FORBIDDEN.includes(each))) {
    const value = given.get(name);
    if (value === null) element.removeAttribute(name);
    else element.setAttribute(name, value);
  }
  const isExercise = given.has("goal") || /^exercise-/.test(preset);
  // Saved work is judged as the frame opens, so that the page around it gets the result.
  if (isExercise && !given.has("loading") && hasSavedWork()) {
    element.setAttribute("loading", "eager");
  }
  if (isExercise && !given.has("present")) showFileButtons(footerRoot, showLoadedWork);
  else render(footerRoot, null);
  if (isPlayground) render(element, [childrenOf(given), incidentChildrenOf(given)]);
  if (!element.isConnected) {
    document.getElementById("frame")?.replaceChildren(element);
    if (isPlayground && window.parent !== window) boxSteps(element);
  }
  const theme = given.get("theme") ?? "";
  document.querySelector("meta[name=color-scheme]")
    ?.setAttribute("content", /^(light|dark)$/.test(theme) ? theme : "light dark");
  return element;
}

/** Shows the work of the file that this frame has loaded, and has the other frames do the same. */
async function showLoadedWork() {
  const element = update({ hasLoadedFile: true });
  element.setAttribute("loading", "eager");
  // Work that was saved without an id goes to the first frame that opens, which must be this one.
  if (element.id) {
    await new Promise((resolve) => {
      element.addEventListener("klog-ready", resolve);
      element.addEventListener("klog-error", resolve);
    });
  }
  announceLoad([FRAME_PATH]);
}

postResults();
// Keys never leave a frame. Past its last step, a presentation gives them back to the deck.
document.addEventListener("keydown", (event) => {
  if (moveOf(event) && document.querySelector("[present]")) window.parent.focus();
});
postHeight();
window.addEventListener("hashchange", () => update());
onLoadElsewhere(FRAME_PATH, () => {
  if (document.querySelector("klog-playground")) update({ hasLoadedFile: true });
});
adoptStyles(document, [styles]);
adoptStyles(footerRoot, [shellStyles]);
update();
