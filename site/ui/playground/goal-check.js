// An exercise's check on the stage: what the goal's commands do after the reader's script. Only the
// player knows of it, so the script, the verdict and the next press are as they would be without.

import { button } from "../controls.js";
import { h } from "../dom.js";
import { headlineAfter } from "../player/key-event.js";
import { PACES, readingMs } from "../player/pacing.js";
import { getSpeed } from "../player/speed.js";

/** @import { GoalCheck, PlaygroundAnswer } from "../../runtime/internal.js" */
/** @import { Playground } from "./playground.js" */

export class Check {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    /** @type {GoalCheck | null} of the last run */
    this.offered = null;
    /** @type {GoalCheck | null} the one in the player */
    this.shown = null;
    /** @private the last run met the goal */
    this.held = false;
    /** @private it plays once the player has reached the end of the script */
    this.isDue = false;
    /** @private */
    this.timer = 0;
  }

  /**
   * Takes a run that the player has just been given.
   * @param {PlaygroundAnswer} answer
   */
  offer({ goal }) {
    const { isGuided, layout, exercise: { isPlayingSolution } } = this.playground;
    const { check = null, holds = false } = (!isGuided || isPlayingSolution) && goal || {};
    this.offered = layout.hasStage ? check : null;
    this.isDue = holds && (!this.held || isPlayingSolution);
    this.held = holds;
    this.follow();
  }

  /** Follows the player. A reader who rewinds it or selects a record is not interrupted. */
  follow() {
    const { player } = this.playground;
    window.clearTimeout(this.timer);
    if (!this.isDue || player.isPlaying) return;
    this.isDue = player.isAtEnd && !player.selected;
    const { told, recording: { story } } = player.playhead;
    const pauseMs = readingMs(told?.event.text ?? headlineAfter(story, Infinity)) / getSpeed();
    if (this.isDue) this.timer = window.setTimeout(() => this.play(), pauseMs);
  }

  play() {
    const { playground, offered } = this;
    const { player } = playground;
    if (!offered) return;
    this.isDue = false;
    this.shown = offered;
    playground.stage(offered);
    if (player.isTimed) return player.play(offered.first);
    player.seek(offered.first);
    player.playTo(player.playhead.beats.length, PACES.press); // it rests on how the check ends
  }

  /** Returns the player to the end of the reader's script. */
  close() {
    const { playground } = this;
    this.isDue = false;
    window.clearTimeout(this.timer);
    if (!this.shown || !playground.shown) return;
    this.shown = null;
    playground.stage(playground.shown);
    playground.player.seek(Infinity);
  }

  labelView() {
    const { t, source } = this.playground;
    return Boolean(source?.goal) && h("div", { "class": "check-label", "aria-live": "polite" },
      this.shown && h("b", null, t("play.check")));
  }

  buttonView() {
    const { playground, offered, shown } = this;
    if (shown) return button(playground.t("play.close-check"), () => this.close());
    return offered && button(playground.t("play.play-check"), () => {
      this.play();
      playground.exercise.showStage();
    });
  }
}
