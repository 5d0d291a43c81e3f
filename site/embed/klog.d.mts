// Type declarations for klog.mjs, the JavaScript API of kaen-log.

/** An option's value. Pass integers above 2^53 - 1 as decimal strings or BigInts. */
export type OptionValue = string | number | bigint | boolean | undefined;

/** Options of `produceDemo`. */
export interface ProduceOptions {
  /**
   * The acks setting in the "offsets" section: 0, 1 (default) or "all". The broker rejects other
   * integers.
   */
  acks?: OptionValue;
  /** The number of batches to send in the "offsets" section, from 1 to 64. Default: 3. */
  batches?: OptionValue;
  /**
   * Also leave a torn batch at the end of the file, then reopen and truncate it. Default: false.
   */
  truncateTail?: OptionValue;
  /** The broker's clock and the records' base timestamp, in ms. Default: 1700000000000. */
  nowMs?: OptionValue;
  /** A directory in the engine's in-memory file system to write the segments to. */
  dir?: OptionValue;
  /** The output language: "th" (default) or "en". */
  lang?: OptionValue;
  /** Include `story` in the result. Default: false. */
  story?: OptionValue;
  /** Include `files` in the result. Default: false. */
  files?: OptionValue;
}

/** Options of `dedupDemo`. */
export interface DedupOptions {
  /** The producer id; the "limits" section uses this id plus 1. Default: 1000. */
  pid?: OptionValue;
  /** The sequence range of the batch whose ack is lost. Default: "7..9". */
  seq?: OptionValue;
  /** Retry that batch. Default: false. */
  resend?: OptionValue;
  /** The broker's clock and the records' base timestamp, in ms. Default: 1700000000000. */
  nowMs?: OptionValue;
  /** A directory in the engine's in-memory file system to write the segments to. */
  dir?: OptionValue;
  /** The output language: "th" (default) or "en". */
  lang?: OptionValue;
  /** Include `story` in the result. Default: false. */
  story?: OptionValue;
  /** Include `files` in the result. Default: false. */
  files?: OptionValue;
}

/** Options of `recoveryDemo`. */
export interface RecoveryOptions {
  /** The broker's clock and the records' base timestamp, in ms. Default: 1700000000000. */
  nowMs?: OptionValue;
  /** A directory in the engine's in-memory file system to write the segments to. */
  dir?: OptionValue;
  /** The output language: "th" (default) or "en". */
  lang?: OptionValue;
  /** Include `story` in the result. Default: false. */
  story?: OptionValue;
  /** Include `files` in the result. Default: false. */
  files?: OptionValue;
}

/** A value from a run. Integers above 2^53 - 1 are decimal strings. */
export type Value = number | string | boolean;

/** One line of a demo's output, with the values that it shows. */
export interface Line {
  /** Identifies the kind of line within its section. The rows of a table share an id. */
  id: string;
  text: string;
  values: Record<string, Value>;
}

/** One section of a demo's output. */
export interface Section {
  id: string;
  title: string;
  lines: Line[];
}

/** A trace event from the engine. Its other fields depend on `type`. */
export interface Event {
  step: number;
  type: string;
  [field: string]: unknown;
}

/** A demo run as data, the same as the command line prints with `--format json`. */
export interface RunShape {
  demo: string;
  flags: Record<string, Value>;
  /** True if the options are those of the golden output, the demo's reference output. */
  golden: boolean;
  sections: Section[];
  events: Event[];
  /** Present with the `story` option. It has one step for each section. */
  story?: Story;
}

/** A file that a run wrote. */
export interface RunFile {
  /** The path below the run's directory, with slashes, such as "idem/00000000000000000000.log". */
  name: string;
  /** The file's contents, in a buffer of their own. */
  bytes: Uint8Array;
}

/** The result of `produceDemo`, `dedupDemo` or `recoveryDemo`. */
export interface DemoResult extends RunShape {
  /** The output as text. */
  text: string;
  /** The output as UTF-8 bytes. */
  bytes: Uint8Array;
  /** Present with the `files` option: the logs' files as `--dir` leaves them, sorted by name. */
  files?: RunFile[];
  elapsedMs: number;
}

/** The result of `run`. It also has the fields of `RunShape` if the command ran a demo. */
export interface CommandResult extends Partial<RunShape> {
  /** Standard output. */
  text: string;
  bytes: Uint8Array;
  /** The exit status: 0 for success, 1 for a failure, 2 for a usage error. */
  exit: number;
  stderr: string;
  elapsedMs: number;
}

/** Options of the "resend" experiment. */
export interface ResendOptions {
  /** Whether the producer has a producer id and sequence numbers. Default: true. */
  idempotent?: OptionValue;
  /** 0 (default) for Kafka's default segment size, or 256 for one segment per batch. */
  segmentBytes?: OptionValue;
  /**
   * Up to 64 comma-separated actions. "send", "lose-request" and "lose-ack" each send the next
   * batch, "again:N" retries batch N, and "restart" restarts the broker. Default: "".
   */
  moves?: OptionValue;
}

/** One action and the state after it. Sequence numbers are -1 without idempotence. */
export interface ResendStep {
  move: "send" | "lose-request" | "lose-ack" | "again" | "restart";
  /** The batch number, starting at 1; 0 for a restart. */
  batch: number;
  firstSeq: number;
  lastSeq: number;
  /** The number of bytes that the producer sent in this step. */
  sentBytes: number;
  /** The CRC-32C of all bytes that the producer has sent so far. */
  sentSum: number;
  /** The number of bytes that the producer received in this step. */
  heardBytes: number;
  /** The CRC-32C of all bytes that the producer has received so far. */
  heardSum: number;
  /**
   * True if the request reached the broker. Then `code` and `base` are the error code and base
   * offset in its response, even if that response was lost.
   */
  served: boolean;
  code: number;
  base: number;
  verdict: "" | "APPEND" | "DUPLICATE" | "OUT_OF_ORDER_SEQUENCE_NUMBER";
  expected: number;
  got: number;
  /** The sequence ranges in the broker's dedup window before this step, oldest first: "0..1". */
  before: string[];
  /** The dedup window after this step. */
  window: string[];
  /** The sequence range that was evicted from the window, or "". */
  evicted: string;
  logEnd: number;
  segments: number;
}

/** The result of the "resend" experiment. */
export interface ResendShape {
  idempotent: boolean;
  segmentBytes: 0 | 256;
  steps: ResendStep[];
  /** Each batch that was sent. `copies` is how many times it appears in the final log. */
  batches: {
    firstSeq: number; lastSeq: number; records: number; bytes: number; copies: number;
  }[];
}

/** Options of the "cut" experiment. */
export interface CutOptions {
  /** The number of bytes to keep of the recovery demo's torn log, from 0 to 1425 (default). */
  at?: OptionValue;
  /** Whether to truncate the torn tail before appending the new batch. Default: true. */
  truncate?: OptionValue;
}

/** A batch in a segment file: its byte position and size, and its first and last offsets. */
export interface CutBatch {
  pos: number;
  size: number;
  base: number;
  last: number;
}

