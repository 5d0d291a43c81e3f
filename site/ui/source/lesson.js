// Reads the lesson that an author wrote into a <klog-playground>. It needs no DOM, so that
// `kaen-log check` reads a file exactly as a browser reads the page.

import { withoutThemeButtons } from "./theme-buttons.js";

/** @import { Preset } from "../types.js" */

/**
 * An HTML element, with lower-case names and decoded text. dom.js can render it as it is.
 * @typedef {{ tag: string, props: Record<string, string>, children: Content }} Markup
 */
/** @typedef {(Markup | string)[]} Content */
/**
 * @typedef {object} Step
 * @property {Content} label
 * @property {Content} note what to watch; after a guess, why
 * @property {string} run
 * @property {string} expect lines that only a check runs
 * @property {string} keyEvent the name of the event to rest on; "" for the engine's choice
 * @property {string} [open] what the cluster view shows: a partition, or "overview"
 * @property {Content} question of its guess
 * @property {{ label: Content, expect: string, on: string }[]} choices the right one has expect
 */
/**
 * Each script is "" or ends with a newline. `script`, `solution` and the steps continue `setup`.
 * @typedef {object} Lesson
 * @property {string} setup lines that the reader cannot change
 * @property {string} script
 * @property {string} goal lines to run after the reader's script; "" if it is no exercise
 * @property {string} solution
 * @property {string} commands the only ones allowed after the setup, between spaces; "" for all
 * @property {string | null} expected the text of the child with that slot
 * @property {Markup[]} task
 * @property {Markup[]} hints
 * @property {Markup[]} explanation
 * @property {Step[]} steps
 */

/**
 * The script is the first of these that is present: `script`, `src`, a <script type="text/klog">,
 * the preset's script, a <pre> without a slot, and the element's own text.
 * @param {Markup} element
 * @param {{ preset?: Preset | null, file?: string | null }} [given] what `preset` and `src` name
 * @returns {Lesson}
 */
export function readLesson(element, { preset, file } = {}) {
  const { props, children } = element;
  const parts = partsOf(withoutThemeButtons(element));
  const slotted = (/** @type {string} */ name) => parts.filter((part) => part.props.slot === name);
  const text = (/** @type {Markup | undefined} */ part) => part && textOf(part);
  const lines = (/** @type {"setup" | "goal" | "solution"} */ name) =>
    dedent(props[name] ?? text(slotted(name)[0]) ?? preset?.[name] ?? "");
  // With a preset, the element's content is only a fallback.
  const inline = text(parts.find((part) => part.props.type === "text/klog"))
    ?? (preset ? preset.script : text(parts.find((part) => part.tag === "pre" && !part.props.slot))
      ?? children.filter((child) => typeof child === "string").join(""));
  return {
    setup: lines("setup"), script: dedent(props.script ?? file ?? inline ?? ""),
    goal: lines("goal"), solution: lines("solution"),
    commands: namesIn(props.commands ?? preset?.commands ?? "").join(" "),
    expected: text(slotted("expected")[0]) ?? null,
    task: slotted("task"), hints: slotted("hint"), explanation: slotted("explanation"),
    steps: slotted("step").map(readStep),
  };
}

/**
 * Splits a list at spaces and commas.
 * @param {string} text
 * @returns {string[]}
 */
export const namesIn = (text) => text.toLowerCase().match(/[^\s,]+/g) ?? [];

/**
 * Normalises line endings, and removes the indentation and blank lines of the surrounding HTML.
 * @param {string} text
 */
export function dedent(text) {
  const lines = text.replace(/^\s*\n|\s+$/g, "").split(/\r\n?|\n/);
  const indent = lines.reduce((least, line) =>
    line.trim() ? Math.min(least, line.search(/\S/)) : least, Infinity);
  const script = lines.map((line) => line.slice(indent)).join("\n");
  return script && `${script}\n`;
}

/** @type {(node: Markup | string) => string} */
export const textOf = (node) =>
  typeof node === "string" ? node : node.children.map(textOf).join("");

/** @type {(parent: Markup) => Markup[]} */
export const descendants = ({ children }) =>
  children.flatMap((child) => typeof child === "string" ? [] : [child, ...descendants(child)]);

/**
 * Returns the elements that can mean something. They may be wrapped, in a list or in <details>, for
 * readers without scripts.
 * @type {(element: Markup) => Markup[]}
 */
export const partsOf = ({ children }) => children.flatMap((child) => typeof child === "string" ? []
  : child.props.slot || child.tag === "pre" || child.tag === "script" ? [child] : partsOf(child));

/**
 * @param {Markup} step
 * @returns {Step}
 */
function readStep({ props, children }) {
  /** @type {Content | undefined} */
  let label;
  /** @type {Pick<Step, "question" | "choices">} */
  const guess = { question: [], choices: [] };
  /** @type {(content: Content) => Content} */
  const withoutParts = (content) => content.flatMap((node) => {
    if (typeof node === "string") return [node];
    const { slot, "data-expect": expect = "", "data-on": on = "" } = node.props;
    if (slot === "question") guess.question.push(...node.children);
    else if (slot === "choice") {
      guess.choices.push({ label: node.children, expect: dedent(expect), on });
    } else if (!label && (node.tag === "b" || node.tag === "strong")) label = node.children;
    else return /** @type {Content} */ ([{ ...node, children: withoutParts(node.children) }]);
    return [];
  });
  const rest = withoutParts(children);
  return { label: label ?? rest, note: label ? rest : [], ...guess,
    run: dedent(props["data-run"] ?? ""), expect: dedent(props["data-expect"] ?? ""),
    ...props["data-open"] && { open: props["data-open"].trim() },
    keyEvent: namesIn(props["data-key-event"] ?? "").join(" ") };
}

/**
 * Reports whether a step has part of a guess, but not a question, choices, and one right one.
 * @param {Step} step
 */
export const hasUnsoundGuess = ({ question, choices }) => question.length + choices.length > 0
  && (question.length === 0 || choices.length < 2
    || choices.filter(({ expect }) => expect).length !== 1);
