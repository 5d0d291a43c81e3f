// Shows the results under the search box, as links that the arrow keys move through.

import { unpack } from "../../runtime/unpack.js";
import { h, render } from "../../ui/base/dom.js";
import { shareLink } from "../../ui/base/share-link.js";
import { Search } from "./rank.js";

/** @import { Entry, Index } from "./corpus.js" */

/** @type {Map<string, { index: Index, search: Search }>} by language; the single file has both */
const loaded = new Map();

/** @param {string} lang */
async function load(lang) {
  const known = loaded.get(lang);
  if (known) return known;
  /** @type {Index} */
  const index = JSON.parse(new TextDecoder().decode(await unpack(__KLOG_SEARCH__[lang] ?? "")));
  const made = { index, search: new Search(index) };
  loaded.set(lang, made);
  return made;
}

/**
 * Answers what is in the box now, and whatever is typed later.
 * @param {HTMLElement} box
 */
export async function startSearch(box) {
  const { index: { messages }, search } = await load(document.documentElement.lang);
  const [input, status, list] = /** @type {[HTMLInputElement, HTMLElement, HTMLElement]} */ (
    ["input", "[role=status]", "ol"].map((selector) => box.querySelector(selector)));
  const update = () => {
    const { found, notice, isAnswered } = search.find(input.value);
    status.textContent = notice;
    status.classList.toggle("is-caveat", !isAnswered);
    render(list, found.map(({ entry, snippet }) =>
      resultView(entry, snippet, box.dataset.base ?? "", messages)));
    list.parentElement?.scrollTo(0, 0);
  };
  input.addEventListener("input", update);
  box.addEventListener("keydown", (event) => moveFocus(event, input, box));
  update();
}

/**
 * @param {Entry} entry
 * @param {string[]} snippet
 * @param {string} base what precedes a page's name in a link
 * @param {Index["messages"]} messages
 */
function resultView({ kind, href, title, context, script }, snippet, base, messages) {
  // A share link has no anchor, so on the playground's own page it would not scroll.
  const link = script ? { href: shareLink(base + href, script), onclick: () => scrollTo(0, 0) }
    : { href: base + href };
  return h("li", null, h("a", link,
    h("b", null, title), " ",
    snippet.length > 0 && [h("small", null, messages[`kind.${kind}`], context && ` · ${context}`),
      " ", h("span", null, snippet.map((text, i) => i % 2 ? h("mark", null, text) : text))]));
}

/**
 * Enter goes to the first result instead of opening it: whoever types a question ends it so.
 * @param {KeyboardEvent} event
 * @param {HTMLInputElement} input
 * @param {HTMLElement} box
 */
function moveFocus(event, input, box) {
  const { key, target } = event;
  if (event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
  const stops = [input, ...box.querySelectorAll("a")];
  const at = stops.findIndex((each) => each === target);
  if (key === "ArrowDown" || key === "ArrowUp" || key === "Enter" && at === 0) {
    event.preventDefault();
    stops[at + (key === "ArrowUp" ? -1 : 1)]?.focus();
  } else if (at > 0 && (key.length === 1 || key === "Backspace")) input.focus(); // to type on
}
