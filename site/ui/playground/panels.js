// The views and the controls of a playground. Each of its layouts puts some of them into a frame.

import { button, failureView, notSavedView, statusLine, stopButton } from "../base/controls.js";
import { differenceView } from "../base/difference.js";
import { h } from "../base/dom.js";
import { EmbedPanel } from "../embed-this/panel.js";
import { copyBox } from "../base/export.js";
import { card } from "./frame.js";
import { AuthorGuide } from "../guide/author-guide.js";
import { stageGuessOf } from "../guide/step-list.js";
import { placementOf } from "../base/layouts.js";
import { Lazy } from "../base/lazy.js";
import { fullScreenButton } from "../present/full-screen-button.js";
import { shareLink } from "../base/share-link.js";
import { SWEEPS } from "../sweeps/sweeps.js";
import { SelectedBytes, newestView } from "./bytes.js";
import { Downloads } from "./downloads.js";
import { confirmation, examplesMenu } from "./examples.js";
import { PrintStandIn } from "./print-stand-in.js";
import { hasStage, stepsRun } from "./shows.js";
import { Transcript } from "./transcript.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Evidence } from "../evidence/evidence.js" */
/** @import { ViewOptions } from "../player/player.js" */
/** @import { BatchReader } from "./batch-reader.js" */
/** @import { Exercise } from "./exercise.js" */
/** @import { Link } from "./link.js" */
/** @import { SavedScripts } from "./saved-scripts.js" */
/** @import { Uses } from "./types.js" */

/**
 * @typedef {Uses<"t" | "context" | "source" | "work" | "session" | "player" | "actions" | "check"
 *   | "guide" | "cluster"> & { batches: BatchReader, exercise: Exercise, link: Link,
 *   savedScripts: SavedScripts, evidence(): Evidence | null, reset(): void }} Parts
 */

const lazyActionBar = new Lazy(() => import("./action-bar.js"));
const lazyEditor = new Lazy(() => import("../base/editor.js"));

export class Panels {
  #transcript;
  #standIn;
  #bytes;
  #downloads;
  #embedPanel;
  #authorGuide;
  #isEmbedded;
  #isSharing = false;
  /** @type {import("./action-bar.js").ActionBar | null} */
  #actionBar = null;
  /** @type {Record<string, (steps: ReturnType<typeof stepsRun>) => Child>} */
  #sweeps = {};

  /** @param {Readonly<Parts>} parts */
  constructor(parts) {
    const { t, context, source, session, player, guide, batches } = parts;
    /** @readonly */
    this.parts = parts;
    this.#transcript = new Transcript({ t, context, source, session, player, guide });
    this.#standIn = new PrintStandIn({ t, context, source, session });
    this.#bytes = new SelectedBytes({ t, context, player }, batches);
    this.#downloads = new Downloads({ t, context, session });
    this.#embedPanel = new EmbedPanel(context.update);
    this.#authorGuide = guide instanceof AuthorGuide ? guide : null;
    this.#isEmbedded = !placementOf(context.host);
  }

  /** There are guided steps: the course's beside the element, or an author's. */
  get hasGuide() {
    return this.parts.guide?.hasSteps ?? false;
  }

  /** The course's guides always have a script, in the menu. */
  get hasScript() {
    return this.shows("script") || this.hasGuide && !this.#authorGuide;
  }

  /** Until the engine has started, nothing but Run may show the author's script running. */
  get needsRun() {
    const { player, context: { host, controller } } = this.parts;
    if (host.loading === "click") return true;
    const hasHalted = controller.state === "failed" || controller.state === "stopped";
    return !player.recording && (this.#isEmbedded || hasHalted);
  }

  /** @param {string} view */
  shows(view) {
    return this.parts.source.views.includes(view);
  }

  /** @param {string} control */
  has(control) {
    return this.parts.source.controls.includes(control);
  }

  /** @param {ViewOptions} [options] */
  player(options) {
    const { t, context, player } = this.parts;
    const extra = fullScreenButton(t, context);
    return player.view({ ...this.playerOptions(), extra, ...options });
  }

  /**
   * @param {number} firstStep of the transport, unless a guide or the check has another
   * @returns {ViewOptions}
   */
  playerOptions(firstStep = 0) {
    const { actions, context, guide, check } = this.parts;
    return { faults: (id) => actions.faults(id), empty: this.#emptyStage(),
      poster: context.poster(), guess: stageGuessOf(guide, context.host),
      range: [check.shown?.first ?? guide?.start ?? firstStep, Infinity] };
  }

  /** @param {boolean} hasEditor which prints the script */
  printStandIn(hasEditor = this.hasScript) {
    return this.#standIn.view(hasEditor);
  }

  checkLabel() {
    return this.parts.source.goal !== "" && this.parts.check.labelView();
  }

  /** The tabs of the view `evidence`, which only a story in Kafka mode has. */
  evidence() {
    return this.parts.player.isTimed && this.parts.evidence()?.view();
  }

  /** An author's steps. The course has its own beside the element. */
  steps() {
    return this.#authorGuide?.view(this.parts.t);
  }

  task() {
    const { exercise, source, savedScripts, session } = this.parts;
    return [exercise.taskView(), source.goal !== "" && savedScripts.view(session)];
  }

  /** @param {string} [notice] takes the place of a problem with the link */
  alert(notice) {
    const { link, source, savedScripts, session, player } = this.parts;
    const text = notice || link.problem;
    // An editor lists the other scripts itself, and a slide has no room for them.
    const hasOthers = !this.hasScript && !player.layout.isFitted;
    return [h("div", { class: "alert", role: "alert", hidden: !text }, text), link.view(),
      !source.goal && savedScripts.view(session, hasOthers)];
  }

  /** An exercise has it in its verdict instead, which stays in view. */
  saveWarning() {
    return !this.parts.source.goal && this.#notSavedView();
  }

  #notSavedView() {
    const { t, context, work, guide } = this.parts;
    return (work.isUnsaved || guide?.hasUnsavedGuess)
      && notSavedView(t, { inCourse: context.course !== null });
  }

