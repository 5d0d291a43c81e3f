// The first Run of both kinds of quote and of a demo, each alone on a page, on the slow network.

import { pageOf, put } from "../support/element.js";
import { timeClick, withColdPage } from "./probes.js";
import { slowProxy } from "./slow-network.js";

/** @import { Browser } from "@playwright/test" */
/** @import { Site } from "../support/server.js" */

const MARKUP = {
  quote: '<pre>base_offset   7</pre><klog-quote run="klog dedup-demo --resend"></klog-quote>',
  scenario: '<pre>> send tea\n...</pre><klog-quote run="klog play"></klog-quote>',
  demo: '<klog-demo demo="dedup" section="resend"></klog-demo>',
};

/**
 * Returns what the page downloads, and the time from the press to the verdict.
 * @param {Browser} browser
 * @param {Site} site
 * @param {keyof typeof MARKUP} kind
 */
export async function firstRunOf(browser, site, kind) {
  const path = `lesson/${kind}.html`;
  put(site, path, pageOf({ tags: MARKUP[kind], lang: "th" }));
  const proxy = await slowProxy(site.url);
  const ms = await withColdPage(browser, proxy.url + path,
    (page) => timeClick(page.locator("[part=run]")));
  proxy.close();
  return { ms, kB: proxy.sentBytes() / 1000 };
}
