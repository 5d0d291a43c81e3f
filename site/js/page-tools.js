// The script of the pages with the audit, the inspector, the HTTP console or the picture key.

import { withCluster } from "../ui/cluster/views.js";
import { views } from "../ui/views.js";
import { enableAudit } from "./audit/audit.js";
import { startPage } from "./course.js";
import { enableConsole } from "./http-console.js";
import { enableInspector } from "./inspector/inspector.js";
import { enablePictureKey } from "./picture-key.js";

startPage({
  tools: [["section.http[data-most]", enableConsole], ["klog-inspector", enableInspector],
    [".marks", enablePictureKey], ["klog-audit", enableAudit]],
  views: withCluster(views),
});
