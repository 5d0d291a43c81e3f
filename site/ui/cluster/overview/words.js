// What the overview says about each actor, in the picture and to a screen reader.

import { describeCoordinator, hindranceOf } from "../../stage/conditions.js";
import { harmText } from "./harm.js";
import { pileOf, pileWords } from "./pile.js";

/** @import { StoryTables } from "../../../embed/klog.mjs" */
/** @import { Translate } from "../../types.js" */
/** @import { Facts } from "./overview.js" */

export const COUNTS = /** @type {const} */ (["buffered", "inFlight", "retrying"]);

/** @type {(t: Translate, rate: number | null | undefined) => string} */
export const rateText = (t, rate) => typeof rate === "number"
  ? t("cluster.overview.rate", { n: `${Number(rate.toFixed(2))}` }) : t("cluster.overview.at-once");

/**
 * Returns what is wrong with a broker, or "".
 * @param {Facts} facts
 * @param {string} id
 */
export function troubleOf({ state, hidesCauses }, id) {
  const { up = true, killed, stopped, stopping, isolated, cutOff, slowMs } =
    state.actors.get(id) ?? {};
  if (hidesCauses) return up ? "" : "down";
  if (!up) return killed ? "killed" : stopped ? "stopped" : "off";
  if (stopping) return "stopping";
  if (cutOff) return "cut-off";
  if (isolated) return "isolated";
  return slowMs ? "slow" : "";
}

/**
 * Returns a broker's status, longest form first.
 * @type {(facts: Facts, id: string) => string[]}
 */
export function brokerWords(facts, id) {
  const { t, state } = facts;
  const trouble = troubleOf(facts, id) || "up";
  if (trouble === "down") return [t("stage.status.down")];
  if (trouble === "slow") return hindranceOf(t, state, id);
  return [t(`cluster.overview.status.${trouble}`), t(`cluster.overview.status.${trouble}.short`)]
    .filter(Boolean);
}

/**
 * Returns a replica's role, and the controller's list that still has it although it is offline.
 * @param {Facts} facts
 * @param {StoryTables["replicas"]} replica
 */
export function standingOf({ state }, { actor, partition, role: given }) {
  // In step mode, a lone broker's replicas have no role.
  const role = given ?? (state.actors.get(actor)?.up ? "leader" : "offline");
  const hasRivals = state.replicas.size > state.partitions.size;
  const { isr, elr } = role === "offline" && hasRivals && state.partitions.get(partition) || {};
  return { role, list: isr?.includes(actor) ? "ISR" : elr?.includes(actor) ? "ELR" : "" };
}

/**
 * Reports whether a consumer of Kafka mode is down because it was killed.
 * @type {(facts: Facts, id: string) => boolean}
 */
function isKilled({ cast, state, count, isKafka }, id) {
  if (!isKafka || state.actors.get(id)?.up !== false) return false;
  const last = cast.recent(id, count).find(({ kind }) => ["kill", "stop", "start"].includes(kind));
  return last?.kind === "kill";
}

/**
 * Returns the consumers of a group that have started and not left. A killed consumer stays.
 * @type {(facts: Facts, group: string) => string[]}
 */
export function membersOf(facts, group) {
  const { cast, state } = facts;
  return (cast.groups.get(group) ?? []).filter((id) => {
    const member = state.members.get(id);
    if ((member?.group ?? "") !== group) return false;
    // Where causes are hidden, a stopped consumer must look the same as a killed one.
    if (facts.hidesCauses) return state.actors.has(id);
    return state.actors.get(id)?.up || member && member.status !== "out" || isKilled(facts, id);
  });
}

/**
 * Returns a consumer's partitions, and the forms of its lag or of what keeps it from reading.
 * @param {Facts} facts
 * @param {string} id
 */
