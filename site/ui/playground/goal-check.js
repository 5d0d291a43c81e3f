// An exercise's check on the stage: what the goal's commands do after the reader's script. Only the
// player knows of it, so the script, the verdict and the next press are as they would be without.
// A script that meets the goal plays on to its ending: the end of the check, or else its own.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { HEADLINE } from "../player/key-event.js";
import { PACES } from "../player/pacing.js";

/** @import { GoalCheck as CheckRun } from "../../runtime/internal.js" */
/** @import { LoadOptions, Player } from "../player/player.js" */
/** @import { Recording } from "../player/recording.js" */
/** @import { ScriptSession } from "../session/session.js" */

export class GoalCheck {
  #player;
  #loadOptions;
  #onShow;
  #endsOnScript;
  /** @type {CheckRun | null} of the last run */
  #offered = null;
  /** @type {{ check: CheckRun, replaced: Recording } | null} */
  #playing = null;
  /** @type {"due" | "reached" | "suspended" | null} null unless the goal is met */
  #ending = null;
  /** There has been neither a run nor a press. */
  #isUntouched = true;

  /**
   * @param {Player} player
   * @param {object} options
   * @param {() => LoadOptions} options.loadOptions
   * @param {() => void} options.onShow called when there is an ending for the reader to watch
   * @param {boolean} [options.endsOnScript] the check would cover what the task has asked for
   */
  constructor(player, { loadOptions, onShow, endsOnScript = false }) {
    this.#player = player;
    this.#loadOptions = loadOptions;
    this.#onShow = onShow;
    this.#endsOnScript = endsOnScript;
  }

  /** The check that is in the player. */
  get shown() {
    return this.#playing?.check ?? null;
  }

  /** The goal is met, but the picture does not show that yet. */
  get isDue() {
    return this.#ending === "due";
  }

  /**
   * Takes the run that the player has just been given.
   * @param {Pick<ScriptSession, "answer" | "isGuided" | "presses">} session
   * @param {boolean} isSolution the reader has asked to watch it, so none of it is skipped
   */
  offer({ answer, isGuided, presses }, isSolution) {
    const { check = null, holds = false } = (!isGuided || isSolution) && answer?.goal || {};
    const isRestored = this.#isUntouched && !this.#player.isPlaying;
    const isCalm = window.matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.#isUntouched = false;
    this.#offered = holds && this.#endsOnScript ? null : check;
    this.#ending = !holds ? null : presses.length > 0 ? "suspended" : "due";
    if (!this.isDue) return;
    if (isRestored || isCalm && !isSolution) this.#skipToEnding();
    else this.follow();
    if (!isRestored) this.#onShow();
  }

  /** Follows the player. A reader who pauses or rewinds it is not interrupted. */
  follow() {
    const player = this.#player;
    if (!this.isDue || player.isPlaying || !player.isAtEnd) return;
    if (this.#playing || !this.#offered) this.#ending = "reached";
    else this.#play();
    this.#onShow(); // the check's picture may be taller, and so may the verdict
  }

  /** Makes way for a press, which acts on the reader's script. */
  suspend() {
    const ending = this.#ending && "suspended";
    this.#isUntouched = false; // a press that waited for the engine is no saved solution
    this.close();
    this.#ending = ending;
  }

  /** Brings the ending back after presses that have led to no run, such as a refused one. */
  resume() {
    if (this.#ending !== "suspended") return;
    const { notice } = this.#player;
    this.#skipToEnding();
    this.#player.say(notice);
  }

  /** Returns the player to the end of the reader's script. */
  close() {
    const playing = this.#playing;
    this.#ending = null;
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
      this.#play();
      onPlay();
    });
  }

  #play() {
    const player = this.#player;
    const check = this.#offered;
    if (!check) return;
    this.#playing = { check, replaced: this.#playing?.replaced ?? player.playhead.recording };
    this.#load(check);
    if (player.isTimed) return player.play(check.first, Infinity, { key: HEADLINE });
    player.seek(check.first);
    player.playTo(player.playhead.beats.length, PACES.press); // it rests on how the check ends
  }

  #skipToEnding() {
    const player = this.#player;
    this.#ending = "reached";
    this.#play();
    if (player.isPlaying) player.finish();
    else if (!player.isAtEnd) player.seek(Infinity);
  }

  /** @param {CheckRun | Recording} run */
  #load({ story, steps }) {
    if (story) this.#player.load(story, { ...this.#loadOptions(), steps });
  }
}
