// The link that a page was opened with: a shared script, or the name of an example.

import { readShareLink, withSetup, withoutShare } from "../share-link.js";
import { exceedsScriptLimits } from "./limits.js";

/** @import { Playground } from "./playground.js" */

/** @param {Playground} playground */
const linkedExample = ({ layout }) =>
  layout.name === "window" ? /#example=([^&#]*)/.exec(location.hash)?.[1] : undefined;

/**
 * Returns undefined if there is no link, and null if it is damaged.
 * @param {Playground} playground
 */
function linkedScript(playground) {
  const { examples } = __KLOG_CONTENT__;
  const name = linkedExample(playground);
  if (name !== undefined) return Object.keys(examples).includes(name) ? examples[name] : null;
  return playground.controls.includes("share") ? readShareLink(location.hash) : undefined;
}

/**
 * Lets the browser's Back return to the present script. A change to the example takes its link out
 * of the address, so there may be no hashchange.
 * @param {Playground} playground
 */
function returnOnBack(playground) {
  const { script, context: { host } } = playground;
  const page = withoutShare(location.href);
  window.addEventListener("popstate", () => {
    if (host.isConnected && location.href === page) playground.edit(script);
  }, { once: true });
}

/**
 * Shows the link's script. It is only saved once the reader changes it.
 * @param {Playground} playground
 */
export function openLink(playground) {
  const { context, t, setup } = playground;
  const linked = linkedScript(playground);
  if (linked === undefined) return;
  if (!context.course) requestAnimationFrame(() => context.host.scrollIntoView());
  if (linked === null || exceedsScriptLimits(linked)) {
    playground.warning = t(linked === null ? "play.broken-link" : "play.large-link");
    context.update();
    return;
  }
  playground.warning = "";
  const script = withSetup(setup, linked);
  const isChanged = script !== playground.script;
  if (isChanged) {
    if (playground.answer && linkedExample(playground)) returnOnBack(playground);
    playground.history.remember();
    playground.presses.clear();
    Object.assign(playground, { script, isGuided: false });
  }
  const mayLoad = playground.answer || context.host.loading !== "click";
  if (linked && linkedExample(playground) && mayLoad) {
    window.scrollTo(0, 0);
    playground.replay({ from: 0 });
  } else if (isChanged && playground.answer) playground.replay();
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