/** The result of cutting a log short and then appending a batch. */
export interface CutShape {
  at: number;
  truncate: boolean;
  /** The log end offset when the shortened log was opened. */
  logEnd: number;
  /** The number of bytes after the last complete batch. */
  torn: number;
  /** The Produce error code: 0, or 56 (KAFKA_STORAGE_ERROR) if the log still has a torn tail. */
  code: number;
  codeName: string;
  /** Why the broker rejected the batch, or "". */
  refusal: string;
  /** True if the broker rejected the batch, and it was then appended without any check. */
  blind: boolean;
  /** The new batch, as it was written at the end of the file. */
  appended: CutBatch;
  /** The file size when the log is reopened. */
  fileSize: number;
  /** The batches that can be read after reopening. */
  read: CutBatch[];
  /** The byte position at which reading stops. It equals `fileSize` if the whole file is valid. */
  stop: number;
  /**
   * Why reading stops:
   * - "too-short": a batch's length field runs past the end of the file.
   * - "other-crc": a batch fails its CRC check.
   * - "no-batch": the length or the magic byte is invalid.
   * - "": reading reached the end of the file.
   */
  obstacle: "too-short" | "other-crc" | "no-batch" | "";
  /** The engine's error message for `obstacle`, or "". */
  reason: string;
  /** True if the appended batch is in `read`. */
  found: boolean;
}

/** Options of the "every-cut" experiment. */
export interface EveryCutOptions {
  /** The shortest log length to recover, in bytes. Default: 0. */
  from?: OptionValue;
  /** The longest log length to recover, in bytes. Default and maximum: 1425, the whole log. */
  to?: OptionValue;
}

/** What recovery keeps of the recovery demo's torn log when it is cut at each length. */
export interface EveryCutShape {
  from: number;
  to: number;
  /**
   * One entry per length, in order. `kept` is in bytes. `last` is the last offset, or -1 if no
   * batch is complete.
   */
  outcomes: { length: number; kept: number; batches: number; logEnd: number; last: number }[];
}

/** The options and the result type of each experiment, by name. */
export interface Experiments {
  /** Loses requests and acks, retries batches, and reports what ends up in the log. */
  "resend": { options: ResendOptions; shape: ResendShape };
  /** Cuts a log short, then appends a batch and tries to read it back. */
  "cut": { options: CutOptions; shape: CutShape };
  /** Runs recovery on every prefix of a log. */
  "every-cut": { options: EveryCutOptions; shape: EveryCutShape };
}

export type ExperimentName = keyof Experiments;

export type ExperimentResult<Name extends ExperimentName> =
  Experiments[Name]["shape"] & { elapsedMs: number };

/** Options of `inspect`. */
export interface InspectOptions {
  /** Also list the records of uncompressed batches, each after its batch. Default: false. */
  records?: OptionValue;
  /**
   * The file name, which determines the file format and the base offset. Default: the name of a
   * `RunFile`, or else "bytes".
   */
  name?: OptionValue;
}

/** An integer. Values above 2^53 - 1 are decimal strings. */
export type Integer = number | string;

/** The file's name, base offset and size. This is the first item. */
export interface FileItem {
  type: "file";
  file: string;
  base: Integer;
  size: Integer;
  /** The source of the base offset, if it is not the file name. */
  baseFrom?: string;
}

/** A batch with a readable header. If the batch is damaged, a `FaultItem` follows. */
export interface BatchItem {
  type: "batch";
  pos: Integer;
  size: Integer;
  baseOffset: Integer;
  lastOffset: Integer;
  leaderEpoch: Integer;
  producerId: Integer;
  producerEpoch: Integer;
  baseSequence: Integer;
  lastSequence: Integer;
  count: Integer;
  baseTimestamp: Integer;
  maxTimestamp: Integer;
  codec: string;
  crc: "ok" | "differs";
  transactional: boolean;
  control: boolean;
  logAppendTime: boolean;
  deleteHorizon: boolean;
}

/** A valid message in a legacy format (magic 0 or 1). It is not decoded. */
export interface OldItem {
  type: "old";
  pos: Integer;
  size: Integer;
  offset: Integer;
  magic: Integer;
}

/** A record. A binary key or value is in `keyHex` or `valueHex` instead of `key` or `value`. */
export interface RecordItem {
  type: "record";
  offset: Integer;
  timestamp: Integer;
  /** The number of headers. */
  headers: Integer;
  key?: string | null;
  keyHex?: string;
  value?: string | null;
  valueHex?: string;
  /** The headers, if there are any. */
  headerList?: Pick<RecordItem, "key" | "keyHex" | "value" | "valueHex">[];
  /** In a control batch: Kafka's name for the marker, such as "COMMIT", or "of another type". */
  marker?: string;
  /** In a COMMIT or ABORT marker: the epoch of the coordinator that wrote it. */
  coordinatorEpoch?: Integer;
  /** The decoded commit in a `__consumer_offsets` record. A tombstone has no optional fields. */
  offsetCommit?: {
    group: string; topic: string; partition: Integer; deleted: boolean;
    offset?: Integer; leaderEpoch?: Integer; timestamp?: Integer; metadata?: string;
  };
  /** The decoded group in a `__consumer_offsets` record. A tombstone has no optional fields. */
  groupMetadata?: {
    group: string; deleted: boolean; generation?: Integer; protocolType?: string;
    protocol?: string; leader?: string; timestamp?: Integer;
    members?: {
      id: string; instanceId: string; clientId: string; clientHost: string;
      sessionTimeoutMs: Integer; rebalanceTimeoutMs: Integer;
      /** Present if it is in the consumer protocol's format. */
      assignment?: { topic: string; partitions: Integer[] }[];
    }[];
  };
  /** A decoded record of a group with `group.protocol=consumer`. Its type decides the fields. */
  consumerGroup?: {
    group: string; deleted: boolean;
    /** Kafka's name without "ConsumerGroup", such as "MemberMetadata". */
    type: string;
    member?: string; epoch?: Integer; previousEpoch?: Integer; state?: string;
    instanceId?: string; rackId?: string; clientId?: string; clientHost?: string;
    assignor?: string; rebalanceTimeoutMs?: Integer;
    regex?: string; topics?: string[]; timestamp?: Integer;
    target?: { topicId: string; partitions: Integer[] }[];
    assigned?: { topicId: string; partitions: Integer[] }[];
    revoking?: { topicId: string; partitions: Integer[] }[];
  };
  /** A decoded `__transaction_state` record. A tombstone has no optional fields. */
  transactionMetadata?: {
    transactionalId: string; deleted: boolean;
    /** Kafka's name, such as "Ongoing" or "PrepareCommit". */
    state?: string;
    producerId?: Integer; producerEpoch?: Integer;
    /** -1, except when the producer's epochs have run out. */
    previousProducerId?: Integer; nextProducerId?: Integer;
    /** 2 if the client uses KIP-890's protocol, else 0. */
    transactionVersion?: Integer;
    timeoutMs?: Integer; startTimestamp?: Integer; timestamp?: Integer;
    topics?: { topic: string; partitions: Integer[] }[];
  };
}

/** A range of offsets that is missing before the batch at `pos`. A gap is not a fault. */
export interface GapItem {
  type: "gap";
  file: string;
  pos: Integer;
  firstOffset: Integer;
  lastOffset: Integer;
}

