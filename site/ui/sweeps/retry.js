// A lost request and a lost ack, each with and without idempotence.

import { table } from "../base/controls.js";

/** @import { ResendShape } from "../../embed/klog.mjs" */

/** @type {import("./sweep-views.js").Sweep} */
export function retrySweep(t) {
  /** @type {ResendShape[]} */
  let cases = [];
  return {
    async run({ experiment }) {
      const results = [];
      for (const idempotent of [false, true]) {
        for (const lost of ["lose-request", "lose-ack"]) {
          results.push(await experiment("resend", { idempotent, moves: `${lost},again:1` }));
        }
      }
      cases = results;
      const seen = cases.map(({ steps: [step] }) => `${step?.sentSum} ${step?.heardSum}`);
      return t(seen[0] === seen[1] && seen[2] === seen[3] ? "retry-sweep.same"
        : "retry-sweep.differs");
    },
    render: () => cases.length > 0 && table(t("retry-sweep.caption"),
      ["case", "sent", "received", "copies"].map((name) => t(`retry-sweep.${name}`)),
      cases.map(({ idempotent, steps: [step], batches: [batch] }) => [
        `${t(`retry-sweep.${step?.move}`)}, ${t(`retry-sweep.idempotent.${idempotent}`)}`,
        step?.sentBytes, step?.heardBytes, batch?.copies])),
  };
}
