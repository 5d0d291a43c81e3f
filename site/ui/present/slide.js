// The slide of an element with `present`, which is loaded on demand.

import { Lazy } from "../base/lazy.js";

/** @import { Context, Translate } from "../types.js" */

export const lazySlide = new Lazy(() => import("./slide-frame.js"));

/**
 * @param {Translate} t
 * @param {Context} context
 * @param {Parameters<typeof import("./slide-frame.js").slideFrame>[2]} parts
 */
export const slide = (t, context, parts) =>
  lazySlide.view(t, context.update, ({ slideFrame }) => slideFrame(t, context, parts));
