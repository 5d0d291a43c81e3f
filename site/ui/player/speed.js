// The reader's speed, which all players share and the browser remembers.

import { read, tryWrite } from "../saved/storage.js";

export const SPEEDS = [0.25, 0.5, 1, 2, 4];
const KEY = "kaen-log speed";

/** @type {number | undefined} */
let speed;

export const getSpeed = () => speed ??= SPEEDS.find((each) => String(each) === read(KEY)) ?? 1;

/** @param {number} chosen */
export function setSpeed(chosen) {
  speed = chosen;
  tryWrite(KEY, String(chosen));
}
