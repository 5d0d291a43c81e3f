// The card with the verdict: its words, the player, and the history or the debrief.

import { button, stopButton } from "../base/controls.js";
import { h } from "../base/dom.js";
import { PACES } from "../player/pacing.js";
import { Player } from "../player/player.js";
import { icon } from "../stage/shapes.js";
import { historyView } from "./history.js";
import { WorkshopPicture } from "./picture/picture.js";
import { firstFaultOf, isFault, storyOf } from "./story.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Shown, WorkshopSession } from "./session.js" */
/** @import { Progress, Run } from "./types.js" */

const VERDICT_ICONS = { holds: "ok", fails: "cross", invalid: "error", unfinished: "wait" };

/** The history has the words, so the only pause is at the first fault. */
const FAILURE_PACE = { motionMs: 6000, totalMs: 0, keyHoldMs: 1500 };

const prefersReducedMotion = () => window.matchMedia("(prefers-reduced-motion: reduce)").matches;

/** @type {(t: Translate, run: Run) => string} */
const survivalText = (t, { otherData, faults }) =>
  t(otherData ? "workshop.survives.other-data" : "workshop.survives",
    { faults: faults.join(t("workshop.then")) });

/** @type {(t: Translate, progress: Progress) => string} */
const progressText = (t, { search, faults, done, total }) =>
  t(`workshop.progress.${search === "task-data" ? faults : search}`, { done, total });

export class VerdictPanel {
  #t;
  #session;
  #onToggle;
  #player;
  /** @type {Shown | null} the verdict that the player has been given */
  #loaded = null;
  /** @type {Run | undefined} */
  #run;

  /**
   * @param {Translate} t
   * @param {WorkshopSession} session
   * @param {object} listeners
   * @param {() => void} listeners.onMove the playhead has moved
   * @param {() => void} listeners.onToggle a history has taken the debrief's place, or the reverse
   */
  constructor(t, session, { onMove, onToggle }) {
    this.#t = t;
    this.#session = session;
    this.#onToggle = onToggle;
    this.#player = new Player(t, { onMove });
    this.#player.equip({ picture: new WorkshopPicture(t) });
  }

