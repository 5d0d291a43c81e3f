// kaen-log's elements, <klog-demo> and <klog-playground>. Importing kaen-log/element defines both.

import type { DemoResult, KlogError, PlayResult, Progress } from "./klog.mjs";

export type KlogDemoName = "produce" | "dedup" | "recovery";

/** Also the element's custom states, such as :state(same) in a style sheet. */
export type KlogDemoState = "idle" | "loading" | "running" | "same" | "own" | "differs" | "stopped"
  | "failed";

export type KlogPlaygroundState = KlogDemoState | "solved";

/** A run, and the verdict on it. `text` and `bytes` are the Thai output in every language. */
export interface KlogDemoResult extends DemoResult {
  /** identical to the golden output; no golden output for these flags; not identical */
  state: "same" | "own" | "differs";
  /** the verdict as the reader sees it */
  words: string;
}

export interface KlogPlaygroundResult extends PlayResult {
  /** the script that ran */
  script: string;
  /**
   * solved: the goal is met; same, differs: compared with the expected output; failed: the script
   * has errors; own: none of these
   */
  state: "solved" | "same" | "differs" | "failed" | "own";
  /** the verdict as the reader sees it */
  words: string;
}

export interface KlogDemoEventMap {
  "klog-ready": CustomEvent<{ version: string }>;
  "klog-progress": CustomEvent<Progress>;
  /** options: the flags that the attributes or the reader set, by their names in JSON */
  "klog-run": CustomEvent<{ demo: KlogDemoName; options: Record<string, string | boolean> }>;
  "klog-result": CustomEvent<KlogDemoResult>;
  "klog-error": CustomEvent<KlogError>;
}

export interface KlogPlaygroundEventMap extends Omit<KlogDemoEventMap, "klog-run" | "klog-result"> {
  "klog-run": CustomEvent<{ script: string }>;
  "klog-result": CustomEvent<KlogPlaygroundResult>;
}

/** What both elements have. A getter reads its attribute, and never throws. */
export interface KlogElement extends HTMLElement {
  loading: "click" | "lazy" | "eager";
  timeout: number;
  theme: "auto" | "light" | "dark";
  base: string;
  workerUrl: string | null;
  /** Stops a run, or its loading. */
  stop(): void;
  /** Stops, and returns to the author's flags or script. */
  reset(): void;
}

export interface KlogDemoElement extends KlogElement {}
export class KlogDemoElement extends HTMLElement {
  /** the run that is shown */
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
  /** Runs the demo. It never rejects: on an error it resolves with null, after klog-error. */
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
  /** the last run; its `script` is the reader's */
  readonly result: KlogPlaygroundResult | null;
  readonly state: KlogPlaygroundState;
  script: string | null;
  src: string | null;
  preset: string | null;
  controls: string | null;
  views: string | null;
  goal: string | null;
  expected: string | null;
  icons: string | null;
  /** Runs the reader's script. It never rejects, and resolves with null if it could not run. */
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

/**
 * Defines <klog-demo>, under another name if one is given, unless the name is taken. Does nothing
 * where there are no custom elements, as in Node.
 */
export function define(tag?: string, registry?: CustomElementRegistry): void;

declare global {
  interface HTMLElementTagNameMap {
    "klog-demo": KlogDemoElement;
    "klog-playground": KlogPlaygroundElement;
  }
}

/** The attributes and events of an element, as React props. `Div` has the props of a div. */
type ReactProps<Div, Element, Events, Attributes> = Omit<Div, "ref"> & {
  [Name in keyof Attributes]?: Attributes[Name] | null | undefined;
} & {
  [Name in keyof Events & string as `on${Name}`]?: (event: Events[Name]) => void;
} & { ref?: { current: Element | null } | ((element: Element | null) => void) | null | undefined };

type CommonAttributes = Pick<KlogElement, "loading" | "theme" | "base">
  & { timeout: number | string; "worker-url": string; class: string };

type DemoAttributes = CommonAttributes & Pick<KlogDemoElement, "demo" | "section" | "seq" | "icons">
  & Record<"acks" | "batches" | "pid" | "now-ms", number | string>
  & Record<"truncate-tail" | "resend" | "preview", boolean | "true" | "false">;

type PlaygroundAttributes = CommonAttributes
  & Record<"script" | "src" | "preset" | "controls" | "views" | "goal" | "expected" | "icons",
    string>;

// This names none of React's types, so that it also compiles in projects without them.
// @ts-ignore: React may be installed without its types
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "klog-demo": ReactProps<IntrinsicElements extends { div: infer Div } ? Div : {},
        KlogDemoElement, KlogDemoEventMap, DemoAttributes>;
      "klog-playground": ReactProps<IntrinsicElements extends { div: infer Div } ? Div : {},
        KlogPlaygroundElement, KlogPlaygroundEventMap, PlaygroundAttributes>;
    }
  }
}

export {}; // or the types above would be exported too
