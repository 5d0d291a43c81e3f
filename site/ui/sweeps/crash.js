// A power cut after each stage of a request, played with the settings of the playground around it.

import { choicesOf } from "../base/control-table.js";
import { table } from "../base/controls.js";
import { h } from "../base/dom.js";
import { Recording } from "../player/recording.js";

/** @import { Story } from "../../embed/klog.mjs" */

/** @typedef {{ isAcknowledged: boolean, isMissing: boolean, error: string | undefined }} Outcome */
/** @typedef {{ stage: string, byAcks: Outcome[], atBest: Outcome }} Row */

const ACKS = ["0", "1", "all"];
/** More than the batch has, so that all of the page cache reaches the disk. */
const ALL_BYTES = 1000;

/**
 * Reads what became of a story's only record.
 * @param {Story} story
 * @returns {Outcome}
 */
function outcomeOf(story) {
  const recording = new Recording(story);
  const [record] = recording.stateAt(Infinity).records.values();
  const refusal = recording.events.find(({ kind, fate }) => kind === "produce" && fate === "error");
  return { isAcknowledged: record?.acknowledged ?? false,
    isMissing: ["lost", "not-written"].includes(record?.unreadable?.code ?? ""),
    error: refusal?.label };
}

/** @param {Outcome} outcome */
const losesAck = ({ isAcknowledged, isMissing }) => isAcknowledged && isMissing;

/** @type {import("./sweep-views.js").Sweep} */
export function crashSweep(t) {
  /** @type {{ on: Row[], off: Row[] } | null} by the setting fsync */
  let results = null;

  /** @param {Row} row */
  const cells = ({ stage, byAcks, atBest }) => [stage,
    t(`crash-sweep.${atBest.isMissing ? "missing" : byAcks[0]?.isMissing ? "either" : "whole"}`),
    ...byAcks.map((outcome, i) => losesAck(outcome)
      ? h("strong", { class: "loss" }, t("crash-sweep.loss"))
      : outcome.error ?? t(`crash-sweep.${outcome.isAcknowledged ? "written"
        : ACKS[i] === "0" ? "unasked" : "unanswered"}`))];

  return {
    async run({ play }) {
      const stages = choicesOf("stage");
      const sweep = (/** @type {string} */ fsync) => Promise.all(stages.map(async (stage) => {
        const crash = async (/** @type {string} */ acks, keep = 0) => outcomeOf(await play(
          [`config fsync=${fsync}`, `send tea --acks ${acks} --crash-after ${stage} --keep ${keep}`,
            "restart"]));
        return { stage, byAcks: await Promise.all(ACKS.map((acks) => crash(acks))),
          atBest: await crash("0", ALL_BYTES) };
      }));
      const { on, off } = results = { on: await sweep("on"), off: await sweep("off") };
      const losses = (/** @type {Row[]} */ rows) =>
        rows.flatMap(({ byAcks }) => byAcks).filter(losesAck).length;
      return t("crash-sweep.summary",
        { cases: stages.length * ACKS.length, on: losses(on), off: losses(off) });
    },
    render: () => results && [
      Object.entries(results).map(([mode, rows]) => table(t(`crash-sweep.${mode}`),
        [t("crash-sweep.stage"), t("crash-sweep.disk"), ...ACKS.map((acks) => `acks=${acks}`)],
        rows.map(cells))),
      h("p", { class: "note" }, t("crash-sweep.note")),
    ],
  };
}