  /** The row at the playhead. */
  get #row() {
    return this.#run?.rows[this.#player.playhead.count - 1];
  }

  /** The row whose line is marked, and that is kept in view. A failure ends on its first fault. */
  get markedRow() {
    const row = this.#row;
    const isDamage = row?.kind === "end" && this.#session.shown.report?.verdict === "fails";
    return isDamage ? this.#run?.rows.find(isFault) ?? row : row;
  }

  /**
   * Gives a new verdict to the player, which always comes to rest at the end, where the picture
   * shows what the headline says. A failure with a fault plays there, and pauses at that fault.
   */
  sync() {
    const { shown } = this.#session;
    if (shown === this.#loaded) return;
    this.#loaded = shown;
    this.#load(shown.run);
    if (!shown.report || !shown.run) return;
    const { rows } = shown.run;
    if (!rows.some(isFault) || prefersReducedMotion()) this.#player.moveTo(rows.length);
    else this.#player.playTo(rows.length, FAILURE_PACE, (events) => events.find(isFault));
  }

  /** Plays the starting program without a fault, unless the reader has done something else. */
  playOpening() {
    const { playhead } = this.#player;
    if (this.#session.shown.report || playhead.position > 0) return;
    const end = playhead.beats.length;
    if (prefersReducedMotion()) this.#player.moveTo(end);
    else this.#player.playTo(end, PACES.story);
  }

  /** Skips the rest of what is playing, so that the picture does not stop short of its words. */
  finish() {
    if (this.#player.isPlaying) this.#player.finish();
  }

  /**
   * @param {object} state
   * @param {boolean} state.isStale the editor has another program than the verdict is about
   * @param {string | null} state.held the reader's last program that held
   * @param {boolean} state.isDebriefLinked a link has led to a place in the debrief
   */
  view({ isStale, held, isDebriefLinked }) {
    const t = this.#t;
    const { shown: { report }, controller } = this.#session;
    const holds = report?.verdict === "holds";
    const isGreyed = isStale || controller.isBusy;
    return h("section", { "class": `card verdict task${isGreyed ? " is-stale" : ""}`,
      "data-verdict": report?.verdict ?? "opening", "aria-label": t("workshop.verdict") },
    h("div", { class: "verdict-head" }, this.#headView(isStale, held)),
    this.#run && this.#playerView(),
    holds ? this.#successView() : this.#historyView(),
    !holds && (held !== null || isDebriefLinked) && h("details", { class: "debrief" },
      h("summary", null, t(held === null ? "workshop.debrief" : "workshop.solved-before")),
      h("slot", { name: "debrief" })));
  }

  /** @param {Run | undefined} run */
  #load(run) {
    this.#run = run;
    this.#player.pause();
    if (run) this.#player.load(storyOf(run));
  }

  /**
   * The words keep their place during a search, so that nothing moves.
   * @param {boolean} isStale
   * @param {string | null} held
   */
  #headView(isStale, held) {
    const t = this.#t;
    const { shown: { report, survival, source }, controller } = this.#session;
    const isSurviving = survival && this.#run === survival;
    const details = isSurviving ? [survivalText(t, survival)]
      : report?.details ?? [t("workshop.opening.detail")];
    const opening = t(this.#run ? "workshop.opening" : "workshop.ready");
    const isRejected = report?.verdict === "fails" || report?.verdict === "invalid";
    return [
      h("div", { class: controller.isBusy && "is-covered", role: "status" },
        h("h2", null, report && icon(VERDICT_ICONS[report.verdict], 20),
          h("span", null, report?.headline ?? opening)),
        h("p", null, details.join("\n")),
        isRejected && source === held && h("p", { class: "stricter" }, t("workshop.stricter")),
        isStale && h("p", { class: "stale-note" }, t("workshop.stale"))),
      controller.isBusy && this.#progressView(),
    ];
  }

  #progressView() {
    const t = this.#t;
    const { progress, status, controller } = this.#session;
    const text = progress ? progressText(t, progress) : status;
    const bar = progress ? { max: progress.total, value: String(progress.done) }
      : { key: "waiting" };
    return h("div", { class: "searching" },
      h("div", null, h("b", null, t("workshop.searching")),
        h("label", null, text, h("progress", bar))),
      stopButton(controller));
  }

  #playerView() {
    const player = this.#player;
    player.prepare({});
    return player.box(player.surfaces.stage.view(), player.transport.view(null),
      h("p", { "class": "spoken", "aria-live": "polite" }, !player.isPlaying && this.#row?.text));
  }

  #historyView() {
    const player = this.#player;
    return this.#run && historyView(this.#t, this.#run.rows,
      { current: this.#row, inView: this.markedRow }, (count) => player.moveTo(count));
  }

  /** The debrief gives way to the history while the reader watches one. */
  #successView() {
    const t = this.#t;
    const { run, survival } = this.#session.shown;
    const isWatching = this.#run === survival || !this.#player.isAtEnd;
    const toggle = () => {
      this.#load(isWatching ? run : survival);
      const end = this.#player.playhead.beats.length;
      if (isWatching || !survival) this.#player.moveTo(end);
      else {
        this.#player.moveTo(firstFaultOf(survival) - 1);
        this.#player.playTo(end);
      }
      this.#onToggle();
    };
    return [isWatching && this.#historyView(),
      !isWatching && h("div", { class: "debrief" }, h("slot", { name: "debrief" })),
      h("div", { class: "next-steps" },
        (isWatching || survival)
          && button(t(isWatching ? "workshop.to-debrief" : "workshop.survive"), toggle,
            { class: "tool link" }),
        h("slot", { name: "onward" }))];
  }
}
