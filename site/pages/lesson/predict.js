// "Predict, then run": the reader guesses a value, and the engine checks the guess.

import { callDemo } from "../../runtime/calls.js";
import { button, notSavedView, statusLine } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { mainThreadNotice } from "../../ui/base/error-text.js";
import { commas, shorten } from "../../ui/base/i18n.js";
import { find, mountTask } from "../dom.js";

/** @import { Outcome } from "../../ui/types.js" */
/** @import { Page } from "../course.js" */

/**
 * Writes a whole number in one way, whatever its digits, sign, separators and leading zeros. It
 * stays text, so that a long one stays exact.
 * @param {string} text
 */
function normalise(text) {
  const plain = text.normalize("NFKC")
    .replace(/[\u0e50-\u0e59]/g, (digit) => String(digit.charCodeAt(0) - 0x0e50))
    .replace(/[\u2010-\u2014\u2212]/g, "-")
    .replace(/(\d)[,_\s]+(?=\d)/g, "$1").trim().toLowerCase();
  const [, minus = "", digits] = /^(?:\+|(-))?\s*(\d+)$/.exec(plain) ?? [];
  if (!digits) return plain;
  const significant = digits.replace(/^0+/, "");
  return significant ? minus + significant : "0";
}

/** @param {import("../../ui/saved/records.js").Prediction} prediction */
export const isRightGuess = ({ guess, value }) => normalise(guess) === normalise(value);

/** @param {string} text */
const pretty = (text) =>
  /^-?\d{4,15}$/.test(normalise(text)) ? commas(normalise(text)) : shorten(text);

/**
 * @param {HTMLElement} element
 * @param {Page} page
 */
export function enablePrediction(element, { t, progress, name, session, downloadHint }) {
  const data = element.dataset;
  const id = `${name}#${data.predict}`;
  const answer = find(element, "details");
  const saved = progress.guess(id);
  let guess = saved?.guess ?? "";
  let problem = "";
  let hasFailed = false;

  /** @type {(given: string, value: string) => Outcome} */
  const verdict = (given, value) => {
    const isRight = isRightGuess({ guess: given, value });
    answer.open = true;
    return { state: isRight ? "same" : "own", words: t(isRight ? "predict.right" : "predict.wrong",
      { guess: pretty(given), value: pretty(value) }) };
  };

  function run() {
    const given = guess.trim();
    const isNumber = /^-?\d+$/.test(normalise(given));
    problem = t(!given ? "predict.empty" : data.answerKind === "int" && !isNumber
      ? "predict.number" : "");
    update();
    if (problem) return find(element, "input").focus();
    return controller.run(async (call) => {
      const { sections } = await callDemo(session, data.demo ?? "", JSON.parse(data.flags ?? "{}"),
        call);
      if (guess.trim() !== given) return { state: "idle", words: "" };
      const value = String(sections.find((section) => section.id === data.answerSection)?.lines
        .filter((line) => line.id === data.answerLine)[Number(data.answerIndex)]
        ?.values[data.answerValue ?? ""]);
      progress.keepGuess(id, { guess: given, value });
      return verdict(given, value);
    });
  }

  /** @param {string} text */
  function type(text) {
    const isSame = text.trim() === guess.trim();
    [guess, problem] = [text, ""];
    if (isSame || controller.isBusy) update();
    else controller.set("idle");
  }

  const hooks = { t, notice: () => mainThreadNotice(t, session.engine) };
  const { controller, update } = mountTask((form) => answer.before(form), hooks, (task) => {
    // The answer can be read after a guess, or if the engine cannot run.
    hasFailed ||= task.state === "failed";
    element.classList.toggle("answered", hasFailed || ["same", "own"].includes(task.state));
    return [
      h("div", { class: "row" },
        h("label", { class: "field" }, t("predict.guess"), h("input", { type: "text", value: guess,
          autocomplete: "off", "aria-invalid": problem !== "",
          "aria-describedby": `${element.id}-problem`,
          oninput: (/** @type {any} */ event) => type(event.target.value),
          onkeydown: (/** @type {KeyboardEvent} */ { key }) => void (key === "Enter" && run()) })),
        button(t("predict.run"), run, { class: "primary", disabled: task.state === "running" })),
      h("p", { id: `${element.id}-problem`, class: "alert", hidden: !problem }, problem),
      statusLine(task, downloadHint()),
      progress.isUnsaved(id) && notSavedView(t, { inCourse: true }),
    ];
  });
  const { state, words } = saved ? verdict(saved.guess, saved.value)
    : /** @type {Outcome} */ ({ state: "idle", words: "" });
  controller.set(state, words);
  element.classList.add("asks");
  document.addEventListener("klog-ready", update);
  progress.onClear(() => {
    controller.stop();
    answer.open = false;
    [guess, problem] = ["", ""];
    controller.set("idle");
  });
}