export function memberWords(facts, id) {
  const { t, cast, state } = facts;
  const own = [...state.assignments.values()]
    .filter(({ actor, standing }) => actor === id && standing !== "moving");
  const partitions = cast.partitions.filter((each) => own.some((row) => row.partition === each))
    .map((each) => cast.labelOf(each));
  const member = state.members.get(id);
  if (facts.hidesCauses && !state.actors.get(id)?.up) {
    return { partitions, status: [t("stage.status.down")], colour: "soft" };
  }
  if (isKilled(facts, id)) return { partitions, status: [t("stage.status.killed")], colour: "cut" };
  const hindrance = member?.frozen ? [] : hindranceOf(t, state, id);
  if (hindrance.length > 0) {
    // Its lag counts from its last commit, so only its position shows whether it works on.
    const { noCoordinator, blockedInCommit } = state.actors.get(id) ?? {};
    const offset = own[0]?.position ?? null;
    if ((noCoordinator || blockedInCommit) && own.length === 1 && offset !== null) {
      partitions[0] += ` · ${t("stage.flag.position", { offset })}`;
    }
    return { partitions, status: hindrance, colour: "differs" };
  }
  if (!member) return { partitions, status: [""], colour: "ink" };
  const standing = !state.actors.get(id)?.up ? "crashed" : member.frozen ? "frozen" : member.status;
  if (standing !== "active") {
    const status = [t(`stage.member.${standing}`), t(`stage.member.${standing}.short`)];
    return { partitions, status: status.filter(Boolean),
      colour: ["crashed", "frozen", "out"].includes(standing) ? "cut" : "soft" };
  }
  const lag = t("stage.lag", { n: Number(member.lag) });
  const { trend = "steady" } = member;
  return { partitions, colour: trend === "rising" ? "differs" : "ink",
    status: trend === "steady" ? [lag] : [t(`cluster.overview.trend.${trend}`, { lag }),
      lag + { rising: " ↑", falling: " ↓" }[trend]] };
}

/**
 * Returns the whole overview as lines of text.
 * @param {Facts} facts
 */
export function describe(facts) {
  const { t, cast, state } = facts;
  /** @type {(subject: string, ...parts: unknown[]) => string} */
  const entry = (subject, ...parts) => `${subject}: ${parts.filter(Boolean).join("; ")}`;
  const replicas = [...state.replicas.values()];
  const copyOf = (/** @type {StoryTables["replicas"]} */ replica) => {
    const { role, list } = standingOf(facts, replica);
    return [`${cast.nameOf(replica.actor)} ${t(`cluster.overview.role.${role}`)}`,
      list && t("cluster.overview.listed", { list }),
      `${t("cluster.overview.end")} ${replica.logEnd}`].filter(Boolean).join(", ");
  };
  const pastWaitOf = (/** @type {string} */ producer) => {
    const pile = pileOf(facts, producer);
    const { amount, verb } = pileWords(facts, producer, pile);
    return pile.isPast && `${amount} ${verb}`;
  };
  /** @type {(id: string, sender: StoryTables["senders"]) => unknown[]} */
  const senderWords = (id, sender) => {
    const isDown = state.actors.get(id)?.up === false;
    if (facts.hidesCauses) return [t(isDown ? "stage.status.down" : "cluster.overview.status.up")];
    return [isDown ? t("stage.status.killed") : rateText(t, sender.rate),
      ...COUNTS.map((name) => `${t(`cluster.overview.count.${name}`)} ${sender[name]}`),
      sender.blocked > 0 && t("cluster.overview.blocked", { n: sender.blocked }),
      sender.lastError, pastWaitOf(id)];
  };
  const harm = harmText(facts);
  return [
    ...[...state.controllers.values()].map(({ up }) => entry(t("cluster.overview.controller"),
      t(up ? "cluster.overview.status.up" : "stage.status.down"))),
    ...cast.brokers.map((id) => entry(t("cluster.overview.broker", { name: cast.nameOf(id) }),
      brokerWords(facts, id)[0],
      state.actors.get(id)?.fenced && t("cluster.overview.fenced"))),
    ...describeCoordinator(t, state),
    ...cast.partitions.filter((id) => state.partitions.has(id)).map((id) => entry(cast.labelOf(id),
      state.partitions.get(id)?.leaderless && t("stage.status.leaderless"),
      ...replicas.filter(({ partition }) => partition === id).map(copyOf))),
    ...[...state.senders].map(([id, sender]) => entry(
      `${t("stage.role.producer")} ${cast.nameOf(id)}`, ...senderWords(id, sender))),
    ...[...cast.groups.keys()].flatMap((name) => membersOf(facts, name).map((id) => {
      const { partitions, status } = memberWords(facts, id);
      return entry(`${t("stage.role.consumer")} ${cast.nameOf(id)}`,
        name && t("stage.group", { name }), partitions.join(", "), status[0]);
    })),
    ...harm ? [entry(t("cluster.charts.totals"), harm)] : [],
  ];
}
