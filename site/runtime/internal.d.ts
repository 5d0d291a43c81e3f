// Internal types of the runtime. They are not part of the published API.

import type {
  ErrorCode, ErrorDetail, PlayResult, PlayStep, Progress, Rung, StoryEvent,
} from "../embed/klog.mjs";

/** An error serialized for postMessage. */
export interface SerializedError {
  name: string;
  code: ErrorCode;
  field: string | undefined;
  message: string;
  detail: ErrorDetail;
}

/** The files of one wasm module. */
export interface ModuleFiles {
  wasm: string;
  /** uncompressed size in bytes */
  wasmSize: number;
  /** hex-encoded */
  wasmSha256: string;
  savedWasm?: SavedModule | undefined;
  /** the wasm module embedded in a script, for pages that cannot fetch */
  packed: string;
  /** a Subresource Integrity hash */
  packedIntegrity: string;
}

/** The assets that an element loads, as file names in one folder. */
export interface Files extends ModuleFiles {
  /** the worker script, for same-origin pages */
  worker: string;
  /** the script that renders and verifies runs */
  views: string;
  viewsIntegrity: string;
  /** the same script with the cluster view, and the presets that have that view */
  cluster: string;
  clusterIntegrity: string;
  clusterPresets?: string[];
  /** the script that judges a quote */
  quote: string;
  quoteIntegrity: string;
  /** the module of the demos alone; absent where the whole engine is built in */
  demos?: ModuleFiles;
  /** the package version */
  version: string;
}

/** The audit's module, which contains the chapters' engine. A saved course has only this one. */
export interface SavedModule {
  /** from the site's root; the file is beside the chapters' module */
  path: string;
  size: number;
  sha256?: string;
}

/** The wasm module: its URL, or the compiled module. */
export interface WasmSource {
  url: string | null;
  size: number;
  /** hex-encoded checksum; if absent, the download is not verified */
  sha256?: string;
  saved?: SavedModule | undefined;
  module: WebAssembly.Module | null;
  /** bypass the HTTP cache, because the last download was bad */
  fresh: boolean;
}

/** How far a long script is. */
export interface ScriptProgress {
  line: number;
  /** an estimate, from 0 to 1 */
  done: number;
  /** "" unless the script will reach a limit at its present rate */
  warning: string;
}

/** Called now and then during a long script. */
export type Monitor = (progress: ScriptProgress) => void;

// `worker-url` names an author's own copy of the worker script, which may be of another version.
// So both sides must go on understanding these messages.
export type ToHost =
  | { type: "open"; program: WasmSource; stallMs: number; steps: number; maxMemory?: number }
  | { type: "call"; id: number; method: Method; args: unknown[] };

export type FromHost =
  | { type: "up"; lockName?: string }
  | ({ type: "progress" } & Progress)
  | ({ type: "script-progress" } & ScriptProgress)
  | { type: "program"; module: WebAssembly.Module }
  | { type: "open"; version: string }
  | { type: "shut"; error: SerializedError }
  | { type: "answer"; id: number; answer: RawAnswer; elapsedMs: number }
  | { type: "rejection"; id: number; error: SerializedError };

/** A row of the table of demos, which engine/demo defines. */
export interface DemoSpec {
  name: string;
  /** its names on klog's command line */
  commands: string[];
  /** its name in the JavaScript API */
  function: string;
  /** the flags that <klog-demo> has attributes for, by their JSON names */
  flags: { json: string; isBool: boolean; golden: string }[];
  /** the ids of the sections in which something happens on the stage */
  pictures: string[];
}

/** What recovery does to a damaged segment: see wasm/internal/recovery. */
export interface Recovery {
  /** of the damaged file, in bytes */
  size: number;
  /** its size after recovery */
  kept: number;
  /** false for an older segment, which recovery does not read */
  isChecked: boolean;
  batches: RecoveryBatch[];
  /** of the original file, between the positions that were asked for */
  fields: { name: string; pos: number; size: number; value: string }[];
}

