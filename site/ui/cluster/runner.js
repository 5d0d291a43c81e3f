// Run: asks the engine for more time whenever the playhead is about to run out, and applies the
// reader's presses in between. A stretch of running is one task of the element's controller.

import { IDLE } from "../base/controller.js";
import { END, stay } from "../session/cue.js";
import { showRefusal } from "../connect/show-run.js";
import { ClockPacer } from "./clock-pacer.js";

/** @import { PartialAnswer, PlaygroundAnswer, Refusal } from "../../runtime/internal.js" */
/** @import { Range } from "../session/cue.js" */
/** @import { Clock } from "../session/types.js" */
/** @import { Call } from "../types.js" */
/** @import { ClusterOptions } from "./cluster.js" */

const SECOND = 1000;
/** How much of the reader's time the engine gets for a tick. */
const AHEAD_MS = 200;
const NOTICE_MS = 4000;
const SLOW_MS = 300;
/** On a slow phone, ordinary ticks must not make the sentence flicker. */
const SLOW_TICK_MS = 2000;

/**
 * Calls leave when the reader can no longer see an element. Returns the function that ends this.
 * @param {Element} element
 * @param {() => void} leave
 */
function watchSight(element, leave) {
  const onChange = () => document.hidden && leave();
  const observer = new IntersectionObserver((all) => all.at(-1)?.isIntersecting || leave());
  observer.observe(element);
  document.addEventListener("visibilitychange", onChange);
  return () => {
    observer.disconnect();
    document.removeEventListener("visibilitychange", onChange);
  };
}

/** @implements {Clock} */
export class Runner {
  #options;
  #session;
  #player;
  #refuseSetting;
  #speed = 1;
  #isLive = false;
  #wake = () => {};
  /** Undo has the script from before these ticks. */
  #isRemembered = false;
  /** The page started this stretch, and the reader has pressed nothing. So it is not saved. */
  #isUnasked = false;
  /** @type {{ script: string, by: "press" | "limit" } | null} why it last stood still */
  #halt = null;
  /** @type {Promise<unknown> | null} a reply that the reader has to wait for */
  #overdue = null;

  /**
   * @param {ClusterOptions} options
   * @param {(refusal: string) => void} refuseSetting
   */
  constructor(options, refuseSetting) {
    this.#options = options;
    this.#session = options.session;
    this.#player = options.player;
    this.#refuseSetting = refuseSetting;
    /** @readonly @type {ClockPacer} */
    this.pacer = new ClockPacer(options.player, this);
  }

  get isActive() {
    return this.pacer.isTimed;
  }

  get isOffered() {
    return this.isActive && this.#options.actions.has("run");
  }

  /** Run is the filled button, and has its own speed. */
  get isPrimary() {
    return this.isOffered && !this.#options.hasGuide;
  }

  get speed() {
    return this.isPrimary ? this.#speed : null;
  }

  get isRunning() {
    return this.pacer.clock?.isRunning ?? false;
  }

  /** This stretch has reached the end of what was recorded. */
  get isLive() {
    return this.#isLive;
  }

  /** What the reader has just pressed has no consequences until time passes. */
  get isAwaited() {
    return this.#haltedBy === "press";
  }

  get isAtLimit() {
    return this.#haltedBy === "limit";
  }

  /** The engine is taking long enough for the reader to be told. */
  get isOverdue() {
    return this.#overdue !== null;
  }

  /** @param {number} speed */
  setSpeed(speed) {
    this.#speed = speed;
  }

