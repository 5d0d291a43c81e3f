// A power cut after each stage of a request. Outcomes with and without fsync are never added up.

import { table } from "../controls.js";
import { h } from "../dom.js";
import { STAGES } from "../playground/actions.js";

/** @import { PowerCutShape } from "../../embed/klog.mjs" */

const ACKS = ["0", "1", "all"];

/** @param {PowerCutShape} outcome */
const losesAck = ({ belief, gone, torn }) => belief === "written" && gone + torn > 0;

/** @type {import("./sweeps.js").Sweep} */
export function crashSweep(t) {
  /** @type {{ on: PowerCutShape[][], off: PowerCutShape[][] } | null} by stage, then by acks */
  let results = null;
  return {
    async run(experiment) {
      const sweep = (/** @type {boolean} */ syncFirst) => Promise.all(STAGES.map((cut) =>
        Promise.all(ACKS.map((acks) => experiment("power-cut", { acks, syncFirst, cut })))));
      const { on, off } = results = { on: await sweep(true), off: await sweep(false) };
      return t("crash-sweep.summary", { cases: on.flat().length,
        on: on.flat().filter(losesAck).length, off: off.flat().filter(losesAck).length });
    },
    render: () => results && [
      Object.entries(results).map(([mode, rows]) => table(t(`crash-sweep.${mode}`),
        ["stage", "disk"].map((name) => t(`crash-sweep.${name}`))
          .concat(ACKS.map((acks) => `acks=${acks}`)),
        rows.map((row, i) => [STAGES[i], diskText(row[0]), ...row.map((outcome) =>
          losesAck(outcome) ? h("strong", { class: "loss" }, t("crash-sweep.loss"))
            : t(`crash-sweep.${outcome.belief}`))]))),
      h("p", { class: "note" }, t("crash-sweep.note")),
    ],
  };

  /** @param {PowerCutShape | undefined} outcome the disk does not depend on acks */
  function diskText(outcome) {
    const { states, whole, gone } = outcome ?? {};
    return t(`crash-sweep.${whole === states ? "whole" : gone === states ? "missing" : "either"}`,
      { ...outcome });
  }
}
