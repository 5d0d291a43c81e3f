// The state of <klog-playground>. It is a script: buttons, undo, links and reloads only change
// the text, the engine replays it, and the player shows the result.

import { callPlayground } from "../../runtime/calls.js";
import { klogError } from "../../runtime/error.js";
import { AuthorGuide, commandsIn } from "../guide/author-guide.js";
import { guides } from "../guide/guide.js";
import { SliderPeers } from "../guide/slider-ends.js";
import { translator } from "../i18n.js";
import { Player } from "../player/player.js";
import { END, at, notBefore, playRange, stay } from "../session/cue.js";
import { Presses } from "../session/presses.js";
import { savedScriptOf, withSetup } from "../share-link.js";
import { readSource } from "../source/source.js";
import { Actions } from "./actions.js";
import { BatchReader } from "./batch-reader.js";
import { loadCluster } from "./cluster-loader.js";
import { Exercise } from "./exercise.js";
import { Check } from "./goal-check.js";
import { History, IDLE } from "./history.js";
import { isPlayingIntro, playIntro } from "./intro.js";
import { Layout } from "./layout.js";
import { closeLink, openLink } from "./link.js";
import { confirms, isRecorded, showRecorded } from "./recorded.js";
import { Results } from "./results.js";
import { walkOf } from "./slide-layout.js";
import { verdictOf } from "./verdict.js";

/** @import { PlayError, PlayStep, PlayStory } from "../../embed/klog.mjs" */
/** @import { PlaygroundAnswer, PlaygroundEdit } from "../../runtime/internal.js" */
/** @import { Difference } from "../compare.js" */
/** @import { Cue, Range } from "../session/cue.js" */
/** @import { SavedScript } from "../share-link.js" */
/** @import { Source } from "../source/source.js" */
/** @import { Call, Context, RecordedRun, View } from "../types.js" */

const TYPING_MS = 300;

/** @implements {View} */
export class Playground {
  /** @param {Context} context */
  constructor(context) {
    this.context = context;
    this.t = translator(context.lang);
    /** @type {Source | null} */
    this.source = null;
    /** @type {SavedScript | null} */
    this.saved = null;
    /** @type {AuthorGuide | null} */
    this.authorGuide = null;
    /** @type {Results | null} */
    this.results = null;
    this.script = "";
    /** @type {number | null} if the author's script is a guide's, the step that it opens before */
    this.opening = null;
    /** the script is a guide's: it is not saved, and a control branches from the playhead */
    this.isGuided = false;
    this.history = new History(this);
    /** a problem with a link or with storage */
    this.warning = "";
    this.typingTimer = 0;

    /** @type {Cue | null} of the next run */
    this.cue = null;
    /** @type {PlaygroundAnswer | null} the engine's last */
    this.answer = null;
    /** @type {RecordedRun | null} the one in the player: the last that parsed */
    this.shown = null;
    /** a run has been announced, so that its steps may count as verified */
    this.hasRun = false;
    this.outcome = IDLE;
    /** @type {PlayError[]} */
    this.errors = [];
    /** @type {PlayStory["notes"]} */
    this.notes = [];
    /** @type {Difference | null} from the author's expected output */
    this.difference = null;

    this.player = new Player(this.t, () => this.moved());
    /** @type {import("../cluster/cluster.js").Cluster | null} only with the view of that name */
    this.cluster = null;
    this.presses = new Presses(this);
    this.batches = new BatchReader(this);
    this.actions = new Actions(this);
    this.exercise = new Exercise(this);
    this.check = new Check(this);
    this.sliderPeers = new SliderPeers(this);
    this.layout = new Layout(this);
    guides.get(context.host)?.attach(this);
  }

  get guide() {
    return this.authorGuide ?? guides.get(this.context.host) ?? null;
  }

  get isSlide() {
    return this.context.host.present && this.layout.hasStage;
  }

  get runsLong() {
    return this.controls.includes("run");
  }

  get setup() {
    return this.source?.setup ?? "";
  }

  get controls() {
    return this.source?.controls ?? [];
  }

  /** @returns {PlayStep[] | null} */
  get steps() {
    return this.hasRun ? this.shown?.steps ?? null : null;
  }

  get bytes() {
    return this.batches.selected;
  }

  /** How many steps have begun at the playhead, or will have once the waiting run is shown. */
  get stepsBegun() {
    const { cue, player } = this;
    if (cue?.range) return cue.range.to ?? Infinity;
    if (!this.shown) return this.opening ?? 0;
    // The front page plays a guide's setup, which a press must not cut short.
    return Math.max(player.stepsDone, player.step + 1, this.guide?.start ?? 0);
  }

