// What the functions of wasm/inspector return.

import type {
  BatchItem, EndItem, FaultItem, FileItem, GapItem, Integer, NoteItem, OldItem, RecordItem,
} from "../../embed/klog.mjs";
import type { BatchBytes } from "../../ui/bytes/batch-view.js";

export interface Report {
  faults: number;
  findingCount: number;
  /** at most 200 */
  findings: (FaultItem | GapItem | NoteItem | { type: "intact"; file: string; pos: Integer })[];
  segments: Segment[];
  /** the names of the files that could not be checked */
  unchecked: string[];
}

export interface Segment {
  file: FileItem;
  end: EndItem;
  page: BatchPage;
  /** a sparse index of the batches' positions */
  index: { number: number; pos: number; baseOffset: Integer }[];
  repair: null | { refused: string }
    /** a cut would lose intact batches; salvage and force are commands */
    | { intactBatches: number; salvage: string; force: string }
    | { repairedSize: number; droppedBytes: number; laterSegments: number };
}

export interface BatchPage {
  batches: (BatchItem | OldItem)[];
  next: number | null;
}

export interface BatchDetail {
  batch: BatchBytes;
  /** bytes of the batch that are in the file */
  size: number;
  /** bytes that a torn batch lacks, by its length field */
  missing?: number;
  /** at most 100 */
  records: RecordItem[];
  error?: string;
}
