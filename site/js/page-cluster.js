// The script of the pages with the cluster view.

import { withCluster } from "../ui/cluster/views.js";
import { views } from "../ui/views.js";
import { startPage } from "./course.js";

startPage({ views: withCluster(views) });
