// Reads the engine's table of controls and commands (engine/internal/play/control). The build puts
// it into the script, so it is there before the engine has loaded.

/** @import { Control, ControlState, Fields } from "../../runtime/internal.js" */

/**
 * Returns a control's row. A control that only the page knows, such as undo, has no kind.
 * @param {string} name
 * @returns {Control}
 */
export function controlOf(name) {
  const row = __KLOG_CONTROLS__.controls[name];
  const inputs = row?.actor ? [row.actor] : [];
  return { kind: "", icon: "", commands: [], serves: [], fields: [], inputs, ...row };
}

/** Returns the names of all controls that change a script, in the order of the manual. */
export const controlNames = () => Object.keys(__KLOG_CONTROLS__.controls);

/** @param {string} name */
export const isSwitch = (name) => controlOf(name).kind === "switch";

/**
 * Returns the commands without which a control cannot work.
 * @param {string} name
 */
export const commandsOf = (name) => controlOf(name).commands;

/** Returns the value of each field before the reader has changed it. */
export function initialFields() {
  const entries = Object.entries(__KLOG_CONTROLS__.fields)
    .map(([name, { initial }]) => [name, initial]);
  return /** @type {Fields} */ (Object.fromEntries(entries));
}

/**
 * Returns the items of a fixed menu. Any other field has none.
 * @param {string} field
 */
export function choicesOf(field, isKafka = false) {
  const { choices = [], kafkaChoices = choices } = __KLOG_CONTROLS__.fields[field] ?? {};
  return isKafka ? kafkaChoices : choices;
}

/** The menus whose items come from the script's run. */
export const ACTOR_MENUS = ["broker", "member", "producer", "topic"];

/**
 * Returns the menus that say who presses some buttons, or which topic they act on.
 * @param {string[]} controls
 */
export function menusFor(controls) {
  const rows = controls.map(controlOf);
  return ACTOR_MENUS.filter((menu) =>
    rows.some(({ actor, inputs }) => menu === "topic" ? inputs.includes(menu) : actor === menu));
}

/**
 * Reports whether a menu has several items, or the mode has a settings panel.
 * @param {ControlState | undefined} state
 * @param {string} control a menu, or a button that is implied by one
 */
export function hasChoice(state, control) {
  if (!state) return false;
  if (control === "settings") return state.isKafka;
  const menu = controlOf(control).impliedBy ?? control;
  const { batches, brokers, consumers, producers, topics } = state;
  const items = { batch: batches, broker: brokers, member: consumers, producer: producers,
    topic: topics }[menu];
  return items !== undefined && items.length > 1;
}

/**
 * Reports whether a button that `commands` bring gives way to the settings panel in Kafka mode,
 * because the panel writes the same command.
 * @type {(control: string, menus: string[]) => boolean}
 */
export const givesWayToSettings = (control, menus) => menus.includes("settings")
  && commandsOf(control).some((command) => controlOf("settings").serves.includes(command));

/**
 * Returns the name of a step's command. The engine repeats each command in one spelling, which
 * starts with its name. For text that a person wrote, use callOutline.
 * @param {string} command as in PlayStep
 */
export const nameOfStep = (command) => command.split(" ", 1)[0] ?? "";

/**
 * Reports whether a step's command changes nothing.
 * @param {string} command as in PlayStep
 */
export const isReadOnlyStep = (command) =>
  __KLOG_CONTROLS__.readOnlyCommands.includes(nameOfStep(command));

/**
 * Reports whether a command can bring a new client or group onto the stage.
 * @param {string} name
 */
export const startsClient = (name) => __KLOG_CONTROLS__.clientCommands.includes(name);
