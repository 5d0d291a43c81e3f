import { HtmlBasePlugin } from "@11ty/eleventy";

export default (config) => {
  config.addPlugin(HtmlBasePlugin); // puts pathPrefix before addresses
  config.ignores.add("README.md");
  return { pathPrefix: "/course/" };
};
