// A finding's script on the stage.

import { h } from "../../ui/base/dom.js";
import { Guide, guides } from "../../ui/guide/guide.js";
import { playgroundPage } from "../../ui/player/kafka-notes.js";
import { shareLink } from "../../ui/base/share-link.js";

/** @import { Translate } from "../../ui/types.js" */
/** @import { Finding } from "./answer.js" */

/**
 * Returns a guide without steps, which only plays a script.
 * @param {string} script
 */
function guideOf(script) {
  const plan = { steps: [], tracks: [{ script, first: 0, bounds: [0], commands: [] }] };
  return new Guide(plan, [], { load: () => null, save() {} }, () => {});
}

/**
 * @param {Translate} t
 * @param {Finding} finding
 */
export function findingView(t, finding) {
  const { script, keyEvent } = finding;
  const mount = (/** @type {HTMLElement} */ host) => {
    const guide = guideOf(script);
    // It tells the whole story once, and rests on the problem.
    const tell = () => guide.target?.session.showGuided(script, { key: keyEvent, isStory: true });
    guides.set(host, guide);
    host.addEventListener("klog-ready", tell, { once: true });
    host.addEventListener("klog-result",
      () => host.closest("li")?.scrollIntoView({ block: "nearest" }), { once: true });
  };
  return h("div", { class: "finding" },
    h("p", null, finding.story),
    h("klog-playground", { key: script, script, views: "cluster script", controls: "download",
      loading: "eager", timeline: true, "data-layout": "card", mount }),
    // In this tab, the way back would find the editor empty.
    h("a", { href: shareLink(playgroundPage.url, script), target: "_blank" },
      t("audit.playground")));
}