  async start({ isUnasked = false } = {}) {
    const session = this.#session;
    this.#options.onRun?.();
    if (!this.#isCurrent || session.cue || !session.verdict) {
      const result = await session.start(session.isTyping ? { range: END } : session.cue ?? stay());
      if (!result) return;
    }
    if (this.#error) return this.#player.say(this.#player.t("play.error", this.#error));
    if (!this.isOffered || this.isRunning) return;
    this.#isLive = false;
    this.#isRemembered = false;
    this.#isUnasked = isUnasked;
    this.pacer.run();
    void this.#options.context.controller.run((call) => this.#drive(call));
  }

  pause() {
    if (this.isRunning) this.#player.pause();
  }

  /** Lets the task look for work. */
  wake() {
    this.#wake();
  }

  /** @type {Clock["waitFor"]} */
  waitFor(reply, isTick) {
    const show = (/** @type {typeof reply | null} */ overdue) => {
      this.#overdue = overdue;
      this.#player.surfaces.sentence.draw();
    };
    const timer = setTimeout(() => show(reply), isTick ? SLOW_TICK_MS : SLOW_MS);
    const end = () => {
      clearTimeout(timer);
      if (this.#overdue === reply) show(null);
    };
    reply.then(end, end);
  }

  /** @type {Clock["continuation"]} */
  continuation() {
    const { answer } = this.#session;
    const needsGoal = this.#options.hasGoal && !this.isRunning;
    return this.#isCurrent && !needsGoal && answer?.events ? { after: answer.events } : {};
  }

  /**
   * There is no cut at the end of the script or of a guided step, nor while an earlier press is on
   * its way there.
   * @type {Clock["cut"]}
   */
  cut() {
    const { presses, cue, isGuided } = this.#session;
    const { isAtEnd, isPlaying, step, stepsDone } = this.#player;
    const { clock } = this.pacer;
    if (!clock || isAtEnd || cue?.range || presses.length > 0) return {};
    if (clock.isRunning ? this.#isLive : isPlaying && clock.isPress) return {};
    const { recording, nowMs, count } = clock;
    if (isGuided && stepsDone > step && nowMs === recording.msAt(count)) return {};
    const wholeMs = Math.round(nowMs - (nowMs - recording.startMs) % SECOND);
    return { atMs: Math.max(wholeMs, recording.msAt(recording.startOf(step))) };
  }

  /**
   * Takes the engine's reply to a press.
   * @type {Clock["accept"]}
   */
  accept(edit, reply) {
    const { isRunning, pacer } = this;
    if ("refusal" in reply) {
      if (edit === "setting") return this.#refuseSetting(reply.refusal);
      return isRunning && !reply.isLimit ? this.#mention(reply.refusal) : this.#refuse(reply);
    }
    const wasWatching = pacer.clock?.followsClock && !pacer.clock.isPress;
    const runsOn = wasWatching || edit === "button" && this.#options.runsAfterPress;
    this.#isRemembered = false;
    this.#isUnasked = false;
    this.#isLive = true;
    this.#take(reply, edit !== "undo" && reply.script !== this.#session.script);
    const { steps } = this.#player.playhead.recording;
    const takesTime = steps[reply.firstNew - 1]?.nowMs !== steps.at(-1)?.nowMs;
    if (edit === "undo" || this.#error) return this.#announce(END);
    if (!isRunning && edit === "button" && (takesTime || !this.isOffered)) {
      return this.#announce({ from: reply.firstNew });
    }
    pacer.scrubTo(Infinity);
    if (isRunning) return pacer.run();
    if (this.isOffered) this.#halt = { script: reply.script, by: "press" };
    if (this.isOffered && runsOn) void this.start();
    else this.#announce(null);
  }

  get #haltedBy() {
    const { isAtEnd, isPlaying } = this.#player;
    return this.#halt?.script === this.#session.script && isAtEnd && !isPlaying && this.#halt.by;
  }

  /** The player has the engine's own run of the script. */
  get #isCurrent() {
    const { answer, shown, script, isTyping } = this.#session;
    return answer === shown && answer?.script === script && !isTyping;
  }

  /** What keeps the script from going on, which a failed expectation does not. */
  get #error() {
    return this.#session.errors.find(({ code }) => code !== "expect");
  }

  get #needsTick() {
    const { clock, speed } = this.pacer;
    return clock !== null && clock.recording.endMs - clock.nowMs <= AHEAD_MS * speed;
  }

  /** @param {Call} call */
  async #drive({ signal, onPhase }) {
    const session = this.#session;
    const { controller, host } = this.#options.context;
    const unwatch = watchSight(host, () => this.pause());
    onPhase?.("running"); // once, and not for each tick
    try {
      while (this.isRunning && !controller.hasWaitingTask) {
        if (session.presses.length > 0) await session.applyPress({ signal });
        else if (this.#needsTick) await this.#tick(signal);
        else await this.#sleep();
        signal.throwIfAborted();
      }
    } catch (error) {
      this.pause();
      throw error;
    } finally {
      unwatch();
    }
    if (!controller.hasWaitingTask && !session.isTyping) this.#announce(null);
    return session.verdict ?? IDLE;
  }

  /** @returns {Promise<void>} */
  #sleep() {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  /** @param {AbortSignal} signal */
  async #tick(signal) {
    const session = this.#session;
    const { script } = session;
    const ms = SECOND * Math.ceil(AHEAD_MS * this.pacer.speed / SECOND);
    this.#isLive = true;
    const reply = await session.request({ edit: "run", ms, ...this.continuation() }, { signal });
    signal.throwIfAborted();
    if (session.script !== script || session.cue?.range) return;
    if (this.#isUnasked && !this.isRunning) return; // the reader may be in the editor by now
    if ("refusal" in reply) return this.#refuse(reply);
    const wasRunning = this.isRunning;
    const wasPausedAtEnd = !wasRunning && this.#player.isAtEnd;
    this.#take(reply, !this.#isRemembered);
    this.#isRemembered = true;
    if (wasPausedAtEnd) this.pacer.clock?.stopAt(Infinity);
    if (!wasRunning) this.#player.report();
    else if (!this.isRunning && !this.#error) this.pacer.run(); // after a replay
  }

  /** @param {Refusal} reply */
  #refuse({ refusal, isLimit }) {
    if (isLimit) this.#halt = { script: this.#session.script, by: "limit" };
    showRefusal(this.#player, refusal);
  }

  /**
   * Shows a notice while it runs on, and then the headline again.
   * @param {string} text
   */
  #mention(text) {
    const player = this.#player;
    player.say(text);
    setTimeout(() => player.notice === text && player.say(""), NOTICE_MS);
  }

  /**
   * Gives a reply to the session, and its new events to the player.
   * @type {(reply: PlaygroundAnswer | PartialAnswer, isUndoable: boolean) => void}
   */
  #take(reply, isUndoable) {
    const { recording } = this.#player.playhead;
    const { endMs, steps: { length } } = recording;
    const isPartial = "from" in reply;
    // A replay can take seconds. If a reply only adds to the story, Undo finds its picture there.
    const rewind = isPartial ? () => this.pacer.scrubTo(endMs, length) : undefined;
    this.#session.advance(reply, { isUndoable, rewind, isUnsaved: this.#isUnasked });
    const { shown } = this.#session;
    if (!isPartial || !shown?.story) return;
    recording.append(shown.story, shown.steps);
    this.pacer.clock?.catchUp();
  }

  /**
   * Gives the script its verdict, and the page its result. Only a goal needs the engine for that.
   * @param {Range | null} range
   */
  #announce(range) {
    const isAnswered = !this.#options.hasGoal || this.#session.answer?.goal !== undefined;
    void this.#session.start({ range, isAnswered });
  }
}
