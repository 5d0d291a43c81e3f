import starlight from "@astrojs/starlight";

const base = "/course/"; // "/" at the root of a site
const src = base + "kaen-log/klog-demo.js";

export default {
  site: "https://school.example",
  base,
  integrations: [starlight({
    title: "Logs for beginners",
    head: [{ tag: "script", attrs: { src, defer: true } }],
  })],
};
