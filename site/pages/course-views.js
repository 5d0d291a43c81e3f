// Downloads the views that only some elements of the course need.

import { setup } from "../embed/load/session.js";
import { placementOf } from "../ui/base/layouts.js";
import { Lazy } from "../ui/base/lazy.js";
import { isIncident } from "../ui/base/slots.js";
import { views } from "../ui/views.js";

const lazyCluster = new Lazy(() => import("../ui/cluster/index.js"));

export const loadCluster = () => lazyCluster.load();

/**
 * Returns the views from which an element can be created. A lesson's cluster view comes later.
 * @param {HTMLElement} host
 * @returns {Promise<import("../embed/load/session.js").Views>}
 */
export async function loadViewsOf(host) {
  if (host.localName === "klog-demo") {
    const { DemoCard, withDemo } = await import("./demo-views.js");
    setup.DemoCard = DemoCard;
    return withDemo(views);
  }
  if (isIncident(host)) {
    const [{ withCluster }, { withIncident }] = await Promise.all([
      import("../ui/cluster-views.js"),
      import("../ui/incident/views.js"),
    ]);
    return withIncident(withCluster(views));
  }
  if (placementOf(host) === "showcase") {
    const { withShowcase } = await import("../ui/showcase/views.js");
    return withShowcase(views);
  }
  if (placementOf(host) === "window") {
    // The playground page shows all of these at once, so none should wait for the first render.
    const [{ withCluster }] = await Promise.all([
      import("../ui/cluster-views.js"),
      import("../ui/playground/action-bar.js"),
      import("../ui/cluster/settings-panel.js"),
      import("../ui/base/editor.js"),
      import("../ui/player/tools.js"),
    ]);
    return withCluster(views);
  }
  return views;
}