  /** The script is the author's, and is only drawn until the reader presses something. */
  get waitsForReader() {
    return this.isGuided || this.shows("expected") && this.script === this.source?.script;
  }

  /** @param {string} view */
  shows(view) {
    return this.source?.views.includes(view) ?? false;
  }

  /** @param {Call} call */
  async load({ signal }) {
    if (this.source) return;
    const source = this.source = await readSource(this.t, this.context.host, signal);
    if (this.shows("cluster")) this.cluster = this.context.cluster?.create(this) ?? null;
    this.layout.configurePlayer();
    this.saved = savedScriptOf(this.context, source);
    if (source.steps.length > 0) this.authorGuide = new AuthorGuide(source, this.saved.key);
    this.authorGuide?.attach(this);
    this.script = this.exercise.resume(this.saved, source);
    this.isGuided = this.opening !== null && this.script === source.script;
    this.results = new Results(this);
    this.openLink();
    this.guide?.slider?.resume();
  }

  prepare() {
    return loadCluster(this);
  }

  openLink() {
    openLink(this);
  }

  preloading() {
    void showRecorded(this);
  }

  preloaded() {
    if (this.answer || !this.presses.isEmpty) return;
    if (!this.waitsForReader) return this.context.host.present ? void this.open() : this.replay();
    void this.context.controller.run(async (call) => {
      const answer = await this.ask(call);
      this.display(answer, isRecorded(this.shown) ? null : at(this.opening ?? 0));
      return IDLE;
    });
  }

  /** An exercise opens where the reader has to act, after the script. */
  open() {
    return this.start({ range: this.source?.goal ? END : at(this.opening ?? 0), skipsSetup: true });
  }

  walk() {
    return walkOf(this);
  }

  input() {
    return { script: this.script };
  }

  /**
   * Replaces the script and runs it.
   * @param {string} script
   * @param {Range} [range]
   */
  edit(script, range) {
    if (script !== this.script) this.history.remember();
    this.presses.clear();
    this.save(withSetup(this.setup, script));
    this.replay(range);
  }

  /**
   * Plays some steps of a guide's script. The reader's own stays saved, unless isSaved.
   * @param {string} script
   * @param {Range & { isSaved?: boolean }} [options]
   */
  show(script, { isSaved = false, ...range } = {}) {
    if (script !== this.script && (isSaved || !this.isGuided)) this.history.remember();
    if (isSaved) this.save(script);
    this.presses.clear();
    Object.assign(this, { script, isGuided: !isSaved });
    this.start({ range, isAnswered: true });
  }

  /**
   * Takes text from the editor, and runs it when the typing pauses.
   * @param {string} script
   */
  type(script) {
    this.cluster?.runner.pause();
    if (!this.typingTimer) this.history.remember();
    this.save(script);
    window.clearTimeout(this.typingTimer);
    this.typingTimer = window.setTimeout(() => this.replay(), TYPING_MS);
  }

  /**
   * Takes the script that the engine made of a press, and announces the run that came with it.
   * @param {PlaygroundEdit["edit"]} edit
   * @param {PlaygroundAnswer} answer
   */
  accept(edit, answer) {
    if (edit !== "undo" && answer.script !== this.script) this.history.remember();
    this.save(answer.script);
    this.answer = answer;
    const isSwitch = edit === "switch";
    const range = edit === "button" || edit === "flip" ? { from: answer.firstNew }
      : isSwitch ? { isFast: true } : END;
    this.start({ range, isAnswered: true, isSwitch });
  }

  /** @param {number} pos of a byte of the selected batch */
  flip(pos) {
    const { place } = this.batches;
    if (place) this.presses.add({ ...place, edit: "flip", pos });
  }

  get canReset() {
    return this.script !== this.source?.script || this.isGuided && this.hasRun;
  }

  reset() {
    this.history.reset();
  }

  clear() {
    this.check.close();
    this.player.pause();
  }

  /**
   * Runs the script, even if it has just run.
   * @param {Range} [range]
   */
  replay(range = END) {
    this.start({ range });
  }

