// The contract between an element and the view that it loads on demand.

import type { KlogElement } from "../embed/element.mjs";
import type { CallOptions, RunShape } from "../embed/klog.mjs";
import type { Engine } from "../runtime/engine.js";
import type { PlaygroundAnswer } from "../runtime/internal.js";
import type { Controller } from "./base/controller.js";
import type { Child } from "./base/dom.js";

export type Lang = "th" | "en";

/** Returns a message of the catalogue, with its placeholders filled. */
export type Translate = (key: string, values?: object) => string;

export type State = "idle" | "loading" | "running" | "same" | "own" | "differs" | "solved"
  | "stopped" | "failed";

/** The result of a task. `words` is the status text, which `klog-result` has under that name. */
export interface Outcome {
  state: State;
  words: string;
}

export type Call = CallOptions & { signal: AbortSignal };

/** What the course's pages tell their elements. */
export interface Course {
  /** the site's path and the page's name, which scope saved work */
  scope: string;
  /** absolute URLs for "Embed this"; null in the downloads, which have none */
  embed: { script: string; integrity: string; frame: string } | null;
  /** the size of the engine; "" if it needs no download */
  downloadMB: string;
  /** the URL of the page that explains the picture's marks */
  pictureKey: string;
  /** the build's runs of an element's guide; none once the engine has loaded */
  recordedRuns(host: HTMLElement): Promise<RecordedRun[]>;
  /** downloads the views that an element needs for its first render */
  loadViewsOf(host: HTMLElement): Promise<import("../embed/load/session.js").Views>;
  /** downloads the cluster view, for an element whose Context lacks it */
  loadCluster(): Promise<typeof import("./cluster/index.js")>;
  toggleFullScreen(host: KlogElement): Promise<void>;
}

/** What a playground draws of a run. */
export type RecordedRun = Pick<PlaygroundAnswer,
  "script" | "exit" | "errors" | "steps" | "story" | "newest" | "controls" | "incident">;

export interface Context {
  host: KlogElement;
  lang: Lang;
  course: Course | null;
  /** absent from the smaller script, which only an element without the cluster view gets */
  cluster: ReturnType<typeof import("./cluster-views.js").withCluster>["cluster"] | undefined;
  /** starts the engine if needed */
  engine: Pick<Engine, "call">;
  /** the page's engine, if some element has started it; its calls dispatch no events */
  runningEngine(): Pick<Engine, "call"> | null;
  /** the author's picture, unless there is none or it failed to load */
  poster(): Child;
  /** the card that a demo's view fills */
  card: import("../embed/element/demo-card.js").DemoCard | null;
  controller: Controller;
  /** returns a controller for a separate task, with a status line of its own */
  addController(): Controller;
  /** calls View.run through the controller */
  run(): Promise<unknown>;
  /** discards the result, because its input changed */
  invalidate(): void;
  emit(name: string, detail: unknown): void;
  /** what to say while nothing has run */
  hint(): string;
  /** schedules a render */
  update(): void;
}

/** What <klog-quote> gives its view. */
export interface QuoteContext {
  host: HTMLElement;
  lang: Lang;
  /** schedules a render */
  update(): void;
  run(): Promise<unknown>;
  /** returns to the state before the first run */
  reset(): void;
  /** discards the result, because the reader has changed the command */
  invalidate(status: string): void;
  /** scrolls the panel that has just opened into view */
  reveal(): void;
  /** runs loadPanel, which has a status line of its own */
  panelController: Controller;
  /** loads the views and the whole engine; null if that fails or is stopped */
  loadPanel(request: PanelRequest): Promise<QuotePanel | null>;
}

/** A tab of a demo's card or of a quote. */
export type Tab = "output" | "watch" | "files";

/** What a quote's Watch or Files is to show. */
export type PanelRequest = DemoPanelRequest | ScenarioPanelRequest;

export type PanelContext = Pick<Context, "lang" | "engine" | "update"> & { host: HTMLElement };

export interface DemoPanelRequest {
  tab: Exclude<Tab, "output">;
  run: RunShape;
  /** the ids of those to play */
  sections: string[];
}

export interface ScenarioPanelRequest {
  tab: Exclude<Tab, "output">;
  scenario: ScenarioSpan;
}