/** A batch of the original file, or a rest of it that is no whole batch and so has no offsets. */
export interface RecoveryBatch {
  pos: number;
  size: number;
  first?: number | string;
  last?: number | string;
  /** the base offset in the damaged file, if it differs */
  movedTo?: number | string;
  /** by `klog verify`, which is asked only if recovery stops at an offset that is out of order */
  isRejected?: true;
  state: "intact" | "moved" | "epoch" | "cut" | "torn" | "crc" | "length" | "magic" | "order"
    | "header";
}

/** The exports of the lessons' wasm module. */
export type LessonMethod = "demo" | "run" | "play" | "playground" | "inspect"
  | "experiment" | "check" | "recovery" | "playLine" | "demoLine" | "runDemo" | "parseDemo"
  | "playQuote";
/** An export of the lessons' module, the audit's, the HTTP API or the inspector. */
export type Method = LessonMethod | "audit" | "workshop" | "fetch" | "report" | "batches" | "batch"
  | "sample";

/** The result of an exported Go function. */
export interface RawAnswer {
  json: string | Uint8Array<ArrayBuffer>;
  bytes: Uint8Array;
  exit?: number;
  stderr?: string;
  files?: import("../embed/klog.mjs").RunFile[];
}

/** The functions that Go registers on its global object. */
export interface Exports {
  demo(name: string, options: object): Promise<RawAnswer>;
  run(line: string | readonly string[]): Promise<RawAnswer>;
  play(script: Uint8Array, options: object): Promise<RawAnswer>;
  playground(script: Uint8Array, request: object): Promise<RawAnswer>;
  recovery(original: Uint8Array, damaged: Uint8Array, request: object): Promise<RawAnswer>;
  check(exercise: object): Promise<RawAnswer>;
  /** read returns a file's bytes, or why it cannot; so this call cannot go to a worker */
  playLine(words: string[], read: (path: string) => Uint8Array | string): Promise<RawAnswer>;
  /** disk has the functions of cli/disk.js; so this call cannot go to a worker either */
  demoLine(words: string[], disk: object): Promise<RawAnswer>;
  inspect(bytes: Uint8Array, options: object): Promise<RawAnswer>;
  experiment(name: string, options: object): Promise<RawAnswer>;
  playQuote(line: string, script: Uint8Array): Promise<RawAnswer>;
  /** the demos' module has only these two */
  runDemo(line: string): Promise<RawAnswer>;
  parseDemo(line: string): Promise<RawAnswer>;
  version: string;
  ready?: () => void;
  /** set by the host: see ScriptProgress */
  monitor?: (line: number, done: number, warning: string) => void;
  /** set by the host: maximum file system operations per call; 0 for no limit */
  steps?: number;
}

/** A connection to a host, in a worker or on the current thread. */
export interface Link {
  rung: Rung;
  /** why the preferred strategies failed */
  reasons: SerializedError[];
  post(message: ToHost): void;
  /** replaces the previous listener */
  listen(listener: LinkListener): void;
  close(): void;
}

export interface LinkListener {
  message(message: FromHost): void;
  died(error: Error): void;
}

/** The Go class of wasm_exec.js. */
export interface GoProgram {
  importObject: WebAssembly.Imports;
  exit: (code: number) => void;
  run(instance: WebAssembly.Instance): Promise<void>;
}

export type MakeGo = (globals: object) => new () => GoProgram;

/** The parts of a worker's global scope in use; TypeScript's DOM library has no type for it. */
export interface WorkerScope {
  addEventListener(type: "message", listener: (event: MessageEvent<ToHost>) => void): void;
  postMessage(message: FromHost, transfer?: Transferable[]): void;
}

/** A replica in a story: the ids of its broker and its partition. */
export interface ReplicaPlace {
  actor: string;
  partition: string;
}

