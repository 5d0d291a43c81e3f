// The first Run of a quote and of a demo, each alone on an author's page, on the slow network.

import { pageOf, put } from "../support/element.js";
import { timeClick, withColdPage } from "./probes.js";
import { slowProxy } from "./slow-network.js";

/** @import { Browser } from "@playwright/test" */
/** @import { Site } from "../support/server.js" */

const MARKUP = {
  "klog-quote":
    '<pre>base_offset   7</pre><klog-quote run="klog dedup-demo --resend"></klog-quote>',
  "klog-demo": '<klog-demo demo="dedup" section="resend"></klog-demo>',
};

/**
 * Returns what the page downloads, and the time from the press to the verdict.
 * @param {Browser} browser
 * @param {Site} site
 * @param {keyof typeof MARKUP} tag
 */
async function firstRun(browser, site, tag) {
  const path = `lesson/${tag}.html`;
  put(site, path, pageOf({ tags: MARKUP[tag], lang: "th" }));
  const proxy = await slowProxy(site.url);
  const ms = await withColdPage(browser, proxy.url + path,
    (page) => timeClick(page.locator(`${tag} [part=run]`)));
  proxy.close();
  return { ms, kB: proxy.sentBytes() / 1000 };
}

/**
 * @param {Browser} browser
 * @param {Site} site
 */
export async function firstRuns(browser, site) {
  const quote = await firstRun(browser, site, "klog-quote");
  const demo = await firstRun(browser, site, "klog-demo");
  return { quote, demo };
}
