// An exercise's words: its task, the hints one at a time, and the solution on request.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { card } from "../frame.js";
import { withSetup } from "../share-link.js";
import { asWritten } from "../source/writing.js";

/** @import { Child } from "../dom.js" */
/** @import { SavedScript } from "../share-link.js" */
/** @import { Markup } from "../source/lesson.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Playground } from "./playground.js" */

/** @type {(title: string, words: Markup[], ...more: Child[]) => Child} */
const note = (title, words, ...more) =>
  h("div", { class: "words" }, h("b", null, title), more, words);

export class Exercise {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    this.hintsShown = 0;
    this.isSolutionShown = false;
    /** @type {string | null} the reader's script from before the author changed the lesson */
    this.earlier = null;
    /** it opened with the reader's saved script, and has not been reset since */
    this.isResumed = false;
  }

  /**
   * Returns the script to open with. If the course has replaced the exercise, its setup takes the
   * place of the former one.
   * @param {SavedScript} saved
   * @param {Source} source
   */
  resume(saved, { setup, script }) {
    const { formerSetup } = this.playground.context.host.dataset;
    const updated = (/** @type {string | null} */ text) =>
      formerSetup && text?.startsWith(formerSetup) && !text.startsWith(setup)
        ? setup + text.slice(formerSetup.length) : text;
    const opening = withSetup(setup, updated(saved.load()) ?? script);
    this.earlier = updated(saved.earlier());
    this.isResumed = opening !== script;
    return opening;
  }

  /** The goal is unmet only because the reader has not changed the author's script yet. */
  get awaitsFirstMove() {
    const { answer, source, isGuided, context } = this.playground;
    const unmet = answer?.goal?.unmet;
    if (!unmet || unmet.code === "syntax" || isGuided) return false;
    return context.controller.state === "own" && answer.script === source?.script;
  }

  /** The status to show. Feedback waits for the first move, but a run's result always has it. */
  get status() {
    const { t, context } = this.playground;
    return this.awaitsFirstMove ? t("play.your-move") : context.controller.status;
  }

  get isPlayingSolution() {
    const { isGuided, script, setup, source } = this.playground;
    return isGuided && this.isSolutionShown && script === setup + source?.solution;
  }

  /**
   * Plays the solution, or leaves it. The reader's script stays saved meanwhile.
   * @param {string} solution
   */
  togglePlaying(solution) {
    const { playground } = this;
    if (this.isPlayingSolution) return playground.history.undo();
    playground.history.remember();
    playground.presses.clear();
    Object.assign(playground, { script: playground.setup + solution, isGuided: true });
    playground.start({ range: {}, skipsSetup: true });
    this.showStage();
  }

  showStage() {
    this.playground.context.host.shadowRoot?.querySelector(".player-stage")
      ?.scrollIntoView({ block: "nearest" });
  }

  /**
   * What has opened may be below the edge of a slide's box, or in a lesson of the window.
   * @private
   * @param {string} opened a selector, within the help
   */
  helpChanged(opened) {
    const { results, context } = this.playground;
    results?.recordHelp();
    context.update();
    const selector = `:is(.slide, .lesson, .incident) .help > ${opened}`;
    queueMicrotask(() => context.host.shadowRoot?.querySelector(selector)
      ?.scrollIntoView({ block: "nearest" }));
  }

  /** What goes beside the verdict: the check's button and, in the course, the way on. */
  onwardView() {
    if (this.awaitsFirstMove) return null;
    const { t, check, outcome, context } = this.playground;
    const next = context.course && outcome.state === "solved"
      && document.querySelector("a.turn-next");
    return [check.buttonView(), next && h("a", { class: "onward", href: next.getAttribute("href") },
      t("play.next-lesson", { title: next.lastElementChild?.textContent }))];
  }

  earlierView() {
    const { playground, earlier } = this;
    return earlier !== null && h("p", { class: "row note" }, playground.t("play.earlier"),
      button(playground.t("play.restore"), () => {
        this.earlier = null;
        playground.edit(earlier);
      }));
  }

  /** @param {Source} source */
  taskView({ task, goal, controls }) {
    const { t, context } = this.playground;
    return [task.length > 0
      && h("div", { part: "task", class: "words task-words" }, asWritten(context, "task", task)),
      goal !== "" && this.earlierView(),
      goal !== "" && this.isResumed && h("p", { class: "note resumed" },
        t(controls.includes("reset") ? "play.resumed-reset" : "play.resumed"))];
  }

  /**
   * What a reader on paper needs for the task, and on a screen finds in the picture's history or in
   * Settings: the script so far. Without a picture, the stand-in prints the script instead.
   * @param {Source} source
   */
  paperView({ goal, setup, start, steps }) {
    const { t, layout, actions, script } = this.playground;
    const isPrintedElsewhere = layout.hasScript && !layout.isLesson || layout.standIn.printsScript;
    if (isPrintedElsewhere || !goal && !actions.has("settings")) return null;
    // The steps' lines would give away what their questions ask.
    const lines = steps.length > 0 ? setup + start : script;
    return lines !== "" && card({ title: t("play.script"), props: { class: "card paper" } },
      h("pre", { translate: "no" }, lines));
  }

  /**
   * The goal's own lines stand in for a task.
   * @param {Source} source
   */
  goalView({ goal, task }) {
    return goal && task.length === 0 && card({ title: this.playground.t("play.goal"),
      props: { part: "goal", class: "card goal" } }, h("pre", { translate: "no" }, goal));
  }

  /**
   * @param {Markup[]} hints
   * @param {Child} [icon]
   */
  hintButton({ length: count }, icon = []) {
    const { playground: { t }, hintsShown } = this;
    const showHint = () => {
      this.hintsShown++;
      this.helpChanged("[aria-live] > :last-child");
    };
    const label = t("play.hint", { number: Math.min(hintsShown + 1, count), count });
    return count > 0 && button([icon, label], showHint, { disabled: hintsShown === count });
  }

  /**
   * Draws the hints that the reader has opened.
   * @param {Markup[]} hints
   */
  hintsView(hints) {
    const { t, context } = this.playground;
    const opened = asWritten(context, "hint", hints.slice(0, this.hintsShown));
    return h("div", { "aria-live": "polite" },
      opened.map((hint, i) => note(t("play.hint-number", { number: i + 1 }), [hint])));
  }

  /**
   * The buttons come first, so that what they reveal does not move them.
   * @param {Source} source
   */
  helpView({ hints, solution, explanation }) {
    const { playground, isSolutionShown } = this;
    const { t, context, outcome } = playground;
    if (hints.length + explanation.length === 0 && !solution) return null;
    const toggleSolution = () => {
      if (this.isPlayingSolution) playground.history.undo();
      this.isSolutionShown = !isSolutionShown;
      this.helpChanged(".words");
    };
    return h("div", { part: "help", class: "help" },
      h("div", { class: "row" },
        this.hintButton(hints),
        solution && button(t("play.show-solution"), toggleSolution,
          { "aria-expanded": isSolutionShown })),
      this.hintsView(hints),
      isSolutionShown && note(t("play.solution"), [], h("pre", { translate: "no" }, solution),
        button(t(this.isPlayingSolution ? "play.leave-solution" : "play.play-solution"),
          () => this.togglePlaying(solution))),
      (isSolutionShown || outcome.state === "solved") && explanation.length > 0
        && note(t("play.explanation"), asWritten(context, "explanation", explanation)));
  }
}
