// Checks the names and fixed values in an element's markup, against the package's manifest.

import { readExport } from "../read/files.js";
import { descendants } from "../read/html.js";

/** @import { Format } from "../read/formats.js" */
/** @import { Node } from "../read/html.js" */
/** @import { Pitfall } from "./pitfalls.js" */
/** @typedef {{ name: string, type?: { text: string } }[]} Items */

/** HTML's own attributes, and those of frameworks. */
export const GLOBAL = new RegExp("^(id|class(name)?|style|title|lang|dir|hidden|inert|role|" +
  "tabindex|translate|slot|(export)?parts?|key|ref|markdown|(data-|aria-|item|[vx]-|on|@).*|" +
  "suppresshydrationwarning|.*:.*)$");
const OF_STEP = ["data-run", "data-expect", "data-key-event", "data-open"];
const OF_CHOICE = ["data-expect", "data-on"];
const OF_SLIDER = ["data-values", "data-value", "data-unit", "data-script", ...OF_STEP];
const OF_NOTE = ["data-values", "data-expect"];
const OF_ALERT = ["data-at", "data-clock", "data-charts", "data-max-changes"];
const OF_EDIT = ["data-set", "data-run"];
/** The slots of which the element reads only the first. */
const SINGLE = ["setup", "goal", "solution", "expected"];
/** What generators and test tools add to any element. */
const OF_TOOLS = /^data-(v-|astro-|svelte|source|line$|test|cy$)/;
/** The element reads more spellings of a switch than its type has. */
const SWITCH = /^(true|false|yes|no|on|off|[01\u0e50\u0e51])$/i;

/** @type {{ tagName?: string, attributes: Items, slots: Items }[] | undefined} */
let declarations;

/**
 * Reports whether a tag can only be a misspelling.
 * @param {string} tag
 */
export const isUnknownTag = (tag) => /^klog(?!-playground$|-demo$|-quote$)[\w-]+$/.test(tag);

/**
 * Reports whether an element is meant as an incident, even if it is an incomplete one.
 * @param {Node} element
 */
export const hasIncidentParts = (element) =>
  descendants(element).some(({ props }) => props.slot === "alert" || props.slot === "change");

/** @type {(node: Node) => Pitfall} */
export const unknownTag = ({ tag, start }) =>
  ({ offset: start,
    message: `unknown element <${tag}>: use <klog-playground>, <klog-demo> or <klog-quote>` });

/**
 * Only Vue and JSX have self-closing tags.
 * @type {(element: Node, format: Format) => Pitfall[]}
 */
export function unclosed({ tag, start, closedBy }, { isVue, hasExpressions }) {
  const isClosed = closedBy === "tag" || closedBy === "slash" && (isVue || hasExpressions);
  if (isClosed) return [];
  return [{ offset: start, message: `<${tag}> is not closed: end it with </${tag}>` }];
}

/**
 * @param {Node} element
 * @returns {Pitfall[]}
 */
export function markupErrors(element) {
  declarations ??= JSON.parse(String(readExport("custom-elements.json"))).modules[0].declarations;
  const known = declarations?.find(({ tagName }) => tagName === element.tag);
  const [attributes = [], slots = []] = [known?.attributes, known?.slots]
    .map((list) => list?.map(({ name }) => name).filter(Boolean));
  const found = descendants(element).filter(({ tag }) => isUnknownTag(tag)).map(unknownTag);
  const add = (/** @type {number} */ offset, /** @type {string} */ message) =>
    found.push({ offset, message });

  for (const [name, offset] of Object.entries(element.places)) {
    if (GLOBAL.test(name)) continue;
    const value = element.props[name];
    const type = known?.attributes.find((each) => each.name === name)?.type?.text ?? "";
    const wanted = value && wantedOf(name, type, value);
    if (wanted) add(offset, `invalid ${name}="${value}": use ${wanted}`);
    if (attributes.includes(name)) continue;
    add(offset, `unknown attribute "${name}": use ${attributes.join(", ")}`);
  }
  for (const name of SINGLE) {
    const children = descendants(element).filter(({ props }) => props.slot === name);
    for (const { start } of children.slice(name in element.props ? 0 : 1)) {
      add(start, `the element already has its ${name}, and ignores this one: merge them`);
    }
  }
  const isIncident = hasIncidentParts(element);
  const hasSlider = descendants(element).some(({ props }) => props.slot === "slider");
  for (const { props, places, start } of [element, ...descendants(element)]) {
    const { slot } = props;
    if (slot && start !== element.start && !slots.includes(slot)) {
      add(start, `unknown slot "${slot}": use ${slots.join(", ") || "none"}`);
    } else if (slot === "note" && !hasSlider) {
      add(start, 'slot="note" works only inside a slot="slider"');
    } else if (isIncident) {
      const name = slot !== "choice" && OF_EDIT.find((each) => each in props);
      if (name) add(places[name] ?? start, `${name} works only on a child with slot="choice"`);
    } else if (slot !== "step" && slot !== "slider") {
      const takesExpect = slot === "choice" || slot === "note";
      const name = OF_STEP.find((each) =>
        each in props && (!takesExpect || each !== "data-expect"));
      if (name) add(places[name] ?? start, `${name} works only on a child with slot="step"`);
    }
  }
  return found;
}

