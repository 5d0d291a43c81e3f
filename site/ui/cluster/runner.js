// Run: asks the engine for more time whenever the playhead is about to run out, and applies the
// reader's presses in between. A stretch of running is one task of the element's controller.

import { extendAnswer } from "../../runtime/extend.js";
import { END, stay } from "../session/cue.js";

/** @import { PlaygroundAnswer, PlaygroundEdit } from "../../runtime/internal.js" */
/** @import { PartialAnswer, Refusal } from "../../runtime/internal.js" */
/** @import { Playground } from "../playground/playground.js" */
/** @import { Call } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */

/** @typedef {PlaygroundAnswer | PartialAnswer | Refusal} Reply */

const SECOND = 1000;
/** How much of the reader's time the engine gets for a tick. */
const AHEAD_MS = 200;
const NOTICE_MS = 4000;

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

export class Runner {
  /** @param {Cluster} cluster */
  constructor(cluster) {
    this.cluster = cluster;
    this.playground = cluster.playground;
    this.speed = 1;
    /** this stretch has reached the end of what was recorded */
    this.isLive = false;
    /** lets the task look for work */
    this.wake = () => {};
    /** @private Undo has the script from before these ticks */
    this.isRemembered = false;
    /** @private @type {{ script: string, by: "press" | "limit" } | null} why it last stood still */
    this.halt = null;
  }

  /** @returns {boolean} */
  get isOffered() {
    return this.playground.player.isTimed && this.playground.controls.includes("run");
  }

  /** @returns {boolean} */
  get isRunning() {
    return this.cluster.player.clock?.isRunning ?? false;
  }

  /** What the reader has just pressed has no consequences until time passes. */
  get isAwaited() {
    return this.haltedBy === "press";
  }

  get isAtLimit() {
    return this.haltedBy === "limit";
  }

  /** @private */
  get haltedBy() {
    const { script, player } = this.playground;
    return this.halt?.script === script && player.isAtEnd && !player.isPlaying && this.halt.by;
  }

  /** @private The player has the engine's own run of the script. */
  get isCurrent() {
    const { answer, shown, script, typingTimer } = this.playground;
    return answer === shown && answer?.script === script && !typingTimer;
  }

  /** @private What keeps the script from going on, which a failed expectation does not. */
  get error() {
    return this.playground.errors.find(({ code }) => code !== "expect");
  }

  async start() {
    const { playground, cluster: { player } } = this;
    playground.check.close();
    if (!this.isCurrent || playground.cue || !playground.hasRun) {
      const cue = playground.typingTimer ? { range: END } : playground.cue ?? stay();
      if (!await playground.start(cue)) return;
    }
    const { error } = this;
    if (error) return player.say(playground.t("play.error", error));
    if (!this.isOffered || this.isRunning) return;
    this.isLive = this.isRemembered = false;
    player.run();
    void playground.context.controller.run((call) => this.drive(call));
  }

  pause() {
    if (this.isRunning) this.playground.player.pause();
  }

  /**
   * @private
   * @param {Call} call
   */
  async drive({ signal, onPhase }) {
    const { playground } = this;
    const { presses, context: { controller, host } } = playground;
    const unwatch = watchSight(host, () => this.pause());
    onPhase?.("running"); // once, and not for each tick
    try {
      while (this.isRunning && !controller.hasWaitingTask) {
        if (presses.pending[0]) await presses.apply(presses.pending[0], { signal });
        else if (this.needsTick) await this.tick(signal);
        else await new Promise((resolve) => void (this.wake = () => resolve(null)));
        signal.throwIfAborted();
      }
    } catch (error) {
      this.pause();
      throw error;
    } finally {
      unwatch();
    }
    if (!controller.hasWaitingTask && !playground.typingTimer) this.announce(null);
    return playground.outcome;
  }

  /** @private */
  get needsTick() {
    const { clock, speed } = this.cluster.player;
    return clock !== null && clock.recording.endMs - clock.nowMs <= AHEAD_MS * speed;
  }

  /**
   * @private
   * @param {AbortSignal} signal
   */
  async tick(signal) {
    const { playground, cluster: { player } } = this;
    const { script } = playground;
    const ms = SECOND * Math.ceil(AHEAD_MS * player.speed / SECOND);
    this.isLive = true;
    const reply = await playground.call({ edit: "run", ms, ...this.continuation() }, { signal });
    signal.throwIfAborted();
    if (playground.script !== script || playground.cue?.range) return;
    if ("refusal" in reply) return this.refuse(reply);
    if (!this.isRemembered) this.remember(reply);
    this.isRemembered = true;
    const { isRunning } = this;
    const wasPausedAtEnd = !isRunning && player.isAtEnd;
    this.take(reply);
    if (wasPausedAtEnd) player.clock?.stopAt(Infinity);
    if (!isRunning) player.report();
    else if (!this.isRunning && !this.error) player.run(); // after a replay
  }

