// The script of the single file: it unpacks the pages, and shows the one that the fragment names.

import { unpack } from "../../runtime/unpack.js";
import { h, render } from "../../ui/base/dom.js";
import { loadAll } from "../../ui/base/lazy.js";
import { enableAudit } from "../audit/audit.js";
import { startPage } from "../course.js";
import { enableDemoCards } from "../demo-cards.js";
import { find } from "../dom.js";
import { enablePictureKey } from "../lesson/picture-key.js";
import { enablePrediction } from "../lesson/predict.js";
import { startSearch } from "../search/results.js";
import { parseFragment } from "./address.js";
import { hasChosenEnglish, offerEnglish } from "./language-offer.js";
import { listenUntil } from "./listeners.js";
import { ScrollHistory, goTo, restorePosition } from "./scroll-history.js";
import { enableWorkshop } from "../workshop/workshop.js";

/**
 * @typedef {object} Pack
 * @property {Record<string, string>} pages HTML or plain text, by path
 * @property {string} css
 */

/** Shows one page at a time in the document. */
class Router {
  /**
   * @param {Pack} pack
   * @param {string} engine the wasm module, packed
   */
  constructor(pack, engine) {
    /** @private */
    this.pack = pack;
    /** @private */
    this.engine = engine;
    /** @private it is in the shell's body, which the first page replaces */
    this.languageOffer = find(document, "#language-offer");
    /** @private the page that is shown */
    this.page = "";
    /** @private aborted when the page is left */
    this.pageLife = new AbortController();
    /** @private */
    this.scrollHistory = new ScrollHistory();
    window.addEventListener("hashchange", () => {
      this.scrollHistory.leave();
      this.route();
    });
    document.addEventListener("click", (event) => this.onClick(event));
  }

  /** Shows the page and the element that the fragment names. */
  route() {
    const names = Object.keys(this.pack.pages);
    const { page, id } = parseFragment(location.hash, (name) => names.includes(name), this.page);
    const isNew = page !== this.page;
    const isFirst = this.page === "";
    if (isNew) this.showPage(page);
    const position = this.scrollHistory.arrive();
    if (location.hash) this.scrollHistory.setHash(`#/${page}${id && `#${id}`}`);
    const element = document.getElementById(id);
    if (position) restorePosition(position);
    else if (element) goTo(element);
    else if (isNew && !isFirst) {
      const title = document.querySelector("h1");
      if (title) goTo(title);
      scrollTo(0, 0);
    }
  }

  /**
   * Handles a link to the current fragment. It fires no hashchange, and Firefox would discard the
   * history entry's state.
   * @private
   * @param {MouseEvent} event
   */
  onClick(event) {
    const { target } = event;
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return; // a new tab
    const link = target instanceof Element ? target.closest("a") : null;
    if (!link || link.getAttribute("href") !== location.hash) return;
    const element = document.getElementById(parseFragment(location.hash, () => true, "").id);
    event.preventDefault();
    if (element) goTo(element);
  }

  /**
   * @private
   * @param {string} page
   */
  showPage(page) {
    this.pageLife.abort();
    this.pageLife = new AbortController();
    this.page = page;
    const text = this.pack.pages[page] ?? "";
    const fresh = page.endsWith(".html") ? new DOMParser().parseFromString(text, "text/html")
      : textPage(page, text);
    listenUntil(this.pageLife.signal); // first, since elements add listeners when they connect
    this.replaceDocument(fresh);
    if (!page.endsWith(".html")) return;
    offerEnglish(this.languageOffer);
    startPage({
      tools: [[".demos", enableDemoCards], ["section.predict", enablePrediction],
        [".marks", enablePictureKey], ["klog-audit", enableAudit],
        ["klog-workshop", enableWorkshop]],
      single: { startSearch, loadPacked: async () => this.engine },
    });
  }

  /**
   * @private
   * @param {Document} fresh
   */
  replaceDocument(fresh) {
    const root = document.documentElement;
    for (const name of root.getAttributeNames()) root.removeAttribute(name);
    for (const { name, value } of fresh.documentElement.attributes) root.setAttribute(name, value);
    document.title = fresh.title;
    const selector = "meta[name=description]";
    const description = fresh.querySelector(selector)?.getAttribute("content") ?? "";
    document.querySelector(selector)?.setAttribute("content", description);
    // Setting textContent would empty the element first, and the CSP has no hash for that.
    const style = document.querySelector("style")?.firstChild;
    if (style && style.nodeValue !== this.pack.css) style.nodeValue = this.pack.css;
    for (const each of fresh.querySelectorAll("noscript")) each.remove();
    document.body.replaceWith(document.adoptNode(fresh.body));
  }
}

/**
 * Wraps plain text in a page.
 * @param {string} name
 * @param {string} text
 */
function textPage(name, text) {
  const doc = document.implementation.createHTMLDocument(name);
  doc.documentElement.lang = "en";
  render(doc.body, [
    h("header", { class: "masthead" },
      h("p", { class: "site-name" }, h("a", { href: "#/index.html" }, "kaen-log"))),
    h("main", null, h("h1", null, name),
      h("pre", { tabindex: 0, role: "region", "aria-label": name }, text)),
  ]);
  return doc;
}

/** @param {string} id */
function textOf(id) {
  return document.getElementById(id)?.textContent ?? "";
}

/** @param {string} state the class of the messages to show, one in each language */
function showNotice(state) {
  for (const each of document.querySelectorAll("section > p[class]")) {
    if (each instanceof HTMLElement) each.hidden = !each.classList.contains(state);
  }
}

async function open() {
  showNotice("opening");
  /** @type {Pack} */
  let pack;
  try {
    pack = JSON.parse(new TextDecoder().decode(await unpack(textOf("pages"))));
  } catch {
    showNotice("damaged");
    return;
  }
  await loadAll();
  if (!location.hash && hasChosenEnglish()) location.replace("#/en/index.html");
  new Router(pack, textOf("engine")).route();
}

document.addEventListener("DOMContentLoaded", open, { once: true });
