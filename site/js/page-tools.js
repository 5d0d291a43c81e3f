// The script of the pages with the inspector, the HTTP console or the key to the pictures.

import { startPage } from "./course.js";
import { enableConsole } from "./http-console.js";
import { enableInspector } from "./inspector/inspector.js";
import { enablePictureKey } from "./picture-key.js";

startPage({
  tools: [["section.http[data-most]", enableConsole], ["klog-inspector", enableInspector],
    [".marks", enablePictureKey]],
});
