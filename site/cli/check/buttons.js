// Solves an exercise as a reader without the script editor must: by the engine's button edits.
// A press takes the place of some lines of the solution if the rest of it still meets the goal.
// The search cannot try every sequence of presses, so an exercise passes only if it finds one.

import { callOutline, callPlay, callPlayground } from "../../runtime/calls.js";
import {
  commandsOf, controlNames, controlOf, givesWayToSettings, hasChoice, isReadOnlyStep, nameOfStep,
} from "../../ui/base/control-table.js";
import { Recording } from "../../ui/player/recording.js";
import { namesIn } from "../../ui/source/lesson.js";
import { lineAt } from "../read/page.js";
import { pressesOf } from "./presses.js";

/** @import { PlaygroundAnswer, PlaygroundEdit } from "../../runtime/internal.js" */
/** @import { Source } from "../../ui/source/source.js" */
/** @import { Context } from "./check.js" */
/** @import { Places } from "./places.js" */
/** @import { Typed } from "./presses.js" */
/** @typedef {{ text: string, line: number, command: string, typed: Typed }} Line */
/** @typedef {{ answer: PlaygroundAnswer, done: number }} Position `done` lines are not needed */

/** How many presses are tried without getting any further in the solution. */
const MAX_TRIES = 300;

/** @type {(control: string) => string[]} */
const writtenBy = (control) =>
  control.endsWith("settings") ? controlOf(control).serves : commandsOf(control);

/** @type {(context: Context, source: Source, places: Places) => Promise<void>} */
export async function checkButtons({ engine, report }, source, places) {
  const { goal, solution, commands, views } = source;
  if (!goal || !solution || views.includes("script")) return;
  const canFlip = views.some((view) => view === "bytes" || view === "batch") &&
    (!commands || namesIn(commands).includes("flip"));
  const ofSolution = await callOutline(engine, solution);
  if (canFlip && ofSolution.commands.includes("flip")) {
    return report.note(places.of("solution", "flip", 1),
      "not tried with the controls, because the solution flips a byte");
  }
  const solver = new Solver(engine, source);
  await solver.readSolution();
  const { all: controls, shown } = await solver.controls();
  const best = await solver.search(controls);
  const stuck = solver.lines[best.done];
  if (!stuck || best.answer.goal?.holds) return;

  const added = await solver.remedy(best, controls, stuck.command);
  const isListed = "controls" in places.element.props;
  let advice = "no control writes it, so add script to views";
  if (added && isListed) {
    advice = `add ${added.join(" and ")} to controls, or script to views`;
  } else if (added) {
    advice = `set controls="${[...shown, ...added].join(" ")}", or add script to views`;
  } else if (await solver.needsSettingsView(best)) {
    const listing = controls.includes("settings") ? "" : " and settings to controls";
    advice = `add cluster to views${listing}, or script to views`;
  }
  const words = stuck.text === stuck.command ? stuck.text : `\`${stuck.text}\``;
  report.warn(places.of("solution", solution, stuck.line),
    `the solution uses ${words}, which readers cannot enter: ${advice}`);
}

class Solver {
  /**
   * @param {Context["engine"]} engine
   * @param {Source} source
   */
  constructor(engine, source) {
    this.engine = engine;
    this.source = source;
    /** @type {Line[]} those of the solution that act */
    this.lines = [];
  }

  /**
   * Returns null if the engine refuses the edit.
   * @param {string} script
   * @param {PlaygroundEdit} [edit]
   */
  async ask(script, edit) {
    const { setup, goal, commands } = this.source;
    const answer = await callPlayground(this.engine, script,
      { ...edit, lang: "en", setup, goal, commands, everyStep: false, newest: false }, {});
    return "refusal" in answer ? null : answer;
  }

  async readSolution() {
    const { setup, solution } = this.source;
    const { steps, story } = await callPlay(this.engine, setup + solution, { story: true });
    const records = story && new Recording(story).stateAt(Infinity).records;
    for (const [index, step] of steps.entries()) {
      const line = step.line - lineAt(setup, Infinity) + 1;
      const text = solution.split("\n")[line - 1]?.trim() ?? "";
      const command = nameOfStep(step.command);
      if (line < 1 || isReadOnlyStep(step.command)) continue;
      const ids = new Set(story?.steps[index]?.flatMap((event) => event.records));
      const record = [...ids].flatMap((id) => records?.get(id) ?? [])
        .map(({ key, value }) => key === null ? `${value}` : `${key}=${value}`);
      const typed = { record, numbers: step.command.match(/\d+/g) ?? [],
        ms: Number(step.nowMs) - Number((steps[index - 1] ?? step).nowMs),
        records: command === "send" ? [step.command.slice(command.length + 1)] : [] };
      this.lines.push({ text, line, command, typed });
    }
  }

  /** Returns all that a reader may get to use, and what is shown by the end of the solution. */
  async controls() {
    const { setup, solution, controls, menus, views } = this.source;
    const state = (await this.ask(setup + solution))?.controls.states.at(-1);
    const buttons = controls.filter((name) =>
      name !== "none" && !(state?.isKafka && givesWayToSettings(name, menus)));
    const usable = menus.filter((menu) => menu !== "settings" || state?.isKafka);
    const inUse = usable.filter((menu) =>
      menu === "settings" ? views.includes("cluster") : hasChoice(state, menu));
    return { all: [...buttons, ...usable], shown: [...buttons, ...inUse] };
  }

