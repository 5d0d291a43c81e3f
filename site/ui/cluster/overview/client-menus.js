// The menus of the producers and the groups. A menu's button covers the clients that it acts on.

import { choicesOf } from "../../base/control-table.js";
import { h } from "../../base/dom.js";
import { faultButton, offered } from "./faults.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Choice, MenuSpec, Menus } from "./faults.js" */
/** @import { Controls, Scene } from "./overview.js" */

export const OF_PRODUCER = ["kill-producer", "start-producer", "send-bad"];
export const OF_GROUP =
  ["kill-consumer", "start-consumer", "stop-group", "start-group", "reset-offsets"];

/** @type {(choices: Choice[], subject: string) => Choice[]} */
const naming = (choices, subject) => choices.map((choice) => ({ ...choice, subject }));

/** @type {(scene: Scene, controls: Controls, id: string) => Choice[]} */
function producerChoices({ cast, state }, controls, id) {
  const producer = cast.nameOf(id);
  const get = (/** @type {string} */ name) => offered(controls, [name], { producer });
  if (state.actors.get(id)?.up === false) return naming(get("start-producer"), producer);
  return [...naming(get("kill-producer"), producer), ...get("send-bad")];
}

/** @type {(scene: Scene, controls: Controls, group: string) => Choice[]} */
function groupChoices({ cast, state }, controls, group) {
  const consumers = (cast.groups.get(group) ?? []).flatMap((id) => state.actors.get(id) ?? []);
  const member = consumers.at(-1)?.name;
  if (member === undefined) return [];

  const isStuck = consumers.some(({ up, stuckOn }) => up && stuckOn);
  const remedy = isStuck ? offered(controls, ["consumer-settings"]) : [];
  const forEach = consumers.flatMap(({ name, up }) =>
    naming(offered(controls, [up ? "kill-consumer" : "start-consumer"], { member: name }), name));
  const isRunning = consumers.some(({ up }) => up);
  const forAll = offered(controls, [isRunning ? "stop-group" : "start-group"], { member });
  const resets = choicesOf("reset-to").flatMap((target) =>
    naming(offered(controls, ["reset-offsets"], { member, "reset-to": target }), target));
  return [...remedy, ...forEach, ...forAll, ...resets];
}

/**
 * Returns the menus that the layout has room for.
 * @type {(scene: Scene, controls: Controls) => MenuSpec[]}
 */
export function clientMenus(scene, controls) {
  const { t, cast, layout } = scene;
  const titleOf = (/** @type {string} */ name) => t("cluster.overview.actions", { name });
  const ofProducers = [...layout.producers].flatMap(([id, { menu }]) => menu ? {
    id,
    box: menu,
    title: titleOf(cast.nameOf(id)),
    choices: producerChoices(scene, controls, id),
  } : []);
  const ofGroups = [...layout.groups].flatMap(([name, { menu }]) => menu ? {
    id: `group:${name}`,
    box: menu,
    title: titleOf(name ? t("stage.group", { name }) : t("cluster.overview.consumers")),
    choices: groupChoices(scene, controls, name),
  } : []);
  return [...ofProducers, ...ofGroups];
}

/** @type {(scene: Scene, menus: Menus, specs: MenuSpec[]) => Child} */
export const clientMenusView = (scene, menus, specs) =>
  h("div", null, specs.map((spec) => faultButton(scene, menus, spec)));
