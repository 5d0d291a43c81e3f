// A finding's script on the stage.

import { h } from "../../ui/dom.js";
import { Guide, guides } from "../../ui/guide/guide.js";
import { playgroundPage } from "../../ui/player/kafka-notes.js";
import { shareLink } from "../../ui/share-link.js";

/** @import { Playground } from "../../ui/playground/playground.js" */
/** @import { Translate } from "../../ui/types.js" */
/** @import { Finding } from "./answer.js" */

/** A guide without steps. It tells the whole story once, and rests on the problem. */
class FindingGuide extends Guide {
  /** @param {Finding} finding */
  constructor({ script, keyEvent }) {
    super({ steps: [], tracks: [{ script, first: 0, bounds: [0], commands: [] }] }, [],
      { load: () => null, save() {} }, () => {});
    this.tell = () => this.playground?.show(script, { key: keyEvent, isStory: true });
  }

  /**
   * @override
   * @param {Playground} playground
   */
  attach(playground) {
    this.playground = playground;
  }
}

/**
 * @param {Translate} t
 * @param {Finding} finding
 */
export function findingView(t, finding) {
  const { script } = finding;
  const mount = (/** @type {HTMLElement} */ host) => {
    const guide = new FindingGuide(finding);
    guides.set(host, guide);
    host.addEventListener("klog-ready", guide.tell, { once: true });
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