  /** Returns the field of a request that lets the engine answer with only what is new. */
  continuation() {
    const { answer, source } = this.playground;
    const needsGoal = source?.goal && !this.isRunning;
    return this.isCurrent && !needsGoal && answer?.events ? { after: answer.events } : {};
  }

  /**
   * Returns the time at which a press cuts the script. There is none at the end of the script or
   * of a guided step, nor while an earlier press is on its way there.
   * @returns {{ atMs?: number }}
   */
  cut() {
    const { presses, cue, isGuided } = this.playground;
    const { clock, isAtEnd, isPlaying, step, stepsDone } = this.cluster.player;
    if (!clock || isAtEnd || cue?.range || !presses.isEmpty) return {};
    if (clock.isRunning ? this.isLive : isPlaying && clock.isPress) return {};
    const { recording, nowMs, count } = clock;
    if (isGuided && stepsDone > step && nowMs === recording.msAt(count)) return {};
    const wholeMs = Math.round(nowMs - (nowMs - recording.startMs) % SECOND);
    return { atMs: Math.max(wholeMs, recording.msAt(recording.startOf(step))) };
  }

  /**
   * Takes the engine's reply to a press.
   * @param {PlaygroundEdit["edit"]} edit
   * @param {Reply} reply
   */
  accept(edit, reply) {
    const { playground, isRunning, cluster: { player, settings } } = this;
    if ("refusal" in reply) {
      if (edit === "setting") return settings.refuse(reply.refusal);
      return isRunning && !reply.isLimit ? this.mention(reply.refusal) : this.refuse(reply);
    }
    const wasWatching = player.clock?.followsClock && !player.clock.isPress;
    if (edit !== "undo" && reply.script !== playground.script) this.remember(reply);
    Object.assign(this, { isRemembered: false, isLive: true });
    this.take(reply);
    const { steps } = player.playhead.recording;
    const takesTime = steps[reply.firstNew - 1]?.nowMs !== steps.at(-1)?.nowMs;
    if (edit === "undo" || this.error) return this.announce(END);
    if (!isRunning && edit === "button" && (takesTime || !this.isOffered)) {
      return this.announce({ from: reply.firstNew });
    }
    player.scrubTo(Infinity);
    if (isRunning) return player.run();
    if (this.isOffered) this.halt = { script: reply.script, by: "press" };
    if (this.isOffered && wasWatching) void this.start();
    else this.announce(null);
  }

  /**
   * @private
   * @param {Refusal} reply
   */
  refuse({ refusal, isLimit }) {
    const { player, script } = this.playground;
    if (isLimit) this.halt = { script, by: "limit" };
    player.pause();
    player.say(refusal);
  }

  /**
   * Shows a notice while it runs on, and then the headline again.
   * @private
   * @param {string} text
   */
  mention(text) {
    const { player } = this.playground;
    player.say(text);
    window.setTimeout(() => player.notice === text && player.say(""), NOTICE_MS);
  }

  /**
   * A replay can take seconds. If a reply only adds to the story, Undo finds its picture there.
   * @private
   * @param {Reply} reply
   */
  remember(reply) {
    const { player } = this.cluster;
    const { endMs, steps: { length } } = player.playhead.recording;
    this.playground.history.remember("from" in reply ? () => player.scrubTo(endMs, length)
      : undefined);
  }

  /**
   * Makes a reply's script the reader's, and gives its events to the player.
   * @private
   * @param {PlaygroundAnswer | PartialAnswer} reply
   */
  take(reply) {
    const { playground, cluster: { player } } = this;
    playground.save(reply.script);
    if (!("from" in reply)) return playground.display(playground.answer = reply, null);
    const answer = extendAnswer(/** @type {PlaygroundAnswer} */ (playground.answer), reply);
    playground.answer = playground.shown = answer;
    if (answer.story) player.recording?.append(answer.story, answer.steps);
    player.clock?.catchUp();
  }

  /**
   * Gives the script its verdict, and the page its result. Only a goal needs the engine for that.
   * @private
   * @param {import("../session/cue.js").Range | null} range
   */
  announce(range) {
    const { playground } = this;
    const isAnswered = !playground.source?.goal || playground.answer?.goal !== undefined;
    void playground.start({ range, isAnswered });
  }
}
