// The cluster view for a story that is complete: it has no Run button, and no faults to press.

import { ClockPacer } from "./clock-pacer.js";
import { ClusterStage } from "./stage.js";
import { ClockTransport } from "./transport.js";

/** @import { Player } from "../player/player.js" */

const doNothing = () => {};
const WITHOUT_RUN = { isOffered: false, isPrimary: false, isLive: false, isAwaited: false,
  isOverdue: false, isAtLimit: false, speed: null, wake: doNothing, setSpeed: doNothing,
  start: async () => {} };

/** @param {Player} player which has no story yet */
export function equipForReplay(player) {
  const runner = { ...WITHOUT_RUN, pacer: new ClockPacer(player, WITHOUT_RUN) };
  const stage = new ClusterStage(player, runner, { get: () => null });
  const transport = new ClockTransport({ player, runner, stage, startAgain: doNothing });
  player.equip({ picture: stage, pacer: runner.pacer, transport });
}
