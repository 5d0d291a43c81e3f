// Shows a demo's story in a player: some of its sections, or all of them.

import { LessonFrame } from "../lesson-frame.js";
import { Player } from "../player/player.js";
import { storyWalk } from "../present/walks.js";

/** @import { DemoResult, Story } from "../../embed/klog.mjs" */
/** @import { Child } from "../dom.js" */
/** @import { Context, Translate } from "../types.js" */

/** @typedef {{ result: DemoResult, flags: string }} Run flags: the options, as JSON */

export class DemoStory {
  /**
   * @param {Translate} t
   * @param {string[]} sections the ids of the first and the last to show, or none to show all
   * @param {() => void} update
   */
  constructor(t, sections, update) {
    this.t = t;
    this.sections = sections;
    this.player = new Player(t, { onMove: update });
    /** @type {LessonFrame | null} only in the course */
    this.lesson = null;
    /** @type {Run | null} with the flags that the element started with */
    this.opening = null;
    /** @type {Run | null} */
    this.shown = null;
    /** @type {[number, number]} of sections */
    this.range = [0, Infinity];
  }

  get isLoaded() {
    return this.shown !== null;
  }

  /**
   * Shows the opening state of a run that the reader has not asked for.
   * @param {DemoResult} result
   * @param {object} options of that run
   * @param {object} current the options now
   */
  open(result, options, current) {
    this.opening = { result, flags: JSON.stringify(options) };
    if (this.shown) return;
    this.show(this.opening);
    this.rewind(current);
  }

  /**
   * @param {DemoResult} result
   * @param {object} options
   */
  play(result, options) {
    this.show({ result, flags: JSON.stringify(options) });
    const [from, to] = this.range;
    this.player.play(from, to, { isFast: true });
    if (from === to) this.player.say(this.t("demo.no-section"));
  }

  /**
   * Goes back to the opening state, and says so if it is not that of these options.
   * @param {object} options
   */
  rewind(options) {
    const { opening, player } = this;
    const flags = JSON.stringify(options);
    if (opening?.flags === flags && this.shown?.flags !== flags) this.show(opening);
    if (!this.shown) return;
    player.seek(this.range[0]);
    if (this.shown.flags !== flags) player.say(this.t("demo.other-flags"));
  }

  /**
   * @private
   * @param {Run} run
   */
  show(run) {
    const { sections } = run.result;
    const story = /** @type {Story} */ (run.result.story);
    const isShown = sections.map(({ id }) => this.sections.includes(id));
    const [first, last] = [isShown.indexOf(true), isShown.lastIndexOf(true)];
    this.shown = run;
    // Some flags leave a section out.
    this.range = this.sections.length === 0 ? [0, Infinity] : [Math.max(first, 0), last + 1];
    this.player.load(first > 0 ? withSetupBefore(story, first, last) : story);
  }

  /** A section is too long for one press, so each event that is not routine ends a step. */
  walk() {
    const { shown, player } = this;
    return shown && storyWalk(player, ({ step }) => shown.result.sections[step]?.title,
      ({ weight }) => weight > 0);
  }

  /** @param {Parameters<Player["view"]>[0]} options */
  view(options) {
    return this.player.view({ ...options, range: this.range });
  }

  /**
   * @param {Context} context
   * @param {() => Child} tools what the menu's Tools opens
   */
  lessonView(context, tools) {
    this.lesson ??= new LessonFrame(this.t, context);
    const options = { range: this.range, prompt: this.t("lesson.press-run") };
    return this.lesson.view(this.player, options, { tools });
  }

  lanesView() {
    return this.player.transport.timelineView();
  }

  toolsView() {
    return this.player.surfaces.tools.view();
  }
}

/**
 * Moves a section's change of log into the section before it, so that it opens on its own log.
 * @param {Story} story
 * @param {number} at the first section that is shown
 * @param {number} last the last one
 */
function withSetupBefore(story, at, last) {
  const [before = [], [first, ...rest] = [], ...later] = story.steps.slice(at - 1, last + 1);
  if (first?.kind !== "setup") return story;
  return { ...story, steps: [...story.steps.slice(0, at - 1), [...before, first], rest, ...later] };
}
