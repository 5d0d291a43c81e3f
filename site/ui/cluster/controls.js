// The faults and sliders that the overview may draw, and what pressing them does.

import { controlOf } from "../base/control-table.js";

/** @import { ClusterOptions } from "./cluster.js" */
/** @import { Controls } from "./overview/overview.js" */
/** @import { Runner } from "./runner.js" */
/** @import { Settings } from "./settings.js" */

/**
 * @param {Pick<ClusterOptions, "session" | "player" | "actions">
 *   & { runner: Runner, settings: Settings }} parts
 * @returns {Controls} without those that the lesson or its mode does not have
 */
export function overviewControls({ session, player, actions, runner, settings }) {
  /**
   * The engine describes only the end of the script. Elsewhere it refuses what cannot work.
   * @type {(name: string, fields: Record<string, string>) => boolean}
   */
  function isReady(name, { broker, member, producer }) {
    const { state } = actions;
    if (!state || runner.cut().atMs !== undefined) return true;
    if (!player.isTimed && actions.isRewound) return false;
    const actor = state.brokers.find((each) => each.name === broker)
      ?? state.consumers.find((each) => each.name === member)
      ?? state.producers.find((each) => each.name === producer);
    return (actor ?? state).ready.includes(name);
  }

  return {
    get(name, fields = {}) {
      const suitsMode = player.isTimed ? name !== "elect" : controlOf(name).isOnStage;
      if (!suitsMode || !actions.has(name)) return null;
      if (name === "consumer-settings") return settings.shortcutTo("consumer");
      return {
        disabled: !isReady(name, fields),
        press: (more = {}) => session.press({ ...fields, ...more, edit: "button", name }),
      };
    },
  };
}
