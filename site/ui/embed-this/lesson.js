// Decides what "Embed this" takes from a playground. It needs no DOM.

import { callOutline } from "../../runtime/calls.js";
import { ACTOR_MENUS, controlOf, hasChoice, isReadOnlyStep, menusFor }
  from "../base/control-table.js";

/** @import { Caller } from "../../runtime/calls.js" */
/** @import { ControlState, Outline } from "../../runtime/internal.js" */
/** @import { Guide, StepWords } from "../guide/guide.js" */
/** @import { Track } from "../guide/plan.js" */
/** @import { Step } from "../source/lesson.js" */
/** @import { Source } from "../source/source.js" */
/** @import { RecordedRun } from "../types.js" */
/** @import { Embed } from "./code.js" */
/** @typedef {{ script: string, shown: RecordedRun | null }} Current a playground's state */
/** @typedef {Pick<Guide, "plan" | "words">} CourseGuide */
/** @typedef {{ lesson: Outline, answer: Outline }} Outlines see scriptsOf */

/** These controls serve the page that the playground is in. */
const OF_PAGE = ["embed", "share", "examples", "download"];

/**
 * Returns the story that a course's guide is showing, as an author's steps, which have one script
 * and no switch; or null if the script is the reader's own.
 * @param {CourseGuide} guide
 * @param {string} script
 */
function storyOf({ plan, words }, script) {
  let shown = plan.tracks.findIndex((track) => track.script === script);
  if (shown < 0) return null;
  // The next track may only continue this one.
  while (plan.tracks[shown + 1]?.first === plan.tracks[shown]?.first
    && !plan.steps.find(({ track }) => track > shown)?.switch) shown++;
  const { first, bounds, commands } = /** @type {Track} */ (plan.tracks[shown]);
  const lines = (from = 0, to = 0) => commands.slice(from, to)
    .map((line) => isReadOnlyStep(line) ? "" : `${line}\n`).join("");
  const last = first + bounds.length - 1;
  /** @type {Step[]} */
  let steps = [];
  plan.steps.slice(first, last).forEach(({ switch: isSwitch, key = "", open, guess }, i) => {
    const { label, note, question, choices } = /** @type {StepWords} */ (words[first + i]);
    /** @type {{ right?: number, on?: string[], expect?: string }} */
    const { right, on, expect = "" } = guess ?? {};
    if (isSwitch) { // the words so far were about the story without it
      steps = steps.map((step, n) => ({ ...step, keyEvent: "", question: [], choices: [],
        note: steps[n + 1] ? [] : [{ tag: "i", props: {}, children: label }, ": ", ...note] }));
    } else {
      steps.push({ label, note, question, run: lines(bounds[i], bounds[i + 1]), expect: "",
        keyEvent: key, ...open && { open }, choices: choices.map((choice, n) => ({ label: choice,
          on: on?.[n] ?? "", expect: n === right ? expect : "" })) });
    }
  });
  return { setup: lines(0, bounds[0]), script: "", steps,
    ...last - first < words.length
      && { excerpt: { steps: [...new Set([first + 1, last])].join("–") } } };
}

/**
 * Returns the lesson to embed: a guide's story, the author's lesson, or the reader's script.
 * @param {Source} source
 * @param {string} script
 * @param {CourseGuide} [guide]
 */
function lessonOf(source, script, guide) {
  const story = guide && storyOf(guide, script);
  // An exercise starts as its author wrote it, because the reader's script may be the answer.
  const isAuthors = Boolean(source.goal) || source.steps.length > 0 && script === source.script;
  const start = isAuthors ? { script: source.start }
    : { script: script.slice(source.setup.length), steps: [] };
  return {
    lesson: { ...source, ...story ?? start },
    isStory: Boolean(story),
    isFreePlay: !isAuthors && source.task.length === 0 && !source.commands,
  };
}

/**
 * Returns the texts that the engine has to parse: all lines of the lesson to embed, and the
 * reader's answer to an exercise, which is left out of it.
 * @param {Source} source
 * @param {string} script
 * @param {CourseGuide} [guide]
 */
export function scriptsOf(source, script, guide) {
  const { lesson } = lessonOf(source, script, guide);
  const runs = lesson.steps.map((step) => step.run);
  return {
    lesson: [lesson.setup, lesson.script, ...runs, lesson.solution, lesson.goal].join("\n"),
    answer: source.goal ? script : "",
  };
}

/** @type {(engine: Caller, scripts: ReturnType<typeof scriptsOf>) => Promise<Outlines>} */
export const outlinesOf = async (engine, { lesson, answer }) => ({
  lesson: await callOutline(engine, lesson),
  answer: await callOutline(engine, answer),
});

/**
 * Returns the controls that free play keeps: those that could have written its script, and the
 * menus that they need.
 * @param {string[]} offered
 * @param {ControlState | undefined} state after the script
 * @param {Outline | undefined} outline
 */
function freePlayControls(offered, state, outline) {
  // A running cluster keeps all its faults, which take no room of their own.
  if (offered.includes("run") && (!state || state.isKafka)) {
    const history = ["undo", "reset"];
    return offered.filter((name) => controlOf(name).isOnCluster || history.includes(name));
  }
  const used = offered.filter((name) => {
    const { kind, isKafkaOnly } = controlOf(name);
    if (isKafkaOnly && !state?.isKafka) return false;
    return !kind || !outline || outline.controls.includes(name);
  });
  const menus = menusFor(used).filter((menu) => !state || hasChoice(state, menu));
  return used.filter((name) => !ACTOR_MENUS.includes(name) || menus.includes(name));
}

/**
 * Returns the names of the embedded lesson's clients and groups.
 * @param {Outlines} outlines
 * @param {ControlState | undefined} state after the script
 */
function castOf({ lesson, answer }, state) {
  // The engine also starts clients that no line names.
  const running = state ? [...state.producers, ...state.consumers].map(({ name }) => name) : [];
  return [...lesson.clients, ...running.filter((name) => !answer.clients.includes(name))];
}

/**
 * @param {Source} source
 * @param {Current} playground
 * @param {CourseGuide} [guide]
 * @param {Outlines} [outlines] without them, the embed keeps its unused controls and icons
 * @returns {Embed}
 */
export function embedOf(source, { script, shown }, guide, outlines) {
  const { lesson, isStory, isFreePlay } = lessonOf(source, script, guide);
  const state = shown?.script === script ? shown.controls.states.at(-1) : undefined;

  const offered = source.controls.filter((name) => !OF_PAGE.includes(name));
  const controls = isFreePlay ? freePlayControls(offered, state, outlines?.lesson) : offered;
  const isEmpty = outlines ? outlines.lesson.commands.length === 0 : isFreePlay && !script;

  // With one broker in step mode, the cluster view would only add to the download.
  const isPlain = state && !state.isKafka && !state.brokers[1] && source.views.includes("picture");
  const unusedViews = ["expected", isStory && "script", isFreePlay && isPlain && "cluster"];
  const views = source.views.filter((name) => !unusedViews.includes(name));

  const cast = outlines && castOf(outlines, state);
  const icons = Object.entries(source.icons).filter(([name]) => !cast || cast.includes(name));
  return { ...lesson, attributes: {
    views: views.join(" ") || "transcript",
    commands: source.commands,
    controls: isStory || isEmpty ? "" : controls.join(" ") || "none",
    icons: icons.map((pair) => pair.join("=")).join(" "),
  } };
}
