// Reads the slots that make a <klog-playground> an incident, and builds the engine's requests from
// them. It needs no DOM, so that `kaen-log check` reads a file exactly as a browser reads the page.

import { chartNames } from "../evidence/catalogue.js";
import { shorten } from "../base/i18n.js";
import { dedent, descendants, namesIn, partsOf, textOf } from "../source/lesson.js";

/** @import { Content, Lesson, Markup } from "../source/lesson.js" */
/** @import { Mistake } from "../source/slider-markup.js" */
/** @import { Translate } from "../types.js" */

/** @typedef {{ text: string, aside: string }} Label The aside is the text of its <small>. */
/**
 * @typedef {object} Choice
 * @property {Markup} node
 * @property {Label} label
 * @property {string} set the lines of data-set, without a final newline
 * @property {string} run the lines of data-run, without a final newline
 * @property {Content} cost its own, or else that of its change
 */
/** @typedef {{ node: Markup, label: Label, about: string, choices: Choice[] }} Change */
/**
 * @typedef {object} IncidentSource
 * @property {Markup} alert
 * @property {string} at the time of the alert, which the engine parses
 * @property {number | null} clockMs the time of day at the script's start
 * @property {string[]} charts those that come first
 * @property {number} maxChanges in one replay; Infinity if there is no limit
 * @property {Change[]} changes
 */

const CLOCK = /^([01]?\d|2[0-3]):([0-5]\d)$/;
/** The parts of other lessons, which an incident has no place for. */
const FOREIGN_SLOTS = ["step", "slider", "task", "solution", "expected"];
const FOREIGN_ATTRIBUTES = ["solution", "commands", "expected"];
/** @type {Record<string, string[]>} The slots that each part may contain. */
const INNER_SLOTS = {
  alert: [], hint: [], about: [], cost: [], choice: ["cost"], change: ["about", "choice", "cost"],
};

/** @type {(parent: Markup, slot: string) => Markup[]} */
const slotted = (parent, slot) => partsOf(parent).filter(({ props }) => props.slot === slot);

/** @param {Content} content */
const plainText = (content) => content.map(textOf).join("").replace(/\s+/g, " ").trim();

/**
 * Returns a copy of an element without some of its descendants.
 * @param {Markup} parent
 * @param {(node: Markup) => boolean} isLeftOut
 * @returns {Markup}
 */
function without(parent, isLeftOut) {
  const children = parent.children
    .filter((child) => typeof child === "string" || !isLeftOut(child))
    .map((child) => typeof child === "string" ? child : without(child, isLeftOut));
  return { ...parent, children };
}

/** @param {Markup} parent */
const withoutSlots = (parent) => without(parent, ({ props }) => Boolean(props.slot));

/**
 * @param {Markup | undefined} node
 * @returns {Label}
 */
function readLabel(node) {
  if (!node) return { text: "", aside: "" };
  const isAside = (/** @type {Markup} */ { tag }) => tag === "small";
  return {
    text: plainText([without(node, isAside)]),
    aside: plainText(descendants(node).filter(isAside)),
  };
}

/** Returns the lines of an attribute, without indentation and blank lines. */
const readLines = (text = "") => dedent(text).replace(/\s*\n\s*/g, "\n").trim();

/**
 * @param {Markup} node
 * @returns {Change}
 */
function readChange(node) {
  const bold = descendants(withoutSlots(node)).find(({ tag }) => tag === "b" || tag === "strong");
  const costOf = (/** @type {Markup} */ parent) => slotted(parent, "cost")[0]?.children;
  const choices = slotted(node, "choice").map((choice) => ({
    node: choice,
    label: readLabel(withoutSlots(choice)),
    set: readLines(choice.props["data-set"]),
    run: readLines(choice.props["data-run"]),
    cost: costOf(choice) ?? costOf(node) ?? [],
  }));
  return { node, label: readLabel(bold), about: plainText(slotted(node, "about")), choices };
}

/**
 * Returns null if the playground is not an incident. See incidentMistake for whether it is valid.
 * @param {Markup} element
 * @returns {IncidentSource | null}
 */
export function readIncident(element) {
  const [alert] = slotted(element, "alert");
  if (!alert) return null;
  const clock = CLOCK.exec(alert.props["data-clock"]?.trim() ?? "");
  const limit = alert.props["data-max-changes"]?.trim() ?? "";
  return {
    alert,
    at: alert.props["data-at"]?.trim() ?? "",
    clockMs: clock && (Number(clock[1]) * 60 + Number(clock[2])) * 60_000,
    charts: namesIn(alert.props["data-charts"] ?? ""),
    maxChanges: /^[1-9]\d*$/.test(limit) ? Number(limit) : Infinity,
    changes: slotted(element, "change").map(readChange),
  };
}

/**
 * Reports whether a choice changes the script. The one that does not is how things are.
 * @param {Choice} choice
 */
export const hasEdit = ({ set, run }) => set !== "" || run !== "";

/**
 * Identifies a choice by what it does, which depends on neither its position nor its language.
 * @param {Choice} choice
 */
export const editOf = ({ set, run }) => JSON.stringify([set, run]);

/**
 * Returns each word of a choice's data-set after the name of its line, such as "@till acks=1".
 * @param {Choice} choice
 */
const settingsOf = ({ set }) => set.split("\n").flatMap((line) => {
  const [name, ...words] = line.trim().split(/\s+/);
  return words.map((word) => `${name} ${word}`);
});

/**
 * Reports whether a choice has !NAME for a setting that another choice makes. The page decides
 * this itself, because a reader can choose before the engine has loaded.
 * @type {(choice: Choice, other: Choice) => boolean}
 */