/** Damage found in the file. */
export interface FaultItem {
  type: "fault";
  file: string;
  /** The byte position of the damaged batch. */
  pos: Integer;
  /** The number of bytes from `pos` that were left unscanned; 0 if the scan continued. */
  unread: Integer;
  /** What is wrong, including the position of the invalid field. */
  reason: string;
  /** The number of unreadable bytes from `pos`, including a damaged batch that was skipped. */
  size?: Integer;
}

/** An informational message, such as that a batch was not decompressed. */
export interface NoteItem {
  type: "note";
  file: string;
  text: string;
}

/** The totals for the file. This is the last item. */
export interface EndItem {
  type: "end";
  file: string;
  batches: Integer;
  records: Integer;
  nextOffset: Integer;
  oldMessages: Integer;
  faults: Integer;
  unreadableBytes?: Integer;
  /** The number of records with a valid CRC that were not decoded, such as compressed ones. */
  undecodedRecords?: Integer;
  preallocatedBytes?: Integer;
}

type Detail<Type, Numbers extends string> = { type: Type; file: string } & Record<Numbers, Integer>;

/** A range of intact batches after a fault, or an entry in an index, snapshot or checkpoint. */
export type DetailItem =
  | Detail<"intact", "pos" | "batches" | "firstOffset" | "lastOffset">
  | Detail<"indexEntry", "offset" | "pos">
  | Detail<"timeIndexEntry", "timestamp" | "offset">
  | Detail<"producerState", "producerId" | "producerEpoch" | "lastSequence" | "lastOffset"
    | "offsetDelta" | "timestamp" | "coordinatorEpoch" | "currentTxnFirstOffset">
  | Detail<"abortedTxn", "producerId" | "firstOffset" | "lastOffset" | "lastStableOffset">
  | Detail<"leaderEpoch", "epoch" | "startOffset">
  | (Detail<"checkpoint", "partition" | "offset"> & { topic: string });

export type DumpItem = FileItem | BatchItem | OldItem | RecordItem | GapItem | FaultItem
  | NoteItem | EndItem | DetailItem;

/** The output of `klog dump --format json`. The items are in file order. */
export interface DumpShape {
  command: "dump";
  /** The `name` option. */
  path: string;
  items: DumpItem[];
  faults: Integer;
}

/** The result of `inspect`. */
export interface InspectResult extends DumpShape {
  /** The text output of `klog dump`. */
  text: string;
  /** The text output as UTF-8 bytes. */
  bytes: Uint8Array;
  /** The exit status: 1 if there are faults, otherwise 0. */
  exit: number;
  /** A one-line summary of the faults, or "". */
  stderr: string;
  elapsedMs: number;
}

/** Options of `play`. */
export interface PlayOptions {
  /** The language of the transcript and of errors: "en" (default) or "th". */
  lang?: OptionValue;
  /** Include `story` in the result. Default: false. */
  story?: OptionValue;
  /** Include `files` in the result. Default: false. */
  files?: OptionValue;
  /** Commands to run after the script, one per line. The goal is met if they all succeed. */
  goal?: OptionValue;
}

/** An error in a script. Error responses from the broker are not script errors. */
export interface PlayError {
  /** The line number, starting at 1. */
  line: number;
  /** The column in code points, starting at 1. */
  column: number;
  code: "syntax" | "limit" | "impossible" | "expect";
  message: string;
}

/** A record. A key or value that is not valid UTF-8 is also given in hex. */
export interface PlayRecord extends PlayPartition {
  key: string | null;
  keyHex?: string;
  value: string | null;
  valueHex?: string;
}

/** A topic partition. These fields are present only if the script uses several partitions. */
export interface PlayPartition {
  topic?: string;
  partition?: number;
}

/** A batch added to a broker's log. It replaces any batches at or after `pos` in its file. */
export interface PlayBatch {
  file: string;
  pos: number;
  size: number;
  baseOffset: Integer;
  lastOffset: Integer;
  leaderEpoch: number;
  /** The number of the `send` that produced it, or 0 if unknown. */
  batch: number;
  /** Only in a compacted segment: the indexes of the original records that remain. */
  kept?: number[];
}

/** A consumer's state after a step. */
export interface PlayConsumer {
  name: string;
  /** Present if it started with `--group`. */
  group?: string;
  /** The next offset to fetch from partition 0 of its topic; -1 if a member does not own that. */
  position: Integer;
  /** The committed offset, or -1 if there is none. */
  committed: Integer;
  /** With several partitions: the position and committed offset of each one that it reads. */
  partitions?: (Required<PlayPartition> & { position: Integer; committed: Integer })[];
  /** Records that were fetched but not yet processed. */
  polled: (PlayRecord & { offset: Integer })[];
  /** Records that were processed in this step. */
  processed: (PlayRecord & { offset: Integer; repeated: boolean })[];
  /** Unprocessed records that a restart skipped in this step. */
  lost: (PlayRecord & { offset: Integer })[];
}

/** A broker and its replica of orders-0 after a step. The arrays list only the step's changes. */
export interface PlayBroker {
  name: string;
  up: boolean;
  isolated: boolean;
  /** While the broker is down, these three offsets are the ones that it would restart with. */
  logStart: Integer;
  logEnd: Integer;
  highWatermark: Integer;
  /**
   * The segments that changed. Bytes from `synced` onward are only in the page cache. A batch that
   * ends beyond `size` is lost or torn.
   */
  segments: {
    file: string; baseOffset: Integer; size: number; synced: number;
    /** True if compaction replaced the file. Then `batches` lists its full contents. */
    rewritten?: boolean;
  }[];
  /** The names of the .log files that were removed. */
  removed: string[];
  /**
   * The batches that were written, replicated or rewritten, in order. A crash in the same step may
   * have lost them again.
   */
  batches: PlayBatch[];
  /**
   * The offset to which a follower truncated its log before it fetched more. A removed batch was
   * lost if its base offset is at least `truncatedTo ?? logEnd`; otherwise retention or compaction
   * removed it.
   */
  truncatedTo?: Integer;
  /** If true, discard all earlier dedup windows before applying `windows`. */
  windowsReset: boolean;
  /** Each producer's dedup window, oldest batch first: sequence ranges ("0..1") and offsets. */
  windows: { producerId: number; window: string[]; baseOffsets: Integer[] }[];
}

/** A Produce request. The producer id and sequence numbers are -1 without idempotence. */
export interface PlayRequest extends PlayPartition {
  /**
   * The batch number, as in `resend N`. It is 0 for a batch that `request` has edited. If such a
   * frame has no valid batch, `size` is 0 too, and the producer id and the sequences are -1.
   */
  batch: number;
  producer: string;
  producerId: number;
  firstSeq: number;
  lastSeq: number;
  acks: number;
  /** The size of the batch in bytes. */
  size: number;
  /** The leader that the request was sent to. */
  broker: string;
  /**
   * The error name, or "PENDING" while an acks=all request waits, "LOST" without a result, or
   * "CLOSED" if the broker has closed the connection. `expect` checks this field, `verdict` and
   * `baseOffset`.
   */
  error: string;
  verdict:
    "APPEND" | "DUPLICATE" | "OUT_OF_ORDER_SEQUENCE_NUMBER" | "INVALID_PRODUCER_EPOCH" | "NONE";
  baseOffset: Integer;
  /** True if the producer received a response. */
  responded: boolean;
  /** Where the batch was appended, if it was. */
  written?: { file: string; pos: number; baseOffset: Integer; lastOffset: Integer };
  /** The records of a `send`. A `resend` repeats the records of its original batch. */
  records?: PlayRecord[];
}

