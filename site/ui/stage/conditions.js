// The conditions of Kafka mode's brokers and consumers that both the stage and the overview name.

/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */

/**
 * Returns the id of the broker that coordinates the groups. It is null while no broker does, and
 * undefined if the groups do not live on the brokers.
 * @param {State} state
 */
export const coordinatorOf = (state) => state.coordinators.get("groups")?.broker;

/**
 * Returns the title of the stage's coordinator and whether it runs, if it is on a broker.
 * @type {(t: Translate, state: State) => { title: string, up: boolean } | undefined}
 */
export function hostedCoordinator(t, state) {
  const id = coordinatorOf(state);
  if (id === undefined) return undefined;
  const broker = state.actors.get(id ?? "");
  if (!broker?.up) return { title: t("stage.status.no-coordinator"), up: false };
  return { title: `${t("stage.role.coordinator")}: ${broker.name}`, up: true };
}

/**
 * Returns a sentence that names the coordinator's broker, if the groups live on the brokers.
 * @type {(t: Translate, state: State) => string[]}
 */
export function describeCoordinator(t, state) {
  const broker = coordinatorOf(state);
  if (broker === undefined) return [];
  if (broker === null) return [t("stage.say.no-coordinator")];
  return [t("stage.say.coordinator", { name: state.actors.get(broker)?.name })];
}

/**
 * Returns what hinders a running broker or consumer, longest form first, or an empty list.
 * @type {(t: Translate, state: State, id: string) => string[]}
 */
export function hindranceOf(t, { actors, records }, id) {
  const { up, slowMs, stuckOn, noCoordinator, blockedInCommit } = actors.get(id) ?? {};
  if (!up) return [];
  if (slowMs) {
    return [t("stage.status.slow", { seconds: `${slowMs / 1000}` }), t("stage.status.slow.short")];
  }
  if (stuckOn) {
    const record = records.get(stuckOn)?.name;
    return [t("stage.status.stuck", { record }), t("stage.status.stuck.short")];
  }
  if (blockedInCommit) return [t("stage.status.in-commit"), t("stage.status.in-commit.short")];
  if (!noCoordinator) return [];
  return [t("stage.status.no-coordinator"), t("stage.status.no-coordinator.short")];
}
