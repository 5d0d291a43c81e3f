// Shows the reader's progress along the route: on the front page, in the menu, above a lesson and
// at the end of a part.

import { h, render } from "../../ui/base/dom.js";
import { all, find } from "../dom.js";

/** @import { KlogPlaygroundElement } from "../../embed/element.mjs" */
/** @import { Translate } from "../../ui/types.js" */

/**
 * A lesson, a level or an incident on the front page's route.
 * @typedef {{ name: string, title: string, kind: string, card: HTMLElement }} Stop
 */

/**
 * Returns the page to continue with: the first unsolved one after the one solved last, so that
 * a reader who starts in the middle is not sent back. It is undefined when all are solved.
 * @param {string[]} pages in route order
 * @param {string[]} solved oldest first
 */
export function nextPage(pages, solved) {
  const after = pages.indexOf(solved.filter((name) => pages.includes(name)).at(-1) ?? "") + 1;
  return [...pages.slice(after), ...pages].find((name) => !solved.includes(name));
}

/**
 * Returns the function that draws the marks for a list of solved pages.
 * @param {Translate} t
 */
export function enableRoute(t) {
  const links = all("a[data-lesson]").map((link) => {
    const mark = link.appendChild(document.createElement("span"));
    mark.className = "lesson-mark";
    return { link, mark, name: link.dataset.lesson ?? "" };
  });
  hideRepeatedOnward();
  const drawMap = document.querySelector("nav.route") && enableMap(t);

  return (/** @type {string[]} */ solved) => {
    for (const { link, mark, name } of links) {
      const isSolved = solved.includes(name);
      link.classList.toggle("is-solved", isSolved);
      render(mark, isSolved && h("span", { role: "img", "aria-label": t("route.solved") }, "✓"));
    }
    for (const pip of all("[data-pip]")) {
      pip.classList.toggle("is-solved", solved.includes(pip.dataset.pip ?? ""));
    }
    for (const part of all(".route-part, .part-end")) {
      const lessons = all("a[data-lesson], a[data-pip]", part);
      part.classList.toggle("is-finished", lessons.every((link) => link.matches(".is-solved")));
    }
    drawMap?.(solved);
  };
}

/** The link to the next lesson is under the exercise, or else beside its "Solved". */
function hideRepeatedOnward() {
  const [onward] = all("main > a.onward");
  for (const exercise of /** @type {KlogPlaygroundElement[]} */ (all("klog-playground[goal]"))) {
    exercise.addEventListener("klog-result", ({ detail: { state } }) => {
      onward?.classList.toggle("is-repeated", state === "solved");
    });
  }
}

/**
 * @param {HTMLElement} card
 * @returns {Stop[]}
 */
function stopsOf(card) {
  const { lesson, kind = "lessons" } = card.dataset;
  if (lesson) {
    return [{ name: lesson, title: find(card, ".route-title").textContent ?? "", kind, card }];
  }
  return all("[data-pip]", card)
    .map(({ dataset: { pip = "", title = "" } }) => ({ name: pip, title, kind, card }));
}

/**
 * Returns the function that draws the front page's count, its flag and its Start button.
 * @param {Translate} t
 */
function enableMap(t) {
  const cards = all("nav.route a");
  const stops = cards.flatMap(stopsOf);
  const count = find(document, ".route-count");
  const total = count.textContent;
  const flag = find(document, ".route-flag");
  const start = find(document, "a.start");

  return (/** @type {string[]} */ solved) => {
    const done = stops.filter(({ name }) => solved.includes(name));
    count.textContent = done.length === 0 ? total : doneText(t, done);
    for (const card of cards) {
      card.removeAttribute("aria-current");
      if (card.matches(".route-practice")) drawPractice(t, card, solved);
    }
    flag.remove();
    const name = nextPage(stops.map((stop) => stop.name), solved);
    const next = stops.find((stop) => stop.name === name);
    if (!next) return;
    for (const link of [next.card, start]) pointTo(link, next.name);
    next.card.setAttribute("aria-current", "step");
    flag.textContent = t(done.length === 0 ? "route.start" : "route.continue");
    if (next.kind === "lessons") next.card.append(flag); // the other cards end in their dots
    render(start, [h("b", null, t(done.length === 0 ? "route.begin" : "route.resume")), " ",
      h("span", null, next.title)]);
  };
}

/**
 * Changes only the file name of a link, which in the single file is part of a fragment.
 * @type {(link: HTMLElement, page: string) => void}
 */
function pointTo(link, page) {
  link.setAttribute("href", (link.getAttribute("href") ?? "").replace(/[^/]*$/, `${page}.html`));
}

/** @type {(t: Translate, done: Stop[]) => string} */
function doneText(t, done) {
  const amounts = ["lessons", "levels", "incidents"].map((kind) => {
    const count = done.filter((stop) => stop.kind === kind).length;
    return [kind, t(`route.amount.${kind}${count === 1 ? ".one" : ""}`, { count })];
  });
  return t("route.done", Object.fromEntries(amounts));
}

/**
 * Points the card of a part's levels or incidents to the first that is open.
 * @type {(t: Translate, card: HTMLElement, solved: string[]) => void}
 */
function drawPractice(t, card, solved) {
  const names = stopsOf(card).map(({ name }) => name);
  const open = names.filter((name) => !solved.includes(name));
  pointTo(card, open[0] ?? names[0] ?? "");
  const dots = find(card, ".dots");
  dots.setAttribute("role", "img");
  dots.setAttribute("aria-label",
    t("route.dots", { done: names.length - open.length, all: names.length }));
}
