// The one owner of a widget's script, its history and its current run. Buttons, Undo, links and
// reloads only change the text, and the engine replays it. A session knows no DOM and no player.

import { callPlayground } from "../../runtime/calls.js";
import { klogError } from "../../runtime/error.js";
import { IDLE } from "../base/controller.js";
import { END, at, stay } from "./cue.js";
import { Draft, withSetup } from "./draft.js";
import { PressQueue, asRefusal } from "./presses.js";
import { Runs, resultOf } from "./runs.js";

/** @import { PartialAnswer, PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { PlaygroundEdit } from "../../runtime/internal.js" */
/** @import { Call, RecordedRun } from "../types.js" */
/** @import { Cue, Range } from "./cue.js" */
/** @import { Clock, SessionOptions, Verdict } from "./types.js" */

const TYPING_MS = 300;

/** @param {string} text */
const withoutLastLine = (text) => text.slice(0, text.trimEnd().lastIndexOf("\n") + 1);

export class ScriptSession {
  #context;
  #lesson;
  #hooks;
  #hasGuide;
  #draft;
  #presses = new PressQueue();
  #runs = new Runs();
  /** @type {Cue | null} */
  #cue = null;
  /** @type {Verdict | null} */
  #verdict = null;
  /** @type {Clock | null} */
  #clock = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #typingTimer;
  /** @type {string | null} the editor's last text, until another script takes its place */
  #typed = null;

