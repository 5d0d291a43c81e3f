// Checks an author's guided steps and their guesses.

import { callPlay } from "../../runtime/calls.js";
import { HEADLINE, keyEventOf } from "../../ui/player/key-event.js";
import { Recording } from "../../ui/player/recording.js";
import { lineAt } from "../read/page.js";
import { hasExpect, suggestion } from "./scripts.js";

/** @import { PlayResult, Story } from "../../embed/klog.mjs" */
/** @import { Source } from "../../ui/source/source.js" */
/** @import { Context } from "./check.js" */
/** @import { Places } from "./places.js" */

/**
 * @param {Context} context
 * @param {Source} source
 * @param {Places} places
 * @param {PlayResult} run of the whole script
 */
export async function checkSteps({ engine, report }, { script, steps, views }, places, run) {
  let end = script.length - steps.map((step) => step.run).join("").length;
  for (const [index, step] of steps.entries()) {
    const first = lineAt(script, end);
    end += step.run.length;
    const [next, name] = [lineAt(script, end), `step ${index + 1}`];
    const events = run.steps.flatMap(({ line }, i) =>
      line >= first && line < next ? run.story?.steps[i] ?? [] : []);
    if (events.length === 0) { // the playhead could not tell such a step from the last
      report.error(places.ofStep(index, "data-run", step.run, 1),
        `nothing happens on the stage in ${name}: merge it with another`);
    } else if (!keyEventOf(events, step.keyEvent)) {
      report.error(places.ofStep(index, "data-key-event", "", 1), `${name} has no event ` +
        `"${step.keyEvent}": use ${[...new Set(events.map(({ kind }) => kind))].join(", ")}`);
    }

    for (const [attribute, message] of run.story ? clusterErrors(step, views, run.story) : []) {
      report.error(places.ofStep(index, attribute, "", 1), message);
    }

    /** @type {(what: string, lines: string, choice?: number) => Promise<boolean>} */
    const holds = async (what, lines, choice) => {
      const { errors } = await callPlay(engine, script.slice(0, end) + lines);
      for (const { line, message } of errors) {
        const own = line - next + 1;
        report.error(places.ofStep(index, "data-expect", lines, own, choice),
          `${what} ${name}: ${await suggestion(engine, lines, own) || message}`);
      }
      return errors.length === 0;
    };
    if (step.expect) await holds("after", step.expect);
    for (const [choice, { expect, on }] of step.choices.entries()) {
      if (expect && await holds("the right choice of", expect, choice)
        && !await hasExpect(engine, expect)) {
        report.error(places.ofStep(index, "data-expect", expect, 1, choice),
          `the right choice of ${name} checks nothing: add an expect line`);
      }
      const targets = on && run.story && targetsOf(run.story);
      if (targets && !targets.includes(on)) {
        report.error(places.ofStep(index, "data-on", on, 1, choice),
          `the stage has no "${on}": use ${targets.join(", ")}`);
      }
    }
  }
}

/**
 * Checks what a step asks of the cluster view.
 * @param {{ open?: string, keyEvent: string }} step
 * @param {string[]} views
 * @param {Story} story
 * @returns {Generator<[attribute: string, message: string]>}
 */
export function* clusterErrors({ open, keyEvent }, views, story) {
  if (!open && keyEvent !== HEADLINE) return;
  const { partitions, headlines } = new Recording(story).stateAt(Infinity);
  const hasView = views.includes("cluster");
  if (keyEvent === HEADLINE && !(hasView && headlines.size > 0)) {
    yield ["data-key-event", "a headline needs config mode=kafka, and cluster in views"];
  }
  const pictures = ["overview", ...partitions.keys()];
  if (open && !hasView) yield ["data-open", "data-open needs cluster in views"];
  else if (open && !pictures.includes(open)) {
    yield ["data-open", `there is no "${open}" to open: use ${pictures.join(", ")}`];
  }
}

/**
 * Returns what a choice can be pressed on.
 * @param {Story} story
 */
function targetsOf(story) {
  const { partitions, actors } = new Recording(story).stateAt(Infinity);
  return [...partitions.keys(), ...[...actors.values()].map(({ name }) => name)];
}
