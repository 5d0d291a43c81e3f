// The share link that a page was opened with.

import { readShareLink, withSetup, withoutShare } from "./persistence.js";

/** @import { Playground } from "./playground.js" */

/** @param {Playground} playground */
const linkedScript = ({ controls }) =>
  controls.includes("share") ? readShareLink(location.hash) : undefined;

/**
 * Shows the link's script. It is only saved once the reader changes it.
 * @param {Playground} playground
 */
export function openLink(playground) {
  const { context, t, setup } = playground;
  const linked = linkedScript(playground);
  if (linked === undefined) return;
  if (!context.course) requestAnimationFrame(() => context.host.scrollIntoView());
  playground.warning = linked === null ? t("play.broken-link") : "";
  const script = linked === null ? playground.script : withSetup(setup, linked);
  if (script !== playground.script) {
    playground.history.remember();
    playground.presses.clear();
    Object.assign(playground, { script, isGuided: false });
    if (playground.answer) playground.replay();
  }
  context.update();
}

/**
 * Takes the link out of the address, or a reload would undo the reader's change.
 * @param {Playground} playground
 */
export function closeLink(playground) {
  if (linkedScript(playground) === undefined) return;
  history.replaceState(history.state, "", withoutShare(location.href));
}
