// What the judge tells the page. engine/tool/workshop/internal/judge writes it, in page.go and picture/.

/** A level, as the build has put it into its page. */
export interface Level {
  name: string;
  /** the starting program */
  program: string;
  solution: string;
  languageRule: string;
  /** the starting program without a fault */
  opening: Run;
  /** on the starting program */
  verdict: Verdict;
}

/** The part of `klog workshop --format json` that the page shows. */
export interface Report {
  verdict: "holds" | "fails" | "invalid" | "unfinished";
  headline: string;
  details: string[];
  /** of a compile or run-time error */
  line: number | null;
}

export interface Verdict {
  report: Report;
  /** the failure or, if the program holds, its history without a fault */
  run?: Run;
  /** a history with faults, if the program holds */
  survival?: Run;
}

export interface Progress {
  search: "task-data" | "long-outage" | "other-data" | "set-order";
  faults: number;
  done: number;
  total: number;
}

export type Answer = Verdict | { tasks: string[]; progress: Progress };

/** One history. */
export interface Run {
  /** before the first row */
  cards: AnyCard[];
  rows: Row[];
  /** a phrase for each */
  faults: string[];
  /** it does not have the task's data */
  otherData: boolean;
  /** of those faults, in a form that only the judge reads */
  placement: string;
}

export interface Row {
  kind: "call" | "fault" | "print" | "error" | "note" | "fold" | "end";
  line: number | null;
  call: string | null;
  secondCopy: boolean;
  text: string;
  /** it acts on what the failure is about */
  isMarked: boolean;
  message: Message | null;
  /** those that it changes */
  cards: AnyCard[];
}

/** What passes between the program and a service. */
export interface Message {
  card: string;
  isInbound: boolean;
  isDropped: boolean;
}

export type AnyCard = ProgramCard | ServiceCard | FileCard;

export interface ProgramCard {
  id: "program";
  hasConsumer: boolean;
  /** a second one runs while the first is frozen */
  copies: Copy[];
}

export interface Copy {
  title: string;
  condition: "running" | "crashed" | "power-off" | "frozen" | "exited" | "idle" | "ended" | "error";
  status: string;
  /** the text of its consumer's flag, or "" */
  position: string;
}

interface Card {
  id: string;
  /** seen from the program */
  place: "before" | "after" | "below";
  title: string;
  note?: string;
}

export interface ServiceCard extends Card {
  rows: (CellRow | Table)[];
}

export interface CellRow {
  label: string;
  cells: Cell[];
  /** it stands before the cell with the index `at` */
  flag?: { text: string; at: number; isMarked?: boolean };
}

export interface Cell {
  caption?: string;
  above?: string;
  value: string;
  word?: string;
  tint: number;
  look?: "synced" | "cached" | "lost" | "ghost";
  /** its word is good news */
  isDone?: boolean;
  isDuplicate?: boolean;
  /** of a transaction */
  isMarker?: boolean;
  /** the verdict is about it */
  isMarked?: boolean;
}

export interface Table {
  label: string;
  entries: Entry[];
}

export interface Entry {
  key: string;
  value?: string;
  /** the open transaction has written or deleted it */
  isPending?: boolean;
  isDeleted?: boolean;
  isMarked?: boolean;
}

export interface FileCard extends Card {
  /** the names of a batch's fields */
  columns: string[];
  batches: { label: string; fields: Field[]; isMarked?: boolean }[];
}

export interface Field {
  pos: number;
  /** a letter for each: "." intact, "x" damaged, "-" missing, "/" truncated by the program */
  bytes: string;
  value?: string;
  /** the current row has read it */
  isRead?: boolean;
}