/** A row of the engine's table of controls: see engine/internal/play/control/table.go. */
export interface Control {
  kind: "input" | "button" | "switch" | "panel" | "";
  /** a lesson must allow all of these, or the control cannot work */
  commands: string[];
  /** replaces `commands` in Kafka mode */
  kafkaCommands?: string[];
  /** the commands that it helps to write, but does not depend on */
  serves: string[];
  icon: string;
  /** the fields that stand beside a button */
  fields: string[];
  /** the menu that chooses who acts */
  actor?: "broker" | "member" | "producer";
  /** the controls of the kind "input" that change what a button writes */
  inputs: string[];
  isKafkaOnly?: true;
  /** a lesson that lists its command, and no controls, gets it */
  isBasic?: true;
  /** such a lesson gets this button too, while that menu has several items */
  impliedBy?: "batch" | "broker";
  isOnStage?: true;
  isOnCluster?: true;
  isUnderTransactions?: true;
}

/** The engine's answer to the playground request `{ describe: "controls" }`. */
export interface ControlTable {
  /** a row leaves out what is empty, and `inputs` if it has only the actor */
  controls: Record<string, Partial<Control>>;
  fields: Record<string, { initial: string; choices?: string[]; kafkaChoices?: string[] }>;
  readOnlyCommands: string[];
  /** the commands that can bring a new client or group onto the stage */
  clientCommands: string[];
}

/** The values of the fields and menus. The named ones are those that the page's code reads. */
export type Fields = Record<string, string>
  & Record<"acks" | "batch" | "broker" | "key" | "topic", string>;

/** The engine's answer to the playground request `{ describe: "script" }`, which runs nothing. */
export interface Outline {
  /** "" if the script has no command or does not parse */
  mode: "step" | "kafka" | "";
  /** the name of each line's command, without blank lines and comments; "" for an unknown one */
  commands: string[];
  /** the producers and consumers that it starts, and the groups that it names */
  clients: string[];
  /** the controls that could have written it, and the inputs that serve any command */
  controls: string[];
}

/** A change that the engine makes to the playground's script. */
export type PlaygroundEdit = (
  | { edit: "button"; name: string; [field: string]: string | number }
  | { edit: "switch"; name: string; on: boolean }
  | { edit: "records"; records: string }
  | { edit: "undo" }
  | { edit: "run"; ms: number }
  | { edit: "setting"; scope?: PanelSetting["scope"]; name: string; value: string }
  | ({ edit: "flip"; pos: number } & ReplicaPlace)
) & {
  /** first cut the script after this many steps, and remove its expect lines */
  steps?: number;
  /** first cut the script at this time of the story; a setting that acts from the start ignores it */
  atMs?: number;
  /** the `events` of the answer that the page has: allows a PartialAnswer */
  after?: number;
};

/** Why an edit has changed nothing. */
export interface Refusal {
  refusal: string;
  /** the cluster can run no further */
  isLimit?: boolean;
}

/** A row of Kafka mode's settings panel. */
export interface PanelSetting {
  name: string;
  /** a producer's or a topic's acts from now on, and the others act from the start */
  scope: "producer" | "consumer" | "topic" | "cluster";
  /** the control that offers it */
  control: string;
  /** the one in effect */
  value: string;
  choices: string[];
  /** by the lesson's setup or commands */
  isLocked: boolean;
  /** the setting because of which Java has turned this one off, or "" */
  offBy: string;
}

export type PlaygroundRequest = (PlaygroundEdit | {}) & {
  lang: string;
  goal: string;
  /** text that the script must begin with, or the request is refused; no edit changes it */
  setup?: string;
  /**
   * the only commands after the setup, separated by spaces; expect and show are always allowed. Any
   * other is an error with the code "not-allowed", and then nothing runs
   */
  commands?: string;
  /** describe the controls before each step too */
  everyStep: boolean;
  /** add the evidence tables to a story in Kafka mode */
  evidence?: boolean;
  newest: boolean;
  /** give each step all the fields of a PlayStep, which only an author's own script reads */
  wholeSteps?: boolean;
};

