// The parts of a <klog-quote>, for browser tests.

import { text } from "./messages.js";

export function quoteOn(page, at = 0, lang = "en") {
  const host = page.locator("klog-quote").nth(at);
  const button = (key) => host.getByRole("button", { name: text(lang, key), exact: true });
  const tab = (name) => host.getByRole("tab", { name: text(lang, `tab.${name}`), exact: true });
  return { host, run: button("run.run"), stop: button("run.stop"), reset: button("run.reset"),
    output: tab("output"), watch: tab("watch"), files: tab("files"),
    status: host.getByRole("status").first(), alert: host.getByRole("alert"),
    command: host.getByRole("textbox"), marked: host.locator("[part=output] mark") };
}

export const statesOn = (page) =>
  page.locator("klog-quote").evaluateAll((hosts) => hosts.map(({ state }) => state));

/** Returns the names of the files that the elements have fetched, without their hashes. */
export const downloads = (site) => site.requests.filter((path) => path.startsWith("/embed/"))
  .map((path) => path.replace(/^.*\/|\.[0-9a-f]{10}/g, "")).sort();
