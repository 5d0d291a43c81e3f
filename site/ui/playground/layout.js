// Puts the playground's views and controls into the frame's boxes.

import { button, statusLine, stopButton } from "../controls.js";
import { differenceView } from "../difference.js";
import { h } from "../dom.js";
import { EmbedPanel, copyBox } from "../export.js";
import { card, frame, hasLessonLayout, layoutOf } from "../frame.js";
import { commandsIn } from "../guide/author-guide.js";
import { captionsOf } from "../guide/captions.js";
import { stageGuessOf } from "../guide/step-list.js";
import { Lazy } from "../lazy.js";
import { fullScreenButton } from "../present/slide.js";
import { shareLink } from "../share-link.js";
import { SWEEPS } from "../sweeps/sweeps.js";
import { SelectedBytes, newestView } from "./bytes.js";
import { Downloads } from "./downloads.js";
import { embedView } from "./embed.js";
import { confirmation, examplesMenu } from "./examples.js";
import { LessonLayout } from "./lesson-layout.js";
import { StandIn } from "./print-stand-in.js";
import { slideOf } from "./slide-layout.js";
import { Transcript } from "./transcript.js";

/** @import { Child } from "../dom.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Playground } from "./playground.js" */

const STAGES = ["picture", "log", "cluster"];
/** The views that show the script's run. A sweep has a run of its own. */
const LIVE = [...STAGES, "script", "transcript", "expected", "batch"];

const lazyActionBar = new Lazy(() => import("./action-bar.js"));
const lazyEditor = new Lazy(() => import("../editor.js"));

