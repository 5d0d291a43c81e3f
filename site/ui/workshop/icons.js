// The icons that only the workshop has, and that chapters therefore do not download.

import { outlineIcon } from "../widget/outline-icon.js";

export const ICONS = {
  up: outlineIcon("M12 20V5M6 11l6-6 6 6", 20),
  down: outlineIcon("M12 4v15M6 13l6 6 6-6", 20),
  outdent: outlineIcon("M4 5v14M21 12H9M14 7l-5 5 5 5", 20),
  indent: outlineIcon("M20 5v14M3 12h12M10 7l5 5-5 5", 20),
  share: outlineIcon("M12 15V3M7 8l5-5 5 5M5 13v7h14v-7", 20),
};