  /** @param {Call} call */
  async run(call) {
    this.cluster?.runner.pause(); // a script on the page has asked for this run
    const { script, cue, context: { controller } } = this;
    const isCurrent = cue?.isAnswered && this.answer?.script === script
      && (!this.isGuided || this.answer.controls.states.length > 1);
    const answer = isCurrent && this.answer || await this.ask(call);
    await this.sliderPeers.prepare(script, call);
    const isOvertaken = this.cue !== cue && this.cue?.range === null && isRecorded(this.shown);
    // A run that waited for the engine takes the newest cue, whose own run has yet to follow.
    if (this.cue === cue) this.cue = cue && controller.hasWaitingTask ? stay() : null;
    this.hasRun = true;
    if (cue?.skipsSetup) cue.range &&= notBefore(commandsIn(answer, this.setup), cue.range);
    if (!isOvertaken) this.display(answer, cue ? cue.range : END);
    this.check.offer(answer);
    const { difference, ...outcome } = verdictOf(this, answer, cue?.isSwitch);
    Object.assign(this, { difference, outcome });
    this.presses.resume(); // this run may have taken the place of the presses' task
    const { ok, exit, errors, text, steps, bytes, stderr, elapsedMs } = answer;
    return { ok, exit, errors, text, steps, bytes, stderr, elapsedMs, script, ...outcome,
      lesson: this.results?.current() };
  }

  render() {
    guides.get(this.context.host)?.onChange();
    this.results?.announce();
    return this.source && this.layout.render(this.source);
  }

  /**
   * Makes a script the reader's.
   * @param {string} script
   * @param {string | null} saved what to keep in storage
   */
  save(script, saved = script === this.source?.script ? null : script) {
    Object.assign(this, { script, isGuided: false });
    this.warning = this.saved?.save(saved) ? "" : this.t("play.not-saved");
    closeLink(this);
    this.context.update();
  }

  /** @param {Cue} cue */
  start(cue) {
    this.cluster?.runner.pause();
    window.clearTimeout(this.typingTimer);
    this.typingTimer = 0;
    this.cue = cue;
    const run = this.context.run();
    if (!this.context.controller.isBusy) this.cue = null; // a listener cancelled it
    else void showRecorded(this);
    return run;
  }

  /**
   * @param {PlaygroundEdit | null} edit
   * @param {Call} call
   */
  call(edit, call, script = this.script) {
    const { engine, lang, controller } = this.context;
    const monitored = { ...call, monitor: controller.monitor(call.signal) };
    const { goal = "", setup = "", commands = "" } = this.source ?? {};
    const reply = callPlayground(engine, script, { ...edit, lang, goal, setup, commands,
      everyStep: this.isGuided && !edit, newest: this.shows("batch"),
      ...this.shows("evidence") && { evidence: true } }, monitored);
    const isAwaited = edit || script !== this.shown?.script;
    if (isAwaited) this.cluster?.player.headlineRow.waitFor(reply, edit?.edit === "run");
    return reply;
  }

  /**
   * @private
   * @param {Call} call
   */
  async ask(call) {
    const { script, authorGuide } = this;
    const ask = async (/** @type {string} */ text) => {
      const answer = await this.call(null, call, text);
      if ("refusal" in answer) throw klogError("usage", answer.refusal, {}, "commands");
      return answer;
    };
    const answer = await ask(script);
    await authorGuide?.compile(async (text) => text === script ? answer : ask(text));
    call.signal.throwIfAborted();
    return this.answer = { ...answer, script };
  }

  /**
   * @param {RecordedRun} answer
   * @param {Range | null} range
   */
  display(answer, range) {
    const { player, t } = this;
    const { story, exit, errors } = answer;
    this.check.close();
    this.errors = errors;
    this.notes = story?.notes ?? [];
    const isFirstPicture = !this.shown;
    const isRejected = exit === 2;
    if (story && answer !== this.shown && !(isRejected && this.shown)) { // a typo keeps the picture
      const isSame = confirms(answer, this.shown);
      this.shown = answer;
      if (!isSame) this.stage(answer);
    }
    if (isRejected) player.pause();
    else if (range) playRange(this, range);
    if (isFirstPicture) playIntro(this);
    if (errors[0] && !player.isPlaying) player.say(t("play.error", errors[0]));
    this.context.update();
  }

  /** @param {Pick<RecordedRun, "story" | "steps">} run what the player is to show */
  stage({ story, steps }) {
    const hasBytes = this.shows("batch");
    this.player.peers = this.guide?.slider?.isActive ? this.sliderPeers.recordings : [];
    if (story) this.player.load(story, { steps, icons: this.source?.icons ?? {}, hasBytes });
  }

  /** @private */
  moved() {
    // Playing the opening state is the reader's first press.
    const isFirstPress = this.player.isPlaying && !this.hasRun && !this.cue;
    if (isFirstPress && !isPlayingIntro(this)) this.start(stay());
    this.batches.follow();
    this.check.follow();
    this.context.update();
  }
}
