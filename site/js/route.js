// Shows the reader's progress along the route: on the front page, in the menu and above a lesson.

import { h, render } from "../ui/dom.js";
import { all, find } from "./dom.js";

/** @import { Translate } from "../ui/types.js" */

/**
 * Returns the lesson to continue with: the first unsolved one after the one solved last, so that
 * a reader who starts in the middle is not sent back. It is undefined when all are solved.
 * @param {string[]} lessons in route order
 * @param {string[]} solved oldest first
 */
export function nextLesson(lessons, solved) {
  const after = lessons.indexOf(solved.filter((name) => lessons.includes(name)).at(-1) ?? "") + 1;
  return [...lessons.slice(after), ...lessons].find((name) => !solved.includes(name));
}

/**
 * Returns the function that draws the marks for a list of solved lessons.
 * @param {Translate} t
 */
export function enableRoute(t) {
  const links = all("a[data-lesson]").map((link) => {
    const mark = link.appendChild(document.createElement("span"));
    mark.className = "lesson-mark";
    return { link, mark, name: link.dataset.lesson ?? "" };
  });
  const cards = links.filter(({ link }) => link.closest(".route"));
  const [count] = all(".route-count");
  const [flag] = all(".route-flag");

  return (/** @type {string[]} */ solved) => {
    for (const { link, mark, name } of links) {
      const isSolved = solved.includes(name);
      link.classList.toggle("is-solved", isSolved);
      render(mark, isSolved && h("span", { role: "img", "aria-label": t("route.solved") }, "✓"));
    }
    for (const pip of all("[data-pip]")) {
      pip.classList.toggle("is-solved", solved.includes(pip.dataset.pip ?? ""));
    }
    if (!count || !flag) return;
    const lessons = cards.map(({ name }) => name);
    const done = lessons.filter((name) => solved.includes(name)).length;
    count.textContent = t("route.done", { done, all: lessons.length });
    flag.textContent = t(done === 0 ? "route.start" : "route.continue");
    flag.remove();
    const next = nextLesson(lessons, solved);
    for (const { link, name } of cards) {
      link.removeAttribute("aria-current");
      if (name !== next) continue;
      link.setAttribute("aria-current", "step");
      link.append(flag);
      const start = find(document, "a.start");
      start.setAttribute("href", link.getAttribute("href"));
      render(start, [h("b", null, t(done === 0 ? "route.begin" : "route.resume")), " ",
        h("span", null, find(link, ".route-title").textContent)]);
    }
  };
}
