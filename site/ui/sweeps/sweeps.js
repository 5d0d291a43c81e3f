// The sweeps by name. Their views are loaded on demand.

import { Lazy } from "../base/lazy.js";

/** @import { BriefStep } from "../../runtime/internal.js" */
/** @import { Child } from "../base/dom.js" */
/** @import { Context, Translate } from "../types.js" */
/** @typedef {(steps: BriefStep[] | null) => Child} SweepView */

const NAMES = ["retry-sweep", "crash-sweep", "cut-append", "cut-sweep"];
const lazyViews = new Lazy(() => import("./sweep-views.js"));

/** @type {(name: string) => (t: Translate, context: Context) => SweepView} */
const lazySweep = (name) => (t, context) => {
  /** @type {SweepView | undefined} */
  let view;
  return (steps) => lazyViews.view(t, context.update, ({ SWEEP_VIEWS }) => {
    view ??= SWEEP_VIEWS[name]?.(t, context);
    return view?.(steps);
  });
};

export const SWEEPS = Object.fromEntries(NAMES.map((name) => [name, lazySweep(name)]));
