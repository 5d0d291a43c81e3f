// The presses that the engine has yet to apply to the script. They wait here, in order, while it
// loads or works, and also if it fails.

import { isKlogError } from "../../runtime/error.js";

/** @import { PlaygroundEdit } from "../../runtime/internal.js" */

/** @typedef {PlaygroundEdit & { steps: number }} Press with the playhead at its time */

/** The codes of errors that the same press would get again. */
const BAD_INPUT = ["usage", "invalid-option"];

/**
 * Turns an error that a press has caused into a refusal, and throws any other.
 * @param {unknown} error
 */
export function asRefusal(error) {
  if (isKlogError(error) && BAD_INPUT.includes(error.code)) return { refusal: error.message };
  throw error;
}

export class PressQueue {
  /** @type {Press[]} */
  #pending = [];

  /** @returns {readonly Press[]} */
  get pending() {
    return this.#pending;
  }

  /** @param {Press} press */
  add(press) {
    // Of several keystrokes only the last counts. The first press may be with the engine already.
    const last = this.#pending.slice(1).at(-1);
    if (press.edit === "records" && last?.edit === "records") this.#pending.pop();
    this.#pending.push(press);
  }

  removeFirst() {
    this.#pending.shift();
  }

  /** Takes back the last press, and reports whether there was one. */
  undo() {
    const hasPress = this.#pending.some(({ edit }) => edit !== "undo");
    if (hasPress) this.#pending.pop();
    return hasPress;
  }

  clear() {
    this.#pending = [];
  }
}