  examples() {
    return this.has("examples") && examplesMenu(this.parts);
  }

  confirmation() {
    return this.has("examples") && confirmation(this.parts.t, this.parts.session.script);
  }

  sweeps() {
    const { t, context, session } = this.parts;
    return Object.entries(SWEEPS).map(([name, create]) => {
      if (!this.shows(name)) return null;
      this.#sweeps[name] ??= create(t, context);
      return this.#sweeps[name](stepsRun(session));
    });
  }

  bytes() {
    return this.shows("bytes") && this.#bytes.view();
  }

  /** @param {boolean} isFixed it keeps one height and scrolls */
  newestBatch(isFixed) {
    return this.shows("batch") && newestView(this.parts, this.parts.batches.newest, isFixed);
  }

  /** The expected output, with the verdict in its heading. */
  golden() {
    return this.shows("expected")
      && this.#transcript.expectedView(this.verdict(this.parts.t("play.ready")));
  }

  difference() {
    const { t, session: { verdict } } = this.parts;
    return verdict?.difference && differenceView(t, verdict.difference);
  }

  /** @param {{ hasRun?: boolean, hasHistory?: boolean }} [buttons] those that end the bar */
  controls({ hasRun = this.#offersRun, hasHistory = !this.#isHistoryInScript } = {}) {
    const { t, context, source, session, actions, cluster } = this.parts;
    if (this.#authorGuide?.isCompiled === false) return null; // a press would not know its place
    if (!lazyActionBar.module && this.#isDistant) return null;
    const isFilled = !this.shows("expected") && !this.hasGuide;
    const extra = [isFilled && hasRun && this.runButton(), hasHistory && this.#history()].flat();
    return lazyActionBar.view(t, context.update, ({ ActionBar }) => {
      this.#actionBar ??= new ActionBar({ t, context, source, session, actions, cluster });
      const bar = this.#actionBar.view({ isFilled, extra: extra.some(Boolean) ? extra : null });
      const switches = this.#actionBar.switches();
      return (bar || switches) && h("div", { part: "controls", class: "controls" }, bar, switches);
    });
  }

  runButton() {
    const { t, session } = this.parts;
    return button(t("run.run"), () => session.replay({ from: 0, isFast: true }),
      { part: "run", class: "tool", disabled: session.script.trim() === "" });
  }

  undoButton() {
    const { t, session } = this.parts;
    return button(t("play.undo"), () => session.undo(),
      { class: "tool", disabled: !session.canUndo });
  }

  /** @param {{ tools?: Child, above?: Child, below?: Child, isKafka?: boolean }} [options] */
  script({ tools = this.hasGuide && this.#history(), above, below, isKafka = false } = {}) {
    const { t, context, source: { setup, commands, goal }, session, cluster } = this.parts;
    const { script, errors, notes } = session;
    const editor = lazyEditor.view(t, context.update, ({ editorView }) => editorView(t, {
      host: context.host, script, errors, notes, setup, commands,
      wraps: isKafka, // Kafka mode's lines are long, and the page's sidebar is narrow
      ...isKafka && { placeholder: t("play.placeholder-kafka") },
      currentLine: this.#currentLine,
      onFocus: () => cluster()?.runner.pause(), // Run would move the caret
      onInput: (text) => session.type(text),
    }));
    const classes = setup || commands ? "card script has-rules" : "card script";
    return card({ title: h("label", { for: "script" }, t("play.script")), tools,
      props: { part: "script", class: classes } },
    above, editor, below, this.#transcript.frameView(),
    !goal && this.parts.savedScripts.othersView(session));
  }

  shareButton() {
    return button(this.parts.t("play.share"), () => {
      this.#isSharing = !this.#isSharing;
      this.parts.context.update();
    }, { "class": "tool", "aria-expanded": this.#isSharing });
  }

  /** @param {string} [ending] further parameters of the link */
  shareBox(ending = "") {
    const { t, session: { script } } = this.parts;
    return this.#isSharing
      && copyBox(t, t("play.link"), shareLink(location.href, script) + ending, 3);
  }

  verdict(idle = "") {
    const { context: { controller, hint }, source, exercise, cluster } = this.parts;
    const { alert, isWarning } = controller;
    return h("div", { class: source.goal ? "feedback of-goal" : "feedback" },
      statusLine({ state: exercise.state, status: this.#status, alert, isWarning }, hint() || idle),
      exercise.onwardView(),
      source.goal && this.#notSavedView(),
      stopButton(controller, controller.isBusy && !cluster()?.runner.isRunning));
  }

  failure() {
    return failureView(this.parts.context.controller);
  }

  /**
   * What a reader on paper needs for the task, and on a screen finds in the picture's history or in
   * Settings: the script so far. Without a picture, the stand-in prints the script instead.
   */
  printedScript() {
    const { t, actions, session, source: { goal, setup, start, steps } } = this.parts;
    if (this.#standIn.printsScript || !goal && !actions.has("settings")) return null;
    // The steps' lines would give away what their questions ask.
    const lines = steps.length > 0 ? setup + start : session.script;
    return lines !== "" && card({ title: t("play.script"), props: { class: "card paper" } },
      h("pre", { translate: "no" }, lines));
  }

  /**
   * The whole transcript, which on a screen is folded away or follows the playhead. It would
   * answer an author's guess, so it waits for the reader's.
   */
  printedTranscript() {
    const { t, session: { answer } } = this.parts;
    const hasOpenGuess = this.#authorGuide?.states()
      .some(({ step, outcome }) => step.guess && !outcome);
    return this.shows("transcript") && answer && !hasOpenGuess
      && card({ title: t("play.transcript"), props: { class: "card paper" } },
        h("pre", { translate: "no" }, answer.text));
  }

  /** What few readers need: the player's tools, the printed text and the ways out of the page. */
  extras({ hasShare = this.has("share") } = {}) {
    const { source, player } = this.parts;
    return h("div", { class: "extras" }, hasStage(source) && player.surfaces.tools.view(),
      this.shows("transcript") && this.#transcript.printedView(hasStage(source)),
      hasShare && [this.shareButton(), this.shareBox()],
      this.has("download") && this.#downloads.view(), this.embedThis());
  }

  embedThis() {
    const { t, context, source, session, guide } = this.parts;
    const courseGuide = guide && !this.#authorGuide ? guide : undefined;
    if (!courseGuide && !this.has("embed") || context.course?.embed === null) return null;
    return this.#embedPanel.view(t, context,
      ({ currentEmbed }) => currentEmbed(context, session, source, courseGuide));
  }

  /** In a chapter, the reader has not come near enough for it to load its picture. */
  get #isDistant() {
    const { player, context: { host, controller } } = this.parts;
    return ["pinned", "exercise"].includes(placementOf(host)) && host.loading === "lazy"
      && controller.state === "idle" && !player.recording;
  }

  get #offersRun() {
    if (this.parts.player.isTimed && this.has("run")) return false; // the player has its own
    return this.has("play") || this.needsRun;
  }

  get #isHistoryInScript() {
    return this.hasGuide && this.hasScript;
  }

  /** Undo and Reset. */
  #history() {
    const { t, session: { isChanged, isGuided, verdict }, reset } = this.parts;
    const canReset = isChanged || isGuided && verdict !== null;
    return [
      (this.#isHistoryInScript || this.has("undo")) && this.undoButton(),
      (this.#isHistoryInScript || this.has("reset"))
        && button(t("play.reset"), reset, { part: "reset", class: "tool", disabled: !canReset }),
    ];
  }

  /** The line that the editor marks, or 0. At rest in the setup, it is the reader's first. */
  get #currentLine() {
    const { player, check, source: { setup } } = this.parts;
    if (check.shown) return 0;
    const played = player.recording?.steps[player.step]?.line ?? 0;
    return setup && !player.isPlaying ? Math.max(played, setup.split("\n").length) : played;
  }

  /** What the last run came to, or why it was not compared with the expected output. */
  get #status() {
    const { t, context, source, guide, exercise } = this.parts;
    // An author's slider has no expected output, although the reader has not changed the script.
    const isUncompared = context.controller.state === "own" && source.expected
      && guide?.slider?.isActive;
    return isUncompared ? t("lesson.own-run") : exercise.status;
  }

  /** Says why there is no picture yet: the engine is loading, or waits to be asked for. */
  #emptyStage() {
    const { t, context: { controller, host }, session, player, guide } = this.parts;
    const hasFailed = controller.state === "failed" && !this.hasGuide && host.loading === "lazy";
    if (controller.isBusy || hasFailed) return h("p", { "aria-hidden": true }, controller.status);
    if (player.layout.isFitted) return null; // a slide's own buttons start it
    if (this.#authorGuide) return h("p", null, t("play.press-step"));
    return host.loading !== "lazy" && button(t("play.start"), () => {
      /** @type {HTMLElement | null | undefined} the button is about to go */ (
        host.shadowRoot?.querySelector(".transport input"))?.focus();
      void session.replay({ from: guide?.opening ?? 0 });
    });
  }
}
