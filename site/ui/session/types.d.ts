// What a session needs from the widget that contains it.

import type {
  PartialAnswer, PlaygroundAnswer, PlaygroundEdit, Refusal,
} from "../../runtime/internal.js";
import type { Difference } from "../base/compare.js";
import type { Call, Context, Outcome, RecordedRun } from "../types.js";
import type { Range } from "./cue.js";
import type { ScriptStore } from "./draft.js";

export type Reply = PlaygroundAnswer | PartialAnswer | Refusal;
export type Verdict = Outcome & { difference?: Difference | null };

export interface SessionOptions {
  /** `run` must pass ScriptSession.run to the controller, unless a listener cancels it */
  context: Pick<Context, "engine" | "controller" | "course" | "lang" | "run" | "update">;
  /** the author's script, and the rules that the engine applies to the reader's */
  lesson: { script: string; setup: string; goal: string; commands: string; views: string[] };
  /** the script to open with, if it is not the author's */
  script?: string;
  /** the author's script is a guide's */
  hasGuide?: boolean;
  /** without it, nothing is saved */
  store?: ScriptStore;
  hooks: SessionHooks;
}

export interface SessionHooks {
  /** how many steps of the shown run have begun at the playhead */
  stepsBegun(): number;
  onDisplay(display: Display): void;
  /** the engine has refused a press */
  onRefusal(text: string): void;
  /** the script has become the reader's */
  onSave?(): void;
  /** a run has been asked for */
  onStart?(): void;
  /** the reader is about to add to the script */
  onPress?(): void;
  /** fetches whatever else is needed before an answer is displayed */
  prepare?(answer: PlaygroundAnswer, call: Call): Promise<void>;
  judge?(answer: PlaygroundAnswer, isSwitch: boolean): Verdict;
}

/** A run that has become the current one. */
export interface Display {
  run: RecordedRun;
  range: Range | null;
  /** its story replaces the one in the player */
  isNewStory: boolean;
  /** nothing was shown before it */
  isFirst: boolean;
}

/** Lets time pass in Kafka mode, and decides when a press takes effect there. */
export interface Clock {
  /** the shown run is in Kafka mode */
  readonly isActive: boolean;
  /** it is adding time, and applies the presses itself */
  readonly isRunning: boolean;
  pause(): void;
  /** a press is waiting */
  wake(): void;
  /** the time at which a press cuts the script */
  cut(): { atMs?: number };
  /** lets the engine answer with only what is new */
  continuation(): { after?: number };
  accept(edit: PlaygroundEdit["edit"], reply: Reply): void;
  /** the picture is out of date until this reply has come */
  waitFor(reply: Promise<unknown>, isTick: boolean): void;
}
