// <klog-playground>: a session, a player, and the controls, steps and exercise around them.

import { Actions } from "../connect/actions.js";
import { h } from "../base/dom.js";
import { AuthorGuide } from "../guide/author-guide.js";
import { captionsOf } from "../guide/captions.js";
import { guides } from "../guide/guide.js";
import { translator } from "../base/i18n.js";
import { chooseLayout, placementOf } from "../base/layouts.js";
import { lessonReporter, withoutSteps } from "../widget/lesson-report.js";
import { Player } from "../player/player.js";
import { addressOf } from "../saved/address.js";
import { ElementWork } from "../saved/element-work.js";
import { END, at, lineAfter, stay } from "../session/cue.js";
import { ScriptSession } from "../session/session.js";
import { showRefusal, showRun } from "../connect/show-run.js";
import { BatchReader } from "./batch-reader.js";
import { lazyBatchView } from "./bytes.js";
import { embedLayout, sweepsLayout } from "./embed-layout.js";
import { exampleScripts } from "./examples.js";
import { exerciseLayout } from "./exercise-layout.js";
import { Exercise } from "./exercise.js";
import { GoalCheck } from "./goal-check.js";
import { isPlayingIntro, playIntro } from "./intro.js";
import { LessonLayout } from "./lesson-layout.js";
import { Link } from "./link.js";
import { Panels } from "./panels.js";
import { SavedScripts } from "./saved-scripts.js";
import { hasStage, showsRun, waitsForReader } from "./shows.js";
import { slideLayout, walkOf } from "./slide-layout.js";
import { verdictOf } from "./verdict.js";

/** @import { Cluster } from "../cluster/cluster.js" */
/** @import { Evidence } from "../evidence/evidence.js" */
/** @import { Guide } from "../guide/guide.js" */
/** @import { Display, SessionHooks } from "../session/types.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Call, Context, View } from "../types.js" */

/** @implements {View} */
export class Playground {
  #context;
  #source;
  #notice;
  /** @type {Guide | null} */
  #guide;
  /** @type {ScriptSession} */
  #session;
  /** @type {Player} */
  #player;
  #actions;
  /** @type {GoalCheck} */
  #check;
  #batches;
  #exercise;
  #savedScripts;
  #link;
  #panels;
  #lessonLayout;
  #windowLayout;
  /** @type {Cluster | null} */
  #cluster = null;
  /** @type {Evidence | null} */
  #evidence = null;
  #reportLesson = () => {};

