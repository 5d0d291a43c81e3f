// Adds incidents to the views that have the cluster view.

import { readSource } from "../source/source.js";
import debriefStyles from "./debrief.css";
import { Incident } from "./incident.js";
import styles from "./incident.css";
import playerStyles from "./player.css";

/** @import { Views } from "../../embed/load/session.js" */

/** @type {(views: Views) => Views} */
export const withIncident = (views) => ({
  ...views,
  incident: async (context, call) => new Incident(context, await readSource(context, call)),
  styles: views.styles + styles + playerStyles + debriefStyles,
});
