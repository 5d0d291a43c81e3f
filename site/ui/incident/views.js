// Adds incidents to the views that have the cluster view.

import debriefStyles from "./debrief.css";
import styles from "./incident.css";
import { Incident } from "./incident.js";
import playerStyles from "./player.css";

/** @import { Views } from "../../embed/session.js" */

/** @type {(views: Views) => Views} */
export const withIncident = (views) => ({
  ...views,
  incident: (context) => new Incident(context),
  styles: views.styles + styles + playerStyles + debriefStyles,
});
