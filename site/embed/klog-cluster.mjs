// What an element with the cluster view, or a scenario's quote, loads in place of klog-views.mjs.

import { withCluster } from "../ui/cluster-views.js";
import { withIncident } from "../ui/incident/views.js";
import { scenarioPanel } from "../ui/quote/scenario-panels.js";
import { views as others } from "./klog-views.mjs";

export const views = { ...withIncident(withCluster(others)), scenarioPanel };