/** The result of one command in a scenario. */
export interface PlayStep {
  line: number;
  /** The command in its canonical form. */
  command: string;
  ok: boolean;
  /** This step's part of the transcript. */
  text: string;
  nowMs: Integer;
  /** The trace events. The manual's "JSON and HTTP" lists their types and fields. */
  events: Event[];
  /** The state of each broker. It is empty for `config`. */
  brokers: PlayBroker[];
  /** What Kafka would have done differently. An `id` is stable, and only `request` repeats one. */
  kafkaNotes?: { id: string; message: string }[];
  /** After `demo`, `producer` and `send`: the producer's new state. */
  producer?: { name: string; id: number; acks: number; epoch: number; nextSeq: number;
    /** With several partitions: each one's next sequence. The outer `nextSeq` is for orders-0. */
    partitions?: (Required<PlayPartition> & { nextSeq: number })[] };
  /** After `demo`: the section that has run last, and how many batches `resend` can repeat. */
  demo?: { name: string; section: string; batches: number };
  /** After `show frame`: the last frame that a producer has made. */
  frame?: {
    producer: string; headerVersion: 1 | 2; hex: string;
    fields: { name: string; pos: number; size: number; value: string }[];
  };
  /**
   * After `request`: why the broker has not taken the frame, or a part of it. `pos` and `field` are
   * those of the unedited frame. Behind its last byte, `field` is "".
   */
  refusals?: { error: string; pos: number; field: string; reason: string }[];
  /** After `send`, `resend` and `request`: the request. */
  request?: PlayRequest;
  /** With several partitions: one request per batch. `request` is the last of them. */
  requests?: PlayRequest[];
  /** Earlier requests that completed in this step, without `records` and `written`. */
  completed?: PlayRequest[];
  /** With more than one replica: the leader and the in-sync replicas of orders-0. */
  cluster?: { leader: string; leaderEpoch: number; isr: string[]; elr?: string[] };
  /** What `describe groups` prints. */
  groupStates?: StoryTables["groupStates"][]; groupOffsets?: StoryTables["groupOffsets"][];
  /** What `describe topics` prints. */
  topicConfigs?: StoryTables["topicConfigs"][]; topicPartitions?: StoryTables["topicPartitions"][];
  /** What `logs` prints. */
  logLines?: Omit<StoryTables["logLines"], "actor">[];
  /** In Kafka mode: what has changed, one for each such line of `text`. */
  news?: {
    kind: string; text: string; actor?: string; partitions: string[];
    /** How many records it concerns. */
    records: number;
    /** It has happened `count` times, from `timeMs` to `lastMs`. */
    timeMs: Integer; lastMs: Integer; count: number;
    /** The name of an exception or an error code, and a part of Java's message. */
    error?: string; java?: string;
  }[];
  /** After a `wait` in Kafka mode: its records, and those that still wait for their callback. */
  traffic?: {
    sent: number; acknowledged: number; failed: number; waiting: number; processed: number;
    slowestAckMs: number;
  };
  /**
   * After `fetch` and `poll`: the result. If the fetch has to wait, `error` is "PENDING", and a
   * later step reports the result.
   */
  fetch?: {
    topic?: string; partition?: number;
    offset: Integer; error: string; records: (PlayRecord & { offset: Integer })[];
    minBytes?: number; deadlineMs?: Integer;
    /** Under read_committed. `dropped` are the aborted records of the response. */
    isolation?: "read_committed"; lastStable?: Integer;
    dropped?: (PlayRecord & { offset: Integer })[];
  };
  /** With several partitions: every fetch in this step. `fetch` is the last of them. */
  fetches?: NonNullable<PlayStep["fetch"]>[];
  /** After `consumer`, `poll`, `process`, `commit`, `seek` and `leave`: the consumer's state. */
  consumer?: PlayConsumer;
  /** The consumer groups that the command has concerned. */
  groups?: {
    name: string;
    state: "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Stable" | "Dead"
      | "Assigning" | "Reconciling";
    /** Absent until the group uses the consumer protocol, whose `generation` is its epoch. */
    protocol?: "classic" | "consumer";
    generation: number;
    leader: string | null;
    /** With the `state` that `show groups` prints, and what each believes. */
    members: {
      name: string;
      state: string;
      frozen: boolean;
      generation: number;
      assigned: string[];
    }[];
    /** Only after `show groups`. */
    partitions?: (Required<PlayPartition> & { committed: Integer; lag: Integer })[];
  }[];
  /** A transactional producer's call. A `send` is here only if it waits, or has no batch. */
  txn?: {
    call: "init" | "begin" | "send" | "offsets" | "commit" | "abort";
    /** The producer's name, and its transactional id. */
    producer: string; id: string;
    /** "NONE", "PENDING" or a Kafka error. `sent` is false if the client has sent nothing. */
    error: string; sent: boolean;
    producerId: number; epoch: number;
  };
  /** Earlier calls that were pending, and ended in this step. */
  txnCompleted?: NonNullable<PlayStep["txn"]>[];
  /** The transactional ids whose state has changed, or all of them after `show transactions`. */
  transactions?: {
    id: string; state: string; producerId: number; epoch: number;
    /** Once the transaction is decided, those that lack their marker. */
    partitions: string[];
  }[];
  /** After `deliver`: the late requests and their results. */
  delivered?: {
    request: "produce" | "end-txn" | "txn-offset-commit"; producer: string; error: string;
  }[];
  /** After `lookup`: how the broker found the offset. */
  lookup?: {
    topic?: string; partition?: number;
    offset: Integer; file: string;
    /** The segment's offset index. `entry` is the index of the entry that was used, or -1. */
    entries: { offset: Integer; pos: number }[]; entry: number;
    /** The positions of the batch headers that were read. The last one is `pos`. */
    scanned: number[]; pos: number; size: number;
    /** The bytes read from the index, the headers and the batch, and the segment's size. */
    indexBytes: number; headerBytes: number; batchBytes: number; segmentBytes: number;
  };
  /** After `show log`: the batches in the segment files. A damaged batch has no offsets. */
  log?: {
    topic?: string; partition?: number;
    batches: {
      file: string; pos: number; size: number; damaged: boolean;
      baseOffset?: Integer; lastOffset?: Integer;
      outcome?: "open" | "committed" | "aborted"; marker?: "commit" | "abort";
    }[];
    /** Once a transactional producer has started. */
    lastStable?: Integer;
  };
  /** After `show batch`: the batch's bytes, and its fields with their positions in the file. */
  batch?: {
    topic?: string; partition?: number;
    file: string; pos: number; hex: string;
    fields: { name: string; pos: number; size: number; value: string }[];
  };
}

/** A machine-readable code and an explanation in the run's language. */
export interface Reason<Code extends string> {
  code: Code;
  text: string;
}

