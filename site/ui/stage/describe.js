// The state as sentences, for those who cannot see the stage.

/** @import { State } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */

/**
 * @param {Translate} _t
 * @param {State} state
 * @returns {string[]}
 */
export const describe = (_t, state) => [...state.actors.values()].map(({ name }) => name);
