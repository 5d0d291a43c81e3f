// Compares a demo's run with its golden output, byte for byte.

import { compare } from "../base/compare.js";
import { splitSections, alignLines } from "./sections.js";

/** @import { DemoResult } from "../../embed/klog.mjs" */
/** @import { Difference } from "../base/compare.js" */
/** @import { DemoData, Lang } from "../types.js" */

/**
 * @typedef {object} Line
 * @property {string} id its kind
 * @property {string} text
 * @property {"" | "same" | "changed" | "added" | "removed" | "differs"} state "" before a run
 * @property {number} [index] its place in the output that is shown
 */
/** @typedef {{ id: string, lines: Line[] }} Section its first line is its title */
/**
 * @typedef {object} Output
 * @property {Section[]} sections
 * @property {Uint8Array} bytes what the run printed of them, or else the golden text
 * @property {Difference | null} difference from the golden text; only for the golden flags
 * @property {number} changed the number of lines that are not golden
 */

/** @param {Uint8Array | undefined} bytes */
const linesOf = (bytes) =>
  bytes ? new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes).split("\n") : [];

/**
 * Returns the lines to show, each with its state.
 * @param {DemoData} demo
 * @param {Lang} lang
 * @param {string | null} only the id of the section to show; null for all
 * @param {DemoResult} [run] without one, the golden text is returned unmarked
 * @returns {Output}
 */
export function compareOutput(demo, lang, only, run) {
  const whole = new TextEncoder().encode(demo.text[lang]);
  const golden = splitSections(whole, demo.sections.map(({ id }) => id));
  const printed = run ? splitSections(run.bytes, run.sections.map(({ id }) => id)) : golden;
  const find = (/** @type {typeof golden} */ all, /** @type {string} */ id) =>
    all.find((section) => section.id === id)?.bytes;

  let index = 0;
  const sections = demo.sections.filter(({ id }) => !only || id === only).map((section) => {
    const { id } = section;
    const [want, got] = [linesOf(find(golden, id)), linesOf(find(printed, id))];
    const wantIDs = section.lines.split(" ");
    const reported = run?.sections.find((each) => each.id === id)?.lines;
    const gotIDs = got.map((_, i) => reported?.[i]?.id ?? wantIDs[i] ?? "");
    const lines = alignLines(wantIDs, gotIDs).map(({ golden: i, actual: j }) => {
      const [expected, actual] = [want[i ?? -1], got[j ?? -1]];
      /** @type {Line["state"]} */
      const state = !run ? "" : expected === actual ? "same" : run.golden ? "differs"
        : j === null ? "removed" : i === null ? "added" : "changed";
      return { id: gotIDs[j ?? -1] ?? wantIDs[i ?? -1] ?? "", text: actual ?? expected ?? "",
        state, index: index++ };
    });
    return { id, lines };
  });

  const part = (/** @type {typeof golden} */ all, /** @type {Uint8Array} */ bytes) =>
    only ? find(all, only) ?? new Uint8Array() : bytes;
  const bytes = part(printed, run?.bytes ?? whole);
  return {
    sections, bytes,
    difference: run?.golden ? compare(part(golden, whole), bytes) : null,
    changed: sections.flatMap(({ lines }) => lines).filter(({ state }) => state !== "same").length,
  };
}