  /**
   * Reports whether the settings panel would get further, if the lesson had the view for it.
   * @param {Position} from
   */
  async needsSettingsView(from) {
    if (this.source.views.includes("cluster")) return false;
    for await (const found of this.moves(from, ["settings"], new Set(), ["cluster"])) {
      if (found && found.done > from.done) return true;
    }
    return false;
  }

  /**
   * Finds how much of the solution a script makes needless, looking some lines ahead at a time.
   * @type {(answer: PlaygroundAnswer, done: number, reach: number) => Promise<Position>}
   */
  async locate(answer, done, reach) {
    const { engine, lines, source: { goal } } = this;
    if (answer.goal?.holds) return { answer, done: lines.length };
    for (let next = done + 1; next < lines.length && next <= done + reach; next++) {
      const rest = lines.slice(next).map(({ text }) => text).join("\n");
      if ((await callPlay(engine, answer.script + rest, { goal })).goal?.holds) done = next;
    }
    return { answer, done };
  }

  /**
   * Yields where each press leads, or null if that is nowhere new. Those for the solution's next
   * command come first.
   * @param {Position} from
   * @param {string[]} controls
   * @param {Set<string>} seen
   */
  async *moves({ answer, done }, controls, seen, views = this.source.views) {
    const { command, typed } = /** @type {Line} */ (this.lines[done]);
    const fits = (/** @type {string} */ name) => Number(writtenBy(name).includes(command));
    const presses = pressesOf({ controls, views }, answer, typed)
      .sort(([a], [b]) => fits(b) - fits(a));
    for (const [control, edit] of presses) {
      // The record field takes one record, so a line with several needs a press for each.
      const series = fits(control) && "record" in edit && edit.record === typed.record[0]
        ? typed.record.map((record) => ({ ...edit, record })) : [edit];
      let { script } = answer;
      for (const each of series) {
        const next = await this.ask(script, each);
        const key = next && fingerprint(next);
        script = next?.script ?? script;
        // After a line that fails, only an edit of the lines before it can help.
        if (!next || !key || seen.has(key) || !next.ok && each.edit === "button") yield null;
        else {
          seen.add(key);
          yield await this.locate(next, done, each.edit === "button" ? 2 : Infinity);
        }
      }
    }
  }

  /**
   * Searches breadth first, but goes on at once from a press that gets further than any before.
   * @param {string[]} controls
   */
  async search(controls) {
    const { setup, start, steps } = this.source;
    const seen = new Set();
    const begin = (/** @type {Position} */ from) => this.moves(from, controls, seen);
    const starts = [];
    let script = setup;
    for (const lines of [start, ...steps.map(({ run }) => run)]) {
      const answer = /** @type {PlaygroundAnswer} */ (await this.ask(script += lines));
      starts.push(await this.locate(answer, 0, Infinity));
    }
    let best = /** @type {Position} */ (starts.sort((a, b) => b.done - a.done)[0]);
    const queue = starts.map(begin);
    for (let tries = 0; queue[0] && best.done < this.lines.length && tries < MAX_TRIES; tries++) {
      const { value: found, done: isSpent } = await queue[0].next();
      if (isSpent) queue.shift();
      else if (found && found.done > best.done) {
        [best, tries] = [found, 0];
        queue.unshift(begin(found));
      } else if (found) queue.push(begin(found));
    }
    return best;
  }

  /**
   * Returns the fewest controls to add for a press that gets further, or null.
   * @type {(from: Position, controls: string[], command: string) => Promise<string[] | null>}
   */
  async remedy(from, controls, command) {
    const missing = (/** @type {string[]} */ set) => set.filter((name) => !controls.includes(name));
    const writers = controlNames().filter((name) => writtenBy(name).includes(command));
    const sets = writers.flatMap((name) =>
      controlOf(name).inputs.reduce((all, field) => [...controls.includes(field) ? [] : all,
        ...all.map((set) => [...set, field])], [[name]]));
    // The records field takes any options, so it is the last resort.
    const cost = (/** @type {string[]} */ set) => set[0] === "records" ? 9 : missing(set).length;
    const seen = new Set();
    for (const set of sets.sort((a, b) => cost(a) - cost(b))) {
      if (missing(set).length === 0 || missing(set).length > 2) continue;
      for await (const found of this.moves(from, set, seen)) {
        if (found && found.done > from.done) return missing(set);
      }
    }
    return null;
  }
}

/**
 * Returns the same text for scripts that leave the same state: the story's tables, the clock, the
 * controls, how far the goal gets, and what was read last.
 * @param {PlaygroundAnswer} answer
 */
function fingerprint({ story, script, controls, goal }) {
  if (!story?.complete) return script;
  const recording = new Recording(story);
  const tables = Object.values(recording.stateAt(Infinity)).map((rows) => [...rows]);
  const lastRead = recording.events.findLast(({ kind }) => kind === "fetch");
  return JSON.stringify([tables, recording.events.at(-1)?.timeMs, controls, goal?.unmet,
    lastRead?.records]);
}
