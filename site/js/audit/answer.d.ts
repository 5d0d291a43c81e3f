// What engine/audit/pagejson.go answers.

/** `invalid` is about a change, and `error` about the text or the search. */
export type Answer = Report | { invalid: string } | { error: string };

export interface Report {
  client: string;
  isRecognised: boolean;
  settings: Setting[];
  choices: Record<string, { options: string[], chosen: string[] }>;
  warnings: Warning[];
  /** line numbers */
  ignored: number[];
  /** each NAME=VALUE */
  link: string[];
  refused: string;
  headline: string;
  rows: Row[];
  /** null once another call would add nothing */
  progress: { faults: number, done: number, total: number, isRemedy: boolean } | null;
}

export interface Setting {
  name: string;
  value: string;
  source: "file" | "flag" | "default" | "implied" | "assumed" | "unknown";
  /** 0 for none */
  line: number;
  /** none for a number */
  options: string[];
  isMain: boolean;
}

export interface Warning {
  message: string;
  setting: string | null;
  line?: number;
}

export interface Row {
  id: string;
  title: string;
  /** those of the finding, or else the most that were fully tried; absent without a search */
  faults?: number;
  verdict?: string;
  /** the verdict for fewer faults, until there is one */
  interim?: string;
  finding?: Finding;
  remedy?: { set: string[], cost: string };
  /** where there is no remedy */
  advice?: string;
}

export interface Finding {
  story: string;
  script: string;
  keyEvent: string;
  losesData: boolean;
}
