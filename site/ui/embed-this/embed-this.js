// The content of the "Embed this" panel.

import { h } from "../base/dom.js";
import { copyBox } from "../base/export.js";
import { elementCode, frameCode } from "./code.js";

export { currentEmbed } from "./current.js";

/** @import { Context, Translate } from "../types.js" */
/** @import { Embed } from "./code.js" */

/**
 * On a phone, the panel opens below the edge of its drawer.
 * @param {Element} element
 */
const reveal = (element) => queueMicrotask(() =>
  element.closest("details:focus-within") && element.scrollIntoView({ block: "nearest" }));

/**
 * @param {Translate} t
 * @param {Context} context
 * @param {Embed} embed
 */
export function embedCodeView(t, { host, course, lang }, embed) {
  const site = course?.embed;
  embed.attributes = { loading: "lazy", lang, ...embed.attributes };
  return [embed.excerpt && h("p", { class: "note" }, t("guide.excerpt", embed.excerpt)),
    copyBox(t, t("embed.tag"),
      elementCode(host.localName, embed, site ?? { script: `${host.base}klog-demo.js` }), 6),
    h("div", { mount: reveal }),
    site && [copyBox(t, t("embed.frame"), frameCode(embed, site.frame), 2),
      h("p", { class: "note" }, t("embed.version"))]];
}