  /** @param {SessionOptions} options */
  constructor({ context, lesson, script = lesson.script, hasGuide = false, store, hooks }) {
    this.#context = context;
    this.#lesson = lesson;
    this.#hooks = hooks;
    this.#hasGuide = hasGuide;
    const isGuided = hasGuide && script === lesson.script;
    this.#draft = new Draft({ original: lesson.script, script, isGuided }, store, () => {
      hooks.onSave?.();
      context.update();
    });
  }

  get script() {
    return this.#draft.script;
  }

  /** The script is a guide's: it is not saved, and a press branches from the playhead. */
  get isGuided() {
    return this.#draft.isGuided;
  }

  /** The script is not the author's. */
  get isChanged() {
    return this.script !== this.#lesson.script;
  }

  get isTyping() {
    return this.#typingTimer !== undefined;
  }

  /** The script came from the editor, and not from a button, a link or Undo. */
  get isTyped() {
    return this.script === this.#typed;
  }

  get canUndo() {
    const hasOwnLines = !this.isGuided && this.isChanged && this.script !== this.#lesson.setup;
    return this.#draft.hasHistory || this.presses.length > 0 || hasOwnLines;
  }

  /** The presses that wait for the engine. */
  get presses() {
    return this.#presses.pending;
  }

  /** @returns {Readonly<Cue> | null} what the next run is for */
  get cue() {
    return this.#cue;
  }

  /** The engine's last answer. */
  get answer() {
    return this.#runs.answer;
  }

  /** The run in the player. A typo does not replace it. */
  get shown() {
    return this.#runs.shown;
  }

  get errors() {
    return this.#runs.latest?.errors ?? [];
  }

  get notes() {
    return this.#runs.latest?.story?.notes ?? [];
  }

  /** What the last run came to. It is null while a picture is only a preview. */
  get verdict() {
    return this.#verdict;
  }

  /** How many steps have begun at the playhead, or will have once the waiting run is shown. */
  get stepsBegun() {
    const range = this.#cue?.range;
    return range ? range.to ?? Infinity : this.#hooks.stepsBegun();
  }

  /** @param {Clock} clock */
  attachClock(clock) {
    this.#clock = clock;
  }

  /**
   * Runs a different script. The reader's own is set aside.
   * @param {string} script
   */
  replace(script, range = END) {
    this.#leave(script !== this.script);
    this.#draft.save(withSetup(this.#lesson.setup, script));
    return this.replay(range);
  }

  /**
   * Takes text from the editor, and runs it when the typing pauses.
   * @param {string} script
   */
  type(script) {
    this.#clock?.pause();
    if (!this.isTyping) this.#draft.remember(this.stepsBegun, { wasTypedOver: true });
    this.#typed = script;
    this.#draft.save(script);
    clearTimeout(this.#typingTimer);
    this.#typingTimer = setTimeout(() => this.replay(), TYPING_MS);
  }

  /**
   * Plays a guide's script or a solution. The reader's own script stays saved.
   * @param {string} script
   * @param {Range} range
   * @param {boolean} isUndoable Undo returns to what shows now
   */
  showGuided(script, range, isUndoable = !this.isGuided && script !== this.script) {
    this.#leave(isUndoable);
    this.#draft.show(script, true);
    void this.start({ range, isAnswered: true });
  }

  /**
   * Takes the script of a link, without running it. It is saved once the reader changes it.
   * @param {string} script
   */
  openLinked(script) {
    this.#leave(true);
    this.#draft.show(script, false);
  }

  /** Returns to the author's script, without running it. */
  reset() {
    this.#leave(this.isChanged);
    this.#draft.save(this.#lesson.script);
    this.#draft.show(this.script, this.#hasGuide);
  }

  /** Makes the shown run a preview again. */
  discardVerdict() {
    this.#verdict = null;
  }

  /**
   * Takes back a waiting press, or else the last change. After a reload, the last line goes. There
   * is no Redo, so a script that loses what the reader may have typed is set aside.
   */
  undo() {
    this.#typed = null;
    const wasWaiting = this.#presses.undo();
    if (wasWaiting) this.#context.update();
    else if (!this.#draft.hasHistory) this.press({ edit: "undo" });
    else void this.start({ range: at(this.#draft.undo()), isAnswered: true });
  }

  /**
   * Has the engine apply a control to the script.
   * @param {PlaygroundEdit} edit
   */
  press(edit) {
    this.#hooks.onPress?.();
    const cut = edit.edit !== "undo" && this.#activeClock?.cut();
    const steps = Math.min(this.stepsBegun, Number.MAX_SAFE_INTEGER);
    this.#presses.add({ ...edit, ...cut, steps });
    this.#resumePresses();
  }

  /**
   * Applies the first waiting press. It stays waiting if the script changes meanwhile.
   * @param {Call} call
   */
  async applyPress(call) {
    const { script, isGuided, presses: [first] } = this;
    if (!first) return;
    const { steps, ...edit } = first;
    const isBranch = isGuided && edit.atMs === undefined;
    const place = isBranch ? { steps } : this.#activeClock?.continuation();
    const reply = await this.request({ ...edit, ...place }, call).catch(asRefusal);
    call.signal.throwIfAborted();
    if (this.presses[0] !== first || this.script !== script) return;
    this.#presses.removeFirst();
    // A press in the past drops the later lines. If it only shortens the last wait, it is an edit.
    const isCut = edit.atMs !== undefined && "script" in reply
      && !reply.script.startsWith(withoutLastLine(script));
    if (isCut) this.#draft.detach();
    if (edit.edit === "undo" && "script" in reply) this.#draft.detachIfLosingLines(reply.script);
    if (this.#activeClock) this.#activeClock.accept(edit.edit, reply);
    else if ("refusal" in reply) this.#hooks.onRefusal(reply.refusal);
    else this.#acceptPress(edit.edit, reply);
  }

  /**
   * Takes a reply that the clock has accepted. It gets no verdict until the next run.
   * @param {PlaygroundAnswer | PartialAnswer} reply
   * @param {{ isUndoable: boolean, rewind: (() => void) | undefined, isUnsaved?: boolean }} how
   */
  advance(reply, { isUndoable, rewind, isUnsaved }) {
    if (isUndoable) this.#draft.remember(this.stepsBegun, { rewind });
    if (isUnsaved) {
      this.#draft.show(reply.script, false);
      this.#context.update();
    } else this.#draft.save(reply.script);
    if ("from" in reply) return this.#runs.extend(reply);
    this.#runs.answer = reply;
    this.#display(reply, null);
  }

  /** Runs the script, even if it has just run. */
  replay(range = END) {
    return this.start({ range });
  }

  /**
   * Asks for a run, in place of any that is still waiting.
   * @param {Cue} cue
   */
  start(cue) {
    this.#clock?.pause();
    clearTimeout(this.#typingTimer);
    this.#typingTimer = undefined;
    this.#cue = cue;
    const run = this.#context.run();
    if (this.#context.controller.isBusy) this.#hooks.onStart?.();
    else this.#cue = null; // a listener cancelled it
    return run;
  }

  /** @param {(range: Range) => Range} correct the range of the waiting run */
  correctCue(correct) {
    if (this.#cue?.range) this.#cue.range = correct(this.#cue.range);
  }

  /**
   * The controller's task for a run. It displays the run, and returns its result.
   * @param {Call} call
   */
  async run(call) {
    this.#clock?.pause(); // a script on the page may have asked for this run
    const { cue, answer: last } = this;
    const isAnswered = cue?.isAnswered && last?.script === this.script
      && (!this.isGuided || last.controls.states.length > 1);
    const answer = await this.#prepare(isAnswered ? last : await this.evaluate(call), call);
    const isOvertaken = this.#cue !== cue && this.#cue?.range === null && this.#runs.isRecorded;
    // A run that waited for the engine takes the newest cue, whose own run has yet to follow.
    const isFollowed = cue && this.#context.controller.hasWaitingTask;
    if (this.#cue === cue) this.#cue = isFollowed ? stay() : null;
    const verdict = this.#hooks.judge?.(answer, cue?.isSwitch ?? false);
    this.#verdict = verdict ?? { state: "own", words: "" };
    const { state, words } = this.#verdict;
    if (!isOvertaken) this.#display(answer, cue ? cue.range : END);
    this.#resumePresses(); // this run may have taken the place of the presses' task
    return { ...resultOf(answer), state, words };
  }

  /**
   * Displays the script's run at rest, without a verdict or an event.
   * @param {() => number} opening the step to stand before
   */
  preview(opening) {
    void this.#context.controller.run(async (call) => {
      const answer = await this.#prepare(await this.evaluate(call), call);
      this.#display(answer, this.#runs.isRecorded ? null : at(opening()));
      return IDLE;
    });
  }

  /**
   * Until the engine has answered, plays the waiting cue from a run that the build has recorded.
   * @param {Promise<RecordedRun[]>} recorded
   * @param {number} opening the step to stand before, if there is no cue
   */
  async showRecorded(recorded, opening) {
    const cue = this.#cue;
    const run = (await recorded).find(({ script }) => script === this.script);
    if (!run || this.answer || cue !== this.#cue || !cue && this.shown) return;
    this.#display(run, cue ? cue.range : at(opening));
    if (cue) cue.range = null;
  }

  /**
   * Asks the engine what an edit would make of a script. This changes nothing.
   * @param {PlaygroundEdit | null} edit
   * @param {Call} call
   */
  request(edit, call, script = this.script) {
    const { engine, lang, controller, course } = this.#context;
    const { goal, setup, commands, views } = this.#lesson;
    const options = { ...edit, lang, goal, setup, commands, everyStep: this.isGuided && !edit,
      wholeSteps: !course, // an author's page may read them in klog-result
      newest: views.includes("batch"), ...views.includes("evidence") && { evidence: true } };
    const monitored = { ...call, monitor: controller.monitor(call.signal) };
    const reply = callPlayground(engine, script, options, monitored);
    if (edit || script !== this.shown?.script) this.#clock?.waitFor(reply, edit?.edit === "run");
    return reply;
  }

  /**
   * Returns the engine's run of a script. This changes nothing.
   * @param {Call} call
   */
  async evaluate(call, script = this.script) {
    const answer = await this.request(null, call, script);
    call.signal.throwIfAborted();
    if ("refusal" in answer) throw klogError("usage", answer.refusal, {}, "commands");
    return { ...answer, script };
  }

  get #activeClock() {
    return this.#clock?.isActive ? this.#clock : null;
  }

  /**
   * Drops the presses of a script that is about to be replaced.
   * @param {boolean} isUndoable
   */
  #leave(isUndoable) {
    if (isUndoable) this.#draft.remember(this.stepsBegun, { wasReplaced: true });
    this.#draft.detach();
    this.#typed = null;
    this.#presses.clear();
  }

  #resumePresses() {
    if (this.presses.length === 0) return;
    if (this.#clock?.isRunning) return this.#clock.wake();
    void this.#context.controller.run(async (call) => {
      const cue = this.presses.length > 0 ? this.#cue : null;
      while (this.presses.length > 0) await this.applyPress(call);
      // This task may have taken the place of a run, and then started none.
      if (cue && cue === this.#cue) void this.start(cue);
      return this.#verdict ?? IDLE;
    });
    this.#context.update();
  }

  /** @type {(edit: PlaygroundEdit["edit"], answer: PlaygroundAnswer) => void} */
  #acceptPress(edit, answer) {
    if (edit !== "undo" && answer.script !== this.script) this.#draft.remember(this.stepsBegun);
    this.#draft.save(answer.script);
    this.#runs.answer = answer;
    const isSwitch = edit === "switch";
    const addsLines = edit === "button" || edit === "flip";
    const range = addsLines ? { from: answer.firstNew } : isSwitch ? { isFast: true } : END;
    void this.start({ range, isAnswered: true, isSwitch });
  }

  /** @type {(answer: PlaygroundAnswer, call: Call) => Promise<PlaygroundAnswer>} */
  async #prepare(answer, call) {
    await this.#hooks.prepare?.(answer, call);
    call.signal.throwIfAborted();
    this.#runs.answer = answer;
    return answer;
  }

  /** @type {(run: RecordedRun, range: Range | null) => void} */
  #display(run, range) {
    this.#hooks.onDisplay(this.#runs.display(run, range));
    this.#context.update();
  }
}
