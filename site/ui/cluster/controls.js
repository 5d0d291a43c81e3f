// The faults and sliders that the overview may draw, and what pressing them does.

import { controlOf } from "../control-table.js";

/** @import { Cluster } from "./cluster.js" */

/** @typedef {Record<string, string>} Fields names of a broker, member or producer */

export class Controls {
  /** @param {Cluster} cluster */
  constructor(cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns a control, or null if the lesson or its mode has none of that name.
   * @param {string} name
   * @param {Fields} fields
   */
  get(name, fields = {}) {
    const { playground: { actions, presses }, player, settings } = this.cluster;
    if (!actions.has(name) || (player.isTimed ? name === "elect" : !controlOf(name).isOnStage)) {
      return null;
    }
    if (name === "consumer-settings") return settings.shortcutTo("consumer");
    return { disabled: !this.isReady(name, fields), press: (more = {}) =>
      presses.add({ ...fields, ...more, edit: "button", name }) };
  }

  /**
   * The engine describes only the end of the script. Elsewhere it refuses what cannot work.
   * @private
   * @param {string} name
   * @param {Fields} fields
   */
  isReady(name, { broker, member, producer }) {
    const { playground: { actions: { state }, isGuided }, player, runner } = this.cluster;
    if (!state || runner.cut().atMs !== undefined) return true;
    if (!player.isTimed && !isGuided && !player.isPlaying && !player.isAtEnd) return false;
    const actor = state.brokers.find((each) => each.name === broker)
      ?? state.consumers.find((each) => each.name === member)
      ?? state.producers.find((each) => each.name === producer);
    return (actor ?? state).ready.includes(name);
  }
}