/** A script, and its last steps: from `from` up to, but not including, `to`. */
export interface ScenarioSpan {
  script: string;
  from: number;
  to: number;
}

export interface QuotePanel {
  play?(): void;
  pause?(): void;
  view(): Child;
}

/** The steps that a clicker goes through, as they are now. Any move outdates it. */
export interface Walk {
  /** the one that shows, from 1; 0 before the first */
  step: number;
  count: number;
  hasNext: boolean;
  next: () => void;
  /** shows the end of a step */
  seek: (step: number) => void;
  view: () => Child;
}

/** Reads the author's input. Errors: a KlogError for a mistake in it. */
export type CreateView = (context: Context, call: Call) => View | Promise<View>;

export interface View {
  /** downloads what it needs to show a run; called before the engine starts */
  prepare?(): Promise<void>;
  /** null until the steps are known */
  walk(): Walk | null;
  /** runs the input, and stops before its first step */
  open(): Promise<unknown>;
  /** it has Run, whose scripts may take longer to replay than the default timeout */
  readonly runsLong?: boolean;
  /** it has become the element's view, and may now ask for runs */
  start?(): void;
  /** the engine is about to be started ahead of use */
  preloading?(): void;
  /** the engine was started ahead of use */
  preloaded?(): void;
  /** the fragment of the page's URL changed */
  openLink?(): void;
  /** the detail of the klog-run event */
  input(): object;
  run(call: Call): Promise<Outcome>;
  /** returns the status text for an error that the view shows itself */
  explain?(error: unknown): string | null;
  /** returns to the author's input */
  reset(): void;
  /** removes the result */
  clear(): void;
  /** null leaves the author's fallback in place */
  render(): Child;
}

export interface Flag {
  name: string;
  json: string;
  kind: "int" | "range" | "bool";
  /** a numeric keyboard is enough */
  digits: boolean;
  min: string;
  max: string;
}

export interface DemoData {
  text: Record<Lang, string>;
  /** lines: the ids of a section's lines, separated by spaces */
  sections: { id: string; lines: string }[];
  flags: Flag[];
}

export type Preset = Partial<Record<
  "setup" | "script" | "goal" | "solution" | "commands" | "controls" | "views", string>>;

export interface EvidenceCatalogue {
  /** in their default order; engine/internal/view/evidence explains the fields */
  charts: Record<string, {
    kind: "level" | "duration" | "rate" | "total";
    least: number;
    windowMs: number;
    isSplit: boolean;
  }>;
  columns: Record<"groupOffsets" | "groupStates" | "topicConfigs" | "topicPartitions",
    { field: string; heading: string }[]>;
}

/** A page of the course, as the summary of a progress file needs it. */
export interface SyllabusPage {
  name: string;
  kind: "lesson" | "level" | "incident" | "";
  title: Record<Lang, string>;
  rightAnswers: Record<string, number>;
}

declare global {
  const __KLOG_EVIDENCE__: EvidenceCatalogue;
  /** a list of SyllabusPage, as JSON */
  const __KLOG_SYLLABUS__: string;
  /** only in pages/page.js, which the build cuts into parts */
  const __KLOG_LINKER__: import("../pages/parts.js").Linker;
  /** the catalogues, or the part of them that a bundle uses */
  /** The search index of each language, packed. */
  const __KLOG_SEARCH__: Record<string, string>;
  const __KLOG_MESSAGES__: Record<Lang, Record<string, string>>;
  const __KLOG_CONTROLS__: import("../runtime/internal.js").ControlTable;
  const __KLOG_CONTENT__: {
    demos: Record<string, DemoData>;
    presets: Record<string, Preset>;
    /** by preset: the switches that its script has on, and its last send line */
    positions: Record<string, { on: string[]; records: string }>;
    examples: Record<string, string>;
    /** the examples that are in Kafka mode */
    kafkaMode: string[];
    /** the examples by subject, in reading order */
    subjects: { name: string; examples: string[] }[];
    /** the examples whose expectations held on Kafka, with the messages that say how */
    confirmed: Record<string,
      { version: string; sentences: string[]; measured?: string; newer?: string }>;
  };
}