  /**
   * @param {Context} context
   * @param {Source} source
   * @param {(session: ScriptSession) => string} [notice] says what is wrong with the lesson, or ""
   */
  constructor(context, source, notice = () => "") {
    const { host, course } = context;
    const t = translator(context.lang);
    const isPage = placementOf(host) === "window";
    this.#context = context;
    this.#source = source;
    this.#notice = notice;
    // The playground page is no lesson: a reader's script stays, whatever a first visit opens.
    const lesson = isPage ? { ...source, script: "" } : source;
    const { script, setup, solution } = source;
    const published = [script, setup, setup + solution, ...exampleScripts()];
    const work = new ElementWork(addressOf(host, course), { ...lesson, published });
    const savedScripts = new SavedScripts({ t, context, source, work });
    const guide = source.steps[0] ? new AuthorGuide(source, work) : guides.get(host) ?? null;
    const session = new ScriptSession({ context, lesson: source, script: savedScripts.opening,
      hasGuide: guide?.hasSteps ?? false, store: work.script, hooks: this.#sessionHooks() });
    const player = new Player(t, { layout: this.#layout, onMove: () => this.#onMove(),
      captions: () => guide ? captionsOf(t, guide) : [] });
    const actions = new Actions(source, session, player);
    const check = new GoalCheck(player, { loadOptions: () => this.#loadOptions(),
      onShow: () => this.#exercise.showEnding(), endsOnScript: host.dataset.ending === "script" });
    const batches = new BatchReader({ context, source, session, player, check });
    const exercise = new Exercise({ t, context, source, work, session, player, check });
    const link = new Link({ t, context, source, session, ownScript: () => savedScripts.own,
      reset: () => this.reset() }, isPage);
    const panels = new Panels({ t, context, source, work, session, player, actions, check, guide,
      batches, exercise, savedScripts, link, cluster: () => this.#cluster,
      evidence: () => this.#evidence, reset: () => this.reset() });
    this.#savedScripts = savedScripts;
    this.#guide = guide;
    this.#session = session;
    this.#player = player;
    this.#actions = actions;
    this.#check = check;
    this.#batches = batches;
    this.#exercise = exercise;
    this.#link = link;
    this.#panels = panels;
    this.#lessonLayout = new LessonLayout(panels);
    this.#windowLayout = isPage && context.cluster
      ? new context.cluster.WindowLayout(panels) : null;
    if (context.cluster) this.#addCluster(context.cluster.Cluster);
  }

  get runsLong() {
    return this.#source.controls.includes("run");
  }

  start() {
    const context = this.#context;
    this.#guide?.attach({ context, session: this.#session, player: this.#player });
    this.#reportLesson = lessonReporter(context.emit, () => this.#lessonResult());
    this.openLink();
  }

  /** A chapter downloads its larger views only when it is about to show a run. */
  async prepare() {
    const { course, update } = this.#context;
    const { goal, views } = this.#source;
    // The verdict must not come before the bytes. Their view reports its own failure.
    if (course && goal && views.includes("batch")) await lazyBatchView.load().catch(() => {});
    if (!course || !this.#needsCluster) return;
    const { Cluster } = await course.loadCluster();
    this.#addCluster(Cluster);
    update();
  }

  openLink() {
    this.#link.open();
  }

  preloading() {
    this.#showRecorded();
  }

  preloaded() {
    const session = this.#session;
    if (session.answer || session.presses.length > 0) return;
    if (waitsForReader(this.#source, session)) session.preview(() => this.#opening);
    else if (this.#context.host.present) void this.open();
    else void session.replay().then((result) => result && this.#windowLayout?.runIfUntouched());
  }

  /** An exercise opens where the reader has to act, after the script. */
  open() {
    const { goal, setup } = this.#source;
    return this.#session.replay(goal ? END : { ...at(this.#opening), fromLine: lineAfter(setup) });
  }

  walk() {
    return walkOf({ context: this.#context, guide: this.#guide, player: this.#player });
  }

  input() {
    return { script: this.#session.script };
  }

  /** @param {Call} call */
  async run(call) {
    const result = await this.#session.run(call);
    if (hasStage(this.#source)) this.#check.offer(this.#session, this.#exercise.isPlayingSolution);
    return { ...result, lesson: this.#lessonResult() };
  }

  reset() {
    const session = this.#session;
    const wasChanged = session.isChanged;
    session.reset();
    this.#savedScripts.noteReset();
    const waits = waitsForReader(this.#source, session);
    if (this.#context.host.present) void this.open();
    else if (wasChanged) void session.replay(waits ? at(this.#opening) : END);
    else if (waits) this.#rewind();
    else if (session.answer) void session.replay();
  }

  clear() {
    this.#check.close();
    this.#player.pause();
  }

  render() {
    const layout = this.#layout;
    this.#player.setLayout(layout);
    if (!this.#context.controller.isBusy) this.#check.resume();
    this.#guide?.onChange();
    this.#reportLesson();
    const notice = this.#notice(this.#session);
    if (layout.frame === "slide") return slideLayout(this.#panels, notice, this.#windowLayout);
    const { tag, props, children } = this.#arrange(layout.frame);
    const noticeRow = notice
      && h("div", { class: "details" }, h("div", { class: "alert", role: "alert" }, notice));
    return h(tag, props, noticeRow, children);
  }

  /** @param {"embed" | "lesson" | "window"} frame */
  #arrange(frame) {
    if (placementOf(this.#context.host) === "exercise") {
      return exerciseLayout(this.#panels, () => this.#lessonLayout.playerView(false));
    }
    if (frame === "lesson") return this.#lessonLayout.render();
    if (frame === "window" && this.#windowLayout) return this.#windowLayout.render();
    return showsRun(this.#source) ? embedLayout(this.#panels) : sweepsLayout(this.#panels);
  }

  get #layout() {
    return chooseLayout(this.#context.host,
      { hasStage: hasStage(this.#source), hasSteps: this.#source.steps.length > 0 });
  }

  /** The step before which the author's script opens. */
  get #opening() {
    return this.#guide?.opening ?? 0;
  }

  get #needsCluster() {
    return !this.#cluster && this.#source.views.includes("cluster");
  }

  /** @returns {SessionHooks} */
  #sessionHooks() {
    return {
      stepsBegun: () => {
        if (!this.#session.shown) return this.#opening;
        // The front page plays a guide's setup, which a press must not cut short.
        return Math.max(this.#player.stepsBegun, this.#guide?.start ?? 0);
      },
      onDisplay: (display) => this.#onDisplay(display),
      onRefusal: (text) => showRefusal(this.#player, text),
      onSave: () => this.#link.close(),
      onStart: () => this.#showRecorded(),
      onPress: () => {
        this.#check.suspend();
        this.#exercise.showMove();
      },
      prepare: async (answer, call) => this.#guide?.prepare(answer, call),
      judge: (answer, isSwitch) => {
        const golden = this.#guide?.whatIfs.get(answer.script) ?? this.#source;
        return verdictOf(this.#player.t, golden, answer, { isSwitch,
          isGuided: this.#session.isGuided, isSolution: this.#exercise.isPlayingSolution });
      },
    };
  }

  /** @param {typeof Cluster} ClusterView */
  #addCluster(ClusterView) {
    if (!this.#needsCluster) return;
    const context = this.#context;
    const player = this.#player;
    const cluster = new ClusterView({
      context, player, session: this.#session, actions: this.#actions,
      hasGoal: this.#source.goal !== "",
      hasGuide: this.#guide?.hasSteps ?? false,
      runsAfterPress: this.#windowLayout !== null,
      onRun: () => this.#check.close(),
      startAgain: () => this.reset(),
    });
    this.#cluster = cluster;
    if (!context.cluster || !this.#source.views.includes("evidence")) return;
    this.#evidence = new context.cluster.Evidence(player, cluster.runner.pacer,
      { timeline: (width) => cluster.transport.chartLayout(width),
        scrollsIntoView: this.#windowLayout !== null });
  }

  #loadOptions() {
    const { icons, views } = this.#source;
    return { icons, hasBytes: views.includes("batch"), hasLag: views.includes("lag"),
      peers: this.#guide?.slider?.peers ?? [] };
  }

  /** @param {Display} display */
  #onDisplay(display) {
    this.#check.close();
    showRun(this.#player, display, this.#loadOptions());
    const isUntouched = display.isFirst && this.#session.isGuided && this.#isPreview;
    if (isUntouched) playIntro(this.#context.host, this.#player, this.#opening);
  }

  /** The reader has not asked for any run. */
  get #isPreview() {
    return !this.#session.verdict && !this.#session.cue;
  }

  #onMove() {
    // Playing the opening state is the reader's first press.
    const isFirstPress = this.#player.isPlaying && this.#isPreview
      && !isPlayingIntro(this.#player, this.#opening);
    if (isFirstPress) void this.#session.start(stay());
    this.#batches.follow();
    this.#check.follow();
    this.#context.update();
  }

  /** A guide of the course plays from the build's runs until the engine has answered. */
  #showRecorded() {
    const { course, host } = this.#context;
    if (!course || this.#session.answer) return;
    const runs = course.recordedRuns(host);
    const playable = this.prepare().then(() => runs, () => []); // the engine's run reports errors
    void this.#session.showRecorded(playable, this.#opening);
  }

  #rewind() {
    this.#session.discardVerdict();
    this.#context.invalidate();
    this.#player.seek(this.#opening);
  }

  #lessonResult() {
    return { ...this.#guide?.report() ?? withoutSteps(), ...this.#exercise.report };
  }
}