/** The fields of a step that the widgets read. The playground's answers may have no others. */
export type BriefStep = Pick<PlayStep, "line" | "command" | "ok" | "text" | "nowMs" | "kafkaNotes">;

/** The run of a scenario that quotes show. Its lines are those of the script, counted from 1. */
export interface QuotedScenario {
  /** the command line, in a form that is the same for all of its spellings */
  command: string;
  lang: "th" | "en";
  /** one for each command that has run. After a syntax error, those are the commands above it */
  steps: BriefStep[];
  errors: { line: number; code: string; message: string }[];
  notes: { line: number; message: string }[];
  /** nothing has run, not even above the first error */
  isRejected: boolean;
}

/** What the controls can do at one point of a script. The lists have the names of buttons. */
export interface ControlState {
  ready: string[];
  isKafka: boolean;
  /** what Send sends while the record field is empty */
  record: string;
  /** the same, without a key */
  value: string;
  /** those that can work once the record field has text */
  readyWithRecord: string[];
  brokers: { name: string; actor: string; up: boolean; isolated: boolean; isSlow: boolean; ready: string[] }[];
  consumers: { name: string; actor: string; isMember: boolean; frozen: boolean; ready: string[] }[];
  /** the name of the current consumer, or "" */
  consumer: string;
  producers: { name: string; ready: string[] }[];
  /** the name of the current producer, or "" */
  producer: string;
  /** the default one first */
  topics: string[];
  /** the newest ones that were sent */
  batches: { batch: number; firstSeq: number; lastSeq: number }[];
}

export type StoredBatch = NonNullable<PlayStep["batch"]> & {
  /** it is in the last segment */
  canFlip: boolean;
};

/** A run of the script and then of the goal's commands that act, up to the line that is unmet. */
export interface GoalCheck extends Pick<PlayResult, "story"> {
  steps: BriefStep[];
  /** the first step of the goal */
  first: number;
  /** those commands, as a script */
  lines: string;
}

/** Asks for an incident's replay or check. See ui/incident/markup.js. */
export type IncidentRequest = Record<string, string>;

/** A goal of an incident, with a point for each time at which its standing changes. */
export interface IncidentGoal {
  label: string;
  points: { timeMs: number; state: "met" | "missed" | "open"; text: string }[];
}

export interface PlaygroundAnswer extends Omit<PlayResult, "steps"> {
  steps: BriefStep[];
  /** only in the answer to an incident's replay */
  incident?: { alertMs: number; goals: IncidentGoal[] };
  goal?: {
    holds: boolean;
    /** feedback is the comment on the goal's line, or else a sentence in the run's language */
    unmet: (NonNullable<NonNullable<PlayResult["goal"]>["unmet"]> & { feedback: string }) | null;
    check: GoalCheck | null;
  };
  /** after the edit */
  script: string;
  /** the first step that a button or a flip added */
  firstNew: number;
  controls: {
    /** the switches that are on */
    on: string[];
    /** the switches that cannot move, because the script begins with `demo` */
    locked: string[];
    /** the records and options of the last send line */
    records: string;
    /** the last one is the state after the script */
    states: ControlState[];
    /** in Kafka mode, as is their summary in one line */
    settings?: PanelSetting[];
    summary?: string;
    /** the topic whose settings are listed */
    topic?: string;
  };
  /** in Kafka mode: the number of the story's events, and its first and last time */
  events?: number;
  startMs?: number;
  nowMs?: number;
  /** the leader's newest batch, if it was asked for */
  newest: StoredBatch | null;
}

/** What is new after a tick or a press in Kafka mode: see extend.js. */
export interface PartialAnswer extends Required<Pick<PlaygroundAnswer, "script" | "firstNew"
  | "controls" | "events" | "startMs" | "nowMs" | "bytes" | "stderr" | "elapsedMs">> {
  from: number;
  /** they replace those from that index on */
  steps: BriefStep[];
  /** the events to add to each of these steps; a tick has no key event, and may have none at all */
  story: { steps: StoryEvent[][] };
}
