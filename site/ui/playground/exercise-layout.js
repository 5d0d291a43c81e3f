// Arranges an exercise of the course: what the reader reads and presses, and the picture with its
// verdict. css/exercise.css puts them side by side in a wide window.

import { h } from "../base/dom.js";
import { frame } from "./frame.js";
import { hasStage } from "./shows.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Panels } from "./panels.js" */

/**
 * @param {Panels} panels
 * @param {() => { scene: Child, transport: Child, state: string }} playerView
 */
export function exerciseLayout(panels, playerView) {
  const { source, session, player, exercise, check, savedScripts } = panels.parts;
  const { scene, transport, state = "" } = hasStage(source) ? playerView() : {};
  // The browser would show only the control that Tab has reached, and not what it acts on.
  const onkeyup = (/** @type {{ key: string, target: Element }} */ { key, target }) => {
    if (key !== "Tab") return;
    exercise.showPicture("instant");
    target.scrollIntoView({ block: "nearest" });
  };
  const { children: work } = frame({
    player: [scene ? [panels.checkLabel(), scene, panels.printStandIn()]
      : panels.newestBatch(true), panels.verdict()],
    lanes: transport || panels.extras(),
    details: [panels.alert(), panels.printedTranscript()],
  });
  // Reset removes the note about saved work, which must not move that button.
  return h("div", { class: `boxes exercise ${state}${check.shown ? " checking" : ""}` },
    h("div", { class: "brief" }, exercise.taskView(), panels.printedScript(),
      h("div", { onkeyup }, panels.controls()), savedScripts.view(session)),
    h("div", { class: "work" }, work),
    h("div", { class: "aids" }, player.selected && panels.bytes(), exercise.helpView()));
}
