// kaen-log's elements: <klog-quote>, <klog-demo> and <klog-playground>. Importing kaen-log/element
// defines all three.

import type { DemoResult, KlogError, PlayResult, Progress } from "./klog.mjs";

export type KlogDemoName = "produce" | "dedup" | "recovery";

/** The element's state. Each is also a custom state for CSS, such as `:state(same)`. */
export type KlogDemoState = "idle" | "loading" | "running" | "same" | "own" | "differs" | "stopped"
  | "failed";

export type KlogQuoteState = KlogDemoState;

export type KlogPlaygroundState = KlogDemoState | "solved";

/** A demo run and its verdict. `text` and `bytes` are the Thai output, whatever the language. */
export interface KlogDemoResult extends DemoResult {
  /**
   * The comparison with the golden (reference) output: "same" if it matches, "differs" if it does
   * not, and "own" if these flags have no golden output.
   */
  state: "same" | "own" | "differs";
  /** The verdict as displayed to the reader. */
  words: string;
}

/** A quote's verdict, and the run that it was judged by. */
export interface KlogQuoteResult {
  /**
   * "same" if the output has the quoted lines, "differs" if it does not, and "own" if the reader
   * has changed the commands.
   */
  state: "same" | "own" | "differs";
  /** The verdict as displayed to the reader. */
  words: string;
  /**
   * A demo's command, or a scenario's commands up to the end of this quote, as the author or the
   * reader wrote them.
   */
  command: string;
  /** All that the demo printed, or this quote's part of the scenario's transcript. */
  text: string;
  bytes: Uint8Array;
}

/** How far the reader has come in a playground's guided steps or exercise. */
export interface KlogLessonResult {
  steps: number;
  /** The furthest step that has run on this visit. Its animation may still be playing. */
  stepsFinished: number;
  /** One for each question, counted from 1. An open or skipped one has null for an answer. */
  guesses: { step: number; choice: number | null; correct: boolean | null }[];
  hints: number;
  /** Like `solutionShown`, it lasts through Reset and a reload. */
  hintsOpened: number;
  solutionShown: boolean;
  /** Only in an incident: the reader's finished replays. It lasts through Reset and a reload. */
  replays?: number;
  /** Only in an incident: what was changed in the replay whose result is shown. */
  changes?: { label: string; from: string; to: string }[];
}

/** A script run and its verdict. */
export interface KlogPlaygroundResult extends PlayResult {
  lesson: KlogLessonResult;
  /** The script that ran. */
  script: string;
  /**
   * - "solved": the reader's script meets the goal.
   * - "same", "differs": the transcript matches, or differs from, the expected output.
   * - "failed": the script has errors.
   * - "own": none of these apply.
   */
  state: "solved" | "same" | "differs" | "failed" | "own";
  /** The verdict as displayed to the reader. */
  words: string;
}

export interface KlogDemoEventMap {
  "klog-ready": CustomEvent<{ version: string }>;
  "klog-progress": CustomEvent<Progress>;
  /**
   * A run is about to start. `options` has the flags set by attributes or the reader, in camelCase.
   */
  "klog-run": CustomEvent<{ demo: KlogDemoName; options: Record<string, string | boolean> }>;
  "klog-result": CustomEvent<KlogDemoResult>;
  "klog-error": CustomEvent<KlogError>;
}

export interface KlogQuoteEventMap extends Omit<KlogDemoEventMap, "klog-run" | "klog-result"> {
  /** `command` is the reader's own, or else the run attribute. */
  "klog-run": CustomEvent<{ command: string | null }>;
  "klog-result": CustomEvent<KlogQuoteResult>;
}

export interface KlogPlaygroundEventMap extends Omit<KlogDemoEventMap, "klog-run" | "klog-result"> {
  "klog-run": CustomEvent<{ script: string }>;
  "klog-result": CustomEvent<KlogPlaygroundResult>;
  "klog-lesson": CustomEvent<KlogLessonResult>;
}

/**
 * What a page posts to the page that frames it. `height` is in CSS pixels. A page of the course
 * adds its own name, which is the same in both languages, and the element's id.
 */
export type KlogFrameMessage =
  | { type: "klog-result"; state: KlogPlaygroundResult["state"]; lesson?: KlogLessonResult;
    page?: string; id?: string }
  | { type: "klog-lesson"; lesson: KlogLessonResult; page?: string; id?: string }
  | { type: "klog-height"; height: number };

/** Members of a demo and a playground. Properties reflect attributes, and getters never throw. */
export interface KlogElement extends HTMLElement {
  loading: "click" | "lazy" | "eager";
  timeout: number;
  theme: "auto" | "light" | "dark";
  base: string;
  workerUrl: string | null;
  poster: string | null;
  present: boolean;
  /** Plays the next step. It returns false after the last. Early calls wait for the engine. */
  next(): boolean;
  /** Returns to the end of the step before. It returns false at the start. */
  back(): boolean;
  /** Shows the end of a step, counted from 1, without playing it. 0 is the start. */
  seek(step: number): void;
  /** Stops the current run or download. */
  stop(): void;
  /** Stops the current run and restores the initial flags or script. */
  reset(): void;
}