/**
 * The row type of each table in a story's state. A field with a table's name in the singular, such
 * as `replica`, contains the id of a row in that table. Optional fields appear only where they
 * apply, and may be added to a row later. Later releases may add tables, fields and values.
 */
export interface StoryTables {
  /** The participants. Ids look like "broker:A" and "producer:till". */
  actors: {
    role: "producer" | "broker" | "coordinator" | "consumer";
    name: string;
    up: boolean;
    /** True if it cannot reach the other brokers. */
    isolated: boolean;
    /** The producer id of an idempotent producer, otherwise null. */
    producerId: Integer | null;
    /** A consumer's isolation level. Without this field it is "read_uncommitted". */
    isolation?: "read_committed" | "read_uncommitted";
    /** Of a broker in Kafka mode. `cutOff` is from the controller, and `fenced` is its view. */
    cutOff?: boolean; fenced?: boolean; stopping?: boolean; killed?: boolean;
    /** Of one of several brokers, or in Kafka mode: it is down after a clean stop. */
    stopped?: boolean;
    /** Of a broker in Kafka mode: the delay of each of its fetches, or 0. */
    slowMs?: number;
    /** Of a consumer in Kafka mode: true while it cannot find its group's coordinator. */
    noCoordinator?: boolean;
    /** Of a consumer in Kafka mode: true once `commitSync` has waited a second for a broker. */
    blockedInCommit?: boolean;
    /** Of a consumer in Kafka mode: the id of a record that it keeps failing on, or null. */
    stuckOn?: string | null;
  };
  /** Only Kafka mode has a row, whose id is "controller". */
  controllers: { up: boolean };
  /**
   * If the groups live on the brokers: the replicas of their log, and the broker that leads it, or
   * null. All are actor ids, as the controller sees them. The id is "groups".
   */
  coordinators: { broker: string | null; replicas: string[]; isr: string[] };
  /** In Kafka mode: the leader that a client has last heard of, or null for none. */
  routes: { actor: string; partition: string; leader: string | null };
  /** The settings, by name. A topic may override a value. */
  settings: { value: string };
  /** The topics, by name, with their effective settings. */
  topics: { settings: Record<string, string> };
  /** The partitions. Ids look like "orders-0". `leader` and `isr` contain actor ids. */
  partitions: {
    topic: string; index: number; leader: string; epoch: number; isr: string[];
    /** Why none of its records can be read, or null. */
    unreadable: Reason<"leader-down"> | null;
    /** In Kafka mode. While it is `leaderless`, `leader` is the last one. */
    leaderless?: boolean; elr?: string[];
  };
  /** The replicas. While its broker is down, a replica shows the offsets it would restart with. */
  replicas: {
    actor: string; partition: string;
    logStart: Integer; logEnd: Integer; highWatermark: Integer;
    /** The last stable offset: read_committed reads below it. It is at most the high watermark. */
    lastStable?: Integer;
    /** The last completed step of a segment swap that a crash interrupted, or null. */
    swap: "cleaned" | "swap" | "deleted" | null;
    /** In Kafka mode: true if it still leads in an epoch that the controller has ended. */
    zombie?: boolean;
    /**
     * With several brokers, or in Kafka mode. "offline": its broker is down. "eligible": it is in
     * the ELR. "behind": it is outside the ISR, or has restarted and not been accepted yet.
     */
    role?: "leader" | "zombie" | "in-sync" | "behind" | "eligible" | "offline";
  };
  /** The segment files. Bytes from `synced` onward are only in the page cache. */
  segments: { replica: string; file: string; baseOffset: Integer; size: number; synced: number };
  /** The batches in the segments. Compaction can leave a batch with no records. */
  batches: {
    replica: string; segment: string; pos: number; size: number;
    baseOffset: Integer; lastOffset: Integer; epoch: number;
  };
  /** The records that producers sent. A record keeps its id across retries and replicas. */
  records: Omit<PlayRecord, keyof PlayPartition> & {
    /** The short name used in labels. */
    name: string;
    /** The producer's actor id. */
    producer: string;
    /** In Kafka mode it is "" until the producer has chosen one. */
    partition: string;
    timeMs: Integer;
    sequence: number | null;
    /** True if the producer received a successful ack for it. */
    acknowledged: boolean;
    /** Why consumers cannot read it, or null. */
    unreadable: Reason<"not-written" | "uncommitted" | "damaged" | "not-on-leader" | "lost"
      | "compacted" | "deleted"> | null;
    /** Why a read_committed consumer does not get it although it is readable, or null. */
    hidden?: Reason<"open" | "aborted" | "behind-open" | "marker"> | null;
    /** Present if it is a transaction's marker. Its key and its value are then null. */
    marker?: "commit" | "abort";
    /** In Kafka mode: when its callback came, and the Java exception in that, if any. */
    completedMs?: Integer; exception?: string;
    /** In Kafka mode: its send, its callback and any loss or duplicate, unless it has simply arrived. */
    journey?: string;
    /** True if its producer was killed before its callback ran. */
    abandoned?: boolean;
    /** True if the application has sent it although the log already had the same record. */
    sentAgain?: boolean;
    /** If the command `demo` has sent it: the number of its batch, as in `resend N`. */
    demoBatch?: number;
  };
  /** A record stored at an offset of one replica. `batch` is null once it has left the file. */
  copies: {
    record: string; replica: string; batch: string | null; offset: Integer;
    standing: "cached" | "synced" | "torn" | "corrupt" | "stranded" | "lost" | "compacted"
      | "deleted";
    /** True if it is below this replica's high watermark, or was when it was last intact. */
    committed: boolean;
    /** True if the leader already had the record when it wrote this copy. */
    duplicate: boolean;
    /** Of a record in a transaction: what the next marker of its producer in this log says. */
    outcome?: "open" | "committed" | "aborted";
  };
  /** The dedup windows: a producer's most recent batches on one replica, oldest first. */
  windows: {
    replica: string; producerId: Integer; epoch: number;
    batches: { firstSeq: number; lastSeq: number; baseOffset: Integer; lastOffset: Integer }[];
  };
  /** The requests parked at a broker or the coordinator. Four fields match their events. */
  waiting: {
    from: string; to: string; partitions: string[]; records: string[];
    /** For a fetch: the bytes that are available now, and the minimum that it waits for. */
    bytes: number | null; minBytes: number | null;
    /** The broker waits for the rest of an edited frame. */
    unfinished?: true;
  };
  /** A partition assigned to a consumer, and the next offset to fetch. */
  assignments: {
    actor: string; partition: string; group: string;
    /** Null until the consumer has looked up where to start. */
    position: Integer | null;
    /**
     * - "owned": the consumer reads the partition.
     * - "moving": the group has assigned it to this member, which has yet to take it.
     * - "stale": the member believes that it owns it, but the group has dropped the member.
     */
    standing: "owned" | "moving" | "stale";
    /** The offset at which an open transaction last stopped a poll. It stays after that ends. */
    heldAt?: Integer;
  };
  /** The consumer groups, by name. A consumer that started without `--group` has none. */
  groups: {
    /** Kafka's name for the state. A group that nobody has joined yet is "Empty". */
    state: "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Stable"
      | "Assigning" | "Reconciling";
    generation: number;
    assignor: "range" | "roundrobin" | "cooperative-sticky" | "uniform";
    /** Actor ids: the member that computes the assignment, and all that the coordinator lists. */
    leader: string | null; members: string[];
    /** The sum of the group's `lags`. */
    lag: Integer;
    /** Absent until the group uses the consumer protocol, whose `generation` is its epoch. */
    protocol?: "classic" | "consumer";
  };
  /** The consumers that started with `--group`. The id is the actor's. */
  members: {
    actor: string; group: string;
    /**
     * - "new": it has started, and has not asked to join yet.
     * - "waiting": it has asked to join, and has no assignment for the new generation yet.
     * - "active", "idle": it is in the group, with partitions or without any.
     * - "out": the group has dropped it, or it has left. After `leave`, its actor is not `up`.
     */
    status: "new" | "waiting" | "active" | "idle" | "out";
    /** True from `freeze` to `thaw`, whatever its status. */
    frozen: boolean;
    /** The generation that it believes in, or null. */
    generation: number | null;
    /** The sum of the `lags` of the partitions that it owns. */
    lag: Integer;
    /** In Kafka mode: the records that it can process in a second, or null for any number. */
    rate?: number | null;
    /** In Kafka mode: where its unprocessed records are heading. Commits do not affect it. */
    trend?: "rising" | "falling" | "steady";
  };
  /**
   * For each partition of a group's topics: the leader's high watermark minus the committed offset
   * or, without one, the log start.
   */
  lags: { group: string; partition: string; lag: Integer };
  /** A group's committed offset. */
  commits: { group: string; partition: string; offset: Integer };
  /** An offset that an open transaction has sent. It becomes a commit if that commits. */
  pendingCommits: { group: string; partition: string; offset: Integer; transaction: string };
  /** What the coordinator knows of each transactional id, which is the row's id. */
  transactions: {
    state: "Empty" | "Ongoing" | "PrepareCommit" | "PrepareAbort" | "CompleteCommit"
      | "CompleteAbort";
    /** The actor id of the producer that started last with this id. */
    producer: string;
    producerId: Integer; epoch: number;
    /** The partitions of the transaction, until it is complete; those that have their marker. */
    partitions: string[]; marked: string[];
    /** Whether it has consumer offsets, which take a marker in the coordinator's own log. */
    offsets: "none" | "added" | "marked";
    /** When the coordinator aborts it, if it is "Ongoing"; otherwise null. */
    deadlineMs: Integer | null;
  };
  /** The transactional producers, and what each believes. The id is the actor's. */
  producers: {
    actor: string;
    /** Its transactional id. `transactions` has that row once the coordinator has heard of it. */
    transactionalId: string;
    /** Null until the coordinator has answered. */
    epoch: number | null;
    /** How many transactions it has begun. */
    count: number;
    /**
     * - "idle": it is between transactions.
     * - "open": it has begun one.
     * - "committing", "aborting": it has asked to end it, and has no answer yet.
     * - "failed": a request has failed, so it can only abort.
     * - "fenced": it knows that it can do nothing more.
     */
    status: "idle" | "open" | "committing" | "aborting" | "failed" | "fenced";
    /** True once another producer has taken its transactional id, whether it knows or not. */
    zombie: boolean;
  };
  /** The requests that the network holds back. The fields match their events. */
  held: {
    kind: string; from: string; to: string; label: string; partitions: string[]; records: string[];
  };
  /** What processing a record did outside Kafka, such as an SMS. No abort removes a row. */
  effects: {
    actor: string; record: string;
    /** What it is, such as "SMS". */
    name: string;
    /** True if the same effect had happened for this record before. */
    repeated: boolean;
  };
  /** What a consumer did with the record at an offset. */
  reads: {
    actor: string; record: string; offset: Integer;
    /** True if it was fetched and is waiting to be processed. */
    polled: boolean;
    /** How many times it was processed. */
    processed: number;
    /**
     * True if it was processed and the consumer, or its group, has processed the same record more
     * than once, at any offset.
     */
    repeated: boolean;
    /** True if it was repeated only because of a seek or a reset. */
    replayed?: boolean;
    /** True if a restart resumed after it although it was never processed. */
    skipped: boolean;
    /** True if the consumer was sent it, and dropped it because its transaction had aborted. */
    dropped?: boolean;
    /** True if the consumer failed on it, and sent it to the dead-letter topic. */
    deadLettered?: boolean;
  };
  /** How a broker found an offset. The first event of a later step removes the row. */
  lookups: {
    replica: string; offset: Integer; segment: string;
    /** The segment's offset index. Each entry is a batch's last offset and its byte position. */
    entries: { offset: Integer; pos: number }[];
    /** The index in `entries` at which the scan began, or null for the start of the segment. */
    entry: number | null;
    /** The ids of the batches whose headers were read, in order. `found` is the last one. */
    scanned: string[]; found: string;
    /** The bytes read from the index and the segment, and the segment's size. */
    bytesRead: number; segmentBytes: number;
    /** The parts of `bytesRead`. The active segment's index is in memory, and counts as 0. */
    indexBytes: number; headerBytes: number; batchBytes: number;
  };
  /** How the last send got its partitions, if there are several. The id is "last". */
  placements: {
    actor: string;
    /** The topic's partitions, and the send's different keys. No key counts as one. */
    count: number; total: number;
    /** The first eight keys, each with its first record. */
    keys: {
      record: string; partition: string; by: "hash" | "turn" | "sender"; hash: number | null;
      /** Where the key went last time, if the topic has grown since. */
      before: { count: number; partition: string } | null;
    }[];
  };
  /** The last fetch, if it sets max bytes or min bytes. The id is "last". */
  fetches: {
    actor: string; replica: string; offset: Integer;
    minBytes: number | null; maxBytes: number | null;
    /** The size of the response, and what decided it; 0 and null until there is one. */
    bytes: number; outcome: "all" | "full" | "oversized" | "enough" | "expired" | null;
  };
  /** In Kafka mode: the records so far. The id is "all". */
  totals: {
    /** `sent` is the sum of the other three and `abandoned`. */
    sent: number; acknowledged: number; waiting: number; failed: number;
    /** How many `expect acknowledged-lost` and `expect duplicated` list. */
    lost: number; duplicated: number;
    /** The id of one such record, or null. */
    lostRecord: string | null; duplicatedRecord: string | null; failedRecord: string | null;
    /**
     * Summed over all groups, and null without a consumer: how many `expect skipped` lists, and how
     * many records a group has processed more than once.
     */
    skipped: number | null; processedTwice: number | null;
    skippedRecord: string | null; processedTwiceRecord: string | null;
    /** How many records will never have a callback, because their producer was killed. */
    abandoned?: number;
    /** How many records went to a dead-letter topic, or null without a consumer. */
    deadLettered?: number | null;
  };
  /**
   * In Kafka mode, from the first load on: each second, whose number is the id. A second that is
   * absent had no callback and nothing waiting, and the lag and the trend of the one before.
   */
  samples: {
    /** From 0. `timeMs` is its end, or the end of a wait that has stopped within it. */
    second: number; timeMs: number;
    /** The callbacks within it. `slowestAckMs` is 0 without an ack. */
    acknowledged: number; failed: number; slowestAckMs: number;
    /** At `timeMs`: the age of the oldest record without a callback, or 0. */
    oldestWaitingMs: number;
    /** Of the group of the newest consumer, as for `expect lag`; null without a consumer. */
    lag: number | null; trend: "rising" | "falling" | "steady";
  };
  /** In Kafka mode: the producers. The id is the actor's. */
  senders: {
    actor: string;
    /** The records a second of its loads. */
    rate: number;
    /** Its waiting records. `blocked` ones are in no batch, for lack of memory or metadata. */
    buffered: number; inFlight: number; retrying: number; blocked: number;
    /** What its batches have reserved of buffer.memory, and whether a send waits for more. */
    bufferBytes: number; bufferLimit: number; full: boolean;
    acks: "0" | "1" | "all"; idempotent: boolean;
    /** The exception of its last retry or failure; null again after an ack with no retry left. */
    lastError: string | null;
    /** True if it is the part of a consumer that writes to the dead-letter topic. */
    sendsDeadLetters?: boolean;
  };
  /** In Kafka mode: a batch inside a producer, from its first record until its callbacks. */
  outgoing: {
    actor: string; partition: string;
    /** Batches are numbered from 1, oldest first. */
    number: number;
    /** The ids of its first eight records, and how many it has. */
    records: string[]; count: number;
    /** Its size, and the size at which it is full. */
    bytes: number; limit: number;
    /** "waiting": it is full, and has not been sent. "retrying": it will be sent again. */
    state: "filling" | "waiting" | "in-flight" | "retrying";
    /** How often it has been sent, and the exception of the last attempt that failed. */
    attempts: number; error: string | null;
  };
  /** In Kafka mode: the turning points of a run, for a time axis. `kind` is an event's kind. */
  marks: { timeMs: number; kind: string; label: string; short: string; weight: number };
  /** In Kafka mode: the situation and its cause, as `lead`, a space and `rest`. The id is "now". */
  headlines: { lead: string; rest: string };
  /**
   * Evidence: a line of a client's log. Rows are only added, in the order of time. Only a
   * playground in Kafka mode that shows the view `evidence` has this table and the next five.
   */
  logLines: {
    actor: string; timeMs: number; level: "INFO" | "WARN" | "ERROR";
    /** Kafka's name of an error code or an exception, which `text` does not repeat. */
    error: string | null;
    text: string;
    /** True if the application writes the line, and not Kafka's client library. */
    application?: boolean;
  };
  /** Evidence: a row of `kafka-consumer-groups --describe`. The tool prints null as "-". */
  groupOffsets: {
    group: string; topic: string; partition: number;
    currentOffset: number | null; logEndOffset: number | null; lag: number | null;
    consumerId: string | null; host: string | null; clientId: string | null;
  };
  /** Evidence: a row of `kafka-consumer-groups --describe --state`. The id is the group's name. */
  groupStates: {
    group: string;
    /** A broker's name. It is null in step mode, and if the tool cannot reach one. */
    coordinator: string | null;
    strategy: string | null;
    /** It is null if the tool cannot get the group's state either. */
    state: string | null;
    members: number;
    /** The tool's warning or error. */
    notice: string | null;
    /** False if the tool fails. The group has no `groupOffsets` then. */
    available: boolean;
  };
  /** Evidence: the heading of a topic in `kafka-topics --describe`. The id is the topic's name. */
  topicConfigs: {
    topic: string; topicId: string; partitionCount: number; replicationFactor: number;
    configs: string;
  };
  /** Evidence: a partition in `kafka-topics --describe`, with texts such as "A,B" and "none". */
  topicPartitions: {
    topic: string; partition: number;
    leader: string; replicas: string; isr: string; elr: string; lastKnownElr: string;
  };
  /**
   * Evidence: a line of a chart, whose value changes only at the end of a second. `line` is the
   * name of a group, a partition or a broker, or "".
   */
  metrics: { chart: string; line: string; value: number };
}

