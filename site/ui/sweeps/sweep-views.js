// Views that run an experiment over all of its cases, which one script cannot do.

import { callExperiment, callPlay } from "../../runtime/calls.js";
import { nameOfStep } from "../base/control-table.js";
import { button, statusLine, stopButton } from "../base/controls.js";
import { h } from "../base/dom.js";
import { crashSweep } from "./crash.js";
import { cutAppend, cutSweep } from "./cut.js";
import { retrySweep } from "./retry.js";

export { default as styles } from "../css/sweeps.css";

/** @import { ExperimentName, ExperimentResult, Story } from "../../embed/klog.mjs" */
/** @import { BriefStep } from "../../runtime/internal.js" */
/** @import { Child } from "../base/dom.js" */
/** @import { Context, Translate } from "../types.js" */

/**
 * @typedef {<Name extends ExperimentName>(name: Name, options: object)
 *   => Promise<ExperimentResult<Name>>} Experiment
 */
/**
 * @typedef {object} Runner
 * @property {Experiment} experiment
 * @property {(lines: string[]) => Promise<Story>} play after the playground's own config lines
 */
/**
 * Creates a sweep. Its `run` returns a summary; it may call `rerun` when its input changes.
 * @typedef {(t: Translate, rerun: () => void, update: () => void)
 *   => { run(runner: Runner): Promise<string>, render(): Child }} Sweep
 */

/**
 * Adds the button, Stop and the status line to a sweep.
 * @param {string} name
 * @param {Sweep} create
 * @returns {(t: Translate, context: Context) => (steps: BriefStep[] | null) => Child}
 */
const withControls = (name, create) => (t, context) => {
  const { engine, lang } = context;
  const controller = context.addController();
  /** @type {BriefStep[]} of the playground's script */
  let script = [];
  const run = () => void controller.run(async (call) => {
    const settings = script.map(({ command }) => command)
      .filter((command) => nameOfStep(command) === "config");
    const words = await sweep.run({
      experiment: (experiment, options) => callExperiment(engine, experiment, options, call),
      play: async (lines) => /** @type {Story} */ ((await callPlay(engine,
        [...settings, ...lines].join("\n"), { lang, story: true }, call)).story),
    });
    return { state: "own", words };
  });
  const sweep = create(t, run, context.update);
  return (steps) => {
    script = steps ?? [];
    return h("div", { part: "sweep", class: "sweep task", role: "group",
      "aria-label": t(`${name}.run`) },
    h("div", { class: "row" }, button(t(`${name}.run`), run)), sweep.render(),
    h("div", { class: "feedback" }, statusLine(controller), stopButton(controller)));
  };
};

export const SWEEP_VIEWS = Object.fromEntries(Object.entries({
  "retry-sweep": retrySweep, "crash-sweep": crashSweep, "cut-append": cutAppend,
  "cut-sweep": cutSweep,
}).map(([name, create]) => [name, withControls(name, create)]));
