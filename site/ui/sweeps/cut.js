// The recovery demo's log, cut at any byte.

import { range } from "../bytes/batch-format.js";
import { table } from "../base/controls.js";
import { h } from "../base/dom.js";
import { commas } from "../base/i18n.js";

/** @import { CutShape, EveryCutShape } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */
/** @import { Sweep } from "./sweep-views.js" */

/**
 * @param {Translate} t
 * @param {string} label
 * @param {number} value
 * @param {number} max
 * @param {(value: number) => void} set
 */
const slider = (t, label, value, max, set) => h("label", { class: "slider" }, label,
  h("input", { type: "range", min: 0, max, value: `${value}`, "aria-label": t("cut.slider"),
    oninput: (/** @type {any} */ event) => set(Number(event.target.value)) }));

/**
 * Appends a batch after the cut, with and without truncating first.
 * @type {Sweep}
 */
export function cutAppend(t, rerun) {
  /** @type {CutShape[]} */
  let results = [];
  /** of the log; until the engine has told it, the slider counts per cent */
  let size = 0;
  /** where the cut is, from 0 to 1 */
  let share = 1;
  const max = () => size || 100;
  const cutAt = () => Math.round(share * max());

  /** @param {CutShape} result */
  const sentence = (result) => {
    const { torn, truncate, appended, read, stop, fileSize, obstacle } = result;
    const kind = torn === 0 ? "edge" : truncate ? "truncated" : "blind";
    const text = t(`cut-append.${kind}`, { ...result, pos: appended.pos, offset: appended.base,
      batches: read.length, unread: fileSize - stop, why: t(`cut-append.${obstacle}`) });
    return kind === "blind" && stop > result.at - torn ? `${text} ${t("cut-append.whole")}` : text;
  };

  /** @param {CutShape} result */
  const bar = ({ read, found, appended, stop }) => {
    /** @type {(bytes: number, state: string, label?: string) => import("../base/dom.js").Child} */
    const piece = (bytes, state, label) => bytes > 0 && h("span",
      { "data-state": state, vars: { share: bytes / (size + appended.size) } }, label);
    return h("div", { class: "file-bar", "aria-hidden": true },
      (found ? read.slice(0, -1) : read).map((batch) =>
        piece(batch.size, "", range(batch.base, batch.last))),
      piece(appended.pos - stop, "torn"),
      piece(appended.size, found ? "new" : "lost", `${appended.base}`));
  };

  return {
    async run({ experiment }) {
      size ||= (await experiment("cut", {})).at; // its default is the whole log
      results = await Promise.all([false, true].map((truncate) =>
        experiment("cut", { at: cutAt(), truncate })));
      return t(results[0]?.found ? "cut-append.safe" : "cut-append.unsafe", results[0]);
    },
    render: () => [
      slider(t, t(size ? "cut.at" : "cut.start", { at: cutAt() }), cutAt(), max(), (value) => {
        share = value / max();
        rerun();
      }),
      results.map((result) => [h("b", null, t(`cut-append.truncate.${result.truncate}`)),
        bar(result), h("p", null, sentence(result))]),
    ],
  };
}

/**
 * Recovers every length of the log, and draws the staircase of what is kept.
 * @type {Sweep}
 */
export function cutSweep(t, _rerun, update) {
  /** @type {EveryCutShape["outcomes"]} by length */
  let outcomes = [];
  let at = 0;
  const stairs = () => outcomes.filter(({ length, kept }) => length === kept).map((first, i, all) =>
    ({ ...first, to: (all[i + 1]?.length ?? outcomes.length) - 1 }));

  return {
    async run({ experiment }) {
      ({ outcomes, to: at } = await experiment("every-cut", {}));
      return t("cut-sweep.summary", { lengths: outcomes.length, outcomes: stairs().length });
    },
    render() {
      const now = outcomes[at];
      if (!now) return null;
      const size = outcomes.length - 1;
      const steps = stairs();
      const kept = steps.map(({ kept: y, to }) => `V${size - y}H${to}`).join("");
      return [
        h("svg", { class: "stairs", viewBox: `0 0 ${size} ${size}`, preserveAspectRatio: "none",
          role: "img", "aria-label": t("cut-sweep.chart") },
        h("path", { class: "cut", d: `M0 ${size}L${size} 0V${size}z` }),
        h("path", { class: "kept", d: `M0 ${size}${kept}V${size}z` }),
        h("path", { class: "here", d: `M0 ${size - now.kept}H${at}V${size}` })),
        h("p", { class: "note" }, t("cut-sweep.chart")),
        slider(t, t("cut.at", { at }), at, size, (value) => {
          at = value;
          update();
        }),
        h("p", { "aria-live": "polite" }, t("cut-sweep.kept", { ...now, dropped: at - now.kept })),
        table(t("cut-sweep.caption"),
          ["bytes", "log-end", "lengths", "count"].map((name) => t(`cut-sweep.${name}`)),
          steps.map(({ kept: bytes, logEnd, to }) =>
            [commas(bytes), logEnd, `${commas(bytes)}–${commas(to)}`, to - bytes + 1])),
      ];
    },
  };
}
