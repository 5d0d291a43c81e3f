// A lesson downloads the cluster view only when it is about to show a run.

/** @param {import("./playground.js").Playground} playground */
export async function loadCluster(playground) {
  const { context } = playground;
  if (playground.cluster || !context.course || !playground.shows("cluster")) return;
  const view = await context.course.loadCluster();
  if (playground.cluster) return; // another call was first
  playground.cluster = view.create(playground); // which replaces the player
  playground.layout.configurePlayer();
  context.update();
}
