// The items of a guide's list: a button, any guess, and what happened.

import { button, toggle } from "../base/controls.js";
import { h } from "../base/dom.js";
import { stepWriting } from "../source/writing.js";
import { icon } from "../stage/marks.js";
import { SKIPPED, plain } from "./guide.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Writing } from "../source/writing.js" */
/** @import { Translate } from "../types.js" */
/** @import { Guide, StepState } from "./guide.js" */

/** @typedef {StepState & { writing?: ReturnType<typeof stepWriting> & { ours: Writing } }} Item */

/**
 * An author's step is laid out as it is written. Our own sentences in it stay left to right.
 * @param {Guide} guide
 * @returns {Item[]}
 */
function itemsOf(guide) {
  if (!guide.isAuthors || !guide.target) return guide.states();
  const { host, lang } = guide.target.context;
  return guide.states().map((state, index) =>
    ({ ...state, writing: { ...stepWriting(host, index), ours: { dir: "ltr", lang } } }));
}

/**
 * @param {Translate} t
 * @param {Guide} guide
 * @param {string} [progress] of the download
 */
export function stepItems(t, guide, progress) {
  const states = itemsOf(guide);
  const { latest } = guide;
  const unanswered = states.findIndex(({ step, outcome }) => step.guess && !outcome);
  const hasFormerNotes = states.some(({ isSwitched, words }) => isSwitched && words.note.length);
  const lastSwitched = hasFormerNotes ? states.findLastIndex(({ isSwitched }) => isSwitched) : -1;
  // The course's list is drawn before its playground is there.
  const isLesson = guide.target?.player.layout.hasCaptions ?? true;
  return states.map((state, index) => {
    const { words: { intro }, step: { guess }, status, isAsking, wasFinished, writing } = state;
    const look = isAsking ? "asking" : guess && index === latest && !isLesson ? "latest" : status;
    const awaitsAnswer = unanswered >= 0 && index >= unanswered;
    return h("li", { "class": isLesson ? `is-${look} is-row` : `is-${look}`,
      "data-awaits-answer": awaitsAnswer, ...writing?.step },
    stepButton(t, guide, index, state, progress),
    intro.length > 0 && noteView(isLesson ? wasFinished : !awaitsAnswer, intro),
    guess && guessView(t, guide, index, state),
    outcomeView(t, guide, index, state, isLesson),
    index === lastSwitched && h("p", { class: "guide-before" }, t("guide.before")));
  });
}

/**
 * Reports whether a lesson of the course has a step's words under its picture. Above a slider they
 * stay in the list too, or else the first drag would unfold them, and move the slider.
 * @type {(guide: Guide, index: number, words: string) => boolean}
 */
function isUnderPicture({ target, latest, slider, plan, isAuthors }, index, words) {
  if (!target?.player.layout.hasCaptions || isAuthors || index !== latest) return false;
  if (slider && index === plan.steps.length - 1) return false;
  const { caption, told } = target.player.playhead;
  return (caption ?? told?.event)?.text.endsWith(words) ?? false;
}

/**
 * What a step came to, under its button. A lesson opens with bare steps on every visit, and its
 * player announces each note.
 * @type {(t: Translate, guide: Guide, index: number, state: Item, isLesson: boolean) => Child}
 */
function outcomeView(t, guide, index, state, isLesson) {
  const { step: { guess }, outcome, wasAsked, wasFinished } = state;
  const { intro, question, note } = state.words;
  const marks = { "data-switched": state.isSwitched && note.length > 0,
    "data-under-picture": isUnderPicture(guide, index, plain(note) || (outcome?.sentence ?? "")) };
  if (!guess && note.length === 0) {
    const isToldByIntro = isLesson && intro.length > 0;
    return !isToldByIntro && outcome?.sentence && h("div", marks,
      h("p", { class: "guide-note guide-sentence", ...state.writing?.ours }, outcome.sentence));
  }
  const isShown = Boolean(outcome) && (wasFinished || !isLesson);
  return h("div", { "aria-live": isLesson ? null : "polite", ...marks }, noteView(isShown,
    guess && !wasAsked && recapView(t, guide, index, state),
    guess && wasAsked && isLesson
      && h("div", { class: "guess-recap", ...state.writing?.question }, plain(question)),
    guess && verdict(t, state, guess.right), note));
}