/** A state change. It creates or updates a row, or removes the row if `set` is null. */
export type StoryChange = {
  [Table in keyof StoryTables]:
    { table: Table; id: string; set: Partial<StoryTables[Table]> | null };
}[keyof StoryTables];

/** A message between two actors, or a local event at one actor. */
export interface StoryEvent {
  /** A sequence number that starts at 1 and continues across steps. */
  id: number;
  timeMs: Integer;
  /** The event type. The "JSON and HTTP" page of the manual lists the kinds. */
  kind: string;
  /** The id of the sending or acting actor; null for the clock, the controller and the like. */
  from: string | null;
  /** The id of the receiving actor; null for a local event. */
  to: string | null;
  /** What happened to a message; null for a local event. */
  fate: "delivered" | "dropped" | "error" | "waiting" | "held" | null;
  /** The Kafka error name in a response, a client's exception in Kafka mode, or null. */
  error: string | null;
  /** For a response: the id of its request, which may be in an earlier step. */
  request: number | null;
  /** The id of the message that caused this event, or null. */
  cause: number | null;
  partitions: string[];
  records: string[];
  /** A short label of about 12 characters. */
  label: string;
  /** A one-sentence explanation. */
  text: string;
  /** How telling the event is: 0 for routine, and more for a result, a fault or a loss. */
  weight: number;
  /** True on one event of each step that has events: the last of those that weigh most. */
  key: boolean;
  /** The state changes. For a message, they take effect when it arrives. */
  changes: StoryChange[];
}

