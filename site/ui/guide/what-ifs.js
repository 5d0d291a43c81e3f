// The golden output of a guide's what-ifs: the scripts that it plays besides its scenario.

/** @import { Range } from "../session/cue.js" */
/** @import { Guide } from "./guide.js" */

/** @typedef {{ script: string, expected: Uint8Array, story: Range }} WhatIf */

/** Heads each transcript in the text that scripts/site/content/guide writes. */
const HEADING = /^-- .* --\n/m;

/**
 * Returns a guide's what-ifs, by their scripts.
 * @param {Pick<Guide, "plan" | "slider">} guide
 * @param {string} transcripts of its later tracks, and then of its slider's values
 * @returns {Map<string, WhatIf>}
 */
export function whatIfsOf({ plan, slider }, transcripts) {
  const texts = transcripts.split(HEADING).slice(1);
  const tracks = plan.tracks.slice(1)
    .map(({ script, bounds }) => ({ script, story: { from: bounds[0] } }));
  const stops = slider?.stops
    .map(({ script, firstLine }) => ({ script, story: { fromLine: firstLine } })) ?? [];
  return new Map([...tracks, ...stops].map((whatIf, i) =>
    [whatIf.script, { ...whatIf, expected: new TextEncoder().encode(texts[i]) }]));
}