export class Layout {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    this.t = playground.t;
    this.name = layoutOf(playground.context.host);
    this.transcript = new Transcript(playground);
    this.standIn = new StandIn(playground);
    this.bytes = new SelectedBytes(playground);
    this.downloads = new Downloads(playground);
    this.embedPanel = new EmbedPanel(playground.context.update);
    /** @type {LessonLayout | null} */
    this.lesson = null;
    this.isSharing = false;
    /** @type {import("./action-bar.js").ActionBar | null} */
    this.actionBar = null;
    /** @type {Record<string, (steps: Playground["steps"]) => Child>} */
    this.sweeps = {};
    /** @type {import("./window-layout.js").WindowLayout | null} on the playground page */
    this.window = null;
  }

  /** Reports whether there are guided steps: the course's beside the element, or an author's. */
  get hasGuide() {
    return this.playground.opening !== null;
  }

  get hasStage() {
    return STAGES.some((view) => this.playground.shows(view));
  }

  /** The course's guides always have a script, in the menu. */
  get hasScript() {
    return this.playground.shows("script") || this.hasGuide && !this.playground.authorGuide;
  }

  /** @returns {boolean} */
  get isLesson() {
    return this.hasStage && hasLessonLayout(this.playground.context.host);
  }

  /** Tells the player its layout, which changes when a lesson goes full screen. */
  configurePlayer() {
    const { playground, isLesson } = this;
    const { player } = playground;
    if (player.isLesson === isLesson) return;
    player.isLesson = isLesson;
    player.captions = () => isLesson ? captionsOf(playground) : [];
    if (player.recording) player.report();
  }

  /** Until the engine has started, nothing but Run may show the author's script running. */
  get needsRun() {
    const { player, context: { host, controller } } = this.playground;
    if (player.isTimed && this.has("run")) return false; // the player has its own
    if (this.has("play") && this.name !== "window") return true;
    if (host.loading === "click") return true;
    return !player.recording && (!this.name || ["failed", "stopped"].includes(controller.state));
  }

  /** @param {string} control */
  has(control) {
    return this.playground.controls.includes(control);
  }

  /** @param {Source} source */
  render(source) {
    const { t, playground } = this;
    const { context, warning, difference, authorGuide, exercise } = playground;
    this.configurePlayer();
    const sweeps = Object.entries(SWEEPS).map(([name, create]) =>
      playground.shows(name) && (this.sweeps[name] ??= create(t, context))(playground.steps));
    const alert = [h("div", { class: "alert", role: "alert", hidden: !warning }, warning),
      !source.goal && exercise.earlierView()];
    if (!LIVE.some((view) => playground.shows(view))) {
      return frame({ player: null, state: "plain",
        details: [sweeps, embedView(playground, source)] });
    }
    if (playground.isSlide) return slideOf(playground, source, alert);
    if (this.name === "window" && context.cluster) {
      this.window ??= new context.cluster.WindowLayout(playground);
      return this.window.render(source, alert);
    }
    if (this.isLesson) {
      this.lesson ??= new LessonLayout(this);
      return this.lesson.render(source, alert, sweeps);
    }
    const { hasGuide, hasStage } = this;
    const controls = this.controls();
    const extras = this.extras(source);
    const script = this.hasScript && this.script();
    const isGolden = playground.shows("expected");
    const verdict = this.verdict(isGolden ? t("play.ready") : "");
    // An exercise's verdict must be in sight of its buttons, and a guide's errors of its steps.
    const isNear = hasStage && !isGolden && (hasGuide || source.goal !== "");
    const examples = this.has("examples") && examplesMenu(playground);
    const task = exercise.taskView(source);
    const [steps, help] = [authorGuide?.view(t), exercise.helpView(source)];
    const bytes = playground.shows("bytes") && this.bytes.view();
    const areBytesNear = hasStage && source.goal !== ""; // flipping one may be the solution
    return frame({
      state: [hasGuide && !source.goal && "guided", steps && "with-steps", !hasStage && "plain",
        playground.check.shown && "checking"]
        .filter(Boolean).join(" "),
      head: [task, exercise.paperView(source)],
      player: hasStage && [examples, !hasGuide && controls, playground.check.labelView(),
        this.player(), isNear ? verdict : hasGuide && this.failure(),
        areBytesNear && bytes],
      lanes: hasStage && [steps, steps && controls, help,
        playground.shows("picture") && playground.player.lanesView(), this.evidence(),
        hasGuide && !steps && controls],
      details: [alert,
        !hasStage && [examples, steps, controls, this.has("play") && this.player()],
        this.has("examples") && confirmation(playground),
        !isGolden && [!isNear && verdict, difference && differenceView(t, difference)],
        !hasStage && help,
        playground.shows("batch") && newestView(playground, isGolden),
        isGolden && this.transcript.expectedView(source.expected, verdict),
        exercise.goalView(source), script,
        !areBytesNear && bytes,
        sweeps, extras, this.paper()],
    });
  }

  /** @param {Child} [last] ends the transport */
  player(last = fullScreenButton(this.t, this.playground.context)) {
    const { player, source, isSlide } = this.playground;
    return [player.view({ ...this.playerOptions(), extra: !isSlide && last }),
      this.hasStage && source && this.standIn.view(source)];
  }

  /**
   * Draws the tabs of the view `evidence`, which only a story in Kafka mode has.
   * @returns {Child}
   */
  evidence() {
    const { player, cluster } = this.playground;
    return player.isTimed && cluster?.player.evidence?.view();
  }

  /** @returns {import("../player/player.js").ViewOptions} */
  playerOptions() {
    const { actions, context, guide, check, shown, setup, isSlide: isFitted } = this.playground;
    const start = check.shown?.first ?? guide?.start
      ?? (isFitted && shown ? commandsIn(shown, setup) : 0);
    return { faults: (id) => actions.faults(id), empty: this.emptyStage(), isFitted,
      poster: context.poster(), guess: stageGuessOf(guide, context.host),
      ...start > 0 && { range: [start, Infinity] } };
  }

  /** Says why there is no picture yet: the engine is loading, or waits to be asked for. */
  emptyStage() {
    const { t, playground } = this;
    const { controller, host } = playground.context;
    const hasFailed = controller.state === "failed" && !this.hasGuide && host.loading === "lazy";
    if (controller.isBusy || hasFailed) return h("p", { "aria-hidden": true }, controller.status);
    if (playground.authorGuide && !host.present) return h("p", null, t("play.press-step"));
    return host.loading !== "lazy" && !playground.isSlide && button(t("play.start"), () => {
      /** @type {HTMLElement | null | undefined} the button is about to go */ (
        host.shadowRoot?.querySelector(".transport input"))?.focus();
      playground.replay({ from: playground.opening ?? 0 });
    });
  }

  controls() {
    const { playground, hasGuide } = this;
    const { t, context, authorGuide } = playground;
    if (authorGuide?.isCompiled === false) return null; // a press would not know where to branch
    if (this.name === "window" && playground.player.isTimed) { // its bar is step mode's
      const settings = playground.cluster?.settingsView();
      return h("div", { class: "controls" }, settings?.opener, settings?.panel);
    }
    const isGolden = playground.shows("expected");
    const extra = [!isGolden && !hasGuide && this.needsRun && this.runButton(),
      (playground.isSlide || !(hasGuide && this.hasScript)) && this.name !== "window"
        && this.history()].flat();
    return lazyActionBar.view(t, context.update, ({ ActionBar }) => {
      this.actionBar ??= new ActionBar(playground);
      const bar = this.actionBar.view({ isFilled: !isGolden && !hasGuide,
        extra: extra.some(Boolean) ? extra : null });
      const switches = this.actionBar.switches();
      return (bar || switches) && h("div", { part: "controls", class: "controls" }, bar, switches);
    });
  }

  runButton() {
    const { t, playground } = this;
    return button(t("run.run"), () => playground.replay({ from: 0, isFast: true }),
      { part: "run", class: "tool", disabled: playground.script.trim() === "" });
  }

  /** Undo and Reset. */
  history() {
    const { t, playground } = this;
    const hasGuide = this.hasGuide && this.hasScript;
    return [
      (hasGuide || this.has("undo")) && button(t("play.undo"), () => playground.history.undo(),
        { class: "tool", disabled: !playground.history.canUndo }),
      (hasGuide || this.has("reset")) && (this.window?.resetButton()
        ?? button(t("play.reset"), () => playground.reset(),
          { part: "reset", class: "tool", disabled: !playground.canReset })),
    ];
  }

  /** @param {...Child} notes */
  script(...notes) {
    const { t, playground } = this;
    const isWindow = this.name === "window";
    const hasRules = playground.setup || playground.source?.commands;
    return card({ title: h("label", { for: "script" }, t("play.script")),
      tools: [(this.hasGuide || isWindow) && this.history(), isWindow && this.shareButton()],
      props: { part: "script", class: hasRules ? "card script has-rules" : "card script" } },
    isWindow && this.shareBox(),
    lazyEditor.view(t, playground.context.update, ({ editorView }) =>
      editorView(playground)), notes);
  }

  shareButton() {
    return button(this.t("play.share"), () => {
      this.isSharing = !this.isSharing;
      this.playground.context.update();
    }, { class: "tool", "aria-expanded": this.isSharing });
  }

  shareBox() {
    const { t, playground: { script } } = this;
    return this.isSharing && copyBox(t, t("play.link"), shareLink(location.href, script), 3);
  }

  /** Returns what the last run came to, or why it was not compared with the expected output. */
  get status() {
    const { context, isGuided, source, guide, exercise } = this.playground;
    if (context.controller.state !== "own" || !source?.expected) return exercise.status;
    // In a guide's what-if, the reader has changed nothing.
    if (isGuided) return this.t(guide?.slider?.isActive ? "lesson.own-run" : "play.beyond");
    return exercise.status;
  }

  verdict(idle = "") {
    const { status, playground: { context: { controller, hint }, source } } = this;
    const { state, alert, isWarning } = controller;
    return h("div", { class: source?.goal ? "feedback of-goal" : "feedback" },
      statusLine({ state, status, alert, isWarning }, hint() || idle),
      this.playground.exercise.onwardView(),
      stopButton(controller, controller.isBusy && !this.playground.cluster?.runner.isRunning));
  }

  /** Repeats a failure on the stage, because on a phone the verdict is below all the steps. */
  failure() {
    const { state, alert } = this.playground.context.controller;
    return state === "failed" && alert
      && h("p", { class: "alert failure", "aria-hidden": typeof alert === "string" }, alert);
  }

  /**
   * The whole transcript, which on a screen is folded away or follows the playhead. It would
   * answer an author's guess, so it waits for the reader's.
   */
  paper() {
    const { t, playground } = this;
    const hasOpenGuess = playground.authorGuide?.states()
      .some(({ step, outcome }) => step.guess && !outcome);
    return playground.shows("transcript") && playground.answer && !hasOpenGuess
      && card({ title: t("play.transcript"), props: { class: "card paper" } },
        h("pre", { translate: "no" }, playground.answer.text));
  }

  /**
   * What few readers need: the player's tools, the printed text and the ways out of the page.
   * @param {Source} source
   */
  extras(source) {
    const { playground, hasStage } = this;
    return h("div", { class: "extras" }, hasStage && playground.player.toolsView(),
      playground.shows("transcript") && this.transcript.printedView(hasStage),
      this.has("share") && this.name !== "window" && [this.shareButton(), this.shareBox()],
      this.has("download") && this.downloads.view(), embedView(playground, source));
  }
}