/** @type {(isShown: boolean, ...words: Child[]) => Child} */
const noteView = (isShown, ...words) =>
  h("div", { hidden: !isShown && "until-found" }, h("div", { class: "guide-note" }, words));

/**
 * Moves the focus within a step.
 * @param {EventTarget | null} inside the step
 * @param {string} selector
 */
function focusIn(inside, selector = "button, input") {
  const item = /** @type {Element | null} */ (inside)?.closest(".guide > li");
  const target = /** @type {HTMLElement | null | undefined} */ (item?.querySelector(selector));
  target?.focus({ preventScroll: true });
  target?.scrollIntoView({ block: "nearest" }); // focus() would leave it under a pinned stage
}

/**
 * Returns the stage's guess. Its buttons go once one is pressed, so the step takes the focus.
 * @param {Guide | null} guide
 * @param {HTMLElement} host
 */
export function stageGuessOf(guide, host) {
  const guess = guide?.stageGuess() ?? null;
  return !guess?.choose ? guess : { ...guess, choose(/** @type {number} */ choice) {
    focusIn(host.shadowRoot?.querySelector(".is-asking")
      ?? document.querySelector(`[data-player="${host.id}"] > .is-asking`));
    guess.choose?.(choice);
  } };
}

/**
 * Repeats a question that was answered on an earlier visit, or played over.
 * @type {(t: Translate, guide: Guide, index: number, state: Item) => Child}
 */
const recapView = (t, guide, index, { words, choice, writing }) =>
  h("div", { class: "guess-recap" }, h("span", writing?.question, plain(words.question)),
    choice !== null && h("button", { type: "button", class: "tool", ...writing?.ours,
      onclick(/** @type {Event} */ { target }) {
        focusIn(target);
        guide.askAgain(index);
      } }, t("guide.again")));

/**
 * @param {Translate} t
 * @param {Guide} guide
 * @param {number} index
 * @param {Item} state
 * @param {string} [progress]
 */
function stepButton(t, guide, index, state, progress) {
  const { step, words, status, isOn, isAsking, choice, writing } = state;
  const isCurrent = status !== "done" && status !== "later";
  const props = { "data-status": status, "aria-current": isCurrent && "step" };
  const label = h("span", { class: "guide-label", ...writing?.label }, words.label);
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
  return button([label, " ", h("span", { class: "guide-status", ...writing?.ours }, word)], press,
    { class: "guide-step", ...props, ...isWaiting
      && { onclick: (/** @type {Event} */ event) => focusIn(event.target, ".guess") } });
}

/**
 * @param {Translate} t
 * @param {Guide} guide
 * @param {number} index
 * @param {Item} state
 */
function guessView(t, guide, index, { words: { question, choices }, choice, writing }) {
  const choose = (/** @type {number} */ chosen) => (/** @type {Event} */ event) => {
    focusIn(event.target); // the choices are about to go
    guide.choose(index, chosen);
  };
  return h("fieldset", { class: "guess", tabindex: -1 },
    h("legend", { class: "guess-question", ...writing?.question }, question),
    h("div", { class: "guess-choices" }, choices.map((words, i) =>
      h("button", { "type": "button", "aria-pressed": i === choice, "onclick": choose(i),
        ...writing?.choices[i] }, words)),
    h("button", { type: "button", class: "guess-skip", onclick: choose(SKIPPED) },
      h("span", writing?.ours, t("guide.skip")))));
}

/**
 * @param {Translate} t
 * @param {Item} state
 * @param {number} right
 */
function verdict(t, { labels, choice, writing }, right) {
  const said = labels[choice ?? SKIPPED];
  const key = said === undefined ? "guide.answer"
    : choice === right ? "guide.right" : "guide.other";
  const parts = t(key, { said: `<${choice}>`, answer: `<${right}>` }).split(/<(\d+)>/);
  return [h("b", { class: "guess-verdict", ...writing?.ours }, parts.map((part, i) =>
    i % 2 ? h("bdi", writing?.choices[Number(part)], labels[Number(part)]) : part)), " "];
}
