// Draws a recording as the player shows it at rest, without a page.

import { translator } from "../../ui/base/i18n.js";
import { keyEventOf } from "../../ui/player/key-event.js";
import { PACES } from "../../ui/player/pacing.js";
import { Playhead } from "../../ui/player/playhead.js";
import { stageFile, timelineFile } from "../../ui/player/svg-export.js";
import { tracksOf } from "../../ui/player/tracks.js";
import { Stage } from "../../ui/stage/stage.js";
import { useEstimate } from "../../ui/stage/text.js";
import { clusterFile } from "./render-cluster.js";
import { FONT, estimateWidth } from "./render-font.js";

/** @import { Recording } from "../../ui/player/recording.js" */
/** @import { Lang } from "../../ui/types.js" */

/**
 * The numbers count commands.
 * @typedef {object} Shot
 * @property {"stage" | "timeline" | "cluster"} view
 * @property {Lang} lang
 * @property {number} start where the timeline begins
 * @property {number} from where the step that has just played begins
 * @property {number} to where it ends
 * @property {string | undefined} [key] the author's choice of its key event
 * @property {string | undefined} [open] what the cluster view shows, as in data-open
 * @property {Record<string, string>} [icons]
 */

/**
 * Returns the text of an SVG file.
 * @param {Recording} recording
 * @param {Shot} shot
 * @param {string} tokens the text of tokens.css and picture-tokens.css
 */
export function pictureOf(recording, shot, tokens) {
  const { view, lang, start, from, to, key, icons = {} } = shot;
  useEstimate(estimateWidth);
  const t = translator(lang);
  const theme = themeOf(lang, tokens);
  if (view === "cluster") return clusterFile(t, recording, shot, theme);
  const stage = new Stage(t, () => {});
  stage.load(recording, { icons });

  // A step without events, such as an expect, leaves the picture of the one before it.
  const eventful = recording.events[recording.startOf(to) - 1]?.step ?? 0;
  const playhead = new Playhead(recording);
  playhead.cue(Math.max(start, Math.min(from, eventful)), to);
  playhead.play(playhead.positionOf(to), PACES.press,
    (events) => keyEventOf(events, key) ?? keyEventOf(events));
  playhead.advance(Infinity);

  const scene = { t, picture: stage, playhead, selected: null,
    tracks: tracksOf(recording, [start, Infinity]),
    limits: { first: playhead.positionOf(start), last: playhead.count } };
  return (view === "stage" ? stageFile : timelineFile)(scene, theme);
}

/**
 * @param {Lang} lang
 * @param {string} tokens the text of tokens.css and picture-tokens.css
 */
export const themeOf = (lang, tokens) => ({ lang, font: FONT, colourOf: lightColours(tokens) });

/**
 * The first colour in a token's declaration is that of the light theme.
 * @param {string} css
 */
function lightColours(css) {
  const colours = new Map([...css.matchAll(/--([\w-]+):[^;}]*?light-dark\(([^,]+),/g)]
    .map(([, token, colour]) => [token, colour]));
  return (/** @type {string} */ token) => {
    const colour = colours.get(token);
    if (!colour) throw new Error(`there is no colour --${token}`);
    return colour;
  };
}