export const excludes = (choice, other) => settingsOf(choice)
  .filter((word) => word.includes(" !"))
  .map((word) => `${word.replace("!", "")}=`)
  .some((start) => settingsOf(other).some((word) => word.startsWith(start)));

/**
 * Returns a label as one text, such as "acks (till)".
 * @param {Label} label
 */
export const labelText = ({ text, aside }) => aside ? `${text} (${aside})` : text;

/**
 * Returns the first mistake in an incident's markup, or null. The engine checks the commands.
 * @param {Translate} t
 * @param {Markup} element the playground
 * @param {Pick<Lesson, "script" | "goal">} lesson
 * @returns {Mistake | null}
 */
export function incidentMistake(t, element, { script, goal }) {
  /** @type {(node: Markup, attribute: string, key: string) => Mistake} */
  const mistake = (node, attribute, key) => {
    const value = shorten(node.props[attribute] ?? "");
    return { node, attribute, message: t(key, { attribute, value }) };
  };
  const incident = readIncident(element);
  if (!incident) {
    const orphan = descendants(element)
      .find(({ props }) => props.slot === "change" || props.slot === "alert");
    return orphan ? mistake(orphan, "slot", "incident.bad.no-alert") : null;
  }
  const { alert, at, clockMs, charts, maxChanges, changes } = incident;
  const [, secondAlert] = slotted(element, "alert");
  const [foreignSlot] = FOREIGN_SLOTS.flatMap((slot) => slotted(element, slot));
  const foreignAttribute = FOREIGN_ATTRIBUTES.find((name) => element.props[name]);
  const [stray] = ["about", "choice", "cost"].flatMap((slot) => slotted(element, slot));
  const unclosed = descendants(element).find(isUnclosed);

  if (secondAlert) return mistake(secondAlert, "slot", "incident.bad.second-alert");
  if (unclosed) return mistake(unclosed, "slot", "incident.bad.unclosed");
  if (foreignSlot) return mistake(foreignSlot, "slot", "incident.bad.foreign-slot");
  if (foreignAttribute) return mistake(element, foreignAttribute, "incident.bad.foreign-attribute");
  if (stray) return mistake(stray, "slot", "incident.bad.stray");
  if (!at) return mistake(alert, "data-at", "incident.bad.no-time");
  if (alert.props["data-clock"] && clockMs === null) {
    return mistake(alert, "data-clock", "incident.bad.clock");
  }
  if (alert.props["data-max-changes"] !== undefined && maxChanges === Infinity) {
    return mistake(alert, "data-max-changes", "incident.bad.max-changes");
  }
  const unknownChart = charts.find((name) => !chartNames().includes(name));
  if (unknownChart) {
    const allowed = chartNames().join(", ");
    const values = { name: "data-charts", value: shorten(unknownChart), allowed };
    return { node: alert, attribute: "data-charts", message: t("run.unknown", values) };
  }
  if (!script) return mistake(element, "script", "incident.bad.no-script");
  if (!goal) return mistake(element, "goal", "incident.bad.no-goal");
  if (changes.length === 0) return mistake(element, "slot", "incident.bad.no-change");
  return changes.map((change) => changeMistake(t, change, changes)).find(Boolean) ?? null;
}

/**
 * Reports whether a part contains one that cannot belong to it, as after a missing end tag.
 * @param {Markup} node
 */
function isUnclosed(node) {
  const allowed = INNER_SLOTS[node.props.slot ?? ""];
  return Array.isArray(allowed)
    && partsOf(node).some(({ props: { slot } }) => slot && !allowed.includes(slot));
}

/**
 * @param {Translate} t
 * @param {Change} change
 * @param {Change[]} changes all of the incident's
 * @returns {Mistake | null}
 */
function changeMistake(t, change, changes) {
  const number = changes.indexOf(change) + 1;
  /** @type {(part: Change | Choice, key: string) => Mistake} */
  const mistake = ({ node, label }, key) =>
    ({ node, attribute: "slot", message: t(key, { number, label: shorten(label.text) }) });
  const edits = change.choices.filter(hasEdit);
  const allChoices = changes.flatMap(({ choices }) => choices);

  if (!change.label.text) return mistake(change, "incident.bad.no-label");
  if (edits.length === 0) return mistake(change, "incident.bad.no-edit");
  if (change.choices.length !== edits.length + 1) return mistake(change, "incident.bad.current");
  const unlabelled = change.choices.find(({ label }) => !label.text);
  if (unlabelled) return mistake(unlabelled, "incident.bad.empty-choice");
  for (const choice of edits) {
    if (!plainText(choice.cost)) return mistake(choice, "incident.bad.no-cost");
    const first = allChoices.find((other) => editOf(other) === editOf(choice));
    if (first !== choice) return mistake(choice, "incident.bad.same-edit");
  }
  return null;
}

/**
 * Returns the request that replays the author's script with some choices.
 * @param {IncidentSource} incident
 * @param {string} goal
 * @param {Choice[]} chosen
 * @param {string} lang
 */
export function replayRequest({ at }, goal, chosen, lang) {
  const join = (/** @type {"set" | "run"} */ kind) =>
    chosen.map((choice) => choice[kind]).filter(Boolean).join("\n");
  return { incident: "replay", lang, goal, alert: at, set: join("set"), run: join("run") };
}

/**
 * Returns the request that checks the incident and its choices.
 * @param {IncidentSource} incident
 * @param {string} goal
 */
export function checkRequest({ at, maxChanges, changes }, goal) {
  /** @type {Record<string, string>} */
  const request = { incident: "check", goal, alert: at, maxChanges: `${maxChanges}` };
  for (const [i, { choices }] of changes.entries()) {
    for (const [j, { set, run }] of choices.entries()) {
      request[`set.${i}.${j}`] = set;
      request[`run.${i}.${j}`] = run;
    }
  }
  return request;
}
