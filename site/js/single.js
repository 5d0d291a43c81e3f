// The script of the one file: it unpacks the pages that are in it, and shows the one that the
// address names in the place of what the file says of itself.

import { canUnpack, unpack } from "../runtime/unpack.js";
import { h, render } from "../ui/dom.js";
import { startPage } from "./course.js";
import { Progress } from "./progress.js";
import { addressOf } from "./single/address.js";
import { listenUntil } from "./single/listeners.js";
import { Places, goBackTo, goTo } from "./single/scroll-history.js";

/**
 * What is packed.
 * @typedef {object} Pack
 * @property {Record<string, string>} pages by their paths: HTML, and plain text by the name's end
 * @property {string} css
 */

/** All pages, of which one is shown. */
class Book {
  /**
   * @param {Pack} pack
   * @param {string} engine the wasm module, packed
   */
  constructor(pack, engine) {
    /** @private */
    this.pack = pack;
    /** @private */
    this.engine = engine;
    /** @private the page that is shown */
    this.page = "";
    /** @private @type {Progress | null} one for all pages, in case it cannot be stored */
    this.progress = null;
    /** @private */
    this.turned = new AbortController();
    /** @private */
    this.places = new Places();
    window.addEventListener("hashchange", () => {
      this.places.leave();
      this.follow();
    });
    document.addEventListener("click", (event) => this.again(event));
  }

  /** Shows what the address names. */
  follow() {
    const names = Object.keys(this.pack.pages);
    const { page, id } = addressOf(location.hash, (name) => names.includes(name), this.page);
    const isNew = page !== this.page;
    const isFirst = this.page === "";
    if (isNew) this.turnTo(page);
    const place = this.places.arrive();
    if (location.hash) this.places.name(`#/${page}${id && `#${id}`}`);
    const element = document.getElementById(id);
    if (place) goBackTo(place);
    else if (element) goTo(element);
    else if (isNew && !isFirst) {
      const title = document.querySelector("h1");
      if (title) goTo(title);
      scrollTo(0, 0);
    }
  }

  /**
   * Leads to a place again that the address names already: the browser sees no change then, and
   * Firefox would forget which entry of the history it is.
   * @private
   * @param {MouseEvent} event
   */
  again(event) {
    const { target } = event;
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return; // elsewhere
    const link = target instanceof Element ? target.closest("a") : null;
    if (!link || link.getAttribute("href") !== location.hash) return;
    const element = document.getElementById(addressOf(location.hash, () => true, "").id);
    event.preventDefault();
    if (element) goTo(element);
  }

  /**
   * @private
   * @param {string} page
   */
  turnTo(page) {
    this.turned.abort();
    this.turned = new AbortController();
    this.page = page;
    const text = this.pack.pages[page] ?? "";
    const fresh = page.endsWith(".html") ? new DOMParser().parseFromString(text, "text/html")
      : plain(page, text);
    this.putUp(fresh);
    listenUntil(this.turned.signal);
    if (!page.endsWith(".html")) return;
    const { build = "" } = document.documentElement.dataset;
    const progress = this.progress ??= new Progress(new URL(".", location.href).pathname, build);
    progress.removeListeners();
    startPage({ progress, loadPacked: async () => this.engine });
  }

  /**
   * Puts a page in the place of what is shown.
   * @private
   * @param {Document} fresh
   */
  putUp(fresh) {
    const root = document.documentElement;
    for (const name of root.getAttributeNames()) root.removeAttribute(name);
    for (const { name, value } of fresh.documentElement.attributes) root.setAttribute(name, value);
    document.title = fresh.title;
    const named = "meta[name=description]";
    const description = fresh.querySelector(named)?.getAttribute("content") ?? "";
    document.querySelector(named)?.setAttribute("content", description);
    const style = document.querySelector("style");
    if (style && style.textContent !== this.pack.css) style.textContent = this.pack.css;
    for (const each of fresh.querySelectorAll("noscript")) each.remove();
    document.body.replaceWith(document.adoptNode(fresh.body));
  }
}

/**
 * A page of plain text.
 * @param {string} name
 * @param {string} text
 */
function plain(name, text) {
  const made = document.implementation.createHTMLDocument(name);
  made.documentElement.lang = "en";
  render(made.body, [
    h("header", { class: "masthead" },
      h("p", { class: "site-name" }, h("a", { href: "#/index.html" }, "kaen-log"))),
    h("main", null, h("h1", null, name),
      h("pre", { tabindex: 0, role: "region", "aria-label": name }, text)),
  ]);
  return made;
}

/** @param {string} id */
function textOf(id) {
  return document.getElementById(id)?.textContent ?? "";
}

/** @param {string} state a class of what is said then, in both languages */
function say(state) {
  for (const each of document.querySelectorAll("section > p[class]")) {
    if (each instanceof HTMLElement) each.hidden = !each.classList.contains(state);
  }
}

async function open() {
  if (!canUnpack()) {
    say("old");
    return;
  }
  say("opening");
  /** @type {Pack} */
  let pack;
  try {
    pack = JSON.parse(new TextDecoder().decode(await unpack(textOf("pages"))));
  } catch {
    say("damaged");
    return;
  }
  new Book(pack, textOf("engine")).follow();
}

document.addEventListener("DOMContentLoaded", open, { once: true });
