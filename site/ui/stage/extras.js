// The layouts and drawings that only some stories need. A page downloads them for the first such
// story, through lazy-extras.js.

export { arrangeBus } from "./arrange/bus.js";
export { arrangeKeys } from "./arrange/keys.js";
export { arrangeRoster } from "./arrange/roster.js";
export { chainView } from "./chain.js";
export { ledgerView, outsideView } from "./coordinator.js";
export { panelView } from "./panel.js";
