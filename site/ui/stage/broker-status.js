// The few words under a broker's name.

import { hindrance, say, strong } from "./status.js";

/** @import { Translate } from "../types.js" */
/** @import { Words } from "./lessons.js" */
/** @import { Moment } from "./moment.js" */

/**
 * Says why a replica neither leads nor follows, in Kafka mode.
 * @param {Translate} t
 * @param {Moment["state"]} state
 * @param {Moment["logs"][number]["replica"] | undefined} replica
 * @returns {Words | null}
 */
export function troublesOf(t, { actors, partitions, replicas }, replica) {
  const { actor = "", partition = "", role } = replica ?? {};
  const { killed, stopped, fenced } = actors.get(actor) ?? {};
  const { elr, leaderless } = partitions.get(partition) ?? {};
  if (!elr || role === "leader" || role === "in-sync" && !leaderless) return null;
  if (role === "zombie") return say(t, "stage.status.zombie", "differs");
  const isEligible = elr.includes(actor) && replicas.size > partitions.size; // it has rivals
  const isDown = role === "offline";
  const [first = t("stage.status.lagging"), second] = [
    isDown && (killed ? "killed" : stopped ? "stopped" : "off"), isEligible && "eligible",
    fenced && !stopped && "fenced", leaderless && !isDown && "leaderless",
  ].flatMap((name) => name ? t(`stage.status.${name}`) : []);
  const colour = !isDown ? "differs" : stopped && !killed ? "soft" : "cut";
  return { ...strong(second ? `${first} · ${second}` : first, colour),
    short: isDown && isEligible ? [`${first} · ELR`, t("stage.status.eligible")] : first };
}

/**
 * @param {Translate} t
 * @param {Moment} moment
 * @param {string} id
 * @returns {Words}
 */
export function brokerStatus(t, { state, cast, layout, logs, count }, id) {
  const { up = true, isolated = false } = state.actors.get(id) ?? {};
  const troubles = troublesOf(t, state, logs.find(({ row }) => row.broker === id)?.replica);
  if (troubles) return troubles;
  if (!up) {
    const cause = cast.recent(id, count, 50).find(({ kind }) => ["stop", "crash"].includes(kind));
    return cause?.kind === "stop" ? strong(t("stage.status.stopped"), "soft")
      : strong(t("stage.status.off"), "cut");
  }
  const partition = logs[0]?.partition;
  if (!partition || !layout.isCluster) {
    const name = cast.topics.size > 1 ? "" : partition?.topic ?? "";
    return { text: name && t("stage.topic", { name }), short: name, colour: "soft" };
  }
  if (partition.leader === id) {
    const short = t("stage.leader.short");
    const text = cast.uses.has("elect") ? t("stage.leader.long", partition) : short;
    return { ...strong(text, "indigo"), short };
  }
  if (!partition.isr.includes(id)) return strong(t("stage.status.lagging"), "differs");
  if (isolated) return strong(t("stage.status.isolated"), "differs");
  return hindrance(t, state, id)
    ?? { text: t("stage.follower.long"), short: t("stage.follower.short"), colour: "soft" };
}