/** The messages, state changes and narration needed to animate a run. */
export interface Story {
  /** The changes that build the initial state. */
  setup: StoryChange[];
  /** The events of each step of a script, or of each section of a demo. */
  steps: StoryEvent[][];
  /** False if the story reached its size limit, in which case later steps are missing. */
  complete: boolean;
}

/** The story of a scenario. */
export interface PlayStory extends Story {
  /** Suggestions for the script's next line. */
  commands: {
    line: string;
    /** The command name, and the actor and partition that the line refers to. */
    name: string; actor: string | null; partition: string | null;
    /** Why the command cannot run now, or null if it can. */
    impossible: string | null;
  }[];
  /** Warnings about lines that are valid but probably mistakes. */
  notes: { line: number; column: number; message: string }[];
}

/** The output of `klog play --format json`. */
export interface PlayShape {
  /** True if `errors` is empty. */
  ok: boolean;
  /** The exit status: 0 for success, 1 if the run failed, 2 if the script does not parse. */
  exit: number;
  errors: PlayError[];
  /** The transcript. */
  text: string;
  steps: PlayStep[];
  /** Present with the `story` option. */
  story?: PlayStory;
  /**
   * Present with the `goal` option. `holds` is true if the goal is met. The code "script" means
   * that the script itself has an error.
   */
  goal?: { holds: boolean; unmet: Reason<PlayError["code"] | "script"> | null };
}

/** The result of `play`. */
export interface PlayResult extends PlayShape {
  /** The transcript as UTF-8 bytes. */
  bytes: Uint8Array;
  /** Present with the `files` option: what `klog play --export` writes, sorted by name. */
  files?: RunFile[];
  /** The error messages, one per line. */
  stderr: string;
  elapsedMs: number;
}

/** Download progress of the wasm module, in bytes of its file. */
export interface Progress {
  loaded: number;
  /** The total size, or 0 if unknown. */
  total: number;
}

