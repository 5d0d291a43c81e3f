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
  const { up, slowMs, stuckOn, noCoordinator } = actors.get(id) ?? {};
  if (!up) return [];
  if (slowMs) {
    return [t("stage.status.slow", { seconds: `${slowMs / 1000}` }), t("stage.status.slow.short")];
  }
  if (stuckOn) {
    const record = records.get(stuckOn)?.name;
    return [t("stage.status.stuck", { record }), t("stage.status.stuck.short")];
  }
  return noCoordinator ? [t("stage.status.no-coordinator")] : [];
}
