import starlight from "@astrojs/starlight";

const base = "/course/"; // "/" at the root of a site
const src = base + "kaen-log/klog-demo.js";
// The theme's header must not cover a lesson's picture.
const css = `klog-playground {
  --klog-sticky-top: calc(var(--sl-nav-height) + var(--sl-mobile-toc-height));
}`;

export default {
  site: "https://school.example",
  base,
  integrations: [starlight({
    title: "Logs for beginners",
    head: [
      { tag: "script", attrs: { src, defer: true } },
      { tag: "style", content: css },
    ],
  })],
};
