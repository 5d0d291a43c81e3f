// The parts that a player is given.

import type { Child } from "../base/dom.js";
import type { Stage } from "../stage/stage.js";
import type { Playhead } from "./playhead.js";
import type { Recording } from "./recording.js";

/** Draws a story at one moment. */
export interface Picture extends Pick<Stage, "load" | "height" | "view"> {
  /** shows one of its views; "" is the story's default */
  open?(view: string): void;
  /** how it shows an actor, for the lanes */
  iconOf?: Stage["iconOf"];
  fitName?: Stage["fitName"];
  /** a row above the picture */
  header?(): { view: Child; height: number } | null;
}

export interface PlayOptions {
  isFast?: boolean;
  /** gives a guided step time for more sentences */
  isStory?: boolean;
  /** makes it one guided step, which rests on this event, or with "" on the engine's choice */
  key?: string | undefined;
}

/** Decides how the playhead moves, and what is drawn on each frame. */
export interface Pacer {
  /** the story plays by its clock, and has a time axis in place of the lanes */
  readonly isTimed: boolean;
  readonly speed: number;
  /** the transport sets the speed, in place of the one that all players share */
  readonly hasOwnSpeed: boolean;
  playheadFor(recording: Recording): Playhead;
  play(fromStep: number, toStep: number, options: PlayOptions): void;
  pause(): void;
  /** stops at the end of the current event */
  settle(): void;
  advance(elapsedMs: number, now: number): void;
  /** everything is about to be drawn */
  noteRedraw(): void;
}

/** What stands under the picture. */
export interface Transport {
  sentenceView(width: number, height: number): Child;
  /** the buttons and the scrubber, followed by the widget's own buttons */
  view(extra: Child): Child;
  timelineView(): Child;
}
