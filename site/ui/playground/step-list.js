// The items of a guide's list: a button, any guess, and what happened.

import { button, toggle } from "../controls.js";
import { h } from "../dom.js";
import { icon } from "../stage/marks.js";
import { SKIPPED, plain } from "./guide.js";

/** @import { Translate } from "../types.js" */
/** @import { Guide, StepState } from "./guide.js" */

/**
 * @param {Translate} t
 * @param {Guide} guide
 * @param {string} [progress] of the download
 */
export function stepItems(t, guide, progress) {
  const states = guide.states();
  const latest = states.findLastIndex(({ status }) => status === "done");
  return states.map((state, index) => {
    const { words: { intro, question, note }, step: { guess }, status, isAsking, outcome } = state;
    const isOwn = Boolean(guess) || note.length > 0;
    const sentence = outcome && (outcome.isSwitched || !isOwn) && outcome.sentence;
    const look = isAsking ? "asking" : guess && index === latest ? "latest" : status;
    return h("li", { class: `is-${look}` },
      stepButton(t, guide, index, state, progress),
      intro.length > 0 && h("div", { class: "guide-note" }, intro),
      guess && guessView(t, guide, index, state),
      h("div", { "aria-live": guess && "polite" },
        isOwn && h("div", { hidden: (!outcome || Boolean(sentence)) && "until-found" },
          h("div", { class: "guide-note" },
            guess && !state.wasAsked && h("div", { class: "guess-recap" }, plain(question)),
            guess && verdict(t, state, guess.right), note))),
      sentence && h("p", { class: "guide-note guide-sentence" }, sentence));
  });
}

/**
 * Moves the focus within a step.
 * @param {Event} event from within the step
 * @param {string} selector
 */
function focusIn({ currentTarget }, selector) {
  const item = /** @type {Element} */ (currentTarget).closest(".guide > li");
  const target = /** @type {HTMLElement | null | undefined} */ (item?.querySelector(selector));
  target?.focus({ preventScroll: true });
  target?.scrollIntoView({ block: "nearest" }); // focus() would leave it under a pinned stage
}

/**
 * @param {Translate} t
 * @param {Guide} guide
 * @param {number} index
 * @param {StepState} state
 * @param {string} [progress]
 */
function stepButton(t, guide, index, { step, words, status, isOn, isAsking, choice }, progress) {
  const isCurrent = status !== "done" && status !== "later";
  const props = { "data-status": status, "aria-current": isCurrent && "step" };
  const label = h("span", { class: "guide-label" }, words.label);
  const press = () => guide.press(index);
  if (step.switch) {
    return h("div", { class: "guide-step is-switch", ...props }, toggle(label, isOn, press));
  }
  const isWaiting = isAsking && choice === null;
  const word = isWaiting ? t("guide.guess") : {
    done: [icon("ok", 14), t("guide.done")],
    loading: progress || t("guide.loading"),
    now: t("guide.now"),
    next: [t("guide.next"), icon("next", 14)],
    later: null,
  }[status];
  return button([label, " ", h("span", { class: "guide-status" }, word)], press,
    { class: "guide-step", ...props, ...isWaiting
      && { onclick: (/** @type {Event} */ event) => focusIn(event, ".guess") } });
}

/**
 * @param {Translate} t
 * @param {Guide} guide
 * @param {number} index
 * @param {StepState} state
 */
function guessView(t, guide, index, { words: { question, choices }, choice }) {
  const choose = (/** @type {number} */ chosen) => (/** @type {Event} */ event) => {
    focusIn(event, "button, input"); // the choices are about to go
    guide.choose(index, chosen);
  };
  return h("fieldset", { class: "guess", tabindex: -1 },
    h("legend", { class: "guess-question" }, question),
    h("div", { class: "guess-choices" }, choices.map((words, i) =>
      h("button", { "type": "button", "aria-pressed": i === choice, "onclick": choose(i) }, words)),
    h("button", { type: "button", class: "guess-skip", onclick: choose(SKIPPED) },
      t("guide.skip"))));
}

/**
 * @param {Translate} t
 * @param {StepState} state
 * @param {number} right
 */
function verdict(t, { labels, choice }, right) {
  const said = labels[choice ?? SKIPPED];
  const key = said === undefined ? "guide.answer"
    : choice === right ? "guide.right" : "guide.other";
  return h("b", { class: "guess-verdict" },
    t(key, { said: said ?? "", answer: labels[right] ?? "" }), " ");
}