export interface KlogDemoElement extends KlogElement {}
export class KlogDemoElement extends HTMLElement {
  /** The result that is displayed, or null. */
  readonly result: KlogDemoResult | null;
  readonly state: KlogDemoState;
  demo: KlogDemoName;
  section: string | null;
  acks: string | null;
  batches: string | null;
  truncateTail: boolean;
  pid: string | null;
  seq: string | null;
  resend: boolean;
  nowMs: string | null;
  preview: boolean;
  icons: string | null;
  /** Runs the demo. It never rejects: on an error it fires klog-error and resolves with null. */
  run(): Promise<KlogDemoResult | null>;
  addEventListener<K extends keyof KlogDemoEventMap>(type: K,
    listener: (this: KlogDemoElement, event: KlogDemoEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions): void;
  removeEventListener<K extends keyof KlogDemoEventMap>(type: K,
    listener: (this: KlogDemoElement, event: KlogDemoEventMap[K]) => unknown,
    options?: boolean | EventListenerOptions): void;
  removeEventListener(type: string, listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions): void;
}

export interface KlogPlaygroundElement extends KlogElement {}
export class KlogPlaygroundElement extends HTMLElement {
  /** The last result, or null. Its `script` includes the reader's edits. */
  readonly result: KlogPlaygroundResult | null;
  readonly state: KlogPlaygroundState;
  script: string | null;
  src: string | null;
  preset: string | null;
  controls: string | null;
  views: string | null;
  layout: "default" | "lesson";
  timeline: boolean;
  goal: string | null;
  setup: string | null;
  solution: string | null;
  commands: string | null;
  expected: string | null;
  icons: string | null;
  /** Runs the current script. It never rejects, and resolves with null if the script cannot run. */
  run(): Promise<KlogPlaygroundResult | null>;
  addEventListener<K extends keyof KlogPlaygroundEventMap>(type: K,
    listener: (this: KlogPlaygroundElement, event: KlogPlaygroundEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions): void;
  removeEventListener<K extends keyof KlogPlaygroundEventMap>(type: K,
    listener: (this: KlogPlaygroundElement, event: KlogPlaygroundEventMap[K]) => unknown,
    options?: boolean | EventListenerOptions): void;
  removeEventListener(type: string, listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions): void;
}

export interface KlogQuoteElement
  extends Pick<KlogElement, "loading" | "timeout" | "theme" | "base" | "workerUrl" | "stop"> {}
export class KlogQuoteElement extends HTMLElement {
  /** A scenario's commands that run before those of the block, one on each line. */
  setup: string | null;
  /** The verdict that is displayed, or null. */
  readonly result: KlogQuoteResult | null;
  readonly state: KlogQuoteState;
  /**
   * Runs the demo or the scenario, and judges every quote of it on the page. It never rejects: on
   * an error it fires klog-error and resolves with null. To change the command, set the run
   * attribute.
   */
  run(): Promise<KlogQuoteResult | null>;
  /** Stops the current run, removes the verdict and restores the author's command. */
  reset(): void;
  addEventListener<K extends keyof KlogQuoteEventMap>(type: K,
    listener: (this: KlogQuoteElement, event: KlogQuoteEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions): void;
  removeEventListener<K extends keyof KlogQuoteEventMap>(type: K,
    listener: (this: KlogQuoteElement, event: KlogQuoteEventMap[K]) => unknown,
    options?: boolean | EventListenerOptions): void;
  removeEventListener(type: string, listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions): void;
}

/**
 * Registers <klog-demo>, optionally under another tag name. It does nothing if the name is already
 * registered, or if custom elements are unavailable, as in Node.
 */
export function define(tag?: string, registry?: CustomElementRegistry): void;

declare global {
  interface HTMLElementTagNameMap {
    "klog-demo": KlogDemoElement;
    "klog-playground": KlogPlaygroundElement;
    "klog-quote": KlogQuoteElement;
  }
}

/** The attributes and events of an element, as React props. `Div` has the props of a div. */
type ReactProps<Div, Element, Events, Attributes> = Omit<Div, "ref"> & {
  [Name in keyof Attributes]?: Attributes[Name] | null | undefined;
} & {
  [Name in keyof Events & string as `on${Name}`]?: (event: Events[Name]) => void;
} & { ref?: { current: Element | null } | ((element: Element | null) => void) | null | undefined };

type CommonAttributes = Pick<KlogElement, "loading" | "theme" | "base" | "poster" | "present">
  & { timeout: number | string; "worker-url": string; class: string };

type DemoAttributes = CommonAttributes & Pick<KlogDemoElement, "demo" | "section" | "seq" | "icons">
  & Record<"acks" | "batches" | "pid" | "now-ms", number | string>
  & Record<"truncate-tail" | "resend" | "preview", boolean | "true" | "false">;

type QuoteAttributes = Omit<CommonAttributes, "poster" | "present">
  & Record<"run" | "setup", string>;

type PlaygroundAttributes = CommonAttributes & Pick<KlogPlaygroundElement, "layout" | "timeline">
  & Record<"script" | "src" | "preset" | "controls" | "views" | "goal" | "expected" | "icons"
    | "setup" | "solution" | "commands", string>;

// This names none of React's types, so that it also compiles in projects without them.
// @ts-ignore: React may be installed without its types
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "klog-demo": ReactProps<IntrinsicElements extends { div: infer Div } ? Div : {},
        KlogDemoElement, KlogDemoEventMap, DemoAttributes>;
      "klog-playground": ReactProps<IntrinsicElements extends { div: infer Div } ? Div : {},
        KlogPlaygroundElement, KlogPlaygroundEventMap, PlaygroundAttributes>;
      "klog-quote": ReactProps<IntrinsicElements extends { div: infer Div } ? Div : {},
        KlogQuoteElement, KlogQuoteEventMap, QuoteAttributes>;
    }
  }
}

export {}; // or the types above would be exported too
