// Connects a session to a player, for the widgets that contain both.

import { isRejected } from "../session/runs.js";

/** @import { LoadOptions, Player } from "../player/player.js" */
/** @import { Range } from "../session/cue.js" */
/** @import { Display } from "../session/types.js" */

/** @type {(player: Player, range: Range) => void} */
function playRange(player, range) {
  const { from = 0, to = Infinity, isFast = false, isStory = false, isInstant, key, open } = range;
  if (open !== undefined) player.picture.open?.(open);
  if (from === to) return player.seek(from);
  player.play(from, to, { isFast, isStory, key });
  if (isInstant) player.finish();
}

/** @type {(player: Player, display: Display, options: LoadOptions) => void} */
export function showRun(player, { run, range, isNewStory }, options) {
  const { story, steps, errors: [error] } = run;
  if (story && isNewStory) player.load(story, { ...options, steps });
  if (isRejected(run)) player.pause();
  else if (range) playRange(player, range);
  if (error && !player.isPlaying) player.say(player.t("play.error", error));
}

/** @type {(player: Player, text: string) => void} */
export function showRefusal(player, text) {
  player.pause();
  player.say(text);
}
