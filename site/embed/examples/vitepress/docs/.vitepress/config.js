export default {
  title: "Lessons",
  base: "/course/",
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith("klog-") } } },
  themeConfig: {
    sidebar: [{ text: "A lost ack", link: "/" }, { text: "Exercise", link: "/exercise" }],
  },
};