/**
 * Returns what an attribute takes, if the element would ignore this value; or else "". A demo's
 * name and its numbers are checked by running it.
 * @type {(name: string, type: string, value: string) => string}
 */
function wantedOf(name, type, value) {
  if (name === "timeout") return /^\d+$/.test(value) ? "" : "a number of milliseconds";
  if (name === "demo" || !type.startsWith('"')) return "";
  const choices = type.replaceAll('"', "").split(" | ");
  const isValid = choices.includes("true") ? SWITCH.test(value.trim())
    : choices.includes(value.toLowerCase());
  return isValid ? "" : choices.join(", ");
}

/**
 * Returns what the element ignores, but an author may have meant.
 * @param {Node} element
 * @returns {Pitfall[]}
 */
export const markupWarnings = (element) => [...ignoredBy(element, "step", OF_STEP),
  ...ignoredBy(element, "choice", hasIncidentParts(element) ? OF_EDIT : OF_CHOICE),
  ...ignoredBy(element, "alert", OF_ALERT), ...ignoredBy(element, "slider", OF_SLIDER),
  ...ignoredBy(element, "note", OF_NOTE), ...forgottenSlots(element), ...unusedTimeline(element),
  ...misplacedLimit(element)];

/** @type {(element: Node) => Pitfall[]} */
function misplacedLimit({ places }) {
  const offset = places["data-max-changes"];
  if (offset === undefined) return [];
  return [{ offset, message: 'data-max-changes works only on the slot="alert"' }];
}

/** @type {(element: Node) => Pitfall[]} */
function unusedTimeline({ props, places }) {
  const hasLayout = props.layout?.toLowerCase() === "lesson" || "data-layout" in props;
  if (places.timeline === undefined || hasLayout) return [];
  return [{ offset: places.timeline, message: 'timeline works only with layout="lesson"' }];
}

/**
 * Fallback content comes before or after a lesson's parts, so words among them are a part too.
 * @type {(element: Node) => Pitfall[]}
 */
const forgottenSlots = (element) => [element, ...descendants(element)].flatMap(({ children }) => {
  const siblings = children.filter((child) => typeof child !== "string");
  const isPart = siblings.map((child) => [child, ...descendants(child)].some(hasSlot));
  return siblings.slice(isPart.indexOf(true) + 1, Math.max(isPart.lastIndexOf(true), 0))
    .filter((child) => /^(p|li)$/.test(child.tag) && !isPart[siblings.indexOf(child)])
    .map(({ tag, start }) => ({ offset: start, message: `this <${tag}> has no slot, so the ` +
      'playground never shows it: add one, such as slot="hint"' }));
});

/** @type {(node: Node) => boolean} */
const hasSlot = ({ props }) => Boolean(props.slot);

/** @type {(element: Node, slot: string, known: string[]) => Pitfall[]} */
const ignoredBy = (element, slot, known) => descendants(element)
  .filter(({ props }) => props.slot === slot).flatMap(({ places }) => Object.entries(places))
  .filter(([name]) => name.startsWith("data-") ? !known.includes(name) && !OF_TOOLS.test(name)
    : !GLOBAL.test(name) || known.includes(`data-${name}`))
  .map(([name, offset]) => {
    const article = slot === "alert" ? "an" : "a";
    return { offset, message: `${article} ${slot} ignores "${name}": use ${known.join(", ")}` };
  });
