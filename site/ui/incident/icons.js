// The icons that only an incident has, and that chapters therefore do not download.

import { outlineIcon } from "../widget/outline-icon.js";

export const BELL = outlineIcon("M4 18h16l-2-3v-5a6 6 0 0 0-12 0v5zM10 21h4", 14);
export const BULB = outlineIcon("M9 17v-2a6.5 6.5 0 1 1 6 0v2zM10 21h4", 18);
