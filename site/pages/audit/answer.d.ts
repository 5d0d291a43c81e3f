// What engine/tool/audit/pagejson.go answers. Its sentences are in the page's language, and a line
// number is 0 where there is no line.
//
// A call has the paste's bytes, and a request with `lang`, `workers` (how many can play tasks),
// perhaps a link's `client`, and the `request` of each Change that the reader has made. A call with
// new input reads it. While the report has `tasks`, the page plays each on any worker, with the
// request `{ play: task }`. It then repeats the call, and adds `round` and `results` (the results
// in order, one to a line). If a repeated call has no results, the engine plays the tasks itself.
// If they are for another round, it repeats its answer.

/** `invalid` is about a change, and `error` about the text or the search. */
export type Answer = Report | { invalid: string } | { error: string };

/** The answer to `{ play: task }`. */
export interface Played {
  result: string;
}

export interface Report {
  /** "" while the answer is open */
  headline: string;
  /** why there is no search, or what to paste instead; else "" */
  advice: string;
  /** the limits of the search, for the grey line; "" without a search */
  bounds: string;
  /** the warnings that belong beside the headline */
  caveats: Warning[];
  fix: Problem[];
  /** null while it is being searched, and if there is none */
  remedy: Remedy | null;
  /** the problems whose verdict depends on the questions */
  undecided: Problem[];
  questions: Question[];
  /** for source code: how to get a real answer, and the titles of the problems not found */
  asWritten: { advice: string[], problems: string[] } | null;
  careful: Problem[];

  /** producers, then topics, then consumers; equal ones are listed once */
  parts: Part[];
  /** for "topic" and "profile", which are also their names in a request */
  choices: Record<string, { options: string[], chosen: string[] }>;
  warnings: Warning[];
  /** the lines of the paste that matter, each once, in order */
  marks: { line: number, kind: "fix" | "question" | "warning" | "read" }[];
  /** each NAME=VALUE of a link, which `client` ends; none if there can be no link */
  link: string[];
  client: string;

  /** null once another call would add nothing */
  progress: { faults: number, done: number, total: number, isRemedy: boolean } | null;
  tasks: string[];
  round: string;
}

/** What a button adds to the request. `summary` describes it beside Undo. */
export interface Change {
  request: Record<string, string>;
  summary: string;
}

export interface Problem {
  id: string;
  title: string;
  /** why it happens, and how many faults it takes */
  detail: string;
  /** why it is undecided, if no question says so; else "" */
  doubt: string;
  /** those that cause it */
  lines: number[];
  /** a page of the course, without ".html" */
  lesson: string;
  /** null for an undecided problem */
  finding: Finding | null;
}

export interface Finding {
  story: string;
  script: string;
  keyEvent: string;
}

export interface Remedy extends Change {
  title: string;
  /**
   * Each has a line to `add` and perhaps one to `remove`, or else an `instruction` in words.
   * `place` is "" if it is that of the edit before.
   */
  edits: { place: string, remove: string, add: string, instruction: string }[];
  /** whole sentences */
  cost: string;
  /** what its search assumed or left unsolved, or "" */
  note: string;
}

export interface Question {
  setting: string;
  title: string;
  detail: string;
  line: number;
  answers: (Change & { label: string })[];
  /** how to find out, for a reader who is not sure */
  help: string;
}

export interface Part {
  side: "producer" | "topic" | "consumer";
  /** the client's name, or the topics' names; may be "" */
  name: string;
  line: number;
  /** says that this side was not pasted, and what follows; else "" */
  absent: string;
  settings: Setting[];
}

export interface Setting {
  /** Java's name. `{ [name]: value }` in a request overrides it in every part. */
  name: string;
  value: string;
  /** for the reader, such as "Minimum in sync" and "1, the leader only" */
  label: string;
  display: string;
  source: "file" | "flag" | "default" | "implied" | "assumed" | "unknown";
  line: number;
  /** none for a number */
  options: string[];
  /** the others are folded */
  isMain: boolean;
}

export interface Warning {
  message: string;
  /** the first few that it is about; `marks` has them all */
  lines: number[];
}
