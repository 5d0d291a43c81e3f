// The "Embed this" panel, whose content is loaded on demand.

import { Disclosure } from "../base/controls.js";
import { Lazy } from "../base/lazy.js";

/** @import { Context, Translate } from "../types.js" */
/** @import { Embed } from "./code.js" */

const lazyEmbed = new Lazy(() => import("./embed-this.js"));

export class EmbedPanel extends Disclosure {
  /**
   * @param {Translate} t
   * @param {Context} context
   * @param {(module: typeof import("./embed-this.js")) => Embed} describe
   */
  view(t, context, describe) {
    const content = () => lazyEmbed.view(t, context.update,
      (module) => module.embedCodeView(t, context, describe(module)));
    return this.render(t("embed.title"), content, { part: "embed" });
  }
}
