// Turns a guide's steps into the sentence under a lesson's picture.

import { h } from "../base/dom.js";
import { sliderWriting, stepWriting } from "../source/writing.js";
import { SKIPPED, plain } from "./guide.js";
import { isSwitched } from "./plan.js";

/** @import { Caption, Words } from "../player/captions.js" */
/** @import { Content } from "../source/lesson.js" */
/** @import { Translate } from "../types.js" */
/** @import { Guide, StepState } from "./guide.js" */

/**
 * The sentence is one paragraph, so a note's own paragraphs run on.
 * @param {Content} content
 * @returns {Content}
 */
const runOn = (content) => content.flatMap((node) =>
  typeof node !== "string" && node.tag === "p" ? [...node.children, " "] : [node]);

/**
 * @param {Content} content
 * @param {object} [writing] its direction and language
 * @returns {Words | null}
 */
function wordsOf(content, writing) {
  const text = plain(content);
  return text ? { text, content: h("span", writing, runOn(content)) } : null;
}

/**
 * Says how a guess went, if the reader has made it on this visit.
 * @param {Translate} t
 * @param {Pick<StepState, "step" | "labels" | "choice" | "wasAsked">} state
 */
function verdictOf(t, { step: { guess }, labels, choice, wasAsked }) {
  if (!guess || !wasAsked || choice === null) return "";
  if (choice === guess.right) return t("lesson.right");
  return t(choice === SKIPPED ? "guide.answer" : "lesson.wrong", { answer: labels[guess.right] });
}

/**
 * @param {Translate} t
 * @param {StepState} state
 * @param {object} [writing]
 * @returns {Words | null}
 */
function noteOf(t, state, writing) {
  const note = wordsOf([...state.words.intro, ...state.words.note], writing);
  const verdict = verdictOf(t, state);
  if (!verdict) return note;
  const isRight = state.choice === state.step.guess?.right;
  return { text: `${verdict} ${note?.text ?? ""}`, content: [
    h("b", { class: isRight ? "guess-verdict is-right" : "guess-verdict" }, verdict), " ",
    note?.content] };
}

/**
 * Returns the captions of the run on the stage. A reader's own script has none.
 * @param {Translate} t
 * @param {Guide} guide
 * @returns {Caption[]}
 */
export function captionsOf(t, guide) {
  const { target, isAuthors } = guide;
  const recording = target?.player.recording;
  if (!recording) return [];
  const { context, session: { shown } } = target;
  if (guide.slider?.isActive) {
    const note = wordsOf(guide.slider.note, isAuthors ? sliderWriting(context.host) : undefined);
    return [{ from: 0, to: recording.events.length, label: null, note }];
  }
  const index = guide.plan.tracks.findIndex(({ script }) => script === shown?.script);
  const track = guide.plan.tracks[index];
  if (!track) return [];
  const { first, bounds } = track;
  return guide.states().slice(first, first + bounds.length - 1).flatMap((state, i) => {
    const writing = isAuthors ? stepWriting(context.host, first + i) : null;
    // With a later switch flipped, the step may end otherwise than its note says.
    const holds = !isSwitched(guide.plan, first + i, index);
    const note = holds ? noteOf(t, state, writing?.step) : null;
    // Without a note, the step ends on a sentence of the engine, which then tells all of it.
    const label = note || !holds ? wordsOf(state.words.label, writing?.label) : null;
    const from = recording.startOf(bounds[i] ?? 0);
    const caption = { from, to: recording.startOf(bounds[i + 1] ?? 0), label, note };
    if (guide.posed !== first + i || !state.isAsking) return [caption];
    // The picture poses the question, so the question replaces the note of the step before.
    const question = wordsOf(state.words.question, writing?.step);
    return [{ from, to: from, label: null, note: question }, caption];
  });
}

/**
 * Names the step with which the run on the stage begins.
 * @param {Translate} t
 * @param {Guide} guide
 */
export function promptOf(t, { plan, words, target }) {
  const first = plan.tracks.find(({ script }) => script === target?.session.shown?.script)?.first;
  const index = first ?? 0;
  if (target?.player.layout.defersControls) return t("lesson.press-number", { number: index + 1 });
  return t("lesson.press-step", { number: index + 1, label: plain(words[index]?.label ?? []) });
}

/**
 * Returns the longest sentence that a guide can show, so that its box never has to grow.
 * @param {Translate} t
 * @param {Guide | null} guide
 */
export function longestCaption(t, guide) {
  const notes = guide?.states().map((state) =>
    noteOf(t, { ...state, wasAsked: true, choice: state.labels.length })?.text ?? "") ?? [];
  notes.push(...guide?.words.map(({ question }) => plain(question)) ?? []);
  const slider = guide?.slider;
  if (slider) notes.push(...slider.plan.values.map((value) => plain(slider.noteAt(value))));
  return notes.reduce((longest, text) => text.length > longest.length ? text : longest, "");
}
