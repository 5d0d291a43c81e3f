// An exercise's words: its task, the hints, and the solution on request.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { card } from "./frame.js";
import { Hints, helpNote, revealHelp } from "../widget/hints.js";
import { lineAfter } from "../session/cue.js";
import { asWritten } from "../source/writing.js";

/** @import { Uses } from "./types.js" */

export class Exercise {
  #parts;
  #hints;
  #isSolutionShown = false;

  /** @param {Uses<"t" | "context" | "source" | "work" | "session" | "player" | "check">} parts */
  constructor(parts) {
    this.#parts = parts;
    this.#hints = new Hints(parts.context, parts.source.hints, parts.work);
  }

  get report() {
    return this.#hints.report;
  }

  /** The state to show. A run's result does not wait for the picture. */
  get state() {
    return this.#awaitsEnding ? "own" : this.#parts.context.controller.state;
  }

  /** The status to show. Feedback waits for the first move, but a run's result always has it. */
  get status() {
    const { t, context, player } = this.#parts;
    if (this.#awaitsEnding) return t(player.isPlaying ? "play.checking" : "play.checking-paused");
    return this.#awaitsFirstMove ? t("play.your-move") : context.controller.status;
  }

  get isPlayingSolution() {
    const { session: { isGuided, script }, source: { setup, solution } } = this.#parts;
    return isGuided && this.#isSolutionShown && script === setup + solution;
  }

  /** What goes beside the verdict: the check's button and, in the course, the way on. */
  onwardView() {
    if (this.#awaitsFirstMove) return null;
    const { check, context } = this.#parts;
    /** @type {HTMLElement | false | null} the link to the next lesson, or the end of the part */
    const next = context.course && this.#isSolved
      && document.querySelector("[data-next-label]");
    // In the course a solved exercise stays on its ending, which the transport can play again.
    const hasButton = !context.course || this.#parts.session.verdict?.state !== "solved";
    return [hasButton && check.buttonView(() => this.showPicture()),
      next && h("a", { class: "onward", href: next.getAttribute("href") ?? `#${next.id}` },
        next.dataset.nextLabel)];
  }

  taskView() {
    const { context, source: { task } } = this.#parts;
    return task.length > 0
      && h("div", { part: "task", class: "words task-words" }, asWritten(context, "task", task));
  }

  /** The goal's own lines stand in for a task. */
  goalView() {
    const { t, source: { goal, task } } = this.#parts;
    return goal && task.length === 0 && card({ title: t("play.goal"),
      props: { part: "goal", class: "card goal" } }, h("pre", { translate: "no" }, goal));
  }

  /** The buttons come first, so that what they reveal does not move them. */
  helpView() {
    const { t, context, source: { hints, solution, explanation } } = this.#parts;
    const isSolutionShown = this.#isSolutionShown;
    if (hints.length + explanation.length === 0 && !solution) return null;
    return h("div", { part: "help", class: "help" },
      h("div", { class: "row" },
        this.#hints.buttonView(),
        solution && button(t("play.show-solution"), () => this.#toggleSolution(),
          { "aria-expanded": isSolutionShown })),
      this.#hints.view(),
      isSolutionShown && helpNote(t("play.solution"), h("pre", { translate: "no" }, solution),
        button(t(this.isPlayingSolution ? "play.leave-solution" : "play.play-solution"),
          () => this.#togglePlaying())),
      (isSolutionShown || this.#isSolved) && explanation.length > 0
        && helpNote(t("play.explanation"), asWritten(context, "explanation", explanation)));
  }

  /**
   * Scrolls no further than it takes to see the picture; in the course, with its verdict.
   * @param {ScrollBehavior} [behavior]
   */
  showPicture(behavior = "auto") {
    this.#parts.context.host.shadowRoot?.querySelector(".work .player-box, .player-stage")
      ?.scrollIntoView({ block: "nearest", behavior });
  }

  /** Scrolls once the ending is drawn, but not in an author's page, or if the reader has left. */
  showEnding() {
    const { context: { course, host }, player } = this.#parts;
    if (!course) return;
    requestAnimationFrame(() => {
      const { top, bottom } = host.getBoundingClientRect();
      if (bottom > 0 && top < window.innerHeight) {
        this.showPicture(player.playhead.isCalm ? "instant" : "smooth");
      }
    });
  }

  /** In the course, brings a press's picture into view, as far as the controls stay there too. */
  showMove() {
    const { context: { host }, player } = this.#parts;
    const [controls, picture] = [".brief .controls", ".work .player-box"]
      .map((selector) => host.shadowRoot?.querySelector(selector)?.getBoundingClientRect());
    // Beside the controls, the picture sticks to the window.
    if (!controls || !picture || picture.top < controls.top) return;
    const top = Math.min(picture.bottom - window.innerHeight, controls.top);
    if (top > 0) window.scrollBy({ top, behavior: player.playhead.isCalm ? "instant" : "smooth" });
  }

  get #isSolved() {
    return this.#parts.session.verdict?.state === "solved" && !this.#awaitsEnding;
  }

  /** The course says "Solved" only over a picture that shows it. */
  get #awaitsEnding() {
    const { context: { course, controller }, check } = this.#parts;
    return course !== null && controller.state === "solved" && check.isDue;
  }

  /** The goal is unmet only because the reader has not changed the author's script yet. */
  get #awaitsFirstMove() {
    const { session: { answer, isGuided }, source, context } = this.#parts;
    const unmet = answer?.goal?.unmet;
    if (!unmet || unmet.code === "syntax" || isGuided) return false;
    return context.controller.state === "own" && answer.script === source.script;
  }

  #toggleSolution() {
    const { context, session, work } = this.#parts;
    if (this.isPlayingSolution) session.undo();
    this.#isSolutionShown = !this.#isSolutionShown;
    work.addHelp({ hintsOpened: 0, solutionShown: true });
    revealHelp(context, ".words");
  }

  /** Plays the solution, or leaves it. The reader's script stays saved meanwhile. */
  #togglePlaying() {
    const { session, source: { setup, solution } } = this.#parts;
    if (this.isPlayingSolution) return session.undo();
    session.showGuided(setup + solution, { fromLine: lineAfter(setup) }, true);
    this.showPicture();
  }
}
