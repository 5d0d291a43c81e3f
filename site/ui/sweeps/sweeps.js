// Views that run an experiment over all of its cases, which one script cannot do.

import { callExperiment } from "../../runtime/calls.js";
import { button, statusLine, stopButton } from "../controls.js";
import { h } from "../dom.js";
import { crashSweep } from "./crash.js";
import { cutAppend, cutSweep } from "./cut.js";
import { retrySweep } from "./retry.js";

/** @import { ExperimentName, ExperimentResult } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Context, Translate } from "../types.js" */

/**
 * @typedef {<Name extends ExperimentName>(name: Name, options: object)
 *   => Promise<ExperimentResult<Name>>} Experiment
 */
/**
 * Creates a sweep. Its `run` returns a summary; it may call `rerun` when its input changes.
 * @typedef {(t: Translate, rerun: () => void, update: () => void)
 *   => { run(experiment: Experiment): Promise<string>, render(): Child }} Sweep
 */

/**
 * Adds the button, Stop and the status line to a sweep.
 * @param {string} name
 * @param {Sweep} create
 * @returns {(t: Translate, context: Context) => () => Child}
 */
const withControls = (name, create) => (t, context) => {
  const controller = context.addController();
  const run = () => void controller.run(async (call) => ({ state: "own", words: await sweep.run(
    (experiment, options) => callExperiment(context.engine, experiment, options, call)) }));
  const sweep = create(t, run, context.update);
  return () => h("div", { part: "sweep", class: "sweep task", role: "group",
    "aria-label": t(`${name}.run`) },
  h("div", { class: "row" }, button(t(`${name}.run`), run)), sweep.render(),
  h("div", { class: "feedback" }, statusLine(controller), stopButton(controller)));
};

export const SWEEPS = Object.fromEntries(Object.entries({
  "retry-sweep": retrySweep, "crash-sweep": crashSweep, "cut-append": cutAppend,
  "cut-sweep": cutSweep,
}).map(([name, create]) => [name, withControls(name, create)]));
