// The reader's speed, which all players share and the browser remembers.

import { preference } from "../saved/preferences.js";

export const SPEEDS = [0.25, 0.5, 1, 2, 4];
const saved = preference("speed");

/** @type {number | undefined} */
let speed;

export const getSpeed = () => speed ??= SPEEDS.find((each) => String(each) === saved.get()) ?? 1;

/** @param {number} chosen */
export function setSpeed(chosen) {
  speed = chosen;
  saved.set(String(chosen));
}
