// What an element with the cluster view loads in place of klog-views.mjs.

import { withCluster } from "../ui/cluster-views.js";
import { withIncident } from "../ui/incident/views.js";
import { views as others } from "./klog-views.mjs";

export const views = withIncident(withCluster(others));
