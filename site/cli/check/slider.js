// Plays an author's slider at its ends and at every value between them, with its expectations.

import { callCheck, callPlay } from "../../runtime/calls.js";
import { keyEventOf } from "../../ui/player/key-event.js";
import { dedent, textOf } from "../../ui/source/lesson.js";
import { valuesOfNote } from "../../ui/source/slider-markup.js";
import { expandLines } from "../../ui/source/slider-notation.js";
import { descendants } from "../read/html.js";
import { suggestion } from "./scripts.js";
import { clusterErrors } from "./steps.js";

/** @import { PlayResult } from "../../embed/klog.mjs" */
/** @import { SliderPlan } from "../../ui/guide/slider.js" */
/** @import { Source } from "../../ui/source/source.js" */
/** @import { Context } from "./check.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Places } from "./places.js" */
/** @import { Place } from "./report.js" */

/** @typedef {{ text: string, place: Place }} Line */
/** @typedef {{ place: Place, message: string }} Problem */

const MISTYPED_MARK = /%n\b(?!%)|\{n\}|%i%/;

/** @param {Line[]} lines */
const scriptOf = (lines) => lines.map(({ text }) => `${text}\n`).join("");

/**
 * Reports each faulty line of the file once, with the first value at which it fails.
 * @param {Context} context
 * @param {Source} source
 * @param {Places} places
 */
export async function checkSlider({ engine, report }, source, places) {
  const node = descendants(places.element).find(({ props }) => props.slot === "slider");
  if (!node || !source.slider) return;
  const { plan } = source.slider;
  const check = new SliderCheck(engine, places, node, plan);
  for (const { place, message } of check.wordProblems()) report.error(place, message);
  const reported = new Set();
  for (const value of plan.values) {
    for await (const { place, message } of check.problemsAt(value)) {
      if (!reported.has(place.line)) report.error(place, `with the slider at ${value}: ${message}`);
      reported.add(place.line);
    }
  }
}

class SliderCheck {
  /**
   * @param {Context["engine"]} engine
   * @param {Places} places
   * @param {Node} node the slider's
   * @param {SliderPlan} plan
   */
  constructor(engine, places, node, plan) {
    this.engine = engine;
    this.places = places;
    this.node = node;
    this.plan = plan;
    this.source = places.source;
    this.setupLines = this.source.setup.split("\n").length - 1;
  }

  /**
   * Finds words that would show otherwise than their author meant.
   * @returns {Generator<Problem>}
   */
  * wordProblems() {
    const { node, places } = this;
    for (const child of descendants(node)) {
      if (child.props["data-values"] === undefined || child.props.slot === "note") continue;
      const place = places.inAttribute(child, "data-values", "", 1);
      yield { place, message: 'these words show at every value: add slot="note"' };
    }
    const mistyped = MISTYPED_MARK.exec(textOf(node));
    if (mistyped) {
      yield this.inAttribute("slot", `"${mistyped[0]}" shows as written: use %n% for the value`);
    }
  }

  /**
   * @param {number} value
   * @returns {AsyncGenerator<Problem>}
   */
  async* problemsAt(value) {
    const { engine, node, plan, setupLines, source: { setup, commands } } = this;
    const opening = this.linesOf(node, "data-script", value);
    const lines = [...opening, ...this.linesOf(node, "data-run", value)];
    const script = scriptOf(lines);
    const run = await callPlay(engine, setup + script, { story: true });
    const [error] = run.errors;
    if (error) {
      const worksAlone = setup && (await callPlay(engine, script)).ok;
      const advice = worksAlone ? ". The slider continues the setup: use script in its place" : "";
      yield this.inLines(lines, error.line - setupLines, error.message + advice);
      return;
    }
    const refusals = commands ? await callCheck(engine, { setup, script, commands }) : [];
    for (const { part, line, message } of refusals) {
      if (part === "script") yield this.inLines(lines, line, message);
    }
    yield* this.pictureProblems(run, setupLines + opening.length);

    const notes = descendants(node).filter(({ props }) => props.slot === "note");
    const shownNotes = notes.filter((note) => valuesOfNote(note, plan).includes(value));
    for (const claim of [node, ...shownNotes]) {
      yield* this.unmetExpectations(lines, this.linesOf(claim, "data-expect", value));
    }
  }

  /**
   * @param {PlayResult} run
   * @param {number} linesBefore the story's first line
   * @returns {Generator<Problem>}
   */
  * pictureProblems({ steps, story }, linesBefore) {
    if (!story) return;
    const { key: keyEvent, open } = this.plan;
    const events = steps.flatMap(({ line }, i) => line > linesBefore ? story.steps[i] ?? [] : []);
    if (events.length === 0) {
      yield this.inAttribute("data-run", "nothing happens on the stage");
    } else if (!keyEventOf(events, keyEvent)) {
      const kinds = [...new Set(events.map(({ kind }) => kind))].join(", ");
      yield this.inAttribute("data-key-event", `there is no event "${keyEvent}": use ${kinds}`);
    }
    for (const [name, message] of clusterErrors({ open, keyEvent }, this.source.views, story)) {
      yield this.inAttribute(name, message);
    }
  }

  /**
   * @param {Line[]} story
   * @param {Line[]} expectations
   * @returns {AsyncGenerator<Problem>}
   */
  async* unmetExpectations(story, expectations) {
    if (expectations.length === 0) return;
    const lines = [...story, ...expectations];
    const script = this.source.setup + scriptOf(lines);
    const { errors } = await callPlay(this.engine, script);
    for (const { line, message } of errors) {
      const advice = await suggestion(this.engine, script, line);
      yield this.inLines(lines, line - this.setupLines, advice || message);
    }
  }

  /** @type {(node: Node, attribute: string, value: number) => Line[]} */
  linesOf(node, attribute, value) {
    const template = dedent(node.props[attribute] ?? "");
    return expandLines(template, value).map(({ text, line }) =>
      ({ text, place: this.places.inAttribute(node, attribute, template, line) }));
  }

  /** @type {(lines: Line[], line: number, message: string) => Problem} */
  inLines(lines, line, message) {
    const place = lines[line - 1]?.place;
    return place ? { place, message } : this.inAttribute("data-run", message);
  }

  /** @type {(attribute: string, message: string) => Problem} */
  inAttribute(attribute, message) {
    return { place: this.places.inAttribute(this.node, attribute, "", 1), message };
  }
}
