// The parts of a playground. A helper names those that it uses.

import type { Actions } from "../connect/actions.js";
import type { Cluster } from "../cluster/cluster.js";
import type { Guide } from "../guide/guide.js";
import type { Player } from "../player/player.js";
import type { ElementWork } from "../saved/element-work.js";
import type { ScriptSession } from "../session/session.js";
import type { Source } from "../source/source.js";
import type { Context, Translate } from "../types.js";
import type { GoalCheck } from "./goal-check.js";

interface Parts {
  t: Translate;
  context: Context;
  source: Source;
  work: ElementWork;
  session: ScriptSession;
  player: Player;
  actions: Actions;
  check: GoalCheck;
  guide: Guide | null;
  /** null without that view, and in a chapter until it has been downloaded */
  cluster: () => Cluster | null;
}

export type Uses<Name extends keyof Parts> = Readonly<Pick<Parts, Name>>;
