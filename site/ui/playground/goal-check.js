// An exercise's check on the stage: what the goal's commands do after the reader's script. Only the
// player knows of it, so the script, the verdict and the next press are as they would be without.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { headlineAfter } from "../player/key-event.js";
import { PACES, readingMs } from "../player/pacing.js";
import { getSpeed } from "../player/speed.js";

/** @import { GoalCheck as CheckRun } from "../../runtime/internal.js" */
/** @import { LoadOptions, Player } from "../player/player.js" */
/** @import { Recording } from "../player/recording.js" */
/** @import { ScriptSession } from "../session/session.js" */

export class GoalCheck {
  #player;
  #loadOptions;
  /** @type {CheckRun | null} of the last run */
  #offered = null;
  /** @type {{ check: CheckRun, replaced: Recording } | null} */
  #playing = null;
  #wasGoalMet = false;
  /** It plays once the player has reached the end of the script. */
  #isDue = false;
  #timer = 0;

  /**
   * @param {Player} player
   * @param {() => LoadOptions} loadOptions
   */
  constructor(player, loadOptions) {
    this.#player = player;
    this.#loadOptions = loadOptions;
  }

  /** The check that is in the player. */
  get shown() {
    return this.#playing?.check ?? null;
  }

  /**
   * Takes the run that the player has just been given.
   * @type {(session: Pick<ScriptSession, "answer" | "isGuided">, isSolution: boolean) => void}
   */
  offer({ answer, isGuided }, isSolution) {
    const { check = null, holds = false } = (!isGuided || isSolution) && answer?.goal || {};
    this.#offered = check;
    this.#isDue = holds && (!this.#wasGoalMet || isSolution);
    this.#wasGoalMet = holds;
    this.follow();
  }

  /** Follows the player. A reader who rewinds it or selects a record is not interrupted. */
  follow() {
    const player = this.#player;
    window.clearTimeout(this.#timer);
    if (!this.#isDue || player.isPlaying) return;
    this.#isDue = player.isAtEnd && !player.selected;
    const { told, recording: { story } } = player.playhead;
    const pauseMs = readingMs(told?.event.text ?? headlineAfter(story, Infinity)) / getSpeed();
    if (this.#isDue) this.#timer = window.setTimeout(() => this.play(), pauseMs);
  }

  play() {
    const player = this.#player;
    const check = this.#offered;
    if (!check) return;
    this.#isDue = false;
    this.#playing = { check, replaced: this.#playing?.replaced ?? player.playhead.recording };
    this.#load(check);
    if (player.isTimed) return player.play(check.first);
    player.seek(check.first);
    player.playTo(player.playhead.beats.length, PACES.press); // it rests on how the check ends
  }

  /** Returns the player to the end of the reader's script. */
  close() {
    const playing = this.#playing;
    this.#isDue = false;
    window.clearTimeout(this.#timer);
    if (!playing) return;
    this.#playing = null;
    this.#load(playing.replaced);
    this.#player.seek(Infinity);
  }

  labelView() {
    return h("div", { "class": "check-label", "aria-live": "polite" },
      this.shown && h("b", null, this.#player.t("play.check")));
  }

  /** @param {() => void} onPlay */
  buttonView(onPlay) {
    const { t } = this.#player;
    if (this.shown) return button(t("play.close-check"), () => this.close());
    return this.#offered && button(t("play.play-check"), () => {
      this.play();
      onPlay();
    });
  }

  /** @param {CheckRun | Recording} run */
  #load({ story, steps }) {
    if (story) this.#player.load(story, { ...this.#loadOptions(), steps });
  }
}