/** The phase of a call: queued behind another call, loading the engine, or running. */
export type Phase = "waiting" | "loading" | "running";

/**
 * Cancellation, progress and timeout options for one call.
 *
 * If a callback throws, it is not called again, and the call rejects with the code "usage", the
 * callback's name in `field` and the thrown value in `cause`. Other calls are not affected.
 */
export interface CallOptions {
  /** Cancels the call. Aborting a running call terminates the worker; the next call restarts it. */
  signal?: AbortSignal;
  /** Reports download progress if this call has to load the wasm module. */
  onProgress?: (progress: Progress) => void;
  /** Called when the call enters each phase. */
  onPhase?: (phase: Phase) => void;
  /** The timeout in milliseconds, not counting loading; 0 for none. */
  timeoutMs?: number;
}

/**
 * The code of a `KlogError`.
 *
 * From the engine:
 * - "invalid-option": an option is unknown or has an invalid value.
 * - "usage": an argument is invalid, or a callback threw.
 * - "failed": the operation failed.
 * - "panic": an internal error. Later calls still work.
 *
 * While loading the wasm module or a script:
 * - "http": the server returned an error status.
 * - "network": the file could not be fetched or read.
 * - "html": the server returned an HTML page instead of the file.
 * - "empty", "cut-short": the file is empty, or truncated.
 * - "not-wasm": the file is not a valid wasm module.
 * - "integrity": the file does not match its expected checksum.
 * - "stalled": no data arrived for `stallMs`.
 * - "policy": the page's Content Security Policy (CSP) blocks the file or WebAssembly.
 * - "no-wasm": the browser lacks WebAssembly or another required API.
 *
 * From the worker:
 * - "worker-forbidden": the page is not allowed to start the worker.
 * - "worker-failed": the worker did not start.
 * - "worker-died": the worker exited or crashed.
 *
 * During a call:
 * - "ended": the wasm module terminated.
 * - "timeout": the call exceeded `timeoutMs`.
 * - "stopped": `stop()` was called.
 * - "budget": the call exceeded the operation limit of the main thread; it needs a worker.
 */
export type ErrorCode =
  | "invalid-option" | "usage" | "failed" | "panic"
  | "http" | "network" | "html" | "empty" | "cut-short" | "not-wasm"
  | "integrity" | "stalled" | "policy" | "no-wasm" | "old-browser"
  | "worker-forbidden" | "worker-failed" | "worker-died"
  | "ended" | "timeout" | "stopped" | "budget";

/** The error that calls reject with. An aborted call rejects with its signal's reason instead. */
export interface KlogError extends Error {
  name: "KlogError";
  code: ErrorCode;
  /** The name of the invalid option or argument, if any. */
  field: string | undefined;
  /** The value thrown by a callback, or by a getter on an argument. */
  cause?: unknown;
  /** Structured data for building your own error message. */
  detail: ErrorDetail;
}

/** Details of a `KlogError`. Which fields are present depends on its code. */
export interface ErrorDetail {
  /** The HTTP status. */
  status?: number;
  /** The number of bytes received. */
  loaded?: number;
  /** The number of bytes expected. */
  total?: number;
  /** The URL of the file. */
  url?: string;
  /** "worker" if the file is the worker's script. */
  part?: "worker";
  /** The Content-Type that the server sent. */
  type?: string;
  /** The time limit that was exceeded, in milliseconds. */
  limitMs?: number;
  /** The CSP directive that blocked the file. */
  directive?: string;
  /** The source to add to that directive. */
  missing?: string;
  /** True if the page has an opaque origin, as on file:// or in a sandboxed iframe. */
  opaque?: boolean;
  /** True if the reader is offline, and left the file out of the saved course. */
  unsaved?: boolean;
  /** True if the server sent a Git LFS pointer in place of the file. */
  lfs?: boolean;
}

/** Options of `loadKlog`. */
export interface LoadOptions {
  /** The wasm module, as a URL, bytes or a compiled module. Default: the one in the package. */
  wasm?: string | URL | ArrayBuffer | Uint8Array | WebAssembly.Module;
  /** The size of the module's file in bytes, used for progress and to detect truncation. */
  wasmSize?: number;
  /**
   * The URL of the worker's script. Default: the one in the package. With `false`, or where
   * `Worker` is unavailable, the engine runs on the calling thread.
   */
  worker?: string | URL | false;
  /** The default timeout for calls, in milliseconds. Default: 0, for none. */
  timeoutMs?: number;
  /** Loading fails after this many milliseconds without data; 0 for never. Default: 30000. */
  stallMs?: number;
  /** Cancels loading. */
  signal?: AbortSignal;
  /** Reports download progress. */
  onProgress?: (progress: Progress) => void;
}

/** Where the engine runs: in a worker loaded from its URL or a blob, or on the calling thread. */
export type Rung = "url" | "blob" | "main";

/** A loaded engine. Options must be plain objects, and are read once, when you call a method. */
export interface Klog {
  /** The engine's version. */
  readonly version: string;
  /** Where the engine is running; null after it stops, until the next call. */
  readonly rung: Rung | null;
  /** Runs the produce demo, which follows a Produce request from frame to response. */
  produceDemo(options?: ProduceOptions, call?: CallOptions): Promise<DemoResult>;
  /** Runs the dedup demo, which shows how the broker deduplicates an idempotent producer. */
  dedupDemo(options?: DedupOptions, call?: CallOptions): Promise<DemoResult>;
  /** Runs the recovery demo, which truncates a torn tail and rebuilds the dedup window. */
  recoveryDemo(options?: RecoveryOptions, call?: CallOptions): Promise<DemoResult>;
  /**
   * Runs a `klog` command line, given as a string or as an array of arguments, without the leading
   * "klog". A command that fails still resolves: check `exit` and `stderr`. Paths are in the
   * engine's in-memory file system, which keeps its files until the engine stops.
   */
  run(line: string | readonly string[], call?: CallOptions): Promise<CommandResult>;
  /**
   * Lists the contents of a segment file, like `klog dump`. Pass its bytes, or one of a run's
   * `files`. A damaged file still resolves: check `faults`. The bytes are copied immediately, so
   * you can reuse the buffer. The input may be at most 1 GiB, and the text and JSON reports at most
   * 256 MiB each.
   */
  inspect(file: ArrayBufferView | ArrayBufferLike | RunFile, options?: InspectOptions,
    call?: CallOptions): Promise<InspectResult>;
  /**
   * Runs a scenario script, given as a string or as UTF-8 bytes. A script with errors still
   * resolves: check `ok` and `errors`.
   */
  play(script: string | ArrayBufferView | ArrayBufferLike, options?: PlayOptions,
    call?: CallOptions): Promise<PlayResult>;
  /** Runs one of the course's experiments, in a separate in-memory file system. */
  experiment<Name extends ExperimentName>(name: Name, options?: Experiments[Name]["options"],
    call?: CallOptions): Promise<ExperimentResult<Name>>;
  /** Terminates the worker and rejects pending calls. The next call starts a new worker. */
  stop(): void;
}

/** Loads and starts the engine. Rejects with a `KlogError` if it cannot. */
export function loadKlog(options?: LoadOptions): Promise<Klog>;
