// A multiple-choice question, built from the answers that the page lists for readers without
// scripts.

import { button, notSavedView } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { all, find, mount } from "../dom.js";

/** @import { Page } from "../course.js" */

/**
 * Describes an element with a copy of another's content, without the ids.
 * @param {string} tag
 * @param {Element} original
 */
const copy = (tag, original) => h(tag, { key: original, mount(/** @type {Element} */ element) {
  element.append(...original.cloneNode(true).childNodes);
  for (const each of all("[id]", element)) each.removeAttribute("id");
} });

/**
 * @param {HTMLElement} element
 * @param {Page} page
 */
export function enableQuiz(element, { t, progress, name }) {
  const id = `${name}#${element.dataset.quiz}`;
  const answers = all(".quiz-answers li.quiz-answer", element);
  // A legend takes no paragraphs, so any before the question itself stay where they are.
  const question = find(element, ".quiz-question > :last-child");
  question.remove();
  let chosen = progress.answer(id);
  let isChecked = chosen !== null;

  const check = () => {
    isChecked = true;
    if (chosen === null) find(element, "input").focus();
    else progress.keepAnswer(id, chosen);
    update();
  };
  const update = mount((form) => find(element, ".quiz-answers").before(form), () => {
    const answer = isChecked ? answers[chosen ?? -1] : undefined;
    const isRight = answer?.dataset.right === "true";
    if (isRight || chosen === null) element.classList.toggle("answered", isRight);
    return [
      h("fieldset", null, copy("legend", question), answers.map((each, i) =>
        h("label", { class: "choice" }, h("input", { type: "radio", name: id, checked: i === chosen,
          onkeydown: (/** @type {KeyboardEvent} */ { key }) => void (key === "Enter" && check()),
          onchange() {
            [chosen, isChecked] = [i, false];
            update();
          } }), copy("span", find(each, ".quiz-text"))))),
      h("p", { class: "row" }, button(t("quiz.check"), check)),
      h("div", { class: "quiz-result", role: "status", "data-state": isRight ? "right" : "wrong" },
        isChecked ? [h("p", { class: "quiz-mark" },
          t(!answer ? "quiz.choose" : isRight ? "quiz.right" : "quiz.wrong")),
        answer && copy("div", find(answer, ".quiz-feedback"))] : []),
      progress.isUnsaved(id) && notSavedView(t, { inCourse: true }),
    ];
  });
  update();
  element.classList.add("asks");
  progress.onClear(() => {
    [chosen, isChecked] = [null, false];
    update();
  });
}
